//! Lessons: Markdown that a tutorial author writes, and that drives a lab. `docs/lessons.md` is for authors.
//!
//! A lesson is a list of steps; a step is a list of [`Move`]s that happen one after the other and then come to rest.
//! What they mean in a run is for the program to know that plays it: here the name of a node, a role or a milestone
//! is a text like any other.

mod directive;
mod front;
mod length;
mod model;
mod problem;
mod prose;
mod read;
mod role;
mod summary;
mod terms;
#[cfg(test)]
mod tests;

pub use directive::{EVERYTHING, PARTS, phrase};
pub use model::{
    Action, Answers, Block, Choice, Heading, Inline, Lesson, Move, Pace, Part, Phrase, Piece, Question, Role,
    Section, SourcePos, Step,
};
pub use problem::{Problem, ProblemKind};
pub use read::read;
