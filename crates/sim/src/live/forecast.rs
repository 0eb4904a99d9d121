//! Gives requests to a copy of the world, and reports how each of them fares.

use super::{Attempt, Condition, Faults, Need, Progress, System, Timing};
use crate::{MS, Micros, NodeSet, RunOutcome, When};

/// Most requests are served early, so they are checked this often.
const EVENTS_BETWEEN_CHECKS: u64 = 24;
/// An impairment can be over within a few messages, so a search for one checks this often.
const EVENTS_BETWEEN_LOOKS: u64 = 4;
/// A need that isn't met within this many cycles won't be.
const CYCLES_PER_HORIZON: u64 = 20;
/// An impairment that doesn't end within this many cycles lasts.
const CYCLES_PER_RECOVERY: u64 = 10;
/// The shortest time between two checks while few events happen.
const CHECK_INTERVAL_MIN: Micros = 20 * MS;
/// A fault has its full effect after this many cycles.
const CYCLES_TO_SETTLE: u64 = 2;

/// The spans of time that a forecast works with, in µs. They grow with the lab's timeouts and the network's delays.
#[derive(Clone, Copy, Debug)]
pub struct Spans {
    /// The most that a request takes while nothing is wrong.
    pub usual: Micros,
    /// A timeout and a new request.
    pub cycle: Micros,
    /// How long a fault takes to have its full effect.
    pub settling: Micros,
    /// An impairment that is still there after this long lasts.
    pub recovery: Micros,
    /// A request that isn't served within this time won't be.
    pub horizon: Micros,
}

impl Spans {
    pub(crate) fn new(timing: Timing, faults: &Faults) -> Self {
        let usual = (timing.work + timing.hops * faults.slowest_delay).max(1);
        let cycle = usual + timing.timeout;
        Spans {
            usual,
            cycle,
            settling: CYCLES_TO_SETTLE * cycle + faults.longest_holdup,
            recovery: CYCLES_PER_RECOVERY * cycle + faults.longest_holdup,
            horizon: CYCLES_PER_HORIZON * cycle + faults.longest_holdup,
        }
    }
}

/// What a forecast is made for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Purpose {
    /// The forecast ends as soon as the state is known.
    State,
    /// It runs for its full time, because a remedy is also judged by the violations that follow it.
    #[default]
    Remedy,
}

/// What became of one need in one round of requests.
#[derive(Clone, Copy, Debug)]
pub(super) struct Experience {
    pub need: Need,
    /// How long the user waited until it was served, in µs, or `None` if it wasn't.
    pub wait: Option<Micros>,
    pub failures: u32,
}

impl Experience {
    pub fn is_prompt(&self, spans: Spans) -> bool {
        self.failures == 0 && self.wait.is_some_and(|wait| wait <= spans.usual)
    }
}

pub(super) struct Forecast {
    world: Box<dyn System>,
    spans: Spans,
    last_event: u64,
    /// The time between two calls for ongoing work in µs, if the copy gets any.
    work_interval: Option<Micros>,
}

impl Forecast {
    pub fn new(world: &dyn System, spans: Spans) -> Self {
        let last_event = world.when().events + world.events_max();
        let work_interval = if world.forecasts_work() { world.work_interval() } else { None };
        let mut forecast = Forecast { world: world.copy(), spans, last_event, work_interval };
        // A fault has effects at its very instant, such as broken connections, which no new request could precede.
        forecast.skip_to(forecast.now());
        forecast
    }

    pub fn violations(&self) -> usize {
        self.world.violation_count()
    }

    pub fn now(&self) -> Micros {
        self.world.when().at
    }

    /// The number of events since the start of the run.
    pub fn events(&self) -> u64 {
        self.world.when().events
    }

    pub fn is_exhausted(&self) -> bool {
        self.world.when().events >= self.last_event || self.world.is_stuck()
    }

    /// Allows at least half as many further events as a new forecast has.
    pub fn renew(&mut self) {
        self.last_event = self.last_event.max(self.events() + self.world.events_max() / 2);
    }

