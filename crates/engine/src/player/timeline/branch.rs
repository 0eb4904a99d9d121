//! A branch: one possible timeline of a run, with its inputs, its trace and snapshots for rewinding.

use super::retention::{RerecordedTraceSection, detailed_events_max};
use super::slices::is_slice_over;
use super::status_log::StatusLog;
use super::work::WorkSchedule;
use crate::lab::{Lab, Settings};
use crate::scenario::{DryRun, Goal, Scenario, has_reached, preset};
use netsplit_sim::{Input, RunOutcome, SettingError, Sim, TimedInput, Trace, When};
use netsplit_text::{t, tr};
use std::rc::Rc;

/// The initial number of events between snapshots. The spacing doubles whenever there are too many snapshots.
const SNAPSHOT_EVENTS: u64 = 1_000;
/// The initial snapshot spacing in [steps](Sim::steps_taken), for protocols that count steps. This
/// corresponds to about a hundred ordinary events, or a single slow one.
const SNAPSHOT_STEPS: u64 = 1_500_000;
/// The minimum number of events between snapshots, per node. In a swarm, a snapshot costs as much as
/// thousands of events.
const SNAPSHOT_EVENTS_A_NODE: u64 = 2;
/// The maximum number of snapshots per branch. Large worlds get fewer (`memory.rs`).
const SNAPSHOTS_MAX: usize = 128;
/// If snapshots are more events apart than this, replaying from one of them takes several frames.
const SPARSE_SNAPSHOT_EVENTS: u64 = 50_000;

/// The initial conditions of a run.
#[derive(Clone)]
pub struct Setup {
    pub lab: &'static Lab,
    /// The settings that differ from the lab's defaults.
    pub settings: Settings,
    pub seed: u64,
    /// The scene or challenge that the run started from, if any.
    pub scene: Option<&'static str>,
    /// The text shown beside the run.
    pub caption: String,
    /// The goal that the reader is trying to reach, if any.
    pub goal: Option<Goal>,
    /// See [`Scenario::is_opening`].
    pub is_opening: bool,
}

impl Setup {
    /// A plain run, with no scene or goal.
    pub fn new(lab: &'static Lab, settings: Settings, seed: u64) -> Self {
        Setup { lab, settings, seed, scene: None, caption: String::new(), goal: None, is_opening: false }
    }

    /// Extracts the setup from a scenario.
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

    /// Returns the instant at which to open a run with these inputs. This is when the run's challenge begins
    /// or, if the run has no goal, when its scene opens.
    pub fn initial_playhead_position(&self, inputs: &[TimedInput]) -> When {
        let scene = || self.scene.and_then(|id| self.lab.scene(id));
        let opens = || When::after_all_events_at(scene().map_or(0, |scene| scene.opens));
        self.goal.as_ref().map_or_else(opens, |goal| goal.begins(inputs))
    }
}

/// A saved world state to replay from.
#[derive(Clone)]
pub(super) struct Snapshot {
    pub world: Rc<dyn Sim>,
    /// The number of inputs applied to `world`.
    pub inputs: usize,
    /// The earliest seek target for which this snapshot can be used. Back-to-back inputs are replayed as a
    /// group, so this is the instant at which the group began.
    pub reached_from: When,
    /// An empty continuation trace, used to re-record the run from this snapshot.
    pub trace: Trace,
}

/// One possible timeline of a run.
pub struct Branch {
    pub setup: Setup,
    /// The display name, usually the action that created the branch, e.g. `n1 killed at 3.14 s`.
    pub name: String,
    /// The nodes' readable names, indexed by id.
    pub(super) titles: Rc<[String]>,
    /// The index of the parent branch and the instant of the fork.
    pub parent: Option<(usize, When)>,
    /// If this is an example for a line of pseudocode, the index of the branch that the reader came from.
    pub returns_to: Option<usize>,
    /// All inputs, including those that a scene has yet to apply. An input that has not been reached yet is
    /// stamped with a time only, and its event count is filled in when it is applied.
    pub inputs: Vec<TimedInput>,
    /// The inputs that came with the scene or challenge.
    pub(super) script: Rc<[TimedInput]>,
    pub(super) work: Option<WorkSchedule>,
    /// Violations found so far, in order.
    pub violations: Vec<When>,
    /// The places of the inputs that themselves violated a property.
    pub(super) violating_inputs: Vec<usize>,
    pub(super) status_log: StatusLog,
    pub(super) recorded: Trace,
    /// The re-recorded trace around the playhead, if that part of the run has been pruned.
    pub(super) replayed: Option<RerecordedTraceSection>,
    /// The maximum number of events to keep in full detail.
    pub(super) detailed_events_max: u64,
    pub(super) head: Box<dyn Sim>,
    pub(super) head_inputs: usize,
    pub(super) recording_end: When,
    pub(super) cursor: When,
    pub(super) snapshots: Vec<Snapshot>,
    events_between_snapshots: u64,
    steps_between_snapshots: u64,
    /// The instants before and after the most recent group of back-to-back inputs.
    latest_inputs: Option<(When, When)>,
    /// Whether the head's most recent stop was caused by its time slice running out.
    pub(super) is_interrupted: bool,
    /// How many times in a row the head has had to wait for a module's process to be restored.
    pub(super) waits: u32,
    /// The scene's playback speed as a fraction of the usual speed, or `None` until it has been computed.
    pub(super) tempo: Option<f64>,
}

