//! The player: a recording that can be played, rewound, branched, undone. *Inputs and seed are the truth; traces
//! and snapshots are a cache.*
//!
//! The world of a branch always runs a little ahead of what is shown (the *head*), so that the pace can follow what
//! is coming; what lies beyond the *edge* (the latest instant ever shown) is thrown away when somebody acts.

mod branch;
mod causes;
mod cues;
mod describe;
mod edits;
mod goal;
mod injected;
pub mod links;
mod navigate;
mod pace;
mod pair;
mod retention;
mod share;
mod slices;
mod stats;
mod wait;

pub use branch::{Branch, Setup};
pub use cues::{Cues, SCENE_SECONDS};
pub use describe::describe_input;
pub use edits::{EditReplayer, ReplayOutcome};
pub use goal::GoalProgress;
pub use navigate::{StepSize, StopReason};
pub use pace::SpeedMode;
pub use pair::{InputOutcome, PlayerPair, Side};
pub use slices::{Arrival, start_slice, stop_slicing};
pub use stats::RunStats;
pub use wait::WaitCondition;

use crate::labs::Lab;
use netsplit_sim::{
    Frame, Input, InputError, MessageRecord, Micros, NodeId, SettingError, Sim, StoryRecord, TimedInput,
    Trace, When,
};
use netsplit_text::{marked, t};
use std::cell::Cell;
use std::rc::Rc;

/// Undo steps kept.
const UNDO_MAX: usize = 100;

/// A state that *Undo* goes back to.
struct Undo {
    branch: usize,
    /// The run just before the action, when the action changed this branch itself.
    before: Option<Checkpoint>,
    cursor: When,
    /// How many branches there were.
    branches: usize,
    /// What was done, in words.
    action: String,
}

/// A run as it stood at an instant, to return to.
#[derive(Clone)]
pub struct Checkpoint {
    branch: usize,
    world: Rc<dyn Sim>,
    inputs: Vec<TimedInput>,
}

/// Plays the runs of one lab.
pub struct Player {
    branches: Vec<Branch>,
    active: usize,
    /// The world at the cursor.
    world_at_playhead: Box<dyn Sim>,
    /// How many of the branch's inputs it has seen.
    inputs_at_playhead: usize,
    /// The part of a µs that the cursor is ahead of the shown world.
    fraction: f64,
    running: bool,
    pace: SpeedMode,
    /// The factor of the last tick: simulated seconds per second.
    speed: f64,
    /// How many times as fast as at its pace the run is played.
    haste: f64,
    /// How many events the next tick may have.
    event_budget: u64,
    /// Whether the last tick had to stop for that before it was where the pace would have it.
    throttled: bool,
    /// What the run is played on to.
    wait: Option<WaitCondition>,
    /// The seek that is still under way.
    catch_up: Option<slices::CatchUp>,
    /// What is done for the reader of a scene or a challenge.
    cues: Cues,
    /// The branch that actions leave as it is.
    protected: Option<usize>,
    /// Changes to the network that came from a search.
    injected_faults: Vec<TimedInput>,
    undo: Vec<Undo>,
    frame: Rc<Frame>,
    /// Plain names that a lesson has given to nodes.
    labels: Vec<(NodeId, String)>,
    revision: u64,
    /// The last digest, and of which revision and instant it is.
    digest: Cell<Option<(u64, When, u64)>>,
}

impl Player {
    /// A player of a fresh run.
    ///
    /// # Errors
    /// When the settings cannot be.
    pub fn new(setup: Setup) -> Result<Self, SettingError> {
        Player::from_recording(setup, Vec::new(), When::after_all_events_at(0))
    }

    /// A player of a recorded run, at an instant of it: every input is given, the trace is made by running.
    ///
    /// # Errors
    /// When the settings cannot be.
    pub fn from_recording(setup: Setup, inputs: Vec<TimedInput>, when: When) -> Result<Self, SettingError> {
        let branch = Branch::new(setup, inputs)?;
        let shown = branch.initial_world();
        let mut player = Player {
            branches: vec![branch],
            active: 0,
            world_at_playhead: shown,
            inputs_at_playhead: 0,
            fraction: 0.0,
            running: false,
            pace: SpeedMode::Automatic,
            speed: 0.0,
            haste: 1.0,
            event_budget: navigate::TICK_EVENTS,
            throttled: false,
            injected_faults: Vec::new(),
            wait: None,
            catch_up: None,
            cues: Cues::None,
            protected: None,
            undo: Vec::new(),
            frame: Rc::default(),
            labels: Vec::new(),
            revision: 0,
            digest: Cell::new(None),
        };
        player.move_playhead_to(when);
        Ok(player)
    }

