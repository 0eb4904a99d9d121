//! The world at the instant shown, and how it gets to another instant of its branch.

use super::branch::Branch;
use super::replay::Replay;
use crate::player::slices::{EVENTS_BETWEEN_CHECKS, is_slice_over};
use netsplit_sim::{Frame, Picture, When};
use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

/// Hashing this many messages takes about as long as a time slice.
const QUICK_DIGEST_MESSAGES_MAX: usize = 50_000;
/// The most events that are replayed to get the earlier picture. Beyond this, playback is too fast for anybody
/// to see what has changed.
const TRAILING_EVENTS_MAX: u64 = 3_000;
/// Copying a world costs about as much as this many events, and one more for each node and each message in flight.
const COPY_EVENTS_MIN: u64 = 100;

/// If a link doesn't specify an instant, it opens at the very start. There is nothing to see there, so a seek
/// always runs the first event.
pub(super) fn at_least_first_event(when: When) -> When {
    When { events: when.events.max(1), ..when }
}

/// A second world, which follows the playhead at a short distance.
struct TrailingWorld {
    replay: Replay,
    picture: Option<Rc<Picture>>,
}

pub struct Playhead {
    pub(super) shown: Replay,
    /// How far the playhead is ahead of its world, as a fraction of a µs.
    pub(super) fraction: f64,
    pub(super) frame: Rc<Frame>,
    /// Increases on every change, except when time merely passes between events.
    pub(super) revision: u64,
    jumps: u64,
    picture: OnceCell<Option<Rc<Picture>>>,
    trailing: RefCell<Option<TrailingWorld>>,
    /// The cached digest, keyed by revision and instant.
    digest: Cell<Option<(u64, When, u64)>>,
}

impl Playhead {
    pub(super) fn new(shown: Replay) -> Self {
        Playhead {
            shown,
            fraction: 0.0,
            frame: Rc::default(),
            revision: 0,
            jumps: 0,
            picture: OnceCell::new(),
            trailing: RefCell::new(None),
            digest: Cell::new(None),
        }
    }

    /// Returns the time in fractional µs, for smooth animation between events.
    pub fn time_us(&self) -> f64 {
        self.shown.when().at as f64 + self.fraction
    }

    /// Returns the world's digest. The result is cached, because hashing a swarm takes longer than a frame.
    pub fn digest(&self) -> u64 {
        let when = self.shown.when();
        let known =
            self.digest.get().filter(|(revision, then, _)| *revision == self.revision && *then == when);
        let digest = known.map_or_else(|| self.shown.world.digest(), |(.., digest)| digest);
        self.digest.set(Some((self.revision, when, digest)));
        digest
    }

    /// Returns the digest, unless so many messages are in flight that hashing them would stall the page.
    pub fn quick_digest(&self) -> Option<u64> {
        (self.shown.world.flight_count() <= QUICK_DIGEST_MESSAGES_MAX).then(|| self.digest())
    }

    /// Returns the protocol's picture. Only a swarm can lack one.
    pub fn picture(&self) -> Option<Rc<Picture>> {
        self.picture.get_or_init(|| self.shown.world.picture().map(Rc::new)).clone()
    }

    /// Returns the picture as it was at an instant shortly before the playhead. The stage highlights what has changed
    /// since.
    pub(crate) fn earlier_picture(&self, branch: &Branch, then: When) -> Option<Rc<Picture>> {
        if branch.has_slow_replays() {
            return None;
        }
        let now = self.shown.when();
        let snapshot = branch.snapshots.last(|snapshot| snapshot.world.when() <= then);
        let mut trailing = self.trailing.borrow_mut();
        trailing.take_if(|it| !(snapshot.world.when()..=then).contains(&it.replay.when()));
        let start = trailing.as_ref().map_or(snapshot.world.when(), |it| it.replay.when());
        if now.events.saturating_sub(start.events) > TRAILING_EVENTS_MAX {
            return None;
        }
        let TrailingWorld { replay, picture } =
            trailing.get_or_insert_with(|| TrailingWorld { replay: snapshot.replay(), picture: None });
        let before = (start.events, replay.inputs);
        replay.run_until(then, &branch.inputs[..self.shown.inputs], None);
        replay.world.prune_operations(branch.traces.client_operations_max());
        if picture.is_none() || before != (replay.when().events, replay.inputs) {
            *picture = replay.world.picture().map(Rc::new);
        }
        picture.clone()
    }

    /// Returns how often the playhead has jumped. After a jump, it might be in a different run.
    pub(crate) fn jump_count(&self) -> u64 {
        self.jumps
    }

    /// Returns a copy of the world, to run ahead with.
    pub(crate) fn fork(&self) -> Replay {
        self.shown.fork()
    }

    /// Puts another world at the playhead, and returns the one that was there.
    pub(super) fn show(&mut self, replay: Replay) -> Replay {
        // Reset the frame too: it belongs to the old world, even if no events need to be run from here.
        self.frame = Rc::default();
        self.trailing.take();
        self.jumps += 1;
        std::mem::replace(&mut self.shown, replay)
    }

