//! The simulator's views name things with `&'static str`, but a protocol in JavaScript makes up names as it runs.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

/// Beyond this many, new names are shown as `…`. They are only ever displayed, so this doesn't change a run.
const NAMES_MAX: usize = 20_000;
const NAME_CHARS_MAX: usize = 40;

static NAMES: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());

/// A name that lives for ever, shortened if necessary.
pub fn intern(name: &str) -> &'static str {
    let name = shortened(name, NAME_CHARS_MAX);
    let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = names.get(name.as_str()) {
        return known;
    }
    if names.len() == NAMES_MAX {
        return "…";
    }
    let name = name.leak();
    names.insert(name);
    name
}

/// A text of at most so many characters, the last of which is `…` if any are missing.
pub fn shortened(text: &str, chars_max: usize) -> String {
    if text.chars().nth(chars_max).is_none() {
        return text.to_owned();
    }
    text.chars().take(chars_max - 1).chain(['…']).collect()
}
