//! Long-running jobs that are split into short steps. They are run by a worker or, if workers are
//! unavailable, by the page between frames. Jobs and their updates are plain data, serialised with postcard
//! for workers.

use super::explorer::{Failure, Search, SearchError, SearchQuestion};
use super::family::Shard;
use super::shrink::Shrinker;
use crate::lab::Lab;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Job {
    /// Tries the schedules of one [`Shard`] that are below `runs`, until one violates a property.
    Search {
        /// The run to search and the search's parameters.
        question: SearchQuestion,
        /// The zero-based index of this shard.
        shard: u64,
        of: u64,
        /// The total number of schedules across all shards.
        runs: u64,
    },
    /// Minimises a failing schedule by removing everything that the failure doesn't need.
    Shrink {
        /// The search that found the failure.
        question: SearchQuestion,
        failure: Failure,
    },
}

impl Job {
    pub fn question(&self) -> &SearchQuestion {
        let (Job::Search { question, .. } | Job::Shrink { question, .. }) = self;
        question
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum JobProgress {
    SearchProgress(SearchProgress),
    /// The progress of shrinking a failing schedule.
    Shrunk {
        /// The shortest failing schedule found so far.
        best: Failure,
        /// The number of inputs in the original failing schedule.
        first: u32,
        /// The number of shorter schedules tried.
        tried: u64,
    },
    /// The job can't be run, for the given reason.
    Refused(String),
}

/// The progress of one shard of a search.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SearchProgress {
    /// The number of schedules tried.
    pub runs: u64,
    /// The total number of events in the schedules tried.
    pub events: u64,
    /// All of this shard's schedules with a lower number than this have been tried.
    pub next: u64,
    /// The first schedule that violated a property.
    pub failure: Option<Failure>,
    /// Settings that the search adds because a disabled rule would have no visible effect without them.
    pub assumed: Vec<(String, i64)>,
}

/// The report that a job sends after each slice of work.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct JobUpdate {
    pub reply: JobProgress,
    /// Whether the job has finished.
    pub over: bool,
}

/// A job that runs in small steps.
trait Task {
    /// Does about a millisecond of work. Returns `false` when no work remains.
    fn step(&mut self) -> bool;
    /// Returns the progress so far.
    fn reply(&self) -> JobProgress;
}

pub struct RunningJob {
    task: Box<dyn Task>,
    over: bool,
}

impl RunningJob {
    /// Starts a job in `lab`.
    ///
    /// # Errors
    /// Fails if the job's run cannot be decoded or played.
    pub fn new(lab: &'static Lab, job: Job) -> Result<Self, SearchError> {
        Ok(RunningJob { task: begin(lab, job)?, over: false })
    }

    /// Returns a job that only reports why it can't be run.
    pub fn refused(why: &SearchError) -> Self {
        RunningJob { task: Box::new(Refusal(why.to_string())), over: false }
    }

    /// Runs steps until the job finishes or `enough` returns `true`. `enough` is called after every step.
    pub fn work(&mut self, mut enough: impl FnMut() -> bool) -> JobUpdate {
        while !self.over {
            self.over = !self.task.step();
            if enough() {
                break;
            }
        }
        JobUpdate { reply: self.task.reply(), over: self.over }
    }
}

fn begin(lab: &'static Lab, job: Job) -> Result<Box<dyn Task>, SearchError> {
    Ok(match job {
        Job::Search { question, shard, of, runs } => {
            let search = Search::new(lab, &question)?;
            let tried = SearchProgress { assumed: search.assumed().clone(), ..SearchProgress::default() };
            Box::new(Part { search, shard: Shard { index: shard, of: of.max(1) }, runs, tried })
        }
        Job::Shrink { question, failure } => Box::new(Shrinker::new(&Search::new(lab, &question)?, &failure)),
    })
}

/// One shard of a search.
struct Part {
    search: Search,
    shard: Shard,
    runs: u64,
    tried: SearchProgress,
}

impl Task for Part {
    fn step(&mut self) -> bool {
        let tried = &mut self.tried;
        let next = self.shard.schedules(tried.next..self.runs).next();
        let (Some(run), None) = (next, &tried.failure) else { return false };
        let attempt = self.search.attempt(run);
        tried.runs += 1;
        tried.events += attempt.events;
        tried.failure = attempt.failure;
        tried.next = run + 1;
        tried.failure.is_none() && tried.next < self.runs
    }

    fn reply(&self) -> JobProgress {
        JobProgress::SearchProgress(self.tried.clone())
    }
}

impl Task for Shrinker {
    fn step(&mut self) -> bool {
        Shrinker::step(self)
    }

    fn reply(&self) -> JobProgress {
        JobProgress::Shrunk { best: self.best().clone(), first: self.first(), tried: self.tried() }
    }
}

/// A task that only reports why its job can't be run.
struct Refusal(String);

impl Task for Refusal {
    fn step(&mut self) -> bool {
        false
    }

    fn reply(&self) -> JobProgress {
        JobProgress::Refused(self.0.clone())
    }
}
