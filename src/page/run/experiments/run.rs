//! Runs an experiment in short slices, one per frame, so that the page stays responsive.

use crate::platform;
use netsplit_draw::experiments::numbers::{self, Row};
use netsplit_kit::experiment::{Plan, Tally};
use std::rc::Rc;

/// The time spent on trials in each frame, in milliseconds.
const FRAME_BUDGET_MS: f64 = 6.0;
/// The chart is redrawn only after a minimum interval, and only if the trial count has grown by a fraction
/// 1/N, where N is this divisor. Redraws are limited because sorting the samples gets slower as they
/// accumulate.
const REDRAW_GROWTH_DIVISOR: u64 = 12;
const REDRAW_INTERVAL_MS: f64 = 200.0;

pub struct ExperimentRun {
    pub plan: Rc<Plan>,
    /// The number of completed trials.
    pub done: u64,
    /// The results as of the last redraw.
    pub rows: Rc<Vec<Row>>,
    tallies: Vec<Vec<Tally>>,
    /// The start time, the time of the last redraw and the elapsed time, in milliseconds.
    began: f64,
    last_redraw_ms: f64,
    elapsed_ms: f64,
    trials_at_last_redraw: u64,
    cancelled: bool,
}

impl ExperimentRun {
    pub fn new(plan: Plan) -> Self {
        let tallies = plan.tallies();
        let now = platform::now();
        let plan = Rc::new(plan);
        ExperimentRun {
            plan,
            done: 0,
            rows: Rc::default(),
            tallies,
            began: now,
            last_redraw_ms: now,
            elapsed_ms: 0.0,
            trials_at_last_redraw: 0,
            cancelled: false,
        }
    }

    /// Returns whether trials remain and the run hasn't been cancelled.
    pub fn is_running(&self) -> bool {
        !self.cancelled && self.done < self.plan.total()
    }

    /// Returns whether the run was cancelled before it finished.
    pub fn is_cancelled(&self) -> bool {
        self.cancelled
    }

    /// Cancels the run, keeping the results so far.
    pub fn cancel(&mut self) {
        self.cancelled = self.is_running();
        self.draw();
    }

    /// Runs trials until this frame's time budget is used up.
    pub fn run_trials_for_one_frame(&mut self) {
        let begin = platform::now();
        while self.is_running() && platform::now() - begin < FRAME_BUDGET_MS {
            self.plan.add(self.done, &mut self.tallies);
            self.done += 1;
        }
        let now = platform::now();
        self.elapsed_ms = now - self.began;
        let grown =
            self.done - self.trials_at_last_redraw > self.trials_at_last_redraw / REDRAW_GROWTH_DIVISOR;
        if !self.is_running() || (grown && now - self.last_redraw_ms > REDRAW_INTERVAL_MS) {
            self.last_redraw_ms = now;
            self.draw();
        }
    }

    fn draw(&mut self) {
        self.trials_at_last_redraw = self.done;
        self.tallies.iter_mut().flatten().for_each(Tally::sort);
        self.rows = Rc::new(numbers::rows(&self.plan, &self.tallies));
    }

    pub fn progress_percent(&self) -> u64 {
        self.done * 100 / self.plan.total()
    }

    /// Returns the average number of trials per second so far.
    pub fn trials_per_second(&self) -> u64 {
        (self.done as f64 / self.elapsed_ms.max(1.0) * 1_000.0) as u64
    }
}
