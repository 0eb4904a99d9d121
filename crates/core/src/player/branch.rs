//! A branch: one future, with its inputs, its trace and snapshots to return to.

use super::retention::{DETAILED_EVENTS_MAX, RerecordedTraceSection};
use super::slices::is_slice_over;
use crate::labs::{Lab, Settings};
use crate::scenario::{DryRun, Goal, Scenario, has_reached};
use netsplit_sim::{RunOutcome, SettingError, Sim, TimedInput, Trace, When};
use netsplit_text::{t, tr};
use std::rc::Rc;

/// Events between snapshots at first; doubles whenever there are too many of them.
const SNAPSHOT_EVENTS: u64 = 1_000;
/// The same in [steps](Sim::steps_taken), if the protocol counts them: about a hundred ordinary events, or a single slow one.
const SNAPSHOT_STEPS: u64 = 1_500_000;
/// The minimum spacing per node: in a swarm, a snapshot costs as much as thousands of events.
const SNAPSHOT_EVENTS_A_NODE: u64 = 2;
/// Snapshots kept of one branch, if they are small beside the trace: at a few hundred bytes a node they are.
const SNAPSHOTS_MAX: usize = 128;
/// Nodes in all snapshots together, at most: of a swarm of 10,000 that is 16 of some 5 MB each.
const SNAPSHOT_NODES_MAX: usize = 160_000;
/// This many messages in flight take about as much memory as a node.
const MESSAGES_A_NODE: usize = 2;

/// How many copies of a world can be kept.
pub(super) fn copies_max(world: &dyn Sim) -> usize {
    let size = world.node_names().len() + world.flight_count() / MESSAGES_A_NODE;
    (SNAPSHOT_NODES_MAX / size.max(1)).max(4)
}

/// What a run starts from.
#[derive(Clone)]
pub struct Setup {
    /// The lab.
    pub lab: &'static Lab,
    /// Settings that differ from the lab's own.
    pub settings: Settings,
    /// The seed.
    pub seed: u64,
    /// The scene or challenge it began as, if any.
    pub scene: Option<&'static str>,
    /// Words beside it.
    pub caption: String,
    /// What is to be brought about in it.
    pub goal: Option<Goal>,
    /// See [`Scenario::is_opening`].
    pub is_opening: bool,
}

impl Setup {
    /// A plain run, with no scene or goal.
    pub fn new(lab: &'static Lab, settings: Settings, seed: u64) -> Self {
        Setup { lab, settings, seed, scene: None, caption: String::new(), goal: None, is_opening: false }
    }

    /// What a scenario starts from.
    pub fn from_scenario(lab: &'static Lab, scenario: &Scenario) -> Self {
        Setup {
            lab,
            settings: scenario.settings.clone(),
            seed: scenario.seed,
            scene: scenario.scene.as_deref().and_then(|id| lab.titled(id)).map(|(id, _)| id),
            caption: scenario.caption.clone(),
            goal: scenario.goal.clone(),
            is_opening: scenario.is_opening,
        }
    }

    /// The instant at which a run with these inputs is opened: where its goal begins to count, or its scene opens.
    pub fn initial_playhead_position(&self, inputs: &[TimedInput]) -> When {
        let scene = || self.scene.and_then(|id| self.lab.scene(id));
        let opens = || When::after_all_events_at(scene().map_or(0, |scene| scene.opens));
        self.goal.as_ref().map_or_else(opens, |goal| goal.begins(inputs))
    }
}

/// A world on the way, to replay from.
#[derive(Clone)]
pub(super) struct Snapshot {
    pub world: Rc<dyn Sim>,
    /// How many inputs it has seen.
    pub inputs: usize,
    /// The first instant from which a seek ends here or later. Inputs that follow each other immediately are replayed together, so
    /// this is where they began.
    pub reached_from: When,
    /// What goes on from here when the run is recorded again.
    pub trace: Trace,
}

/// One future.
pub struct Branch {
    /// What it started from.
    pub setup: Setup,
    /// The action that made it: `n1 killed at 3.14 s`.
    pub name: String,
    /// Which branch it left, and when.
    pub parent: Option<(usize, When)>,
    /// Everything done, and what a scene will still do. An input that has not been reached yet is stamped with a
    /// time only; its count of events is filled in when it is applied.
    pub inputs: Vec<TimedInput>,
    /// Violations found so far, in order.
    pub violations: Vec<When>,
    pub(super) recorded: Trace,
    /// The part that is shown, where its details had been forgotten.
    pub(super) replayed: Option<RerecordedTraceSection>,
    /// How many events are recorded in full.
    pub(super) detailed_events_max: u64,
    pub(super) head: Box<dyn Sim>,
    pub(super) head_inputs: usize,
    pub(super) recording_end: When,
    pub(super) cursor: When,
    pub(super) snapshots: Vec<Snapshot>,
    events_between_snapshots: u64,
    steps_between_snapshots: u64,
    /// The instants before and after the latest inputs that followed each other immediately.
    latest_inputs: Option<(When, When)>,
    /// Whether the head last stopped because the slice of time was over.
    pub(super) is_interrupted: bool,
    /// The share of its usual speed at which its scene is played, once that is known.
    pub(super) tempo: Option<f64>,
}