impl Branch {
    /// Creates a branch at the start of a run.
    pub(super) fn new(setup: Setup, inputs: Vec<TimedInput>) -> Result<Self, SettingError> {
        let head = setup.lab.build(&setup.settings, setup.seed)?;
        let start = Snapshot {
            world: Rc::from(head.fork()),
            inputs: 0,
            reached_from: When::default(),
            trace: Trace::default(),
        };
        let detailed_events_max = detailed_events_max(setup.lab);
        let nodes = head.node_names().len();
        let titled = setup.scene.and_then(|id| setup.lab.titled(id));
        let name = match titled {
            Some((_, title)) => tr(title).to_owned(),
            None => t!("Seed {seed}", seed = setup.seed),
        };
        let script = match &setup.goal {
            Some(goal) => inputs.iter().take(goal.given as usize).cloned().collect(),
            None => preset::script(setup.lab, setup.scene, &setup.settings, setup.seed).into(),
        };
        Ok(Branch {
            script,
            work: None,
            setup,
            name,
            titles: head.node_titles().into(),
            parent: None,
            returns_to: None,
            inputs,
            violations: Vec::new(),
            violating_inputs: Vec::new(),
            status_log: StatusLog::default(),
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
            waits: 0,
            tempo: None,
        })
    }

    /// Puts the head back to the start of the run, from where the same inputs lead to the same recording.
    pub(super) fn restart(&mut self) {
        if let Ok(fresh) = Branch::new(self.setup.clone(), self.inputs.clone()) {
            let old = std::mem::replace(self, fresh);
            self.name = old.name;
            self.parent = old.parent;
            self.work = old.work;
            self.returns_to = old.returns_to;
            self.recording_end = old.recording_end;
            self.cursor = old.cursor;
            self.status_log = old.status_log;
        }
    }

    /// Returns a copy of the world at the start of the run.
    pub(super) fn initial_world(&self) -> Box<dyn Sim> {
        self.snapshots[0].world.fork()
    }

    /// Forks a new branch at `world`, which has received the first `inputs` inputs. `number` is the index of
    /// the branch being forked.
    pub(super) fn fork_at(&self, world: &dyn Sim, inputs: usize, name: String, number: usize) -> Self {
        let when = world.when();
        let mut branch = Branch {
            setup: self.setup.clone(),
            name,
            titles: self.titles.clone(),
            parent: Some((number, when)),
            returns_to: self.returns_to,
            inputs: self.inputs[..inputs].to_vec(),
            script: self.script.clone(),
            work: self.work.map(|work| work.forked_at(when.at)),
            violations: self.violations.clone(),
            violating_inputs: self.violating_inputs.clone(),
            status_log: self.status_log.before(when.at),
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
            waits: 0,
            tempo: None,
        };
        // A branch that forks before the end of the challenge's scripted inputs no longer counts as that
        // challenge.
        branch.setup.goal = branch.setup.goal.filter(|goal| goal.given as usize <= inputs);
        branch.truncate(world.fork(), inputs, Vec::new());
        branch
    }

    /// Rewinds the branch to `world`, which has received `seen` inputs, and discards everything after that
    /// point. The `later` inputs are rescheduled by time alone.
    pub(super) fn truncate(&mut self, world: Box<dyn Sim>, seen: usize, later: Vec<TimedInput>) {
        let when = world.when();
        self.inputs.truncate(seen);
        self.snapshots.retain(|snapshot| snapshot.inputs <= seen && snapshot.world.when() <= when);
        self.violations.retain(|violation| *violation <= when);
        self.status_log = self.status_log.before(when.at);
        self.violating_inputs.retain(|place| *place < seen);
        self.head_inputs = seen;
        self.head = world;
        self.cursor = when;
        self.latest_inputs.take_if(|(_, after)| *after != when);
        self.rerecord_pruned_details();
        if let Some(replayed) = self.replayed.take() {
            self.recorded = replayed.trace;
        }
        self.head.truncate_trace(&mut self.recorded);
        let by_time =
            |stamped: TimedInput| TimedInput { when: When::after_all_events_at(stamped.when.at), ..stamped };
        // The lab chooses its work afresh for the new future.
        let is_kept = |timed: &TimedInput| self.work.is_none() || !matches!(timed.input, Input::Work { .. });
        self.inputs.extend(later.into_iter().filter(is_kept).map(by_time));
        self.schedule_work();
    }

