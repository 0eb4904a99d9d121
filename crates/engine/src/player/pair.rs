//! Two runs shown side by side, kept at the same simulated time and given the same inputs.
//!
//! Every action applies to both runs, so their branches and undo histories stay in step. If an input is
//! invalid on one side, that run continues without it, but still forks whenever the other side does. Once the
//! reader has acted, each lab chooses its own ongoing work.

use super::describe::describe_input;
use super::pace::StopReason;
use super::player::{ActOutcome, Player};
use super::queries::{adjusted, to_scenario};
use super::steps::{self, StepSize};
use super::tick::Tick;
use super::timeline::{Partner, Setup};
use crate::lab::Lab;
use crate::scenario::pair::{TranslateError, Translation};
use crate::scenario::text::InputFormat;
use crate::scenario::{Scenario, ScenarioError};
use netsplit_sim::{Input, Micros, When};
use netsplit_text::msg;
use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    Left,
    Right,
}

impl Side {
    /// Both sides, left first.
    pub const BOTH: [Side; 2] = [Side::Left, Side::Right];

    #[must_use]
    pub fn other(self) -> Self {
        if self == Side::Left { Side::Right } else { Side::Left }
    }

    pub fn as_str(self) -> &'static str {
        if self == Side::Left { msg!("left") } else { msg!("right") }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum InputOutcome {
    Applied,
    /// The input was recorded but changed nothing, for example because it killed a node that was already
    /// down.
    NoEffect,
    /// The input is invalid on this side and was skipped.
    Refused(TranslateError),
}

pub type SharedPlayer = Rc<RefCell<Player>>;

/// Two players that are kept in lockstep.
pub struct PlayerPair {
    sides: [SharedPlayer; 2],
}

impl PlayerPair {
    /// Opens two runs, both positioned at the later of their two playhead times. Also returns whether both
    /// replay exactly as recorded.
    ///
    /// # Errors
    /// Fails if a scenario is invalid for its lab.
    pub fn from_scenarios(
        labs: [&'static Lab; 2],
        [left, right]: &[Scenario; 2],
    ) -> Result<(Self, bool), ScenarioError> {
        let (left, is_left_faithful) = Player::from_scenario(labs[0], left)?;
        let (right, is_right_faithful) = Player::from_scenario(labs[1], right)?;
        let faithful = is_left_faithful && is_right_faithful;
        let pair = PlayerPair { sides: [left, right].map(|player| Rc::new(RefCell::new(player))) };
        pair.for_both(|player| player.timeline.partner = Some(Partner::default()));
        let at = Side::BOTH.map(|side| pair.player(side).timeline.destination().at);
        if at[0] != at[1] {
            pair.seek_both_to_time(at[0].max(at[1]));
        }
        Ok((pair, faithful))
    }

    pub fn labs(&self) -> [&'static Lab; 2] {
        Side::BOTH.map(|side| self.player(side).lab())
    }

    /// Returns a shared handle to one side's player, for display.
    pub fn shared_player(&self, side: Side) -> SharedPlayer {
        self.sides[side as usize].clone()
    }

    pub fn player(&self, side: Side) -> Ref<'_, Player> {
        self.sides[side as usize].borrow()
    }

    fn player_mut(&self, side: Side) -> RefMut<'_, Player> {
        self.sides[side as usize].borrow_mut()
    }

    pub fn for_both(&self, act: impl Fn(&mut Player)) {
        for side in Side::BOTH {
            act(&mut self.player_mut(side));
        }
    }

    pub fn is_playing(&self) -> bool {
        self.player(Side::Left).pace.is_playing()
    }

    /// Returns both sides' scenarios at the current time.
    pub fn scenarios(&self) -> [Scenario; 2] {
        Side::BOTH.map(|side| to_scenario(&self.player(side).timeline))
    }

    /// Advances both runs by `seconds` of real time at the slower side's speed. If one pauses, both do.
    /// Returns each side's stop reason.
    pub fn tick(&self, seconds: f64) -> [StopReason; 2] {
        if !self.is_playing() {
            return [StopReason::NotStopped; 2];
        }
        let met = Tick::run([
            self.player_mut(Side::Left).tick(seconds),
            self.player_mut(Side::Right).tick(seconds),
        ]);
        if met != [StopReason::NotStopped; 2] {
            self.for_both(|player| player.pace.set_playing(false));
        }
        met
    }

    /// Moves both playheads to just after the last event at time `at`.
    pub fn seek_both_to_time(&self, at: Micros) {
        self.for_both(|player| player.seek_time(at));
    }

    /// Moves one side to `when`, and the other side to just after its last event at that time.
    pub fn seek_both_to_instant_of_side(&self, side: Side, when: When) {
        self.player_mut(side).seek(when);
        let at = self.player(side).timeline.destination().at;
        self.player_mut(side.other()).seek_time(at);
    }

    /// Returns the end time of the longer recording.
    pub fn recording_end(&self) -> Micros {
        self.player(Side::Left)
            .timeline
            .recording_end()
            .at
            .max(self.player(Side::Right).timeline.recording_end().at)
    }

