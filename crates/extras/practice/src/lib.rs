//! Exercises that the simulator generates and marks.
//!
//! A [`Kind`] turns a level and a seed into an [`Exercise`] by playing a run of its lab. Every answer is
//! worked out twice. The answer key comes from the textbook rule, applied only to the information shown to
//! the reader. The reader's answer is marked by the lab or its checker, which also provides a link to the
//! deciding moment. The tests require the two methods to agree, which also shows that the question omits
//! nothing relevant.

mod address;
mod attempt;
mod check;
mod claim;
pub mod course;
mod dice;
mod draft;
pub mod draw;
mod exam;
pub mod example;
mod exercise;
pub mod figure;
mod form;
pub mod homework;
mod kind;
pub mod kinds;
pub mod plan;
pub mod progress;
mod replay;
mod run;
mod words;

pub use address::{Address, DEFAULT_LEVEL, Selection};
pub use attempt::{Attempt, PartState};
pub use claim::Claim;
pub use draft::Draft;
pub use exam::{Exam, Points, Problem};
pub use exercise::{Exercise, Judge, Part, Verdict};
pub use figure::ExerciseFigure;
pub use form::{Answer, Drag, Form, Handle};
pub use kind::{Kind, Level, Task};
pub use replay::RunError;
