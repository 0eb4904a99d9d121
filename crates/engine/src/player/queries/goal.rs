//! Tracks progress towards the current branch's goal.

use super::so_far::{first_line_with_milestone, input_count_before, lines_with_milestone, violation_instant};
use crate::player::timeline::Timeline;
use crate::scenario::Goal;
use netsplit_kit::lab::{Aim, GOAL_TIMEOUT};
use netsplit_sim::When;

/// Progress towards a goal, as of the playhead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GoalProgress {
    /// The number of actions that the reader has taken.
    pub actions: usize,
    /// If the goal has been reached, the instant at which that happened and the number of actions it took.
    pub reached: Option<(When, usize)>,
    /// Whether the attempt has timed out: the reader has acted, but the goal was not reached soon enough
    /// afterwards.
    pub missed: bool,
}

/// Returns the progress as of the playhead, or `None` if the run has no goal.
pub fn goal_progress(timeline: &Timeline) -> Option<GoalProgress> {
    let goal = timeline.current_branch().setup.goal.as_ref()?;
    let given = goal.given as usize;
    let reached = match &goal.aim {
        Aim::Violate(name) => {
            violation_instant(timeline, name).map(|when| (when, input_count_before(timeline, when)))
        }
        Aim::Reach(name) => first_line_with_milestone(timeline, first_line(timeline, goal), name)
            .map(|line| (line.when, line.inputs as usize)),
    };
    let reached = reached.map(|(when, inputs)| (when, inputs.saturating_sub(given)));
    let actions = timeline.applied_inputs().len().saturating_sub(given);
    let last = timeline.applied_inputs().last().map_or(0, |timed| timed.when.at);
    let missed = reached.is_none() && actions > 0 && timeline.current_instant().at >= last + GOAL_TIMEOUT;
    Some(GoalProgress { actions, reached, missed })
}

/// Whether any scripted inputs have yet to be applied before the challenge begins.
pub fn is_in_challenge_prologue(timeline: &Timeline) -> bool {
    let goal = timeline.current_branch().setup.goal.as_ref();
    goal.is_some_and(|goal| timeline.applied_inputs().len() < goal.given as usize)
}

/// Returns the instant at which a milestone goal is first reached, if that instant has been recorded and lies
/// after the playhead. Returns `None` if the goal has already been reached.
pub fn next_goal_instant(timeline: &Timeline) -> Option<When> {
    let goal = timeline.current_branch().setup.goal.as_ref()?;
    let Aim::Reach(name) = &goal.aim else { return None };
    let (place, line) = lines_with_milestone(timeline.trace(), first_line(timeline, goal), name).next()?;
    (place >= timeline.story_line_count_at_playhead()).then_some(line.when)
}

/// Returns the index of the first line in the story that counts towards the goal.
fn first_line(timeline: &Timeline, goal: &Goal) -> usize {
    timeline.trace().story_index_after(goal.begins(&timeline.current_branch().inputs))
}
