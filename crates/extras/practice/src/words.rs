//! Text helpers shared by all kinds of exercise.

use netsplit_text::t;
use std::fmt::Display;

/// Joins items into a list for use in a sentence: `a`, `a and b`, `a, b and c`.
pub fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    let mut items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    let last = items.pop().unwrap_or_default();
    if items.is_empty() { last } else { t!("{one} and {other}", one = items.join(", "), other = last) }
}

/// Returns whether a character has no width. Such characters slip in when text is copied, and some of them
/// reverse the text that follows.
pub fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}')
}
