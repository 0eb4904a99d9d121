//! The lab's glossary.

use netsplit_kit::glossary::{self, Word};

/// The lab's terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::MESSAGE,
    glossary::MAJORITY,
    glossary::CONSENSUS,
    glossary::SIGNATURE,
    (
        "traitor",
        "A general with a Byzantine fault. It can send different orders to different generals, or none at \
         all. A general that isn't a traitor is loyal.",
    ),
    ("commander", "The general that sends the order to the lieutenants."),
    ("oral message", "A message that a traitor can change when relaying it."),
    (
        "signed message",
        "A message with a signature that can't be forged. Any change to the message is detected.",
    ),
    (
        "interactive consistency",
        "All loyal lieutenants obey the same order, and if the commander is loyal, that order is the \
         commander's.",
    ),
    glossary::BYZANTINE_FAULT,
    ("lieutenant", "Any general other than the commander. All loyal lieutenants must follow the same order."),
    (
        "3m + 1",
        "The smallest number of generals that can tolerate m traitors with oral messages. More than two \
         thirds must be loyal.",
    ),
];
