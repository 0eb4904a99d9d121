//! Hands a run over to the reader when they act.

use super::branch::Branch;
use super::replay::Replay;
use crate::lab::SearchMethod;
use crate::scenario::Origin;
use netsplit_sim::{Input, Micros, TimedInput};

/// What a run in a comparison knows about the other run.
#[derive(Clone, Copy, Default)]
pub struct Partner {
    pub work_interval: Option<Micros>,
}

/// Ends the script's faults and repairs after `shown`, because they would be mistaken for effects of the reader's
/// `input`. Somebody who changes a setting wants to see what that does to the scene, so the script then continues.
/// So does a lesson's, whose run has neither cues nor a partner.
pub fn hand_over(
    branch: &mut Branch,
    shown: &Replay,
    input: &Input,
    has_cues: bool,
    partner: Option<Partner>,
) {
    let now = shown.when().at;
    let is_guided = !has_cues && partner.is_none();
    // The rest of a test would judge the program as if the reader had done nothing.
    if branch.setup.lab.capabilities.search == SearchMethod::OwnTests {
        branch.inputs.truncate(shown.inputs);
        if branch.work.is_some() || !is_guided {
            branch.start_work(now);
        }
        return;
    }
    if is_guided || branch.setup.goal.is_some() || matches!(input, Input::Set { .. }) {
        return;
    }
    let mut later = branch.inputs.split_off(shown.inputs);
    // The second run of a comparison can have a copy of the script without having the scene.
    let is_scripted = |timed: &TimedInput| match branch.origin_of(timed) {
        Origin::Script => true,
        Origin::Work => false,
        Origin::Reader => partner.is_some(),
    };
    later.retain(|timed| !is_scripted(timed) || outlives_script(&timed.input));
    branch.inputs.append(&mut later);
    // More work on one side would distort the numbers that are compared.
    if partner.is_none_or(|partner| partner.work_interval == branch.head.world.work_interval()) {
        branch.start_work(now);
    }
}

/// Requests, and whatever returns the settings and the delays to normal, still come after the reader has acted.
fn outlives_script(input: &Input) -> bool {
    match input {
        Input::Set { key, value } => !matches!(key.as_str(), "loss" | "duplicate") || *value == 0,
        _ => matches!(
            input,
            Input::Command { .. } | Input::ClearRules | Input::Hold(false) | Input::Deliver(_)
        ),
    }
}