    /// Pauses and moves to the next stopping point of this kind on either side. Returns `false` if there is
    /// none within the lookahead.
    pub fn step_forward(&self, step: StepSize) -> bool {
        self.for_both(|player| player.pace.set_playing(false));
        loop {
            let stops = Side::BOTH.map(|side| steps::next_recorded(&self.player(side).timeline, step));
            if let Some(at) = stops.iter().flatten().map(|stop| stop.at).min() {
                // The other side might have an earlier stopping point that hasn't been recorded yet.
                self.for_both(|player| player.timeline.record_until(When::after_all_events_at(at)));
                let stops = Side::BOTH.map(|side| steps::next_recorded(&self.player(side).timeline, step));
                let first = stops.iter().flatten().map(|stop| stop.at).min().unwrap_or(at);
                self.show_stops(&stops, first, |end, _| end);
                return true;
            }
            let further = Side::BOTH.map(|side| steps::record_further(&mut self.player_mut(side).timeline));
            if further == [false; 2] {
                return false;
            }
        }
    }

    /// Pauses and moves to the previous stopping point of this kind on either side, or to the start if there
    /// is none.
    pub fn step_back(&self, step: StepSize) {
        self.for_both(|player| player.pace.set_playing(false));
        let stops = Side::BOTH.map(|side| steps::previous(&self.player(side).timeline, step));
        match stops.iter().flatten().map(|stop| stop.at).max() {
            Some(at) => self.show_stops(&stops, at, When::min),
            None => self.for_both(|player| player.seek(When::default())),
        }
    }

    /// Moves both sides to time `at`. If a side has a stopping point at that time, it moves there. Otherwise,
    /// `bound` chooses between the side's current instant and its last instant at time `at`.
    fn show_stops(&self, stops: &[Option<When>; 2], at: Micros, bound: fn(When, When) -> When) {
        for side in Side::BOTH {
            let here = self.player(side).current_instant();
            let own = stops[side as usize].filter(|stop| stop.at == at);
            let when = own.unwrap_or_else(|| bound(When::after_all_events_at(at), here));
            self.player_mut(side).seek(when);
        }
    }

    /// Applies an input to both runs. The input uses the names and numbers of side `from`, and is translated
    /// for the other side. If either run is rewound, both fork.
    ///
    /// # Errors
    /// Fails if the input is invalid on both sides. Both runs are then left unchanged.
    pub fn act(&self, from: Side, input: &Input) -> Result<(ActOutcome, [InputOutcome; 2]), TranslateError> {
        let input = &adjusted(&self.player(from).timeline, input);
        let inputs = Side::BOTH.map(|side| self.translate_input(from, side, input));
        if let [Err(left), Err(right)] = &inputs {
            return Err(if from == Side::Left { left } else { right }.clone());
        }
        let branching = Side::BOTH.iter().any(|side| self.player(*side).timeline.is_rewound());
        let effect = |side: Side| {
            let work_interval = self.player(side.other()).world().work_interval();
            let found = &inputs[side as usize];
            let mut player = self.player_mut(side);
            player.timeline.partner = Some(Partner { work_interval });
            let name = describe_input(found.as_ref().unwrap_or(input), player.names());
            match found {
                Ok(input) if player.apply(&name, input, branching) => InputOutcome::Applied,
                Ok(_) => InputOutcome::NoEffect,
                Err(why) => {
                    player.leave_out(&name, input, branching);
                    InputOutcome::Refused(why.clone())
                }
            }
        };
        Ok((
            if branching { ActOutcome::Branched } else { ActOutcome::AppliedToCurrentBranch },
            Side::BOTH.map(effect),
        ))
    }

    /// Translates an input from side `from` to `side` and validates it there.
    fn translate_input(&self, from: Side, side: Side, input: &Input) -> Result<Input, TranslateError> {
        let there = self.player(from);
        let here = self.player(side);
        let input = Translation::new(names(&there), names(&here)).translate(input)?;
        here.lab().check(here.world(), &input)?;
        Ok(input)
    }

    /// Undoes the last action on both sides.
    pub fn undo(&self) -> bool {
        let undone = Side::BOTH.map(|side| self.player_mut(side).undo());
        undone != [false; 2]
    }

    /// Switches both sides to another branch, and moves them to where the left side's playhead last was in
    /// that branch.
    pub fn switch_branch(&self, branch: usize) {
        self.for_both(|player| player.switch_branch(branch));
        let when = self.player(Side::Left).current_instant();
        self.seek_both_to_instant_of_side(Side::Left, when);
    }

    /// Starts a new run on each side, alongside the existing ones.
    ///
    /// # Errors
    /// Fails if either scenario is invalid. Both players are then left unchanged.
    pub fn add_runs(&self, runs: &[Scenario; 2]) -> Result<(), ScenarioError> {
        let labs = self.labs();
        runs[0].check(labs[0])?;
        runs[1].check(labs[1])?;
        for (side, (run, lab)) in Side::BOTH.into_iter().zip(runs.iter().zip(labs)) {
            self.player_mut(side).add_run(Setup::from_scenario(lab, run), run.inputs.clone())?;
        }
        Ok(())
    }
}

/// Returns the lab and node names that a player's inputs refer to.
fn names(player: &Player) -> InputFormat<'_> {
    InputFormat { lab: player.lab(), nodes: player.node_names() }
}
