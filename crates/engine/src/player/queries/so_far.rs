//! What has happened up to the playhead.

use crate::player::input_kinds::is_work;
use crate::player::timeline::Timeline;
use netsplit_sim::{PropertyStatus, Sim, StoryRecord, TimedInput, Trace, Verdict, When};

pub fn latest_story_line(timeline: &Timeline) -> Option<&StoryRecord> {
    timeline.trace().story_lines(0..timeline.story_line_count_at_playhead()).next_back().map(|(_, line)| line)
}

/// Searches the story from index `first` up to the playhead, and returns the first line whose milestone or id
/// is `name`.
pub fn first_line_with_milestone<'a>(
    timeline: &'a Timeline,
    first: usize,
    name: &str,
) -> Option<&'a StoryRecord> {
    let end = timeline.story_line_count_at_playhead();
    lines_with_milestone(timeline.trace(), first, name).find(|(place, _)| *place < end).map(|(_, line)| line)
}

/// Iterates over the story from index `first`, yielding each line whose milestone or id is `name`, along with
/// its index.
pub fn lines_with_milestone<'a>(
    trace: &'a Trace,
    first: usize,
    name: &str,
) -> impl Iterator<Item = (usize, &'a StoryRecord)> {
    trace.story_lines(first..usize::MAX).filter(move |(_, line)| line.line.has_id_or_milestone(name))
}

/// Returns the inputs that aren't ongoing work.
pub fn actions_so_far(timeline: &Timeline) -> impl Iterator<Item = &TimedInput> {
    timeline.applied_inputs().iter().filter(|timed| !is_work(timed))
}

/// Returns the number of inputs applied strictly before `when`.
pub fn input_count_before(timeline: &Timeline, when: When) -> usize {
    timeline.current_branch().inputs.iter().take_while(|stamped| stamped.when < when).count()
}

/// If the ongoing work has run out, returns the explanation for the reader.
pub fn work_limit(timeline: &Timeline) -> Option<&'static str> {
    let branch = timeline.current_branch();
    (timeline.applied_inputs().len() == branch.inputs.len()).then(|| branch.work_limit())?
}

/// Returns the instant at which the named property was violated, if it has been.
pub fn violation_instant(timeline: &Timeline, name: &str) -> Option<When> {
    let verdicts = timeline.world().verdicts();
    let verdict = verdicts.into_iter().find(|verdict| verdict.property.label.id() == name)?;
    verdict.violation.map(|violation| violation.when)
}

/// Returns a liveness property that is overdue, unless a safety property has been violated.
pub fn overdue_verdict(world: &dyn Sim) -> Option<Verdict> {
    if world.violation_count() > 0 {
        return None;
    }
    world.verdicts().into_iter().find(|verdict| verdict.standing == PropertyStatus::Violated)
}

/// Returns the overdue property that the reader has to be told about. That is the case where a counterexample
/// stops, and anywhere in a lab that is explained by events.
pub fn missed_deadline(timeline: &Timeline) -> Option<Verdict> {
    let is_stop = timeline.current_branch().violations.contains(&timeline.current_instant());
    let is_news = is_stop || timeline.lab().capabilities.is_explained_by_events;
    is_news.then(|| overdue_verdict(timeline.world()))?
}

/// Returns whether the playhead is exactly at a violation, or a program has missed a deadline.
pub fn is_at_violation(timeline: &Timeline) -> bool {
    timeline.current_branch().violations.contains(&timeline.current_instant())
        || missed_deadline(timeline).is_some()
}
