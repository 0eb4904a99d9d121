//! The player, which plays, rewinds, branches and undoes runs. *The inputs and the seed are the source of
//! truth; traces and snapshots are a cache.*
//!
//! Each branch simulates a world (the *head*) slightly ahead of the playhead, so that the playback speed can
//! anticipate upcoming events. When the user acts, everything beyond the *edge* (the latest instant ever
//! shown) is discarded.

#[path = "timeline/branch.rs"]
mod branch;
#[path = "queries/causes.rs"]
mod causes;
mod compound;
#[path = "pace/cues.rs"]
mod cues;
mod describe;
mod edits;
#[path = "queries/goal.rs"]
mod goal;
#[path = "pace/hurry.rs"]
mod hurry;
#[path = "timeline/injected.rs"]
mod injected;
#[path = "pace/key_moment.rs"]
mod key_moment;
#[path = "queries/marks.rs"]
mod marks;
#[path = "timeline/memory.rs"]
mod memory;
mod navigate;
pub mod network_links;
#[path = "narrator/outage.rs"]
mod outage;
#[path = "pace/speed.rs"]
mod pace;
mod pair;
mod pictures;
#[path = "queries/pseudocode.rs"]
mod pseudocode;
#[path = "timeline/retention.rs"]
mod retention;
#[path = "narrator/sentence.rs"]
mod sentence;
mod share;
mod slices;
#[path = "queries/stats.rs"]
mod stats;
#[path = "narrator/status.rs"]
mod status;
#[path = "narrator/sampling.rs"]
mod status_log;
#[path = "pace/wait.rs"]
mod wait;
#[path = "timeline/work.rs"]
mod work;

pub use branch::{Branch, Setup};
pub(crate) use causes::was_under_way;
pub use cues::{Cues, SCENE_SECONDS};
pub use describe::describe_input;
pub use edits::{EditReplayer, ReplayOutcome};
pub use goal::GoalProgress;
pub use marks::TimelineMark;
pub use navigate::{StepSize, StopReason};
pub use outage::rough_duration;
pub use pace::SpeedMode;
pub use pair::{InputOutcome, PlayerPair, Side};
pub use pictures::{CutStroke, OFFSTAGE_WIDTH};
pub use slices::{Arrival, in_slices, is_slice_over, start_slice, stop_slicing};
pub use stats::RunStats;
pub use status::StatusReport;
pub use status_log::Stretch;
pub use wait::WaitCondition;
pub use work::Origin;

use crate::lab::{Lab, RejectedInput};
use netsplit_sim::{
    Frame, Input, MessageRecord, Micros, NodeId, SettingError, Sim, StoryRecord, TimedInput, Trace, When,
};
use netsplit_text::{marked, t};
use std::cell::Cell;
use std::rc::Rc;

/// The maximum number of undo steps.
const UNDO_MAX: usize = 100;
/// Hashing this many messages takes about as long as a time slice.
const QUICK_DIGEST_MESSAGES_MAX: usize = 50_000;

/// An entry in the undo history.
struct Undo {
    branch: usize,
    /// The state of the run just before the action, if the action modified this branch instead of forking it.
    before: Option<Checkpoint>,
    cursor: When,
    /// The number of branches before the action.
    branches: usize,
    /// A description of the action.
    action: String,
}

/// A saved state of a run that can be restored later.
#[derive(Clone)]
pub struct Checkpoint {
    branch: usize,
    world: Rc<dyn Sim>,
    inputs: Vec<TimedInput>,
    work: Option<work::WorkSchedule>,
}

