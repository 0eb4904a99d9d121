//! Splits a string into its placeholders (holes) and the literal pieces between them.

use std::collections::BTreeSet;

/// Returns the names of a string's placeholders, such as `{0}` or `{time}`.
pub fn holes(text: &str) -> BTreeSet<&str> {
    text.split('{').skip(1).filter_map(|rest| rest.split_once('}')).map(|(name, _)| name).collect()
}

/// Returns the literal text before, between and after the placeholders.
pub fn pieces(text: &str) -> impl Iterator<Item = &str> {
    text.split('{').map(|piece| piece.split_once('}').map_or(piece, |(_, rest)| rest))
}
