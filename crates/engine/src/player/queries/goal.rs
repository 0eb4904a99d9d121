//! Tracks progress towards the current branch's goal.

use super::Player;
use netsplit_kit::lab::{Aim, GOAL_TIMEOUT};
use netsplit_sim::{StoryRecord, When};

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

impl Player {
    /// Returns the progress as of the playhead, or `None` if the run has no goal.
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

    /// Whether any scripted inputs have yet to be applied before the challenge begins.
    pub(super) fn is_in_challenge_prologue(&self) -> bool {
        let goal = self.current_branch().setup.goal.as_ref();
        goal.is_some_and(|goal| self.inputs_at_playhead < goal.given as usize)
    }

    /// Returns the instant at which the named property was violated, if that is at or before the playhead.
    pub(super) fn violation_instant(&self, name: &str) -> Option<When> {
        let verdicts = self.world().verdicts();
        let verdict = verdicts.into_iter().find(|verdict| verdict.property.label.id() == name)?;
        verdict.violation.map(|violation| violation.when)
    }

    /// Returns the number of inputs applied strictly before `when`.
    pub fn input_count_before(&self, when: When) -> usize {
        self.current_branch().inputs.iter().take_while(|stamped| stamped.when < when).count()
    }

    /// Returns the index of the first line in the story that counts towards the current branch's goal.
    fn goal_first_line(&self) -> usize {
        let branch = self.current_branch();
        let begins = branch.setup.goal.as_ref().map(|goal| goal.begins(&branch.inputs));
        self.trace().story_index_after(begins.unwrap_or_default())
    }

    /// Searches the story from index `first` up to the playhead, and returns the first line whose milestone
    /// or id is `name`.
    pub(super) fn first_story_line_with_milestone<'a>(
        &'a self,
        first: usize,
        name: &'a str,
    ) -> Option<&'a StoryRecord> {
        let end = self.story_line_count_at_playhead();
        self.story_lines_with_milestone(first, name).find(|(place, _)| *place < end).map(|(_, line)| line)
    }

    /// Iterates over the story from index `first`, yielding each line whose milestone or id is `name`, along
    /// with its index.
    pub(super) fn story_lines_with_milestone<'a>(
        &'a self,
        first: usize,
        name: &'a str,
    ) -> impl Iterator<Item = (usize, &'a StoryRecord)> {
        let lines = self.trace().story_lines(first..usize::MAX);
        lines.filter(move |(_, line)| line.line.has_id_or_milestone(name))
    }

    /// Returns the instant at which a milestone goal is first reached, if that instant has been recorded and
    /// lies after `here`. Returns `None` if the goal has already been reached.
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