/// Plays the runs of one lab.
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct Player {
    branches: Vec<Branch>,
    active: usize,
    world_at_playhead: Box<dyn Sim>,
    /// The number of inputs in this branch that have been applied as of the playhead.
    inputs_at_playhead: usize,
    /// How far the playhead is ahead of the displayed world, as a fraction of a µs.
    fraction: f64,
    running: bool,
    pace: SpeedMode,
    /// The speed of the last tick, in simulated seconds per real second.
    speed: f64,
    /// A multiplier applied on top of the pace.
    haste: f64,
    /// See [`Player::set_follows_reader`].
    follows_reader: bool,
    narration: sentence::Narration,
    /// This is `None` from a jump of the playhead until the next tick.
    key_moment: Option<key_moment::KeyMoment>,
    hurry: hurry::Hurry,
    /// The maximum number of events in the next tick.
    event_budget: u64,
    /// Whether the last tick ran out of budget before reaching its target time.
    throttled: bool,
    /// The condition that will pause playback, if any.
    wait: Option<WaitCondition>,
    /// The seek in progress, if any.
    catch_up: Option<slices::CatchUp>,
    cues: Cues,
    partner: Option<work::Partner>,
    /// Whether new runs get ongoing work even if they have no script. After a link with only a seed and settings
    /// they don't, so that starting over repeats the link's run.
    keeps_new_runs_busy: bool,
    /// The read-only branch, if any. Acting on it forks a new branch.
    protected: Option<usize>,
    /// The changes to network settings that were injected by a search.
    injected_faults: Vec<TimedInput>,
    /// All the inputs of the runs that searches have found.
    inputs_from_search: Vec<TimedInput>,
    undo: Vec<Undo>,
    frame: Rc<Frame>,
    pictures: pictures::Pictures,
    status: status::StatusCache,
    /// Friendly names that a lesson has given to nodes.
    labels: Vec<(NodeId, String)>,
    uses_short_names: bool,
    revision: u64,
    /// The cached digest, keyed by revision and instant.
    digest: Cell<Option<(u64, When, u64)>>,
}

