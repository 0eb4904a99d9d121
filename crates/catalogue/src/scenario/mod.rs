//! Reads and writes the scenarios of any lab in the catalogue, as links and as files.

mod exercise_visit;
pub mod file;
pub mod link;
pub mod playground;
pub mod print;
pub mod problems;

pub use exercise_visit::{Evidence, ExerciseVisit};
