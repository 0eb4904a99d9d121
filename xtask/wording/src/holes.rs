//! The holes of a text, and what stands between them.

use std::collections::BTreeSet;

/// The names of a text's holes: `{0}`, `{time}`.
pub fn holes(text: &str) -> BTreeSet<&str> {
    text.split('{').skip(1).filter_map(|rest| rest.split_once('}')).map(|(name, _)| name).collect()
}

/// What a text says before, between and after its holes.
pub fn pieces(text: &str) -> impl Iterator<Item = &str> {
    text.split('{').map(|piece| piece.split_once('}').map_or(piece, |(_, rest)| rest))
}
