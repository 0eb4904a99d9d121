//! Keeping the page responsive while it runs a program, whose run can take many seconds to compute.
//!
//! The page starts a slice of time for each frame and each action. When the slice is over, a program's run is recorded
//! no further: the player shows how far it has got, and catches up in the following frames. Without slices, as on the
//! command line, everything is done in one go.

use super::Player;
use netsplit_sim::{Micros, When};
use std::cell::Cell;

/// How long a slice lasts, ms. Drawing takes time too, so shorter slices would make catching up much slower.
const SLICE_MS: f64 = 40.0;

/// Tells the time in ms.
type Clock = fn() -> f64;

thread_local! {
    /// When the slice is over, and by which clock. All players share the page's one thread, so they share this too.
    static SLICE: Cell<Option<(f64, Clock)>> = const { Cell::new(None) };
}

/// Gives the players on this thread a new slice of time.
pub fn start_slice(clock: Clock) {
    SLICE.set(Some((clock() + SLICE_MS, clock)));
}

/// Lets the players on this thread take as long as they need, until the next [`start_slice`].
pub fn stop_slicing() {
    SLICE.set(None);
}

pub(super) fn is_slice_over() -> bool {
    SLICE.get().is_some_and(|(end, clock)| clock() >= end)
}

/// What is done once the playhead has got to its target.
type Sequel = Box<dyn FnOnce(&mut Player)>;

/// A seek that didn't fit into its slice.
pub(super) struct CatchUp {
    target: When,
    /// The moment that will be shown in the end. The sequel can go back from the target.
    pub(super) moment: When,
    /// The digest that a link expects there.
    pub(super) digest: Option<u32>,
    sequel: Option<Sequel>,
}

impl CatchUp {
    pub(super) fn to(target: When) -> Self {
        CatchUp { target, moment: target, digest: None, sequel: None }
    }
}

/// How catching up has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrival {
    /// The time that was asked for, µs. The run might have stopped earlier.
    pub asked: Micros,
    /// Whether the run is the one that its link recorded.
    pub is_faithful: bool,
}

impl Player {
    /// Whether the playhead is still on its way. Another seek or an action ends that.
    pub fn is_catching_up(&self) -> bool {
        self.catch_up.is_some()
    }

    /// The instant shown, or the one that will be shown after catching up.
    pub fn destination(&self) -> When {
        self.catch_up.as_ref().map_or(self.current_instant(), |catch_up| catch_up.moment)
    }

    /// Catches up for the rest of the slice. Returns something if it has just arrived.
    pub fn catch_up(&mut self) -> Option<Arrival> {
        let mut catch_up = self.catch_up.take()?;
        // Commands that follow each other immediately can take the head beyond the target.
        catch_up.target = catch_up.target.max(self.current_branch().head.when());
        self.branches[self.active].simulate_until(catch_up.target);
        let is_interrupted = self.current_branch().is_interrupted;
        self.run_to(self.current_branch().head.when());
        self.revision += 1;
        if is_interrupted {
            self.catch_up = Some(catch_up);
            return None;
        }
        let is_faithful = catch_up.digest.is_none_or(|digest| digest == self.digest() as u32);
        if let Some(sequel) = catch_up.sequel {
            sequel(self);
        }
        Some(Arrival { asked: catch_up.moment.at, is_faithful })
    }

    /// Does something as soon as the last seek has arrived. `moment` is about where that will leave the playhead.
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