impl Branch {
    /// A run from its start.
    pub(super) fn new(setup: Setup, inputs: Vec<TimedInput>) -> Result<Self, SettingError> {
        let head = setup.lab.build(&setup.settings, setup.seed)?;
        let start = Snapshot {
            world: Rc::from(head.fork()),
            inputs: 0,
            reached_from: When::default(),
            trace: Trace::default(),
        };
        // Their budget of steps keeps slow runs short, and recording them again would take long.
        let detailed_events_max = head.steps_taken().map_or(DETAILED_EVENTS_MAX, |_| u64::MAX);
        let nodes = head.node_names().len();
        let titled = setup.scene.and_then(|id| setup.lab.titled(id));
        let name = match titled {
            Some((_, title)) => tr(title).to_owned(),
            None => t!("Seed {seed}", seed = setup.seed),
        };
        Ok(Branch {
            setup,
            name,
            parent: None,
            inputs,
            violations: Vec::new(),
            recorded: Trace::default(),
            replayed: None,
            detailed_events_max,
            head,
            head_inputs: 0,
            recording_end: When::default(),
            cursor: When::default(),
            snapshots: vec![start],
            events_between_snapshots: SNAPSHOT_EVENTS.max(SNAPSHOT_EVENTS_A_NODE * nodes as u64),
            steps_between_snapshots: SNAPSHOT_STEPS,
            latest_inputs: None,
            is_interrupted: false,
            tempo: None,
        })
    }

    /// The world before anything has happened.
    pub(super) fn initial_world(&self) -> Box<dyn Sim> {
        self.snapshots[0].world.fork()
    }

    /// A second future that leaves this one at `world`, which has seen `inputs` of the inputs.
    pub(super) fn fork_at(&self, world: &dyn Sim, inputs: usize, name: String, number: usize) -> Self {
        let when = world.when();
        let mut branch = Branch {
            setup: self.setup.clone(),
            name,
            parent: Some((number, when)),
            inputs: self.inputs[..inputs].to_vec(),
            violations: self.violations.clone(),
            recorded: self.trace_around_playhead().clone(),
            replayed: None,
            detailed_events_max: self.detailed_events_max,
            head: world.fork(),
            head_inputs: inputs,
            recording_end: when,
            cursor: when,
            snapshots: self.snapshots.clone(),
            events_between_snapshots: self.events_between_snapshots,
            steps_between_snapshots: self.steps_between_snapshots,
            latest_inputs: None,
            is_interrupted: false,
            tempo: None,
        };
        // A branch that forks before the challenge's scripted inputs end is no longer that challenge.
        branch.setup.goal = branch.setup.goal.filter(|goal| goal.given as usize <= inputs);
        branch.truncate(world.fork(), inputs, Vec::new());
        branch
    }

    /// Forgets what came after `world`, which has seen `seen` of the inputs, and goes on from there; `later` are the
    /// inputs still to come, by their time alone.
    pub(super) fn truncate(&mut self, world: Box<dyn Sim>, seen: usize, later: Vec<TimedInput>) {
        let when = world.when();
        self.inputs.truncate(seen);
        self.snapshots.retain(|snapshot| snapshot.inputs <= seen && snapshot.world.when() <= when);
        self.violations.retain(|violation| *violation <= when);
        (self.head, self.head_inputs, self.cursor) = (world, seen, when);
        self.latest_inputs.take_if(|(_, after)| *after != when);
        self.rerecord_pruned_details();
        if let Some(replayed) = self.replayed.take() {
            self.recorded = replayed.trace;
        }
        self.head.truncate_trace(&mut self.recorded);
        let by_time =
            |stamped: TimedInput| TimedInput { when: When::after_all_events_at(stamped.when.at), ..stamped };
        self.inputs.extend(later.into_iter().map(by_time));
    }