    /// Requests all `needs` at the same time, and keeps asking until they are met or the horizon is reached.
    pub fn round(&mut self, needs: &[Need]) -> Vec<Experience> {
        let start = self.now();
        let mut experiences: Vec<Experience> =
            needs.iter().map(|need| Experience { need: *need, wait: None, failures: 0 }).collect();
        let mut attempts: Vec<Option<Attempt>> = needs.iter().map(|need| Some(self.attempt(*need))).collect();
        // The first check-in is at the very moment when a request becomes late.
        let mut check_in = start + self.spans.usual;
        loop {
            for (experience, attempt) in experiences.iter_mut().zip(&mut attempts) {
                match attempt.as_ref().map(|attempt| self.world.progress(attempt)) {
                    None | Some(Progress::Waiting) => continue,
                    Some(Progress::Served) => experience.wait = Some(self.now() - start),
                    Some(Progress::Failed) => experience.failures += 1,
                }
                *attempt = None;
            }
            let is_over = self.is_exhausted() || self.now() >= start + self.spans.horizon;
            if is_over || experiences.iter().all(|experience| experience.wait.is_some()) {
                return experiences;
            }
            if self.now() >= check_in {
                let unmet =
                    experiences.iter().zip(&mut attempts).filter(|(experience, _)| experience.wait.is_none());
                for (experience, attempt) in unmet {
                    // A busy node might have ignored the request, so an open attempt is repeated as well.
                    let repeated = self.attempt(experience.need);
                    attempt.get_or_insert(repeated);
                }
                check_in += self.spans.cycle;
            }
            // On a quiet system, counting events alone would overstate the waits.
            let interval = ((self.now() - start) / 2).max(CHECK_INTERVAL_MIN);
            self.step(check_in.min(self.now() + interval));
        }
    }

    /// Requests all `needs` once more, and returns the users who are late. The forecast ends with that.
    pub fn late_users(&mut self, needs: &[Need]) -> NodeSet {
        self.spans.horizon = self.spans.usual;
        self.round(needs).iter().filter(|it| !it.is_prompt(self.spans)).map(|it| it.need.user).collect()
    }

    /// Runs until the time `at`, or until half of the remaining events are used up.
    pub fn skip_to(&mut self, at: Micros) {
        let until = When { at, events: self.world.when().events.midpoint(self.last_event) };
        while self.now() <= at && self.run(until) {}
    }

    /// Runs until the system is no longer impaired, and returns whether that happens.
    pub fn recovers(&mut self, purpose: Purpose) -> bool {
        self.run_until(self.spans.recovery, purpose, |condition| condition != Condition::Impaired)
    }

    /// Whether the system keeps getting impaired, as when every new leader is deposed. Once can be bad luck.
    pub fn relapses(&mut self, purpose: Purpose) -> bool {
        let is_impaired = |condition| condition == Condition::Impaired;
        self.run_until(self.spans.settling, purpose, is_impaired)
            && (!self.recovers(purpose)
                || self.run_until(self.spans.recovery, purpose, is_impaired)
                || self.is_exhausted())
    }

    /// Whether the system is impaired at any time up to `end`, if nothing is requested.
    pub fn is_impaired_by(&mut self, end: Micros) -> bool {
        while self.world.condition() != Condition::Impaired {
            if self.is_exhausted() || self.now() >= end {
                return false;
            }
            self.run(When { at: end, events: self.events() + EVENTS_BETWEEN_LOOKS });
        }
        true
    }

    fn run_until(&mut self, time: Micros, purpose: Purpose, is_reached: fn(Condition) -> bool) -> bool {
        let end = self.now() + time;
        while !is_reached(self.world.condition()) {
            let is_decided = purpose == Purpose::State && self.world.is_condition_fixed();
            if is_decided || self.is_exhausted() || self.now() >= end {
                return false;
            }
            self.step(end);
        }
        true
    }

    fn attempt(&mut self, need: Need) -> Attempt {
        let request = self.world.request(need);
        let first_operation = self.world.client_operations().len();
        for input in &request.inputs {
            self.world.apply_input(input, None).expect("a lab accepts its own requests");
        }
        Attempt { need, since: self.now(), first_operation, mark: request.mark }
    }

    fn step(&mut self, until: Micros) {
        let events = self.world.when().events + EVENTS_BETWEEN_CHECKS;
        self.run(When { at: until, events });
    }

    /// Runs the copy, and returns whether it has stopped on the way, for a violation or for ongoing work.
    fn run(&mut self, until: When) -> bool {
        let next_work = self.work_interval.map(|every| (self.now() / every + 1) * every);
        let at = next_work.map_or(until.at, |due| due.min(until.at));
        let is_violated = self.world.run(When { at, events: until.events }, None) == RunOutcome::Violated;
        let is_work_due = next_work == Some(self.now());
        if is_work_due {
            for input in self.world.ongoing_work() {
                self.world.apply_input(&input, None).expect("a lab accepts its own work");
            }
        }
        is_violated || is_work_due
    }
}