    /// Inserts an input at the head and drops any later inputs that become invalid as a result. For example,
    /// a scene might later set a timeout that now conflicts with the other settings.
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

    /// Runs the head until `until`, recording the trace and applying inputs as they fall due. A slow run
    /// stops early when the time slice ends, but only after making some progress.
    pub(super) fn simulate_until(&mut self, until: When) {
        let is_slow = self.has_slow_events();
        let mut events = self.head.when().events;
        let mut is_waiting = false;
        self.is_interrupted = false;
        loop {
            let mut pause = self.prune_old_details().min(self.next_snapshot());
            if is_slow && (is_waiting || self.head.when().events > events) {
                self.snapshot_if_slow_to_replay();
                events = self.head.when().events;
                self.waits = if is_waiting { self.waits + 1 } else { 0 };
                self.is_interrupted = !self.head.is_stuck() && is_slice_over();
                if self.is_interrupted {
                    return;
                }
            }
            let next =
                self.inputs.get(self.head_inputs).map(|stamped| stamped.when).or_else(|| self.next_work());
            let goal = next.map_or(until, |next| next.min(until));
            // An input stamped only with a time might never be reached, so cap the goal at the event count of
            // `until`.
            let goal = When { events: goal.events.min(until.events), ..goal };
            if is_slow {
                let ready = self.setup.lab.prepare_slow_events(&mut *self.head, goal);
                pause = pause.min(ready);
                is_waiting = ready == events;
            }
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
            if self.head_inputs < self.inputs.len() { self.apply_next(next) } else { self.add_work() }
        }
    }

    /// Returns whether replaying from a snapshot can take too long for one frame.
    pub(super) fn has_sparse_snapshots(&self) -> bool {
        self.events_between_snapshots > SPARSE_SNAPSHOT_EVENTS && !self.has_slow_events()
    }

    /// Applies the input that is due at the head.
    fn apply_next(&mut self, when: When) {
        let here = self.head.when();
        debug_assert!(here.at <= when.at);
        let violated = self.head.violation_count();
        let stamped = &mut self.inputs[self.head_inputs];
        stamped.when = here;
        // The input was already validated, either when it was made or when the run was opened.
        let _ = self.head.apply_input(&stamped.input, Some(&mut self.recorded));
        self.head_inputs += 1;
        // The input might have changed the setting that kept the lab from giving work.
        if self.next_work().is_none() {
            self.schedule_work();
        }
        self.latest_inputs = Some((self.start_of_inputs_ending_at(here), self.head.when()));
        if self.head.violation_count() > violated {
            self.violating_inputs.push(self.head_inputs - 1);
            self.violations.push(self.head.when());
        }
    }

    /// Returns the instant at which the back-to-back inputs ending at `when` began, or `when` itself if there
    /// are none.
    fn start_of_inputs_ending_at(&self, when: When) -> When {
        self.latest_inputs.filter(|(_, after)| *after == when).map_or(when, |(before, _)| before)
    }

    /// Whether a single event can take a noticeable amount of time.
    pub(super) fn has_slow_events(&self) -> bool {
        self.head.steps_taken().is_some()
    }

    /// Whether events are slow even the second time. A module's are memoised.
    pub(super) fn has_slow_replays(&self) -> bool {
        self.setup.lab.program().is_some()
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
        let world = Rc::from(self.head.fork());
        let trace = self.recorded.empty_continuation();
        let reached_from = self.start_of_inputs_ending_at(self.head.when());
        self.snapshots.push(Snapshot { world, inputs: self.head_inputs, reached_from, trace });
        while self.snapshots.len() > SNAPSHOTS_MAX || self.are_snapshots_too_large() {
            let mut place = 0;
            self.snapshots.retain(|_| {
                place += 1;
                place % 2 == 1
            });
            self.events_between_snapshots *= 2;
            self.steps_between_snapshots *= 2;
        }
    }

    /// Returns the last snapshot that satisfies `is_early_enough`, falling back to the start of the run.
    pub(super) fn last_snapshot(&self, is_early_enough: impl Fn(&Snapshot) -> bool) -> &Snapshot {
        &self.snapshots[self.snapshots.partition_point(is_early_enough).saturating_sub(1)]
    }
}
