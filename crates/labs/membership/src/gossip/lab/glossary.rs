//! The glossary for the gossip lab.

use netsplit_kit::glossary::{self, Word};

/// The terms used in this lab, with their definitions.
pub static GLOSSARY: &[Word] = &[
    (
        "gossip",
        "Each node regularly exchanges news with random partners, so updates spread like an epidemic.",
    ),
    (
        "hot rumour",
        "A hot rumour is an update that a node is still spreading. It stops being hot when the node loses \
         interest in it.",
    ),
    ("cycle", "One round of gossip, in which nodes contact partners chosen at random."),
    (
        "rumour mongering",
        "Nodes pass an update on until they lose interest. This is cheap, but some nodes might never hear of \
         the update.",
    ),
    glossary::ANTI_ENTROPY,
    ("susceptible", "A susceptible node doesn't have the update yet."),
    ("infective", "An infective node spreads the update."),
    ("removed", "A removed node has the update but no longer spreads it."),
    (
        "push",
        "A node that has an update contacts others to pass it on. Push is fast at first, but slow to reach \
         the last nodes.",
    ),
    (
        "pull",
        "A node contacts others to ask for updates. Pull is slow while few nodes have the update, but it \
         quickly reaches the last ones.",
    ),
    ("push-pull", "When two nodes talk, updates can travel both ways."),
    ("feedback", "A reply that tells the sender of a rumour whether the receiver already knew it."),
    (
        "blind",
        "A blind node gets no feedback from its partners. It can lose interest in a rumour after any \
         contact, even if the partner hadn't heard the rumour before.",
    ),
    (
        "counter",
        "A node counts how many times in a row it has told the rumour to a partner that already knew it. \
         When the count reaches k, the node loses interest.",
    ),
    ("residue", "The share of nodes that still haven't heard a rumour when it dies out."),
    (
        "delay",
        "The number of cycles an update takes to reach a node. t_ave is the average delay, and t_last is the \
         longest.",
    ),
    ("traffic", "The number of times the update is sent, divided by the number of nodes."),
    (
        "death certificate",
        "A timestamped record that an item has been deleted, also called a tombstone. It spreads like an \
         update and replaces older copies of the item.",
    ),
    (
        "resurrected",
        "A deleted item is resurrected when an old copy spreads again, because the nodes have no record of \
         the deletion.",
    ),
    ("fault-tolerant", "Able to keep working when some nodes crash or some messages are lost."),
];
