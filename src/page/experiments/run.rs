//! A run of an experiment, a slice in every frame, so that the page stays as it is.

use crate::platform;
use netsplit_draw::experiments::numbers::{self, Row};
use netsplit_kit::experiment::{Plan, Tally};
use std::rc::Rc;

/// What trials may take of a frame, ms.
const FRAME_BUDGET_MS: f64 = 6.0;
/// The chart is redrawn only after the trials have grown by one part in this many and a minimum time has
/// passed, because sorting the samples gets slower as they grow.
const REDRAW_GROWTH_DIVISOR: u64 = 12;
const REDRAW_INTERVAL_MS: f64 = 200.0;

/// A run of an experiment.
pub struct ExperimentRun {
    /// What is run.
    pub plan: Rc<Plan>,
    /// How many trials are done.
    pub done: u64,
    /// What was measured when the chart was drawn last.
    pub rows: Rc<Vec<Row>>,
    tallies: Vec<Vec<Tally>>,
    /// When it began, when it was drawn last, and how long it has gone on; ms.
    began: f64,
    last_redraw_ms: f64,
    elapsed_ms: f64,
    /// How many trials were done when it was drawn last.
    trials_at_last_redraw: u64,
    /// Whether it has been given up.
    cancelled: bool,
}

impl ExperimentRun {
    /// A run that has just begun.
    pub fn new(plan: Plan) -> Self {
        let (tallies, now) = (plan.tallies(), platform::now());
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

    /// Whether it goes on.
    pub fn is_running(&self) -> bool {
        !self.cancelled && self.done < self.plan.total()
    }

    /// Whether it was given up before the end.
    pub fn is_cancelled(&self) -> bool {
        self.cancelled
    }

    /// Gives it up; what it has measured stays.
    pub fn cancel(&mut self) {
        self.cancelled = self.is_running();
        self.draw();
    }

    /// Trials for as long as they may take of one frame.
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

    /// Per cent of the trials.
    pub fn progress_percent(&self) -> u64 {
        self.done * 100 / self.plan.total()
    }

    /// Trials a second so far.
    pub fn trials_per_second(&self) -> u64 {
        (self.done as f64 / self.elapsed_ms.max(1.0) * 1_000.0) as u64
    }
}
