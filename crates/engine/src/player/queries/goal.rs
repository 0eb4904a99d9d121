//! Tracks progress towards the current branch's goal.

use super::so_far::{first_line_with_milestone, input_count_before, lines_with_milestone, violation_instant};
use crate::player::timeline::Timeline;
use crate::scenario::{BrokenLimit, Goal, Limits};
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
    /// The limit that the reader broke before the goal was reached. The goal then doesn't count.
    pub broken: Option<BrokenLimit>,
}

/// Returns the progress as of the playhead, or `None` if the run has no goal.
pub fn goal_progress(timeline: &Timeline) -> Option<GoalProgress> {
    let goal = timeline.current_branch().setup.goal.as_ref()?;
    let given = goal.given as usize;
    let inputs = timeline.applied_inputs();
    let (reached, judged) = match &goal.aim {
        Aim::Violate(name) => {
            let when = violation_instant(timeline, name);
            // A fault that violates a property by itself has the very instant of the violation.
            let judged = when.map(|when| inputs.partition_point(|timed| timed.when.at <= when.at));
            (when.map(|when| (when, input_count_before(timeline, when))), judged)
        }
        Aim::Reach(name) => {
            let line = first_line_with_milestone(timeline, first_line(timeline, goal), name);
            (line.map(|line| (line.when, line.inputs as usize)), line.map(|line| line.inputs as usize))
        }
    };
    let broken = broken_limit(timeline, goal, judged.unwrap_or(inputs.len()));
    let reached = reached.filter(|_| broken.is_none());
    let reached = reached.map(|(when, inputs)| (when, inputs.saturating_sub(given)));
    let actions = timeline.applied_inputs().len().saturating_sub(given);
    let last = timeline.applied_inputs().last().map_or(0, |timed| timed.when.at);
    let missed = reached.is_none() && actions > 0 && timeline.current_instant().at >= last + GOAL_TIMEOUT;
    Some(GoalProgress { actions, reached, missed, broken })
}

/// Returns the limit that the reader's actions among the first `count` inputs break. Only a lab's own challenges have limits.
fn broken_limit(timeline: &Timeline, goal: &Goal, count: usize) -> Option<BrokenLimit> {
    let challenge = timeline.current_branch().setup.challenge()?;
    let names = timeline.world().node_names();
    let actions = timeline.applied_inputs().iter().take(count).skip(goal.given as usize);
    let limits = Limits::of_challenge(challenge, timeline.world()).ok()?;
    limits.first_broken(timeline.lab(), names.len(), actions.map(|timed| &timed.input))
}

/// Whether any scripted inputs have yet to be applied before the challenge begins.
pub fn is_in_challenge_prologue(timeline: &Timeline) -> bool {
    let goal = timeline.current_branch().setup.goal.as_ref();
    goal.is_some_and(|goal| timeline.applied_inputs().len() < goal.given as usize)
}

/// Returns the instant at which a milestone goal is first reached, if that instant has been recorded and lies
/// after the playhead. Returns `None` if the goal has already been reached, or wouldn't count.
pub fn next_goal_instant(timeline: &Timeline) -> Option<When> {
    let goal = timeline.current_branch().setup.goal.as_ref()?;
    let Aim::Reach(name) = &goal.aim else { return None };
    let (place, line) = lines_with_milestone(timeline.trace(), first_line(timeline, goal), name).next()?;
    let is_ahead = place >= timeline.story_line_count_at_playhead();
    (is_ahead && broken_limit(timeline, goal, usize::MAX).is_none()).then_some(line.when)
}

/// Returns the index of the first line in the story that counts towards the goal.
fn first_line(timeline: &Timeline, goal: &Goal) -> usize {
    timeline.trace().story_index_after(goal.begins(&timeline.current_branch().inputs))
}
