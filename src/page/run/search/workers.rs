//! Runs a search on web workers or, if workers are unavailable, on the main thread in short slices between
//! frames.

use crate::platform::{self, JobKind, Worker};
use netsplit_catalogue::resolve::BEGIN;
use netsplit_engine::search::{Job, JobProgress, JobUpdate, RunningJob};
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;
use yew::platform::spawn_local;

/// How long the search runs on the main thread between frames, in ms. The last step can overrun, but the
/// total stays within 6 ms.
const SLICE: f64 = 4.0;

#[derive(Clone, Debug, PartialEq)]
pub struct WorkerUpdate {
    round: u32,
    /// The index of the job that this report is about.
    pub part: usize,
    /// The job's progress, or `None` if the worker failed.
    pub update: Option<JobUpdate>,
}

/// The workers that run a page's search. Dropping this value stops them immediately.
pub struct SearchWorkers {
    workers: Vec<Worker>,
    /// The job running on the main thread, once the search code has loaded.
    here: Rc<RefCell<Option<RunningJob>>>,
    /// A generation counter, used to ignore updates from abandoned jobs.
    round: u32,
    told: Callback<WorkerUpdate>,
}

impl SearchWorkers {
    /// Creates an empty pool that will send its updates to `told`.
    pub fn new(told: Callback<WorkerUpdate>) -> Self {
        SearchWorkers { workers: Vec::new(), here: Rc::default(), round: 0, told }
    }

    /// Stops any current work and starts a worker for each job. Returns `false` if workers are unavailable.
    pub fn start(&mut self, jobs: &[Job]) -> bool {
        self.stop();
        let worker = |(part, job): (usize, &Job)| {
            let job = postcard::to_vec(job).ok()?;
            let told = self.told.clone();
            let round = self.round;
            Worker::start(JobKind::Search, &job, move |bytes| {
                let update = bytes.and_then(|bytes| postcard::from_bytes(&bytes).ok());
                told.emit(WorkerUpdate { round, part, update });
            })
        };
        let workers: Option<Vec<Worker>> = jobs.iter().enumerate().map(worker).collect();
        self.workers = workers.unwrap_or_default();
        !self.workers.is_empty()
    }

    /// Stops any current work and starts `job` on the main thread, where it runs one slice at a time.
    pub fn start_on_main_thread(&mut self, job: Job) {
        self.stop();
        let here = self.here.clone();
        let told = self.told.clone();
        let round = self.round;
        spawn_local(async move {
            match BEGIN.load().await {
                Ok(begin) => *here.borrow_mut() = Some(begin(job)),
                Err(why) => {
                    let refused = JobUpdate { reply: JobProgress::Refused(why.to_string()), over: true };
                    told.emit(WorkerUpdate { round, part: 0, update: Some(refused) });
                }
            }
        });
    }

    /// Stops all work immediately.
    pub fn stop(&mut self) {
        self.workers.clear();
        // Replace the cell, so that if a previous job is still loading, it ends up in the old cell and is
        // dropped.
        self.here = Rc::default();
        self.round += 1;
    }

    pub fn is_from_current_search(&self, told: &WorkerUpdate) -> bool {
        told.round == self.round
    }

    /// Runs one slice of the main-thread job, if there is one.
    pub fn run_main_thread_slice(&mut self) -> Option<JobUpdate> {
        let mut here = self.here.borrow_mut();
        let session = here.as_mut()?;
        let start = platform::now();
        Some(session.work(|| platform::now() - start >= SLICE))
    }
}
