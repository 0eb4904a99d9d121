//! Definitions of the terms that the lab uses. Terms that several labs share are in `netsplit_kit::glossary`.

use netsplit_kit::glossary::{self, Word};

/// The lab's terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::MESSAGE,
    ("acknowledgement", "What a receiver answers, so that the sender knows that its message has come."),
    ("timeout", "How long one waits for an answer before one takes it for lost."),
    ("bit", "0 or 1. Here it tells a new message from the last one."),
];
