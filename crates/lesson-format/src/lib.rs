//! Parses lessons: Markdown tutorials that drive a lab. See `docs/lessons.md` for the author's guide.
//!
//! A lesson is a list of steps, and a step is a list of [`Move`]s that play in order. The lesson pauses after
//! each step. Interpreting the moves is left to the program that plays the lesson. This crate treats the
//! names of nodes, roles and milestones as plain strings.
//!
//! A [`Chapter`] is written in the same Markdown, but is read instead of played.

pub mod algorithm;
mod chapter;
mod directive;
mod front;
mod given;
mod length;
mod model;
mod problem;
mod prose;
mod read;
mod role;
mod script;
mod source;
mod spelling;
mod stage;
pub mod start;
mod summary;
mod task;
mod terms;
#[cfg(test)]
mod tests;
mod words;

pub use chapter::{Chapter, Element, Figure, ReviewQuestion, read_chapter};
pub use directive::{EVERYTHING, PARTS, STAGE, phrase};
pub use front::{id as lab_id, settings};
pub use model::{
    Action, Answers, Block, Choice, Goal, Heading, Inline, Lesson, Move, Pace, Part, Phrase, Piece, Question,
    Role, Section, SourcePos, Step, Task,
};
pub use problem::{Problem, ProblemKind};
pub use prose::plain;
pub use read::read;
pub use script::{ScriptLine, time};
pub use source::{is_mistyped_rule, normalise};
pub use spelling::tidy_given;
pub use stage::{CardMove, Staging};
pub use words::tidy;
