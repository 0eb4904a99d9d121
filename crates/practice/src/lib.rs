//! Exercises that the simulator makes and marks.
//!
//! A [`Kind`] turns a level and a seed into an [`Exercise`] by playing a run of its lab. Every answer is worked out twice. The
//! textbook rule, applied to nothing but what the reader is shown, gives the answer key. The lab or its checker marks the
//! reader's answer, and gives a link to the moment that settles it. The tests require the two to agree, which also shows that
//! the question leaves out nothing that matters.

mod address;
mod attempt;
mod dice;
mod draft;
mod exam;
mod exercise;
pub mod figure;
mod form;
mod kind;
pub mod kinds;
pub mod plan;
pub mod progress;
mod run;
mod words;

pub use address::{Address, DEFAULT_LEVEL, Selection};
pub use attempt::{Attempt, PartState};
pub use draft::Draft;
pub use exam::{Exam, Points, Problem};
pub use exercise::{Exercise, Judge, Part, Verdict};
pub use figure::Figure;
pub use form::{Answer, Drag, Form, Handle};
pub use kind::{Kind, Level, Task};
