//! Every kind of exercise.

use super::Kind;

/// In the order of the lessons.
pub static ALL: &[&Kind] = &[];

/// The kind with this id.
pub fn find(id: &str) -> Option<&'static Kind> {
    ALL.iter().copied().find(|kind| kind.id == id)
}
