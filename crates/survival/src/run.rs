//! A world that gets its lab's ongoing work and remembers its inputs, so that a link can play it again.

use crate::setup::slowdown;
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::Scenario;
use netsplit_engine::status::service_status_from;
use netsplit_sim::{
    FORECAST_EVENTS, Input, Micros, NodeSet, Operation, Outcome, Outlook, RunOutcome, ServiceState,
    SettingError, Sim, Status, TimedInput, When, might_be_recovering,
};

/// If a lab doesn't say how long things take, a request is given this many message delays.
const DELAYS_PER_REQUEST: u64 = 4;
/// And a fault is given this many requests' time to have its effect.
const REQUESTS_TO_SETTLE: u64 = 20;
/// How often a recovering system is given more time.
const WAITS_MAX: usize = 10;

pub struct Run {
    pub lab: &'static Lab,
    pub world: Box<dyn Sim>,
    /// The run so far. It shows no instant yet.
    scenario: Scenario,
}

impl Clone for Run {
    fn clone(&self) -> Self {
        Run { lab: self.lab, world: self.world.fork(), scenario: self.scenario.clone() }
    }
}

/// The status, with what its forecast has seen.
pub struct Reading {
    pub status: Status,
    /// The users who get at least part of what they wait for.
    pub served: NodeSet,
    /// The users who wait for something in vain.
    pub unserved: NodeSet,
    pub shortfall: Shortfall,
    /// The longest wait of a user who is served, in µs.
    pub longest_wait: Option<Micros>,
}

/// How much of what users wait for fails. It ranks the outages of one lab.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Shortfall {
    /// See [`netsplit_sim::Service::shortfall`].
    pub by_lab: u64,
    /// The needs that aren't met, and the users that are poorly served.
    observed: usize,
}

impl Shortfall {
    pub fn is_none(self) -> bool {
        self == Shortfall::default()
    }
}

impl Run {
    /// Boots the nodes of `setup` with another seed. Of its inputs, only the delays and the settings are kept.
    pub fn start(lab: &'static Lab, setup: &Scenario, seed: u64) -> Result<Self, SettingError> {
        let scenario = Scenario {
            lab: setup.lab.clone(),
            settings: setup.settings.clone(),
            seed,
            ..Scenario::default()
        };
        let mut run = Run { lab, world: lab.build(&scenario.settings, seed)?, scenario };
        run.wait(0);
        let inputs = setup.inputs.iter().map(|timed| timed.input.clone());
        run.act(
            inputs.filter(|input| matches!(input, Input::Rule(_) | Input::ClearRules | Input::Set { .. })),
        );
        if run.world.holds_messages() {
            let held = run.world.held_messages().into_iter().map(Input::Deliver);
            run.act([Input::Hold(false)].into_iter().chain(held));
        }
        Ok(run)
    }

    /// Applies those of the inputs that the world accepts.
    pub fn act(&mut self, inputs: impl IntoIterator<Item = Input>) {
        for input in inputs {
            let when = self.world.when();
            if self.world.apply_input(&input, None).is_ok() {
                self.scenario.inputs.push(TimedInput { when, input });
            }
        }
    }

    /// Gives commands as the lab's own work, so that the narrator doesn't take them for the reader's.
    pub fn request(&mut self, inputs: impl IntoIterator<Item = Input>) {
        self.act(inputs.into_iter().map(|input| input.to_work().unwrap_or(input)));
    }

    /// Makes every running user ask for what it needs. They ask one after the other, so that their values differ.
    pub fn request_for_all(&mut self) {
        for need in self.world.needs_of_users() {
            self.request(self.world.inputs_for(need));
        }
    }

    /// Runs for `time` µs, or for as many events as a forecast does.
    pub fn wait(&mut self, time: Micros) {
        let When { at, events } = self.world.when();
        self.wait_until(When { at: at + time, events: events + FORECAST_EVENTS });
    }

    /// Runs the next event, unless it comes after `end` µs. Returns whether the run has moved on.
    pub fn step(&mut self, end: Micros) -> bool {
        let before = self.world.when();
        self.wait_until(When { at: end, events: before.events + 1 });
        self.world.when() != before
    }

