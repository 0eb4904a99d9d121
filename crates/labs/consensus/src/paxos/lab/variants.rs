//! The variants that the exercise *Is this variant safe?* asks about.

use crate::paxos::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::one_proposal.off()],
        keeps: "Agreement",
        because: msg!(
            "Which value is chosen depends only on the proposers and the acceptors, and their rules are \
             unchanged. A learner might learn a wrong value, but that doesn't make the value chosen."
        ),
    },
    SafeVariant {
        change: &[param::adopt.off()],
        keeps: "OneValuePerBallot",
        because: msg!(
            "Each proposal number belongs to one proposer, which sends only one value with that number. How the \
             proposer picks the value makes no difference to that."
        ),
    },
    SafeVariant {
        change: &[param::majority.off()],
        keeps: "Validity",
        because: msg!(
            "Acceptors only accept values that proposers send, and a proposer sends either its own value or a \
             value that an acceptor has reported. Two values might be chosen, but both come from proposers."
        ),
    },
    SafeVariant {
        change: &[param::acceptors.is(4)],
        keeps: "Agreement",
        because: msg!(
            "A majority of four acceptors is three, so any two majorities still overlap. A later proposer \
             therefore hears of a chosen value and adopts it."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::majority,
        behaviour: msg!(
            "Proposers and learners treat half of the acceptors, rounded down but at least one, as a quorum. \
             This applies to both promises and acceptances."
        ),
    },
    RuleOff {
        rule: param::adopt,
        behaviour: msg!(
            "In phase 2, a proposer always proposes its own value, even if the promises report accepted \
             proposals."
        ),
    },
    RuleOff {
        rule: param::promise,
        behaviour: msg!(
            "An acceptor accepts every proposal, even if it has promised a higher number. It still refuses \
             prepare requests with a lower number than its promise."
        ),
    },
    RuleOff {
        rule: param::own_numbers,
        behaviour: msg!(
            "A proposer adds 1 to the highest proposal number that it knows, instead of drawing from its own \
             set of numbers. An acceptor refuses only numbers that are strictly lower than its promise."
        ),
    },
    RuleOff {
        rule: param::stable,
        behaviour: msg!(
            "An acceptor keeps its promise and its accepted proposal only in memory, and it restarts without \
             either. As usual, a proposer's own value can differ from one round to the next."
        ),
    },
    RuleOff {
        rule: param::one_proposal,
        behaviour: msg!(
            "A learner counts every acceptor that has accepted any proposal, whatever its number or value. \
             When that count reaches a majority, it learns the value in the message that has just arrived."
        ),
    },
    RuleOff {
        rule: param::query,
        behaviour: msg!(
            "A learner only listens to the acceptors' messages. When it times out, it keeps waiting instead \
             of asking a proposer for a new proposal."
        ),
    },
];
