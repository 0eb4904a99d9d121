//! The *Why?* feature, which shows the causes of an event one after another.

use super::{AdvanceOutcome, Playback, Selection};
use crate::player::Side;
use std::rc::Rc;

/// How long each cause is shown.
const SECONDS_PER_CAUSE: f64 = 1.1;
/// The maximum number of causes that *Why?* replays.
const CAUSES_MAX: usize = 7;

/// The state of an ongoing replay of an event's causes.
pub(super) struct CauseReplay {
    side: Side,
    /// The events to show, with causes before their effects.
    chain: Vec<u64>,
    /// The number of events shown so far.
    shown: usize,
    /// Seconds until the next event is shown.
    wait: f64,
}

impl Playback {
    pub(super) fn start_cause_replay(&mut self, side: Side, event: u64) {
        let chain = self.current_player(side).get().causes_to_replay(event, CAUSES_MAX);
        self.highlight = Rc::new(chain.iter().copied().collect());
        self.set_playing(false);
        self.cause_replay = Some(CauseReplay { side, chain, shown: 0, wait: 0.0 });
    }

    /// Shows the next cause once it is due.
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
