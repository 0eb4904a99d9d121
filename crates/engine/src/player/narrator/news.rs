//! Knows which lines are news to the reader, and so are told whatever that costs: faults, their consequences, the
//! answer to an action, first milestones and the point of a scene.

use super::beat::{Line, SEARCHED_MAX, is_cheap_to_replay};
use super::consequences::Consequences;
use crate::player::timeline::Timeline;
use netsplit_sim::{Input, Label, Micros, StoryRecord, TimedInput};

/// Of simultaneous faults of one kind, only this many are told.
const ALIKE_FAULTS_MAX: usize = 3;

#[derive(Default)]
pub struct News {
    pub consequences: Consequences,
    /// The line or milestone that the scene is about.
    pub point: Option<&'static str>,
    /// Whether there is time for nothing but faults.
    pub is_late: bool,
    /// The index of the last line that the reader's latest action has led to.
    answer: Option<usize>,
    /// The milestones that have been read since the reader's latest request.
    read_milestones: Vec<Label>,
    /// The ids of the lines that have been read since the latest fault or action.
    read_ids: Vec<&'static str>,
}

impl News {
    pub fn include(&self, timeline: &Timeline, (index, told): Line<'_>) -> bool {
        if told.event.is_none() {
            let later = timeline.trace().story_lines(index + 1..index + 1 + ALIKE_FAULTS_MAX);
            let alike = later.filter(|(_, it)| it.when.at == told.when.at && it.line.id == told.line.id);
            return alike.count() < ALIKE_FAULTS_MAX;
        }
        let is_first = told.line.milestone.is_some_and(|it| !self.read_milestones.contains(&it));
        let is_point = self.point.is_some_and(|it| told.line.has_id_or_milestone(it)) && !self.has_read(told);
        !self.is_late
            && (is_first || is_point || self.answer == Some(index) || self.consequences.include(told))
    }

    /// Returns the time of the first line that will still be news once this one has been told.
    pub fn next_time_after(&self, timeline: &Timeline, (index, told): Line<'_>) -> Option<Micros> {
        let is_alike = |it: &StoryRecord| {
            let has_same_milestone = it.line.milestone.is_some() && it.line.milestone == told.line.milestone;
            it.event.is_some() && it.line.id == told.line.id
                || has_same_milestone && !self.consequences.include(it)
        };
        let mut later = timeline.trace().story_lines(index + 1..index + SEARCHED_MAX);
        later.find(|line| self.include(timeline, *line) && !is_alike(line.1)).map(|(_, it)| it.when.at)
    }

    /// Whether the reader has had this kind of line since the latest fault or action.
    pub fn has_read(&self, told: &StoryRecord) -> bool {
        self.read_ids.contains(&told.line.id)
    }

    /// Notes that a line has been told, and returns whether it was a consequence.
    pub fn note_line(&mut self, told: &StoryRecord) -> bool {
        self.note_milestone(told);
        self.read_ids.extend((!self.has_read(told)).then_some(told.line.id));
        self.consequences.remove(told)
    }

    fn note_milestone(&mut self, told: &StoryRecord) {
        self.read_milestones.extend(told.line.milestone.filter(|it| !self.read_milestones.contains(it)));
    }

    pub fn note_fault(&mut self, timeline: &mut Timeline, index: usize) {
        self.read_ids.clear();
        self.consequences.expect(timeline, index);
    }

    /// Notes the `actions` at the playhead, whose lines begin at the index `first`.
    pub fn note_actions(&mut self, timeline: &Timeline, actions: &[TimedInput], first: usize) {
        self.answer = timeline.story_line_count_at_playhead().checked_sub(1);
        self.read_ids.clear();
        // A request is followed through its milestones. So is a fault whose consequences are too costly to find.
        if actions.iter().any(|it| matches!(it.input, Input::Command { .. })) || !is_cheap_to_replay(timeline)
        {
            return self.read_milestones.clear();
        }
        // A milestone that the reader has merely skipped must not compete with their fault.
        for (_, told) in timeline.trace().story_lines(first.saturating_sub(SEARCHED_MAX)..first) {
            self.note_milestone(told);
        }
    }
}
