//! Searches for a run that violates a property. Generates random fault schedules, tries them, and shrinks the
//! first one that fails.

mod candidate;
mod explorer;
pub mod job;
pub mod schedule;
pub mod shrink;

pub use explorer::{Attempt, Failure, Search, SearchError, SearchQuestion};
pub use job::{BEGIN, Job, JobProgress, JobUpdate, RunningJob, SearchProgress};
pub use shrink::Shrinker;
