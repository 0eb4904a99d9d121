//! A run that a generator plays, recorded so that any moment of it can become a link.

use netsplit_core::labs::Lab;
use netsplit_core::scenario::{CAPTION_MAX, Scenario, route};
use netsplit_sim::{Input, Micros, NodeId, RunOutcome, Sim, TimedInput, Trace, Value, When};
use std::rc::Rc;

/// A run in progress. Cloning it branches it.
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
    /// Starts a lab with these stored values as its settings.
    pub fn new(lab: &Lab, settings: &[(&str, i64)], seed: u64) -> Self {
        let settings: Vec<_> = settings.iter().map(|(key, value)| ((*key).to_owned(), *value)).collect();
        let world = lab.build(&settings, seed).expect("a generator chooses valid settings");
        let scenario = Scenario { lab: lab.about.id.to_owned(), settings, seed, ..Scenario::default() };
        let mut run = Run { scenario, start: world.fork().into(), world, trace: Trace::default() };
        run.advance(0);
        run
    }

    /// The simulation as it stands.
    pub fn world(&self) -> &dyn Sim {
        &*self.world
    }

    /// What has happened so far.
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// The name of a node.
    pub fn name(&self, node: NodeId) -> &str {
        &self.world.node_names()[node.index()]
    }

    /// What the inspector shows for a node under this name.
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

    /// Lets `duration` µs pass, even if a property is violated on the way. With 0, handles whatever is due now.
    pub fn advance(&mut self, duration: Micros) {
        let until = When::after_all_events_at(self.world.when().at + duration);
        while self.world.run(until, Some(&mut self.trace)) == RunOutcome::Violated {}
    }

    /// Goes on event by event until `is_done`, but for at most `limit` µs. Returns whether it got there.
    pub fn advance_until(&mut self, limit: Micros, mut is_done: impl FnMut(&Run) -> bool) -> bool {
        let end = self.world.when().at + limit;
        while !is_done(self) {
            let Some(at) = self.world.next_event_time().filter(|at| *at <= end) else { return false };
            let events = self.world.when().events + 1;
            self.world.run(When { at, events }, Some(&mut self.trace));
        }
        true
    }

    /// The address of this moment. The lab shows the caption beside it.
    pub fn link(&self, caption: &str) -> String {
        self.address(self.world(), caption)
    }

    /// The address of an earlier moment, from which the run plays on as it did here.
    pub fn link_at(&self, shown: When, caption: &str) -> String {
        let mut world = self.start.fork();
        Scenario { shown, ..self.scenario.clone() }.play(&mut *world, None);
        self.address(&*world, caption)
    }

    /// With its digest, a moment opens paused.
    fn address(&self, moment: &dyn Sim, caption: &str) -> String {
        let (shown, digest) = (moment.when(), Some(moment.digest() as u32));
        route::address(&Scenario { shown, digest, caption: shortened(caption), ..self.scenario.clone() })
    }
}

/// As many whole sentences as fit in a caption.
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
