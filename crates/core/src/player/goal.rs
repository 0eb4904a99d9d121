//! How the goal of the branch on the screen stands.

use super::Player;
use netsplit_kit::lab::{Aim, GOAL_TIMEOUT};
use netsplit_sim::{StoryRecord, When};

/// How a goal stands at the instant shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GoalProgress {
    /// Actions done by now.
    pub actions: usize,
    /// The instant at which it was reached, and the actions that it took, if it was by now.
    pub reached: Option<(When, usize)>,
    /// Whether something was done and nothing has come of it for so long that nothing will.
    pub missed: bool,
}

impl Player {
    /// How the goal stands at the instant shown; none where there is no goal.
    pub fn goal_progress(&self) -> Option<GoalProgress> {
        let goal = self.current_branch().setup.goal.as_ref()?;
        let given = goal.given as usize;
        let reached = match &goal.aim {
            Aim::Violate(name) => {
                self.violation_instant(name).map(|when| (when, self.input_count_before(when)))
            }
            Aim::Reach(name) => self
                .first_story_line_with_milestone(self.goal_first_line(), name)
                .map(|line| (line.when, line.inputs as usize)),
        };
        let reached = reached.map(|(when, inputs)| (when, inputs.saturating_sub(given)));
        let actions = self.inputs_at_playhead.saturating_sub(given);
        let last = self
            .inputs_at_playhead
            .checked_sub(1)
            .map_or(0, |last| self.current_branch().inputs[last].when.at);
        let missed = reached.is_none() && actions > 0 && self.current_instant().at >= last + GOAL_TIMEOUT;
        Some(GoalProgress { actions, reached, missed })
    }

    /// Whether scripted inputs remain before the challenge begins.
    pub(super) fn is_in_challenge_prologue(&self) -> bool {
        let goal = self.current_branch().setup.goal.as_ref();
        goal.is_some_and(|goal| self.inputs_at_playhead < goal.given as usize)
    }

    /// When the property of this name was violated, if it was by the instant shown.
    pub(super) fn violation_instant(&self, name: &str) -> Option<When> {
        let verdicts = self.world().verdicts();
        let verdict = verdicts.into_iter().find(|verdict| verdict.property.label.id() == name)?;
        verdict.violation.map(|violation| violation.when)
    }

    /// How many inputs were applied before an instant's last event.
    pub fn input_count_before(&self, when: When) -> usize {
        self.current_branch().inputs.iter().take_while(|stamped| stamped.when < when).count()
    }

    /// From which line on the goal of the branch on the screen counts.
    fn goal_first_line(&self) -> usize {
        let branch = self.current_branch();
        let begins = branch.setup.goal.as_ref().map(|goal| goal.begins(&branch.inputs));
        self.trace().story_index_after(begins.unwrap_or_default())
    }

    /// The first line from a place on and by the instant shown that marks this milestone or has this id.
    pub(super) fn first_story_line_with_milestone<'a>(
        &'a self,
        first: usize,
        name: &'a str,
    ) -> Option<&'a StoryRecord> {
        let end = self.story_line_count_at_playhead();
        self.story_lines_with_milestone(first, name).find(|(place, _)| *place < end).map(|(_, line)| line)
    }

    /// The lines from a place on that mark this milestone or have this id, with their places.
    pub(super) fn story_lines_with_milestone<'a>(
        &'a self,
        first: usize,
        name: &'a str,
    ) -> impl Iterator<Item = (usize, &'a StoryRecord)> {
        let lines = self.trace().story_lines(first..usize::MAX);
        lines.filter(move |(_, line)| line.line.has_id_or_milestone(name))
    }

    /// The first instant after `here` at which a goal to reach a milestone will be reached for the first time, as far
    /// as the branch has been run.
    pub(super) fn next_goal_instant(&self, here: When) -> Option<When> {
        let goal = self.current_branch().setup.goal.as_ref()?;
        let Aim::Reach(name) = &goal.aim else { return None };
        let begins = self.goal_first_line();
        if self.first_story_line_with_milestone(begins, name).is_some() {
            return None;
        }
        self.story_lines_with_milestone(self.trace().story_index_after(here).max(begins), name)
            .next()
            .map(|(_, line)| line.when)
    }
}
