//! The lab's glossary.

use netsplit_kit::glossary::{self, Word};

/// The lab's terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::QUORUM,
    glossary::MESSAGE,
    glossary::MAJORITY,
    glossary::CONSENSUS,
    ("proposer", "A node that proposes a value and tries to get it chosen."),
    ("acceptor", "A node that accepts or refuses proposals. A majority of the acceptors chooses the value."),
    ("learner", "A node that finds out which value was chosen."),
    ("proposal", "A value together with a proposal number."),
    (
        "proposal number",
        "A unique number that puts proposals in order: a higher number counts as newer. Also called a ballot \
         number.",
    ),
    glossary::PREPARE_REQUEST,
    glossary::PROMISE,
    ("accept request", "Phase 2a: a proposer asks the acceptors to accept its proposal."),
    glossary::CHOSEN,
    (
        "distinguished proposer",
        "The only proposer that issues proposals, also called the leader. Having just one proposer prevents \
         livelock.",
    ),
    (
        "livelock",
        "A state in which proposers keep outbidding each other: all of them are busy, but no value is \
         chosen.",
    ),
    glossary::ADOPT,
];
