//! What a clicker needs from a lesson: each press plays the way to the next stop, a second press finishes that way,
//! and a press can be undone.

use super::guide::{Audience, Guide, LessonState, State};
use super::task::TaskProgress;
use netsplit_engine::player::{Checkpoint, Player, SpeedMode, is_slice_over};
use netsplit_lesson_format::Action;
use std::rc::Rc;

/// The pauses between a step's actions add up to about this many seconds.
const PAUSES_SECONDS: f64 = 6.0;
const PAUSE_SECONDS_MIN: f64 = 0.3;
const PAUSE_SECONDS_MAX: f64 = 0.9;

/// A place at which the lesson has waited for a press.
pub(super) struct Stop {
    pub state: LessonState,
    checkpoint: Checkpoint,
    speed: SpeedMode,
}

impl Guide {
    /// Whether the lesson gets to its next stop without another press.
    pub fn is_under_way(&self) -> bool {
        matches!(self.state(), State::Moving(_)) || self.task_progress() == Some(TaskProgress::Showing)
    }

    /// Whether a press in this direction would do anything. If not, a slide deck can have it.
    pub fn has_stop(&self, is_forward: bool, player: &Player) -> bool {
        if !is_forward {
            return !self.stops.is_empty() || self.step() > 0 || !self.summary().is_empty();
        }
        match self.state() {
            State::Over => self.next_section().is_some(),
            State::Stuck(_) => self.off_script(player).is_some(),
            _ => true,
        }
    }

    /// Skips all the waits before the next stop. Returns `false` if the time slice ends first.
    pub fn finish_way(&mut self, player: &mut Player) -> bool {
        while matches!(self.state(), State::Moving(_)) {
            let before = (self.current.moves_made, player.current_instant());
            if !self.skip_wait(player) {
                return false;
            }
            if self.off_script(player).is_some()
                || before == (self.current.moves_made, player.current_instant())
            {
                break;
            }
            if self.is_out_of_time() {
                return !matches!(self.state(), State::Moving(_));
            }
        }
        true
    }

    /// Returns to the stop at which the latest press was made. Before any press, restarts the first step.
    pub fn undo_press(&mut self, player: &mut Player) {
        let is_summing_up = !self.summary().is_empty();
        let Some(stop) = (!is_summing_up).then(|| self.stops.pop()).flatten() else {
            return self.back(player);
        };
        self.leave_task(player);
        let next_step = self.step_starts.drain(stop.state.step + 1..).next();
        if stop.state.attempt.is_none() {
            player.restore_checkpoint(&stop.checkpoint);
            player.timeline.make_branch_read_only();
        } else {
            // A task has a branch of its own, so the lesson's branch has to forget the next step separately.
            if let Some(start) = next_step {
                player.restore_checkpoint(&start.checkpoint);
                player.timeline.make_branch_read_only();
            }
            player.restore_checkpoint(&stop.checkpoint);
        }
        self.current = stop.state.clone();
        player.pace.set_mode(stop.speed);
        player.narrator.set_node_labels(&self.current.labels);
        self.rest(player);
    }

    pub(super) fn remember_stop(&mut self, player: &Player) {
        if self.audience == Audience::Viewers {
            let checkpoint = player.timeline.checkpoint();
            self.stops.push(Rc::new(Stop {
                state: self.current.clone(),
                checkpoint,
                speed: player.pace.mode(),
            }));
        }
    }

    /// Whether the lesson pauses between two actions that happen at the same instant.
    pub fn is_between_actions(&self) -> bool {
        self.current.pause.is_some()
    }

    /// Lets real time pass between two actions. Returns whether the next one is due for [`Guide::follow`].
    pub fn pass_seconds(&mut self, seconds: f64) -> bool {
        self.current.pause = self.current.pause.map(|left| left - seconds);
        self.current.pause.is_some_and(|left| left <= 0.0)
    }

    /// Returns how many seconds to leave between two actions at the same instant, if there is a reason to pause.
    pub(super) fn pause_between_actions(&self, player: &Player) -> Option<f64> {
        if self.audience == Audience::Viewers
            && (self.lesson().is_example() || player.world().holds_messages())
        {
            let moves = &self.lesson().steps[self.step()].moves;
            let actions = moves.iter().filter(|one| is_instant(&one.what)).count();
            let usual = (PAUSES_SECONDS / actions as f64).clamp(PAUSE_SECONDS_MIN, PAUSE_SECONDS_MAX);
            return Some(usual * player.pace.mode().slowness());
        }
        // A stranger's text can have thousands of actions in a row.
        self.is_out_of_time().then_some(0.0)
    }

    pub(super) fn is_out_of_time(&self) -> bool {
        self.is_sliced && is_slice_over()
    }
}

/// Whether an action changes the run without taking any simulated time.
pub(super) fn is_instant(action: &Action) -> bool {
    matches!(action, Action::Do(_) | Action::Begin { .. })
}