impl Player {
    /// Creates a player for a fresh run.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    pub fn new(setup: Setup) -> Result<Self, SettingError> {
        Player::from_recording(setup, Vec::new(), When::after_all_events_at(0))
    }

    /// Creates a player by replaying `inputs` up to `when`, which regenerates the trace.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    pub fn from_recording(setup: Setup, inputs: Vec<TimedInput>, when: When) -> Result<Self, SettingError> {
        let branch = Branch::new(setup, inputs)?;
        let mut player = Player::with_branch(branch.initial_world(), branch);
        player.move_playhead_to(when);
        Ok(player)
    }

    fn with_branch(shown: Box<dyn Sim>, branch: Branch) -> Self {
        Player {
            branches: vec![branch],
            active: 0,
            world_at_playhead: shown,
            inputs_at_playhead: 0,
            fraction: 0.0,
            running: false,
            pace: SpeedMode::Automatic,
            speed: 0.0,
            haste: 1.0,
            follows_reader: false,
            narration: sentence::Narration::default(),
            key_moment: None,
            hurry: hurry::Hurry::default(),
            event_budget: navigate::TICK_EVENTS,
            throttled: false,
            injected_faults: Vec::new(),
            inputs_from_search: Vec::new(),
            wait: None,
            catch_up: None,
            cues: Cues::None,
            partner: None,
            keeps_new_runs_busy: false,
            protected: None,
            undo: Vec::new(),
            frame: Rc::default(),
            pictures: pictures::Pictures::default(),
            status: status::StatusCache::default(),
            labels: Vec::new(),
            uses_short_names: false,
            revision: 0,
            digest: Cell::new(None),
        }
    }

    /// Creates a player with only the current branch, at the same instant.
    #[must_use]
    pub fn clone_with_current_branch_only(&self) -> Self {
        let current = self.current_branch();
        let mut branch = current.fork_at(self.world(), self.inputs_at_playhead, current.name.clone(), 0);
        branch.setup = current.setup.clone();
        branch.inputs = current.inputs.clone();
        branch.parent = None;
        branch.work = current.work;
        let mut player = Player::with_branch(self.world().fork(), branch);
        player.inputs_at_playhead = self.inputs_at_playhead;
        player.rebuild_frame();
        player
    }

    pub fn lab(&self) -> &'static Lab {
        self.current_branch().setup.lab
    }

    /// The branch being displayed.
    pub fn current_branch(&self) -> &Branch {
        &self.branches[self.active]
    }

    /// Returns all branches. The displayed branch is at [`Player::current_branch_index`].
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    pub fn current_branch_index(&self) -> usize {
        self.active
    }

    /// Returns a counter that increases on every change, except when time merely passes between events.
    pub fn change_counter(&self) -> u64 {
        self.revision
    }

    /// Returns the world at the playhead.
    pub fn world(&self) -> &dyn Sim {
        &*self.world_at_playhead
    }

    /// Returns the digest of the world at the playhead. The result is cached, because hashing a swarm takes
    /// longer than a frame.
    pub fn digest(&self) -> u64 {
        let revision = self.revision;
        let when = self.current_instant();
        let known = self.digest.get().filter(|(at, then, _)| (*at, *then) == (revision, when));
        let digest = known.map_or_else(|| self.world_at_playhead.digest(), |(.., digest)| digest);
        self.digest.set(Some((revision, when, digest)));
        digest
    }

    /// Returns the digest, unless so many messages are in flight that hashing them would stall the page.
    pub fn quick_digest(&self) -> Option<u64> {
        (self.world().flight_count() <= QUICK_DIGEST_MESSAGES_MAX).then(|| self.digest())
    }

    /// Returns the frame that the stage should draw for the playhead's position.
    pub fn frame(&self) -> Rc<Frame> {
        self.frame.clone()
    }

    /// Returns the node names, indexed by id.
    pub fn node_names(&self) -> &[String] {
        self.world_at_playhead.node_names()
    }

    /// Returns the nodes' readable names, such as `Bank A`, indexed by id. Show these to the reader, and use
    /// [`Player::node_names`] in anything that is parsed again.
    pub fn node_titles(&self) -> &[String] {
        if self.uses_short_names { self.node_names() } else { &self.current_branch().titles }
    }

    /// Makes [`Player::node_titles`] return the short names, as the command line prints them.
    pub fn use_short_names(&mut self) {
        self.uses_short_names = true;
    }

    /// Returns the friendly name that a lesson has given a node, e.g. `your bank`.
    pub fn node_label(&self, node: NodeId) -> Option<&str> {
        self.labels.iter().rev().find(|(named, _)| *named == node).map(|(_, label)| &**label)
    }

    /// Returns each node's friendly name, if any, indexed by id.
    pub fn node_labels(&self) -> Vec<Option<String>> {
        (0..self.node_names().len())
            .map(|node| self.node_label(NodeId::from(node)).map(str::to_owned))
            .collect()
    }

    /// Sets the friendly names that are shown beside the nodes' own names.
    pub fn set_node_labels(&mut self, labels: &[(NodeId, String)]) {
        labels.clone_into(&mut self.labels);
        self.revision += 1;
    }

    /// Returns the instant at the playhead.
    pub fn current_instant(&self) -> When {
        self.world_at_playhead.when()
    }

    /// Returns the playhead's time in fractional µs, for smooth animation between events.
    pub fn playhead_time_us(&self) -> f64 {
        self.current_instant().at as f64 + self.fraction
    }

    /// Returns the latest instant ever shown on this branch, which the user sees as the end of the recording.
    pub fn recording_end(&self) -> When {
        self.current_branch().recording_end
    }

    /// Whether the playhead is before the end of the recording.
    pub fn is_rewound(&self) -> bool {
        self.current_instant() < self.recording_end()
    }

    /// Returns this branch's trace around the playhead. The trace can extend past the end of the recording,
    /// so callers must stop there. In a long run, distant parts contain only milestones.
    pub fn trace(&self) -> &Trace {
        self.current_branch().trace_around_playhead()
    }

    /// Returns the latest line of the story as of the playhead.
    pub fn latest_story_line(&self) -> Option<&StoryRecord> {
        self.trace().story_lines(0..self.story_line_count_at_playhead()).next_back().map(|(_, line)| line)
    }

    /// Returns the messages in flight at the playhead, with their numbers. Also includes any that arrived or
    /// were lost within the last `linger` µs.
    pub fn messages_in_flight(&self, linger: Micros) -> Vec<(u64, &MessageRecord)> {
        let events = self.current_instant().events;
        let mut flights = self.trace().messages_in_flight(self.current_instant().at, linger);
        flights.retain(|(_, message)| message.sent_by <= events);
        flights
    }

    pub fn is_playing(&self) -> bool {
        self.running
    }

    /// Starts or pauses playback.
    pub fn set_playing(&mut self, running: bool) {
        self.running = running;
        self.revision += 1;
    }

    /// Returns how the playback speed is chosen.
    pub fn pace(&self) -> SpeedMode {
        self.pace
    }

    /// Sets how the playback speed is chosen.
    pub fn set_pace(&mut self, pace: SpeedMode) {
        self.pace = pace;
        self.revision += 1;
    }

    /// Multiplies the playback speed by `haste`. Slow passages stay slow relative to the rest.
    pub fn set_haste(&mut self, haste: f64) {
        self.haste = haste;
    }

    /// Returns the current speed, in simulated seconds per real second.
    pub fn speed(&self) -> f64 {
        self.speed * self.haste
    }

    /// Whether playback is slower than intended because there are too many events to process.
    pub fn is_throttled(&self) -> bool {
        self.running && self.throttled
    }

    /// Describes the action that *Undo* would revert.
    pub fn undo_description(&self) -> Option<&str> {
        self.undo.last().map(|undo| undo.action.as_str())
    }

    /// Makes every further action fork a new branch, even at the end of the recording. Clears the undo
    /// history.
    pub fn make_branch_read_only(&mut self) {
        self.protected = Some(self.active);
        self.undo.clear();
    }

    /// Applies an input at the playhead. Forks a new branch if the player is rewound, the branch is read-only
    /// or the challenge hasn't begun yet. Otherwise, the input joins the current branch.
    ///
    /// # Errors
    /// Fails if the input is invalid. The player is then left unchanged.
    pub fn act(&mut self, input: &Input) -> Result<ActOutcome, RejectedInput> {
        self.lab().check(&*self.world_at_playhead, input)?;
        let branching = self.is_rewound() || self.is_branch_read_only() || self.is_in_challenge_prologue();
        self.apply_change(&self.describe(input), Some(input), branching);
        Ok(if branching { ActOutcome::Branched } else { ActOutcome::AppliedToCurrentBranch })
    }

    /// If the player is rewound, forks at the playhead so that the rest of the recording survives in the old
    /// branch.
    pub fn keep_future_as_branch(&mut self, name: &str) {
        if self.is_rewound() {
            self.apply_change(name, None, true);
        }
    }

    /// Whether the current branch is read-only, for example because it belongs to a lesson.
    pub fn is_branch_read_only(&self) -> bool {
        self.protected == Some(self.active)
    }

    /// Applies an input to the current branch at the playhead, even if the branch is read-only. The action
    /// can't be undone.
    ///
    /// # Errors
    /// Fails if the input is invalid. The player is then left unchanged.
    pub fn act_without_undo(&mut self, input: &Input) -> Result<(), RejectedInput> {
        self.lab().check(&*self.world_at_playhead, input)?;
        let when = self.current_instant();
        let place = self.inputs_at_playhead;
        self.truncate_branch();
        self.branches[self.active].insert_input(place, TimedInput { when, input: input.clone() });
        self.apply_due_inputs();
        self.rebuild_frame();
        Ok(())
    }

    fn truncate_branch(&mut self) {
        let place = self.inputs_at_playhead;
        let shown = self.world_at_playhead.fork();
        let branch = &mut self.branches[self.active];
        let later = branch.inputs[place..].to_vec();
        branch.truncate(shown, place, later);
    }

    /// Applies an input at the playhead and re-records from there, in a new branch if `branching` is set.
    /// Returns whether the input had any effect.
    fn apply_change(&mut self, action: &str, input: Option<&Input>, branching: bool) -> bool {
        self.catch_up = None;
        let cursor = self.current_instant();
        let place = self.inputs_at_playhead;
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
            self.hand_over(input);
            self.branches[self.active].insert_input(place, TimedInput { when: cursor, input: input.clone() });
        }
        self.apply_due_inputs();
        self.rebuild_frame();
        if let Some(input) = input {
            self.key_moment = Some(key_moment::KeyMoment::default());
            self.expect_consequence(input);
            self.narrate_action();
        }
        let mark = self.trace().inputs.get(place).filter(|_| input.is_some());
        mark.is_some_and(|mark| mark.applied)
    }

    /// Undoes the last action by removing the branch it created or restoring the earlier state. Returns
    /// `false` if there is nothing to undo.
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

    /// Saves the state of the run at the playhead.
    pub fn checkpoint(&self) -> Checkpoint {
        let inputs = self.current_branch().inputs.clone();
        Checkpoint {
            branch: self.active,
            world: Rc::from(self.world_at_playhead.fork()),
            inputs,
            work: self.current_branch().work,
        }
    }

    /// Restores a checkpoint and discards everything recorded since.
    pub fn restore_checkpoint(&mut self, moment: &Checkpoint) {
        let Checkpoint { branch, world, inputs, work } = moment;
        let seen = inputs.partition_point(|stamped| stamped.when <= world.when());
        self.active = *branch;
        let branch = &mut self.branches[*branch];
        branch.inputs.clone_from(inputs);
        if branch.is_freed() {
            branch.restart();
            branch.cursor = world.when();
            branch.simulate_until(world.when());
        }
        // The old future returns with its work, which might have come from a link and can't be chosen afresh.
        branch.work = None;
        branch.truncate(world.fork(), seen, inputs[seen..].to_vec());
        branch.work = *work;
        branch.recording_end = world.when();
        self.replay_to(world.when());
    }

    /// Starts a new run alongside the existing ones and switches to it.
    ///
    /// # Errors
    /// Fails if the settings are invalid. The player is then left unchanged.
    pub fn add_run(&mut self, setup: Setup, inputs: Vec<TimedInput>) -> Result<(), SettingError> {
        let gets_work = self.keeps_new_runs_busy || setup.scene.is_some() || !inputs.is_empty();
        let branch = Branch::new(setup, inputs)?;
        let action = t!("new run started").to_owned();
        let branch_before = self.active;
        let cursor = self.current_instant();
        let branches = self.branches.len();
        self.push_undo(Undo { branch: branch_before, before: None, cursor, branches, action });
        let begins = match self.cues {
            Cues::None => branch.setup.initial_playhead_position(&branch.inputs),
            Cues::Pace | Cues::PaceAndPause => branch.setup.opening_for_reader(&branch.inputs),
        };
        self.branches.push(branch);
        self.switch_branch(self.branches.len() - 1);
        self.move_playhead_to(begins);
        if self.cues != Cues::None && gets_work {
            self.start_work();
        }
        Ok(())
    }

    /// Switches to another branch, restoring its last playhead position.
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
        // Most undo entries hold a copy of the world, and in a swarm that copy is large.
        let most = memory::undo_steps_max(self.world(), self.current_branch().inputs.len()).min(UNDO_MAX);
        self.undo.drain(..(self.undo.len() + 1).saturating_sub(most));
        self.undo.push(undo);
    }

    /// Moves the playhead to `when` by replaying the active branch from a snapshot.
    fn replay_to(&mut self, when: When) {
        let branch = &mut self.branches[self.active];
        let is_freed = branch.is_freed();
        if is_freed {
            branch.restart();
        }
        self.return_to_snapshot(when, |_| true);
        self.move_playhead(when, is_freed);
    }

    /// Restores the last snapshot at or before `when`, if `worth` accepts the snapshot's instant. The head
    /// counts as a snapshot too.
    fn return_to_snapshot(&mut self, when: When, worth: impl Fn(When) -> bool) {
        let branch = self.current_branch();
        let snapshot = branch.last_snapshot(|snapshot| snapshot.reached_from <= when);
        let head = branch.head.when();
        let (world, inputs) = if head.at <= when.at && head.events <= when.events {
            (&*branch.head, branch.head_inputs)
        } else {
            (&*snapshot.world, snapshot.inputs)
        };
        if worth(world.when()) {
            self.show_world(world.fork(), inputs);
        }
    }

    /// Puts `world`, which has received `inputs` inputs, at the playhead. Returns the world that was there.
    fn show_world(&mut self, world: Box<dyn Sim>, inputs: usize) -> Box<dyn Sim> {
        // Reset the frame too: it belongs to the old world, even if no events need to be run from here.
        self.inputs_at_playhead = inputs;
        self.frame = Rc::default();
        self.pictures.forget_past();
        self.status.forget();
        std::mem::replace(&mut self.world_at_playhead, world)
    }

    /// Rebuilds the frame from the world at the playhead.
    fn rebuild_frame(&mut self) {
        self.frame = Rc::new(self.world_at_playhead.frame());
        self.pictures.forget_present();
        self.revision += 1;
    }
}

/// How an action affected the branches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActOutcome {
    /// The action was added to the current branch.
    AppliedToCurrentBranch,
    /// The action forked a new branch, and the original was kept.
    Branched,
}
