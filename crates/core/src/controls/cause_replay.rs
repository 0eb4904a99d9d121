//! *Why?*: showing the causes of an event one after another.

use super::{AdvanceOutcome, Playback, Selection};
use crate::player::Side;
use std::rc::Rc;

/// A cause is shown for so many seconds.
const SECONDS_PER_CAUSE: f64 = 1.1;
/// Causes that *Why?* goes back, at most.
const CAUSES_MAX: usize = 7;

/// A causal past that is being played.
pub(super) struct CauseReplay {
    side: Side,
    /// Its events, causes first.
    chain: Vec<u64>,
    /// How many have been shown.
    shown: usize,
    /// Seconds until the next.
    wait: f64,
}

impl Playback {
    pub(super) fn start_cause_replay(&mut self, side: Side, event: u64) {
        let chain = self.current_player(side).get().causes_to_replay(event, CAUSES_MAX);
        self.highlight = Rc::new(chain.iter().copied().collect());
        self.set_playing(false);
        self.cause_replay = Some(CauseReplay { side, chain, shown: 0, wait: 0.0 });
    }

    /// Shows the next cause when it is time.
    pub(super) fn advance_cause_replay(&mut self, seconds: f64) -> AdvanceOutcome {
        let Some(why) = &mut self.cause_replay else { return AdvanceOutcome::Unchanged };
        why.wait -= seconds;
        if why.wait > 0.0 {
            return AdvanceOutcome::Unchanged;
        }
        let (side, next) = (why.side, why.chain.get(why.shown).copied());
        (why.shown, why.wait) = (why.shown + 1, SECONDS_PER_CAUSE);
        let Some(event) = next else {
            self.cause_replay = None;
            return AdvanceOutcome::TimePassed;
        };
        let when = self.current_player(side).get().instant_after_event(event);
        if let Some(when) = when {
            self.runs.seek(side, when);
        }
        (self.side, self.selection) = (side, Some(Selection::Event(event)));
        AdvanceOutcome::Jumped
    }
}
