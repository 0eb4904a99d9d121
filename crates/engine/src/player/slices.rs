//! Keeps the page responsive while it runs a user's program, opens a link to a late instant or rewinds a very
//! long run. Each can take many seconds to simulate.
//!
//! The page starts a time slice for each frame and each action. When the slice is over, the player stops
//! recording, shows how far it has got, and catches up in the following frames. Without slices, as on the
//! command line, everything is done in one go.

use super::Player;
use super::retention::DistantReplay;
use netsplit_sim::{Micros, When};
use std::cell::Cell;

/// The length of a slice, in ms. Drawing takes time too, so shorter slices would make catching up much
/// slower.
const SLICE_MS: f64 = 40.0;
/// How many events of a built-in lab run between two looks at the clock. Most links have fewer in all.
pub(super) const EVENTS_BETWEEN_CHECKS: u64 = 1_000;

/// After this many waits for a module's process, the reader would notice that playback stands still.
const NOTICEABLE_WAITS: u32 = 20;

/// Returns the current time in ms.
type Clock = fn() -> f64;

thread_local! {
    /// The deadline of the current slice, and the clock that measures it. All players share the page's single
    /// thread, so they share one slice.
    static SLICE: Cell<Option<(f64, Clock)>> = const { Cell::new(None) };
    /// Whether the built-in labs keep to the slice too. Usually they don't, because lessons rely on their seeks
    /// being complete.
    static SLICES_ALL: Cell<bool> = const { Cell::new(false) };
}

/// Gives the players on this thread a new time slice.
pub fn start_slice(clock: Clock) {
    SLICE.set(Some((clock() + SLICE_MS, clock)));
}

/// Lets the players on this thread take as long as they need, until the next [`start_slice`].
pub fn stop_slicing() {
    SLICE.set(None);
}

/// Returns whether the current slice has been used up.
pub fn is_slice_over() -> bool {
    SLICE.get().is_some_and(|(end, clock)| clock() >= end)
}

/// Does `work`, in which a seek in any lab stops at the end of the slice. The caller must then catch up.
pub fn in_slices<T>(work: impl FnOnce() -> T) -> T {
    let before = SLICES_ALL.replace(true);
    let result = work();
    SLICES_ALL.set(before);
    result
}

pub(super) fn slices_all_labs() -> bool {
    SLICES_ALL.get()
}

pub(super) fn has_slices() -> bool {
    SLICE.get().is_some()
}

/// A callback that runs once the playhead reaches its target.
type Sequel = Box<dyn FnOnce(&mut Player)>;

/// A seek that didn't fit into its slice.
pub(super) struct CatchUp {
    target: When,
    /// The instant that will eventually be shown. It can be earlier than `target`, because the `sequel`
    /// callback might rewind.
    pub(super) moment: When,
    /// The digest that the world should have at the target, according to the link.
    pub(super) digest: Option<u32>,
    sequel: Option<Sequel>,
    /// Whether the target lies within the recording. The playhead then stays put until `replay` has got there.
    is_recorded: bool,
    replay: Option<DistantReplay>,
}

impl CatchUp {
    pub(super) fn to(target: When) -> Self {
        CatchUp { target, moment: target, digest: None, sequel: None, is_recorded: false, replay: None }
    }

    pub(super) fn by_replay_to(target: When) -> Self {
        CatchUp { is_recorded: true, ..CatchUp::to(target) }
    }
}

/// The result of catching up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrival {
    /// The requested time, in µs. The run might have stopped earlier.
    pub asked: Micros,
    /// Whether the run matches the digest recorded in its link.
    pub is_faithful: bool,
}

impl Player {
    /// Returns whether a seek is still in progress. A seek is cancelled by an action or by another seek.
    pub fn is_catching_up(&self) -> bool {
        self.catch_up.is_some()
    }

    /// Whether the reader is waiting for a seek, or for playback to go on.
    pub fn is_computing(&self) -> bool {
        self.is_catching_up() || self.is_throttled() && self.current_branch().waits >= NOTICEABLE_WAITS
    }

    /// The instant shown, or the one that will be shown after catching up.
    pub fn destination(&self) -> When {
        self.catch_up.as_ref().map_or(self.current_instant(), |catch_up| catch_up.moment)
    }

    /// Spends the rest of the slice catching up. Returns `Some` if the playhead has just reached its target.
    pub fn catch_up(&mut self) -> Option<Arrival> {
        let mut catch_up = self.catch_up.take()?;
        let has_arrived = if catch_up.is_recorded {
            self.replay_for_slice(&mut catch_up.replay, catch_up.target)
        } else if self.current_branch().has_slow_events() {
            let branch = &mut self.branches[self.active];
            // Back-to-back commands can take the head past the target.
            branch.simulate_until(catch_up.target.max(branch.head.when()));
            let head = branch.head.when();
            let is_interrupted = branch.is_interrupted;
            self.run_to(head);
            !is_interrupted
        } else {
            self.run_for_slice(catch_up.target)
        };
        self.revision += 1;
        if !has_arrived {
            self.catch_up = Some(catch_up);
            return None;
        }
        // The events of this run are slow, so playback must feel its way up to a full budget.
        self.event_budget = self.event_budget.min(EVENTS_BETWEEN_CHECKS);
        let is_faithful = catch_up.digest.is_none_or(|digest| digest == self.digest() as u32);
        if let Some(sequel) = catch_up.sequel {
            sequel(self);
        }
        Some(Arrival { asked: catch_up.moment.at, is_faithful })
    }

    /// Runs `sequel` as soon as the latest seek completes. `moment` is roughly where `sequel` will leave the
    /// playhead.
    pub(super) fn after_catching_up(&mut self, moment: When, sequel: impl FnOnce(&mut Player) + 'static) {
        match &mut self.catch_up {
            Some(catch_up) => {
                catch_up.moment = moment;
                catch_up.sequel = Some(Box::new(sequel));
            }
            None => sequel(self),
        }
    }
}