    /// A player of the branch on the screen alone, at the instant shown.
    #[must_use]
    pub fn clone_with_current_branch_only(&self) -> Self {
        let branch = self.current_branch();
        Player::from_recording(branch.setup.clone(), branch.inputs.clone(), self.current_instant())
            .expect("settings that made one branch make another")
    }

    /// The lab that is played.
    pub fn lab(&self) -> &'static Lab {
        self.current_branch().setup.lab
    }

    /// The branch on the screen.
    pub fn current_branch(&self) -> &Branch {
        &self.branches[self.active]
    }

    /// All branches; the one on the screen is number [`Player::current_branch_index`].
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// The number of the branch on the screen.
    pub fn current_branch_index(&self) -> usize {
        self.active
    }

    /// A number that changes with everything but the passing of time between events.
    pub fn change_counter(&self) -> u64 {
        self.revision
    }

    /// The world at the cursor.
    pub fn world(&self) -> &dyn Sim {
        &*self.world_at_playhead
    }

    /// The digest of the world at the cursor, computed once for an instant: of a swarm it takes longer than a frame.
    pub fn digest(&self) -> u64 {
        let (revision, when) = (self.revision, self.current_instant());
        let known = self.digest.get().filter(|(at, then, _)| (*at, *then) == (revision, when));
        let digest = known.map_or_else(|| self.world_at_playhead.digest(), |(.., digest)| digest);
        self.digest.set(Some((revision, when, digest)));
        digest
    }

    /// What the stage shows, at the cursor.
    pub fn frame(&self) -> Rc<Frame> {
        self.frame.clone()
    }

    /// The names of the nodes, by id.
    pub fn node_names(&self) -> &[String] {
        self.world_at_playhead.node_names()
    }

    /// The plain name of a node, if a lesson has given it one: `your bank`.
    pub fn node_label(&self, node: NodeId) -> Option<&str> {
        self.labels.iter().rev().find(|(named, _)| *named == node).map(|(_, label)| &**label)
    }

    /// The plain names of all nodes, by id, where they have one.
    pub fn node_labels(&self) -> Vec<Option<String>> {
        (0..self.node_names().len())
            .map(|node| self.node_label(NodeId::from(node)).map(str::to_owned))
            .collect()
    }

    /// Gives nodes plain names, which stand beside their own.
    pub fn set_node_labels(&mut self, labels: &[(NodeId, String)]) {
        labels.clone_into(&mut self.labels);
        self.revision += 1;
    }

    /// The instant shown.
    pub fn current_instant(&self) -> When {
        self.world_at_playhead.when()
    }

    /// The time shown with its fraction, µs: what glides between events.
    pub fn playhead_time_us(&self) -> f64 {
        self.current_instant().at as f64 + self.fraction
    }

    /// The latest instant of this branch that was ever shown: where the recording ends for its readers.
    pub fn recording_end(&self) -> When {
        self.current_branch().recording_end
    }

    /// Whether the instant shown lies before the edge.
    pub fn is_rewound(&self) -> bool {
        self.current_instant() < self.recording_end()
    }

    /// The trace of this branch around the instant shown. It may reach beyond the edge: readers stop there. Of what is far
    /// away in a long run it has milestones alone.
    pub fn trace(&self) -> &Trace {
        self.current_branch().trace_around_playhead()
    }

    /// The newest line of the story at the instant shown.
    pub fn latest_story_line(&self) -> Option<&StoryRecord> {
        self.trace().story_lines(0..self.story_line_count_at_playhead()).next_back().map(|(_, line)| line)
    }

    /// The messages in the air at the cursor, or that ended at most `linger` µs before it, with their numbers.
    pub fn messages_in_flight(&self, linger: Micros) -> Vec<(u64, &MessageRecord)> {
        let events = self.current_instant().events;
        let mut flights = self.trace().messages_in_flight(self.current_instant().at, linger);
        flights.retain(|(_, message)| message.sent_by <= events);
        flights
    }

    /// Whether time passes.
    pub fn is_playing(&self) -> bool {
        self.running
    }

    /// Lets time pass, or stops it.
    pub fn set_playing(&mut self, running: bool) {
        self.running = running;
        self.revision += 1;
    }

    /// How time passes.
    pub fn pace(&self) -> SpeedMode {
        self.pace
    }

    /// Changes how time passes.
    pub fn set_pace(&mut self, pace: SpeedMode) {
        self.pace = pace;
        self.revision += 1;
    }

    /// Plays the run so many times as fast as its pace would, which keeps the slow parts slower than the rest.
    pub fn set_haste(&mut self, haste: f64) {
        self.haste = haste;
    }

    /// The factor of the moment: simulated seconds per second.
    pub fn speed(&self) -> f64 {
        self.speed * self.haste
    }

    /// Whether time passes more slowly than the pace would have it, because so much happens.
    pub fn is_throttled(&self) -> bool {
        self.running && self.throttled
    }

    /// What *Undo* would undo, in words.
    pub fn undo_description(&self) -> Option<&str> {
        self.undo.last().map(|undo| undo.action.as_str())
    }

    /// Makes every further action fork a new branch, even at the end of the recording. Clears the undo
    /// history.
    pub fn make_branch_read_only(&mut self) {
        self.protected = Some(self.active);
        self.undo.clear();
    }

    /// Does something at the instant shown. At the edge it becomes part of this branch; before the edge, before the goal
    /// counts, or if the branch is to be kept, it makes a new branch and keeps this one.
    ///
    /// # Errors
    /// When the input does not fit; then nothing has changed.
    pub fn act(&mut self, input: &Input) -> Result<ActOutcome, InputError> {
        self.lab().check(&*self.world_at_playhead, input)?;
        let branching = self.is_rewound() || self.is_branch_read_only() || self.is_in_challenge_prologue();
        self.apply_change(&describe_input(input, self.node_names()), Some(input), branching);
        Ok(if branching { ActOutcome::Branched } else { ActOutcome::AppliedToCurrentBranch })
    }

    /// Leaves what was recorded after the instant shown in a branch of its own, if there is anything.
    pub fn keep_future_as_branch(&mut self, name: &str) {
        if self.is_rewound() {
            self.apply_change(name, None, true);
        }
    }

    /// Whether the branch on the screen is kept: somebody else's, such as a lesson's.
    pub fn is_branch_read_only(&self) -> bool {
        self.protected == Some(self.active)
    }

    /// Does something at the instant shown as part of this branch, kept or not, which nobody can undo.
    ///
    /// # Errors
    /// When the input does not fit; then nothing has changed.
    pub fn act_without_undo(&mut self, input: &Input) -> Result<(), InputError> {
        self.lab().check(&*self.world_at_playhead, input)?;
        let (when, place) = (self.current_instant(), self.inputs_at_playhead);
        self.truncate_branch();
        self.branches[self.active].insert_input(place, TimedInput { when, input: input.clone() });
        self.apply_due_inputs();
        self.rebuild_frame();
        Ok(())
    }

    fn truncate_branch(&mut self) {
        let (place, shown) = (self.inputs_at_playhead, self.world_at_playhead.fork());
        let branch = &mut self.branches[self.active];
        let later = branch.inputs[place..].to_vec();
        branch.truncate(shown, place, later);
    }

    /// Applies an input at the playhead and records anew from there, in a new branch or in this one. Returns
    /// whether the input changed anything.
    fn apply_change(&mut self, action: &str, input: Option<&Input>, branching: bool) -> bool {
        self.catch_up = None;
        let (cursor, place) = (self.current_instant(), self.inputs_at_playhead);
        let undo = Undo {
            branch: self.active,
            before: (!branching).then(|| self.checkpoint()),
            cursor,
            branches: self.branches.len(),
            action: action.to_owned(),
        };
        self.push_undo(undo);
        if branching {
            let time = marked(netsplit_sim::format_decimal((cursor.at / 10_000) as i64, 2));
            let name = t!("{action} at {time} s", action, time);
            let branch = self.current_branch().fork_at(&*self.world_at_playhead, place, name, self.active);
            self.branches.push(branch);
            self.active = self.branches.len() - 1;
            self.shrink_inactive_branches();
        } else {
            self.truncate_branch();
        }
        if let Some(input) = input {
            self.branches[self.active].insert_input(place, TimedInput { when: cursor, input: input.clone() });
        }
        self.apply_due_inputs();
        self.rebuild_frame();
        let mark = self.trace().inputs.get(place).filter(|_| input.is_some());
        mark.is_some_and(|mark| mark.applied)
    }

    /// Takes back the last action: its branch goes, or the run stands again where it was before it.
    pub fn undo(&mut self) -> bool {
        let Some(undo) = self.undo.pop() else { return false };
        self.branches.truncate(undo.branches);
        self.active = undo.branch;
        match undo.before {
            Some(before) => self.restore_checkpoint(&before),
            None => self.replay_to(undo.cursor),
        }
        true
    }

    /// The run as it stands at the instant shown.
    pub fn checkpoint(&self) -> Checkpoint {
        let inputs = self.current_branch().inputs.clone();
        Checkpoint { branch: self.active, world: Rc::from(self.world_at_playhead.fork()), inputs }
    }

    /// Returns to a checkpoint and discards everything recorded since.
    pub fn restore_checkpoint(&mut self, moment: &Checkpoint) {
        let Checkpoint { branch, world, inputs } = moment;
        let seen = inputs.partition_point(|stamped| stamped.when <= world.when());
        self.active = *branch;
        let branch = &mut self.branches[*branch];
        branch.inputs.clone_from(inputs);
        branch.truncate(world.fork(), seen, inputs[seen..].to_vec());
        branch.recording_end = world.when();
        self.replay_to(world.when());
    }

    /// Starts another run beside those there are, and shows it.
    ///
    /// # Errors
    /// When the settings cannot be; then nothing has changed.
    pub fn add_run(&mut self, setup: Setup, inputs: Vec<TimedInput>) -> Result<(), SettingError> {
        let branch = Branch::new(setup, inputs)?;
        let action = t!("new run started").to_owned();
        let (branch_before, cursor, branches) = (self.active, self.current_instant(), self.branches.len());
        self.push_undo(Undo { branch: branch_before, before: None, cursor, branches, action });
        let begins = match self.cues {
            Cues::None => branch.setup.initial_playhead_position(&branch.inputs),
            Cues::Pace | Cues::PaceAndPause => branch.setup.opening_for_reader(&branch.inputs),
        };
        self.branches.push(branch);
        self.switch_branch(self.branches.len() - 1);
        self.move_playhead_to(begins);
        Ok(())
    }

    /// Shows another branch, where it was left.
    pub fn switch_branch(&mut self, branch: usize) {
        if branch >= self.branches.len() {
            return;
        }
        self.branches[self.active].cursor = self.current_instant();
        self.active = branch;
        self.shrink_inactive_branches();
        let cursor = self.current_branch().cursor;
        self.replay_to(cursor);
    }

    fn push_undo(&mut self, undo: Undo) {
        // Most hold a world, which in a swarm is large.
        let most = branch::copies_max(self.world()).min(UNDO_MAX);
        self.undo.drain(..(self.undo.len() + 1).saturating_sub(most));
        self.undo.push(undo);
    }

    /// Shows an instant of the active branch, from scratch.
    fn replay_to(&mut self, when: When) {
        self.return_to_snapshot(when, |_| true);
        self.move_playhead_to(when);
    }

    /// Shows the last snapshot on the way to `when`, if its instant is `worth` going to.
    fn return_to_snapshot(&mut self, when: When, worth: impl Fn(When) -> bool) {
        let snapshot = self.current_branch().last_snapshot(|snapshot| snapshot.reached_from <= when);
        if worth(snapshot.world.when()) {
            let (world, inputs) = (snapshot.world.fork(), snapshot.inputs);
            // The frame was of another world, even if no event has to be run from here.
            (self.world_at_playhead, self.inputs_at_playhead, self.frame) = (world, inputs, Rc::default());
        }
    }

    /// Rebuilds what is derived from the shown world.
    fn rebuild_frame(&mut self) {
        self.frame = Rc::new(self.world_at_playhead.frame());
        self.revision += 1;
    }
}

/// What became of an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActOutcome {
    /// It is part of the branch on the screen.
    AppliedToCurrentBranch,
    /// It made a second future; the first is kept.
    Branched,
}