    /// Runs until the time or the number of events is reached.
    fn wait_until(&mut self, end: When) {
        let slowdown = slowdown(self.lab, &*self.world);
        loop {
            let now = self.world.when().at;
            let due = self
                .world
                .work_interval()
                .map(|every| every * slowdown)
                .map(|every| (now / every + 1) * every)
                .filter(|due| *due <= end.at);
            let until = When { at: due.unwrap_or(end.at), ..end };
            while self.world.run(until, None) == RunOutcome::Violated {}
            if due != Some(self.world.when().at) {
                return;
            }
            self.act(self.world.ongoing_work());
        }
    }

    /// Runs for long enough that the latest input has its full effect.
    pub fn let_settle(&mut self) {
        let settling = self.world.spans().map(|spans| spans.settling);
        self.wait(settling.unwrap_or(REQUESTS_TO_SETTLE * self.usual_wait()));
    }

    /// Runs until the system is no longer recovering, unless that takes very long.
    pub fn let_recover(&mut self) -> Reading {
        for _ in 0..WAITS_MAX {
            let reading = self.read();
            if reading.status.state != ServiceState::Recovering {
                return reading;
            }
            self.let_settle();
        }
        self.read()
    }

    /// Whether a client has been refused, or has given up, after `time` µs.
    pub fn has_failed_request_since(&self, time: Micros) -> bool {
        let mut ends = self.world.client_operations().iter().filter_map(|operation| operation.ended.as_ref());
        ends.any(|(at, outcome)| *at > time && !matches!(outcome, Outcome::Ok(_)))
    }

    /// Returns the longest that a request has taken, of those that ended after `time` µs.
    pub fn longest_wait_since(&self, time: Micros) -> Option<Micros> {
        let wait = |operation: &Operation| {
            operation.ended.as_ref().filter(|(at, _)| *at > time).map(|(at, _)| at - operation.invoked)
        };
        self.world.client_operations().iter().filter_map(wait).max()
    }

    /// Returns a guess at how long a request takes, in µs.
    pub fn usual_wait(&self) -> Micros {
        DELAYS_PER_REQUEST * self.world.network_config().delay_max
    }

    /// If the system is recovering, returns the longest wait of a user who is served, in µs.
    pub fn wait_for_recovery(&self) -> Option<Micros> {
        // A lab that gives its own status has no forecast.
        let system = self.world.service().filter(|_| self.world.own_status().is_none())?;
        if !might_be_recovering(system) {
            return None;
        }
        let reading = self.read();
        reading.longest_wait.filter(|_| reading.status.state == ServiceState::Recovering)
    }

    pub fn read(&self) -> Reading {
        let mut outlook = Outlook::without_remedy();
        let status = service_status_from(&*self.world, &mut outlook, false);
        let Some((system, observation)) = self.world.service().zip(outlook.observation()) else {
            let unserved = status.unserved.clone();
            let shortfall = Shortfall { by_lab: 0, observed: unserved.len() };
            return Reading { status, served: NodeSet::default(), unserved, shortfall, longest_wait: None };
        };
        let unmet = observation.unmet.iter().filter(|need| !system.is_background(**need));
        let met = observation.met.iter().filter(|need| !system.is_background(**need));
        // Where no time is usual, as in mining, a long wait is no failure.
        let has_usual_time = self.world.spans().is_some_and(|spans| spans.usual > 1);
        let poorly_served = if has_usual_time { observation.poorly_served.len() } else { 0 };
        Reading {
            status,
            served: met.map(|need| need.user).collect(),
            shortfall: Shortfall {
                by_lab: system.shortfall(observation),
                observed: unmet.clone().count() + poorly_served,
            },
            unserved: unmet.map(|need| need.user).collect(),
            longest_wait: Some(observation.longest_wait),
        }
    }

    /// Returns the run so far, as a scenario that shows the present instant.
    pub fn scenario(&self) -> Scenario {
        Scenario { shown: self.world.when(), ..self.scenario.clone() }
    }
}

/// Plays a run's scenario again from its start.
pub fn replay(lab: &Lab, scenario: &Scenario) -> Box<dyn Sim> {
    let mut world = lab.build(&scenario.settings, scenario.seed).expect("the run began with these settings");
    scenario.play(&mut *world, None);
    world
}
