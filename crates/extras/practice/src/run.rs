//! A run played by an exercise generator, recorded so that a link can point to any moment in it.

use netsplit_catalogue::route;
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::{CAPTION_MAX, RunCheck, Scenario};
use netsplit_sim::{Input, Micros, NodeId, RunOutcome, Setting, Sim, TimedInput, Trace, Value, When};
use std::rc::Rc;

/// A run in progress. A clone is an independent branch of the run.
pub struct Run {
    scenario: Scenario,
    start: Rc<dyn Sim>,
    world: Box<dyn Sim>,
    trace: Trace,
}

impl Clone for Run {
    fn clone(&self) -> Self {
        Run {
            scenario: self.scenario.clone(),
            start: self.start.clone(),
            world: self.world.fork(),
            trace: self.trace.clone(),
        }
    }
}

impl Run {
    pub fn new(lab: &Lab, settings: &[Setting], seed: u64) -> Self {
        let settings = settings.iter().map(Setting::to_pair).collect();
        let world = lab.build(&settings, seed).expect("a generator chooses valid settings");
        let scenario = Scenario { lab: lab.about.id.to_owned(), settings, seed, ..Scenario::default() };
        let mut run = Run { scenario, start: world.fork().into(), world, trace: Trace::default() };
        run.advance(0);
        run
    }

    /// Returns the current state of the simulation.
    pub fn world(&self) -> &dyn Sim {
        &*self.world
    }

    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    pub fn name(&self, node: NodeId) -> &str {
        &self.world.node_names()[node.index()]
    }

    /// Returns the value of the named field in the node's inspector.
    pub fn field(&self, node: NodeId, name: &str) -> Option<Value> {
        let fields = self.world.inspect_node(node).fields;
        fields.into_iter().find(|field| field.name == name).map(|field| field.value)
    }

    /// Applies a fault or a command now.
    pub fn apply(&mut self, input: Input) {
        let when = self.world.when();
        self.world.apply_input(&input, Some(&mut self.trace)).expect("a generator chooses valid inputs");
        self.scenario.inputs.push(TimedInput { when, input });
    }

    /// Advances the run by `duration` µs, even if a property is violated on the way. A duration of 0
    /// processes the events that are due now.
    pub fn advance(&mut self, duration: Micros) {
        let until = When::after_all_events_at(self.world.when().at + duration);
        while self.world.run(until, Some(&mut self.trace)) == RunOutcome::Violated {}
    }

    /// Advances one event at a time until `is_done` returns `true`, for at most `limit` µs. Returns whether
    /// the condition was met.
    pub fn advance_until(&mut self, limit: Micros, mut is_done: impl FnMut(&Run) -> bool) -> bool {
        let end = self.world.when().at + limit;
        while !is_done(self) {
            let Some(at) = self.world.next_event_time().filter(|at| *at <= end) else { return false };
            let events = self.world.when().events + 1;
            self.world.run(When { at, events }, Some(&mut self.trace));
        }
        true
    }

    /// Returns a link to the current moment, which the lab shows with the given caption.
    pub fn link(&self, caption: &str) -> String {
        address(&self.scenario, self.world(), caption)
    }

    /// Returns a link to an earlier moment, from which the run continues as it did here.
    pub fn link_at(&self, shown: When, caption: &str) -> String {
        let mut world = self.start.fork();
        Scenario { shown, ..self.scenario.clone() }.play(&mut *world, None);
        address(&self.scenario, &*world, caption)
    }
}

/// Returns a link to the moment that a valid scenario shows, which the lab opens with the given caption.
pub fn link_to(lab: &Lab, scenario: &Scenario, caption: &str) -> String {
    let mut world = lab.build(&scenario.settings, scenario.seed).expect("the scenario is valid");
    scenario.play(&mut *world, None);
    address(scenario, &*world, caption)
}

/// Builds the link to a moment. Including the check makes the link open paused.
fn address(scenario: &Scenario, moment: &dyn Sim, caption: &str) -> String {
    let shown = moment.when();
    let run_check = Some(RunCheck::of(moment));
    route::address(&Scenario { shown, run_check, caption: shortened(caption), ..scenario.clone() })
}

/// Truncates `text` to as many whole sentences as fit in a caption.
fn shortened(text: &str) -> String {
    let mut caption = String::new();
    for sentence in text.split_inclusive(". ") {
        if caption.chars().count() + sentence.chars().count() > CAPTION_MAX {
            break;
        }
        caption += sentence;
    }
    caption.trim_end().to_owned()
}
