//! Text formats for scenarios (links, files and routes), for inputs, and for transcripts of runs.

mod dry_run;
mod exercise_visit;
pub mod file;
mod goal;
pub mod link;
mod nearest;
pub mod pair;
pub mod playground;
pub mod print;
pub mod problems;
mod role_binding;
pub mod route;
#[expect(clippy::module_inception, reason = "the scenario is what this folder is about")]
mod scenario;
pub mod text;
pub mod transcript;
pub mod verdict;

pub use dry_run::DryRun;
pub use exercise_visit::{Evidence, ExerciseVisit};
pub use goal::{CAPTION_MAX, Goal};
pub use role_binding::RoleBinding;
pub use scenario::{EVENTS_MAX, INPUTS_MAX, Scenario, ScenarioError, find_lab, has_reached};
