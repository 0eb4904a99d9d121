//! Follows a request through the story, from its opening line to the line that the lab names as its end.

use super::trail::{Trail, lines_from};
use crate::player::timeline::Timeline;
use netsplit_sim::{Ending, StoryLine, StoryRecord};

/// For how many lines a request is followed, which bounds a frame's work.
const LINES_MAX: usize = 4_000;

pub struct Course<'a> {
    /// The ending that the request opened with.
    pub ending: &'static Ending,
    pub opened_in: u64,
    /// The event in which it left its queue, if it has been in one.
    pub dequeued_in: Option<u64>,
    /// The number of events by which it had ended, or could no longer be told from another request.
    pub ended_by: Option<u64>,
    pub outcome: Option<&'a StoryRecord>,
    /// Whether another request took its place before it had an outcome.
    pub is_superseded: bool,
    /// Whether it still waits to be opened as another kind of request.
    pub is_queued: bool,
}

/// Follows the command that a node took in event `first`.
pub fn follow_command(timeline: &Timeline, first: u64) -> Option<Course<'_>> {
    let course = follow(timeline, first, first)?;
    if !course.ending.spreads() {
        return Some(course);
    }
    // All nodes can agree for a moment, while a message that starts the next election is still on its way.
    let trail = Trail::new(timeline, None, first, timeline.current_instant().events);
    if !trail.messages(timeline).is_empty() {
        return Some(Course { ended_by: None, outcome: None, ..course });
    }
    let latest = trail.lines.iter().rfind(|told| course.ending.is_opening(&told.line))?.when.events;
    follow(timeline, latest, latest)
}

/// Follows the first request that opens in the events from `first` to `last`, if the lab has an ending for it.
pub fn follow(timeline: &Timeline, first: u64, last: u64) -> Option<Course<'_>> {
    follow_lines(timeline.world().endings(), &mut lines_from(timeline, first), last)
}

/// Like [`follow`], but in the given `lines`.
pub fn follow_lines<'a>(
    endings: &'static [Ending],
    lines: &mut dyn Iterator<Item = &'a StoryRecord>,
    last: u64,
) -> Option<Course<'a>> {
    let ending_of = |told: &StoryRecord| endings.iter().find(|it| it.is_opening(&told.line));
    let mut early = (&mut *lines).take_while(|told| told.when.events <= last);
    let (mut opening, mut ending) = early.find_map(|told| Some((told, ending_of(told)?)))?;
    let mut course = Course {
        ending,
        opened_in: opening.when.events,
        dequeued_in: None,
        ended_by: None,
        outcome: None,
        is_superseded: false,
        is_queued: false,
    };
    for (nth, told) in lines.enumerate() {
        let ended_by = Some(told.when.events);
        let is_about_it = ending.has_same_subject(&opening.line, &told.line);
        if is_about_it && ending.is_closing(&told.line) {
            let Some(next) = ending_of(told) else {
                return Some(Course { ended_by, outcome: Some(told), ..course });
            };
            if !std::ptr::eq(next, ending) {
                course.dequeued_in = Some(told.when.events);
            }
            (opening, ending) = (told, next);
        } else if is_about_it && ending.is_opening(&told.line) {
            return Some(Course { ended_by, is_superseded: ending.is_one_at_a_time(), ..course });
        } else if nth >= LINES_MAX {
            return Some(Course { ended_by, ..course });
        }
    }
    let is_queued = ending
        .closings
        .iter()
        .any(|id| !ending.openings.contains(id) && endings.iter().any(|other| other.openings.contains(id)));
    Some(Course { is_queued, ..course })
}

/// Whether some request can end with `line`.
pub fn is_conclusion(endings: &[Ending], line: &StoryLine) -> bool {
    endings.iter().any(|it| it.is_closing(line)) && !endings.iter().any(|it| it.is_opening(line))
}