    /// Adds an input at the head. What was still to come but can't be done after it is left out: a scene may set a
    /// timeout that no longer goes with the others.
    pub(super) fn insert_input(&mut self, place: usize, stamped: TimedInput) {
        let later = self.inputs.split_off(place);
        self.inputs.push(stamped);
        if later.is_empty() {
            return;
        }
        let mut run = DryRun::from(self.setup.lab, self.head.fork());
        let possible = |stamped: &TimedInput| run.input(&stamped.input).is_ok();
        let inputs = self.inputs.split_off(place).into_iter().chain(later);
        self.inputs.extend(inputs.filter(possible));
    }

    /// Runs the head until `until`, writing the trace, applying inputs as they come. A run with slow events stops earlier if the slice
    /// of time is over, but not before it has run one event.
    pub(super) fn simulate_until(&mut self, until: When) {
        let (is_slow, mut events) = (self.has_slow_events(), self.head.when().events);
        self.is_interrupted = false;
        loop {
            let mut pause = self.prune_old_details().min(self.next_snapshot());
            if is_slow {
                if self.head.when().events > events {
                    self.snapshot_if_slow_to_replay();
                    events = self.head.when().events;
                    self.is_interrupted = !self.head.is_stuck() && is_slice_over();
                    if self.is_interrupted {
                        return;
                    }
                }
                pause = pause.min(events + 1);
            }
            let next = self.inputs.get(self.head_inputs).map(|stamped| stamped.when);
            let goal = next.map_or(until, |next| next.min(until));
            // An input that says a time alone, which may never come, must not lead beyond the count of `until`.
            let goal = When { events: goal.events.min(until.events), ..goal };
            let piece = When { at: goal.at, events: goal.events.min(pause) };
            let stop = self.head.run(piece, Some(&mut self.recorded));
            match stop {
                RunOutcome::Violated => {
                    self.violations.push(self.head.when());
                    continue;
                }
                RunOutcome::Stuck => return,
                RunOutcome::ReachedTarget => {}
            }
            if self.head.when().events >= self.next_snapshot() {
                self.snapshot();
            }
            // The last slow event has to be counted too.
            if self.head.when().events >= pause && (is_slow || self.head.when().events < goal.events) {
                continue;
            }
            let Some(next) = next.filter(|next| has_reached(&mut *self.head, *next)) else { return };
            self.apply_next(next);
        }
    }

    /// Applies the input that is due at the head.
    fn apply_next(&mut self, when: When) {
        let here = self.head.when();
        debug_assert!(here.at <= when.at);
        let violated = self.head.violation_count();
        let stamped = &mut self.inputs[self.head_inputs];
        stamped.when = here;
        // It was checked when it was done, or when the run was opened.
        let _ = self.head.apply_input(&stamped.input, Some(&mut self.recorded));
        self.head_inputs += 1;
        self.latest_inputs = Some((self.start_of_inputs_ending_at(here), self.head.when()));
        if self.head.violation_count() > violated {
            self.violations.push(self.head.when());
        }
    }

    /// Where the inputs that have led straight to this instant began; the instant itself if there are none.
    fn start_of_inputs_ending_at(&self, when: When) -> When {
        self.latest_inputs.filter(|(_, after)| *after == when).map_or(when, |(before, _)| before)
    }

    /// Whether a single event can take a noticeable time.
    pub(super) fn has_slow_events(&self) -> bool {
        self.head.steps_taken().is_some()
    }

    fn snapshot_if_slow_to_replay(&mut self) {
        let last = self.snapshots.last().and_then(|snapshot| snapshot.world.steps_taken());
        if self
            .head
            .steps_taken()
            .zip(last)
            .is_some_and(|(now, last)| now - last >= self.steps_between_snapshots)
        {
            self.snapshot();
        }
    }

    fn next_snapshot(&self) -> u64 {
        self.snapshots.last().map_or(0, |snapshot| snapshot.world.when().events)
            + self.events_between_snapshots
    }

    fn snapshot(&mut self) {
        let (world, trace) = (Rc::from(self.head.fork()), self.recorded.empty_continuation());
        let reached_from = self.start_of_inputs_ending_at(self.head.when());
        self.snapshots.push(Snapshot { world, inputs: self.head_inputs, reached_from, trace });
        while self.snapshots.len() > copies_max(&*self.head).min(SNAPSHOTS_MAX) {
            let mut place = 0;
            self.snapshots.retain(|_| {
                place += 1;
                place % 2 == 1
            });
            self.events_between_snapshots *= 2;
            self.steps_between_snapshots *= 2;
        }
    }

    /// The last of the snapshots that are early enough, or else the start of the run.
    pub(super) fn last_snapshot(&self, is_early_enough: impl Fn(&Snapshot) -> bool) -> &Snapshot {
        &self.snapshots[self.snapshots.partition_point(is_early_enough).saturating_sub(1)]
    }
}
