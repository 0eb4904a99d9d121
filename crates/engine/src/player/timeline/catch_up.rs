//! A seek that doesn't fit into its time slice, and goes on in the following frames.

use super::branch::Branch;
use super::playhead::{Playhead, at_least_first_event};
use super::replay::Replay;
use super::retention::{DETAILED_EVENTS_BEFORE_PLAYHEAD, Section, end_of_details, prune_trace};
use crate::player::slices::{EVENTS_BETWEEN_CHECKS, is_slice_over};
use crate::scenario::RunCheck;
use netsplit_sim::{Micros, When};

/// The result of catching up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrival {
    /// The requested time, in µs. The run might have stopped earlier.
    pub asked: Micros,
    /// Whether the run passes the check in its link.
    pub is_faithful: bool,
}

/// What one time slice of catching up has achieved.
pub enum CatchUpProgress {
    UnderWay,
    /// The playhead has jumped to the target, and only some tidying up remains.
    Jumped,
    Arrived(Arrival),
}

pub struct CatchUp {
    target: When,
    /// The instant that will eventually be shown. It can be earlier than `target`, because the player might
    /// rewind on arrival.
    pub moment: When,
    /// The check of the link that leads to the target.
    pub run_check: Option<RunCheck>,
    /// Whether the target lies within the recording. The playhead then stays put until `replay` has got there.
    is_recorded: bool,
    replay: Option<DistantReplay>,
}

impl CatchUp {
    pub fn to(target: When) -> Self {
        CatchUp { target, moment: target, run_check: None, is_recorded: false, replay: None }
    }

    pub fn by_replay_to(target: When) -> Self {
        CatchUp { is_recorded: true, ..CatchUp::to(target) }
    }

    /// Goes on until the time slice ends.
    pub fn advance(&mut self, branch: &mut Branch, playhead: &mut Playhead) -> CatchUpProgress {
        playhead.revision += 1;
        let has_arrived = if self.is_recorded {
            self.replay = self.replay_for_slice(branch, playhead);
            self.replay.is_none()
        } else if branch.has_slow_events() {
            // Back-to-back commands can take the head past the target.
            branch.simulate_until(self.target.max(branch.head.when()));
            let head = branch.head.when();
            let is_interrupted = branch.is_interrupted;
            playhead.run_to(branch, head);
            !is_interrupted
        } else {
            playhead.run_for_slice(branch, self.target)
        };
        if has_arrived {
            let is_faithful =
                self.run_check.is_none_or(|check| check.passes(&*playhead.shown.world, self.target));
            CatchUpProgress::Arrived(Arrival { asked: self.moment.at, is_faithful })
        } else if matches!(self.replay, Some(DistantReplay::Shown(_))) {
            CatchUpProgress::Jumped
        } else {
            CatchUpProgress::UnderWay
        }
    }

    /// Starts or continues the replay. Returns what is left of it when the time slice ends.
    fn replay_for_slice(&mut self, branch: &mut Branch, playhead: &mut Playhead) -> Option<DistantReplay> {
        let target = at_least_first_event(self.target);
        let mut replay = self.replay.take().unwrap_or_else(|| DistantReplay::new(branch, target));
        loop {
            replay = replay.advance(branch, playhead, target)?;
            // The page draws the new instant before it does anything else.
            if is_slice_over() || matches!(replay, DistantReplay::Shown(_)) {
                return Some(replay);
            }
        }
    }
}

/// A replay from a distant snapshot, which runs out of sight and takes several time slices. In a large world,
/// each stage needs at least one slice of its own.
enum DistantReplay {
    /// On its way to the target. If the details there have been pruned, it records them again.
    Running { section: Section, is_recording: bool },
    /// `replay` is at the target. `section` goes on to record the details after it.
    Arrived { replay: Replay, section: Option<Section> },
    /// The playhead has moved, and its previous world has yet to be freed.
    Shown(Replay),
}

impl DistantReplay {
    fn new(branch: &Branch, target: When) -> Self {
        let is_recording = branch.traces.lack_details_at(target);
        let mut snapshot = branch.snapshots.last(|snapshot| snapshot.reached_from <= target);
        // The target might come too soon after that snapshot to have enough details before it.
        if is_recording {
            let from = snapshot.world.when().events.saturating_sub(DETAILED_EVENTS_BEFORE_PLAYHEAD);
            snapshot = branch.snapshots.last(|snapshot| snapshot.world.when().events <= from);
        }
        DistantReplay::Running { section: Section::new(snapshot, &branch.traces.whole), is_recording }
    }

    /// Works on the current stage. Returns `None` after the last one.
    fn advance(self, branch: &mut Branch, playhead: &mut Playhead, target: When) -> Option<Self> {
        match self {
            DistantReplay::Running { mut section, is_recording } => {
                Some(if !run_for_slice(&mut section, branch, is_recording, target, target) {
                    DistantReplay::Running { section, is_recording }
                } else if is_recording {
                    DistantReplay::Arrived { replay: section.replay.fork(), section: Some(section) }
                } else {
                    DistantReplay::Arrived { replay: section.replay, section: None }
                })
            }
            DistantReplay::Arrived { replay, mut section } => {
                let shown = replay.when();
                let end = end_of_details(shown, branch.head.when());
                if !section.as_mut().is_none_or(|section| run_for_slice(section, branch, true, end, shown)) {
                    return Some(DistantReplay::Arrived { replay, section });
                }
                let previous = playhead.show(replay);
                if section.is_some() {
                    branch.traces.section = section;
                }
                playhead.jump_to(branch, at_least_first_event(shown), false);
                Some(DistantReplay::Shown(previous))
            }
            DistantReplay::Shown(previous) => {
                drop(previous);
                None
            }
        }
    }
}

/// Runs `section` towards `target` until the time slice ends. Returns whether it has arrived. Details are kept
/// for drawing the instant `shown`, which is at most `target`.
fn run_for_slice(
    section: &mut Section,
    branch: &Branch,
    is_recording: bool,
    target: When,
    shown: When,
) -> bool {
    let Section { trace, replay } = section;
    loop {
        let events = replay.when().events + EVENTS_BETWEEN_CHECKS;
        let piece = When { events: target.events.min(events), ..target };
        replay.run_until(piece, branch.recorded_inputs(), is_recording.then_some(&mut *trace));
        prune_trace(trace, 2 * DETAILED_EVENTS_BEFORE_PLAYHEAD, replay.when().min(shown));
        replay.world.prune_operations(branch.traces.client_operations_max());
        let has_arrived = target.events <= events || replay.when().events < events;
        if has_arrived || is_slice_over() {
            return has_arrived;
        }
    }
}
