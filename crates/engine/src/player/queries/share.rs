//! Turns a run into a scenario, which is the form in which it is stored in links and files.

use crate::lab::Settings;
use crate::player::timeline::Timeline;
use crate::scenario::{RunCheck, Scenario, payload};

/// Returns the scenario of the current branch, at the instant shown (or the target instant, while catching up).
pub fn to_scenario(timeline: &Timeline) -> Scenario {
    let here = || Some(RunCheck::of(timeline.world()));
    let run_check = timeline.catch_up.as_ref().map_or_else(here, |catch_up| catch_up.run_check);
    Scenario { shown: timeline.destination(), run_check, ..timeline.current_branch().scenario() }
}

/// Returns the URL of the instant shown.
pub fn address(timeline: &Timeline) -> String {
    payload::address(&to_scenario(timeline), timeline.lab().compression())
}

/// Returns the settings in effect at the instant shown.
pub fn settings(timeline: &Timeline) -> Settings {
    timeline.current_branch().scenario().settings_at(timeline.current_instant())
}

/// Returns the scenarios of the current branch and of `other`, both positioned where the branches diverge, or
/// at the start if they share no history.
pub fn branch_comparison_scenarios(timeline: &Timeline, other: usize) -> [Scenario; 2] {
    let branches = &timeline.branches;
    let current = branches.current_index();
    let shown = branches.fork_point(current, other).unwrap_or_default();
    [current, other].map(|index| Scenario { shown, goal: None, ..branches.all()[index].scenario() })
}
