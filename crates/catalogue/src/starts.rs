//! The labs' *Start* panels, which `build.rs` compiles. In the browser, they are bundled with the code that
//! calls [`of`].

use netsplit_lesson_format::start::Start;

/// Each lab's id and its compiled `start.md`.
static COMPILED: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/starts.rs"));

/// Returns the *Start* panel of the built-in lab with this id, if it has one.
pub fn of(lab: &str) -> Option<Start> {
    postcard::from_bytes(COMPILED.iter().find(|(id, _)| *id == lab)?.1).ok()
}
