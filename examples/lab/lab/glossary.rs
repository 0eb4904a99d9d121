//! Definitions of the terms that the lab uses. Terms that several labs share are in `netsplit_kit::glossary`.

use netsplit_kit::glossary::{self, Word};

/// The lab's terms and their definitions.
pub static GLOSSARY: &[Word] = &[
    glossary::MESSAGE,
    glossary::TIMEOUT,
    ("bit", "0 or 1. Here it tells a new message from the last one."),
];
