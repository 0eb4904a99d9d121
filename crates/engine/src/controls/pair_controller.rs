//! Controls two runs in lockstep.

use super::{Msg, Notice, PlayerHandle, RunController};
use crate::player::{ActOutcome, InputOutcome, PlayerPair, Side, StepSize, StopReason};
use crate::scenario::pair::restart_both;
use crate::scenario::payload;
use netsplit_sim::{Input, Micros, When};
use netsplit_text::{capital, t, tr};

impl RunController for PlayerPair {
    fn player_handles(&self) -> Vec<PlayerHandle> {
        Side::BOTH.map(|side| PlayerHandle::from_shared(self.shared_player(side))).into()
    }

    fn tick(&self, seconds: f64) -> [StopReason; 2] {
        self.tick(seconds)
    }

    fn seek(&self, side: Side, when: When) {
        self.seek_both_to_instant_of_side(side, when);
    }

    fn seek_time(&self, at: Micros) {
        self.seek_both_to_time(at);
    }

    fn seek_to_end(&self) {
        self.seek_both_to_time(self.recording_end());
    }

    fn step_to_next(&self, step: StepSize) -> bool {
        self.step_forward(step)
    }

    fn step_to_previous(&self, step: StepSize) {
        self.step_back(step);
    }

    fn act(&self, side: Side, input: &Input) -> Result<Option<Notice>, String> {
        let (acted, effects) = self.act(side, input).map_err(|why| why.to_string())?;
        Ok(describe_outcomes(acted == ActOutcome::Branched, &effects).map(Notice::ActionEffect))
    }

    fn undo(&self) {
        self.undo();
    }

    fn switch_branch(&self, branch: usize) {
        self.switch_branch(branch);
    }

    fn start_requested_run(&self, asked: &Msg) -> Option<Result<(), String>> {
        let runs = self.scenarios();
        let seed = match asked {
            Msg::StartOver => None,
            Msg::NewRun => Some(runs[0].seed.wrapping_add(1)),
            _ => return None,
        };
        let runs = restart_both(self.labs(), &runs, seed).map_err(|why| why.to_string());
        Some(runs.and_then(|runs| self.add_runs(&runs).map_err(|why| why.to_string())))
    }

    fn url_fragment(&self) -> String {
        payload::comparison_address(&self.scenarios(), self.labs()[0].compression())
    }
}

/// Describes anything notable about an action: that it created new branches, or that it failed or had no
/// effect on one side.
fn describe_outcomes(branched: bool, effects: &[InputOutcome; 2]) -> Option<String> {
    let mut words: Vec<String> = Vec::new();
    if branched {
        words.push(
            t!("You've changed the past, so both runs continue in new branches. The old ones are kept.")
                .to_owned(),
        );
    }
    words.extend(Side::BOTH.into_iter().filter_map(|side| effect(side, &effects[side as usize])));
    (!words.is_empty()).then(|| words.join(" "))
}

fn effect(side: Side, effect: &InputOutcome) -> Option<String> {
    let side = capital(tr(side.as_str()));
    match effect {
        InputOutcome::Applied => None,
        InputOutcome::NoEffect => Some(t!("{side}: this had no effect.", side)),
        InputOutcome::Refused(why) => Some(t!("{side}: not possible ({why}).", side, why)),
    }
}