    pub(super) fn rebuild_frame(&mut self) {
        self.frame = Rc::new(self.shown.world.frame());
        self.picture.take();
        self.revision += 1;
    }

    /// Restores the last snapshot at or before `when`, if `is_worth_it` accepts the snapshot's instant. The head
    /// counts as a snapshot too.
    pub(super) fn return_to_snapshot(
        &mut self,
        branch: &Branch,
        when: When,
        is_worth_it: impl Fn(When) -> bool,
    ) {
        let snapshot = branch.snapshots.last(|snapshot| snapshot.reached_from <= when);
        let head = branch.head.when();
        let (world, inputs) = if head.at <= when.at && head.events <= when.events {
            (&*branch.head.world, branch.head.inputs)
        } else {
            (&*snapshot.world, snapshot.inputs)
        };
        if is_worth_it(world.when()) {
            self.show(Replay { world: world.fork(), inputs });
        }
    }

    /// Moves towards `when`, and returns whether the playhead has arrived. If `is_sliced`, a built-in lab stops at
    /// the end of the time slice, as a program always does.
    pub(super) fn jump_to(&mut self, branch: &mut Branch, when: When, is_sliced: bool) -> bool {
        self.fraction = 0.0;
        self.jumps += 1;
        self.revision += 1;
        let here = self.shown.when();
        self.return_to_snapshot(branch, when, |snapshot| when < here || snapshot > here);
        if is_sliced && !branch.has_slow_events() {
            return self.run_for_slice(branch, when);
        }
        let is_new = branch.head.when() < when;
        self.run_to(branch, when);
        !(is_new && branch.is_interrupted)
    }

    /// Runs a built-in lab towards `when` until the time slice ends. Returns whether it has arrived.
    pub(super) fn run_for_slice(&mut self, branch: &mut Branch, when: When) -> bool {
        let has_arrived = loop {
            let events = self.shown.when().events + EVENTS_BETWEEN_CHECKS;
            self.run_world_to(branch, When { events: when.events.min(events), ..when });
            let has_arrived = when.events <= events || self.shown.when().events < events;
            if has_arrived || is_slice_over() {
                break has_arrived;
            }
        };
        self.rebuild_frame();
        has_arrived
    }

    /// Runs the world forward to `when`, and updates the frame if anything has happened.
    pub(super) fn run_to(&mut self, branch: &mut Branch, when: When) {
        let before = (self.shown.when().events, self.shown.inputs);
        self.run_world_to(branch, when);
        let now = self.shown.when();
        if before != (now.events, self.shown.inputs)
            || self.frame.when.at > now.at
            || self.frame.nodes.is_empty()
        {
            self.rebuild_frame();
        }
    }

    /// Runs the world forward to `when`. The caller must update the frame.
    pub(super) fn run_world_to(&mut self, branch: &mut Branch, when: When) {
        let goes_to_head = branch.head.when() <= when;
        if branch.head.when() < when {
            branch.cursor = when;
            branch.simulate_until(when);
        }
        // Avoid running slow events twice where possible.
        if !branch.has_slow_events() {
            if self.is_head_shortcut_to(branch, when) {
                self.shown = branch.head.fork();
            }
            self.replay(branch, when, true);
        } else if goes_to_head {
            self.shown = branch.head.fork();
        } else {
            let here = self.shown.when();
            self.return_to_snapshot(branch, when, |snapshot| snapshot > here);
            self.replay(branch, when, true);
        }
        branch.cursor = self.shown.when();
        branch.recording_end = branch.recording_end.max(branch.cursor);
        branch.rerecord_pruned_details();
    }

    /// Whether the head lies on the way to `when`, and so far ahead that copying it is quicker than replaying its events.
    fn is_head_shortcut_to(&self, branch: &Branch, when: When) -> bool {
        let head = branch.head.when();
        let size = branch.head.world.node_names().len() + branch.head.world.flight_count();
        let cost_in_events = COPY_EVENTS_MIN + size as u64;
        head.at <= when.at
            && head.events <= when.events
            && head.events > self.shown.when().events + cost_in_events
    }

    /// Applies the inputs that are due at the playhead, which becomes the end of the recording.
    pub(super) fn apply_due_inputs(&mut self, branch: &mut Branch) {
        let when = self.shown.when();
        branch.simulate_until(when);
        self.replay(branch, when, false);
        branch.cursor = self.shown.when();
        branch.recording_end = branch.cursor;
        self.rebuild_frame();
    }

    /// Replays the world up to `when` without recording a trace.
    fn replay(&mut self, branch: &Branch, when: When, is_exact: bool) {
        self.shown.run(when, branch.recorded_inputs(), None, is_exact);
        self.shown.world.prune_operations(branch.traces.client_operations_max());
    }
}
