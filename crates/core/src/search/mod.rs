//! Random fault schedules, the search for one that violates a property, and shrinking it. The checkers for client histories
//! (`src/checkers`) are re-exported here.

mod candidate;
pub mod job;
pub mod partition;
pub mod schedule;
pub mod search;
pub mod shrink;

pub use clients::{Verdict, judge_operations};
pub use job::{BEGIN, Job, JobProgress, JobUpdate, RunningJob, SearchProgress};
pub use netsplit_checkers::*;
pub use search::{Attempt, Failure, Search, SearchError, SearchQuestion};
pub use shrink::Shrinker;
