//! Chooses the sentence below the stage. That one choice also decides what the stage emphasises, and where playback
//! has to slow down.
//!
//! A sentence is either skipped, or stays until it has been read. Playback waits for faults and for new milestones,
//! however long that takes. Any other line is told only if the pace can spare the time.

use super::own_action::recent_actions;
use super::truth::{SEARCHED_MAX, changes_the_situation, contradicted_at, is_true};
use crate::player::pace::{Pace, Speed, SpeedMode};
use crate::player::queries::{changes_a_role, latest_story_line};
use crate::player::timeline::Timeline;
use netsplit_kit::lab::Aim;
use netsplit_sim::{EventKind, Label, Micros, StoryRecord, When};
use netsplit_text::word_count;

/// The usual limit for subtitles.
pub const WORDS_PER_SECOND: f64 = 3.0;
/// The time that the eye needs to find a new sentence, in seconds.
const FINDING_SECONDS: f64 = 0.15;
/// The least time for which a sentence stays, in seconds.
const READING_SECONDS_MIN: f64 = 1.0;
/// For a line that could be skipped, playback goes at half its speed at worst, and then stands still for at most
/// this many seconds.
const HOLD_SECONDS_MAX: f64 = 1.0;
/// A kind of line that has been read before must leave this many spare seconds for new ones.
const RESERVE_SECONDS: f64 = 1.0;
/// A fault's sentence must be read before its consequence is due, however many nodes it names.
const FAULT_SECONDS_MAX: f64 = 4.7;
/// Lines that are less than this share of the longest message delay apart are told as if they were simultaneous.
const SIMULTANEOUS_SHARE: f64 = 0.2;
/// For how many messages in a row the reader's request is followed.
const HOPS_MAX: usize = 16;
/// How many of the latest lines can become the next sentence.
const CANDIDATES_MAX: usize = 12;

/// A line of the story, with its index.
type Line<'a> = (usize, &'a StoryRecord);

/// What the reader has been told since the playhead last jumped.
#[derive(Default)]
pub(super) struct Narration {
    /// The length of the story when the sentence was last chosen.
    line_count: Option<usize>,
    /// The sentence's index in the story.
    index: Option<usize>,
    /// The index of the first line that has been neither told nor skipped.
    next: usize,
    unread_seconds: f64,
    /// The milestones that have been read since the reader last acted. They are routine from then on.
    read_milestones: Vec<Label>,
    /// The ids of the lines that have been read since the last fault.
    read_ids: Vec<&'static str>,
}

fn reading_seconds(timeline: &Timeline, told: &StoryRecord) -> f64 {
    let text = told.line.plain_text(&timeline.current_branch().titles);
    let words = word_count(&text) as f64;
    let seconds = (FINDING_SECONDS + words / WORDS_PER_SECOND).max(READING_SECONDS_MIN);
    if told.event.is_none() && told.line.milestone.is_none() {
        seconds.min(FAULT_SECONDS_MAX)
    } else {
        seconds
    }
}

/// Whether a line is news again after each fault: a milestone that changes a node's role, or the point of the scene.
fn is_turning_point(timeline: &Timeline, told: &StoryRecord) -> bool {
    let point = timeline.current_branch().untouched_scene().map(|scene| &scene.point);
    matches!(point, Some(Aim::Reach(name)) if told.line.has_id_or_milestone(name))
        || told.line.milestone.is_some() && changes_a_role(timeline.trace(), told)
}

/// Whether a chain of messages leads from the reader's latest command to a line.
fn is_set_off_by_reader(timeline: &Timeline, told: &StoryRecord) -> bool {
    let actions = recent_actions(timeline);
    let Some((_, command)) = actions.iter().find(|(_, timed)| timed.input.command().is_some()) else {
        return false;
    };
    let taken_in = command.when.events + 1;
    let sender = |number: &u64| {
        let event = timeline.trace().event(*number)?;
        event.cause.filter(|cause| *cause >= taken_in && matches!(event.kind, EventKind::Deliver(_)))
    };
    std::iter::successors(told.event, sender).take(HOPS_MAX).any(|event| event == taken_in)
}

fn line_at(timeline: &Timeline, index: usize) -> Option<Line<'_>> {
    timeline.trace().story_lines(index..index + 1).next()
}

impl Narration {
    /// Begins with no sentence. If the latest line is about a fault, the first tick still tells it.
    pub fn silent(timeline: &Timeline) -> Self {
        let count = timeline.story_line_count_at_playhead();
        let is_fault = latest_story_line(timeline).is_some_and(|told| told.event.is_none());
        let next = if is_fault { count - 1 } else { count };
        Narration { line_count: Some(count), next, ..Narration::default() }
    }

    /// Whether playback has chosen the sentence for this instant. Otherwise it is the story's latest line.
    pub fn is_chosen(&self, timeline: &Timeline) -> bool {
        self.line_count == Some(timeline.story_line_count_at_playhead())
    }

    /// Returns the line of the story to show beside the picture, if there is one that is still true.
    pub fn sentence<'a>(&self, timeline: &'a Timeline) -> Option<&'a StoryRecord> {
        self.current(timeline).map(|(_, told)| told)
    }

    fn current<'a>(&self, timeline: &'a Timeline) -> Option<Line<'a>> {
        let latest = timeline.story_line_count_at_playhead().checked_sub(1);
        let index = if self.is_chosen(timeline) { self.index } else { latest }?;
        line_at(timeline, index).filter(|(_, told)| is_true(timeline, index, told))
    }

    /// Starts afresh with the action that the reader has just taken. What becomes of a request is worth reading, even
    /// if it is only queued or refused.
    pub fn after_action(&mut self, timeline: &Timeline) {
        self.take_over_at_playhead(timeline);
        self.read_milestones.clear();
        self.read_ids.clear();
        let latest = timeline.story_line_count_at_playhead().checked_sub(1);
        if let Some((index, told)) = latest.and_then(|index| line_at(timeline, index))
            && told.inputs == timeline.applied_inputs().len() as u64
        {
            self.tell(timeline, (index, told));
        }
    }

    /// Goes on to the latest line, unless the sentence is still being read. A pause leaves time for any line.
    pub fn catch_up(&mut self, timeline: &Timeline) {
        if !self.is_being_read(timeline) {
            self.line_count = None;
            self.unread_seconds = 0.0;
        }
    }

    fn is_being_read(&self, timeline: &Timeline) -> bool {
        self.unread_seconds > 0.0 && self.current(timeline).is_some()
    }

    /// After a jump, the reader has had the latest line in front of them.
    fn take_over_at_playhead(&mut self, timeline: &Timeline) {
        let count = timeline.story_line_count_at_playhead();
        if self.line_count.replace(count).is_none() {
            self.index = count.checked_sub(1);
            self.next = count;
        }
    }

    /// Chooses the sentence after a tick that lasted `seconds`, and returns whether it is a new one.
    pub fn choose(&mut self, timeline: &Timeline, pace: &Pace, seconds: f64) -> bool {
        if pace.mode() != SpeedMode::Automatic {
            *self = Narration::default();
            return false;
        }
        self.take_over_at_playhead(timeline);
        self.unread_seconds -= seconds;
        let is_being_read = self.is_being_read(timeline);
        let owed = self.owed_lines(timeline, pace).next();
        let count = timeline.story_line_count_at_playhead();
        let chosen = match owed {
            // Where playback doesn't wait for the reader, a fault can't wait either.
            Some(_) if !is_being_read || !pace.waits_for_reader() => owed,
            None if !is_being_read && self.next < count => self.affordable_line(timeline, pace),
            _ => return false,
        };
        match chosen {
            Some(line) => self.tell(timeline, line),
            None => self.next = count,
        }
        chosen.is_some()
    }

    fn tell(&mut self, timeline: &Timeline, (index, told): Line<'_>) {
        self.index = Some(index);
        self.next = index + 1;
        self.unread_seconds = reading_seconds(timeline, told);
        if changes_the_situation(timeline, told) {
            self.read_ids.clear();
        }
        self.read_milestones.extend(told.line.milestone.filter(|it| !self.read_milestones.contains(it)));
        if !self.read_ids.contains(&told.line.id) {
            self.read_ids.push(told.line.id);
        }
    }

    /// Returns how fast and how far playback can go without rushing the reader. It spreads the time for which the
    /// sentence is true over the seconds needed to read it, and stops at the next line that can't be skipped.
    pub fn speed_limit(&self, timeline: &Timeline, pace: &Pace) -> Speed {
        let mut limit = Speed::steady(f64::INFINITY);
        if !pace.waits_for_reader() {
            return limit;
        }
        let next = self.next_unskippable_instant(timeline, pace);
        limit.until_us = next.map_or(f64::INFINITY, |next| next.at as f64);
        let current = self.current(timeline).filter(|_| self.unread_seconds > 0.0);
        let current = current.map(|line| (line, self.unread_seconds));
        let owed = self.owed_lines(timeline, pace).map(|line| (line, reading_seconds(timeline, line.1)));
        let simultaneous_us =
            (SIMULTANEOUS_SHARE * timeline.world().network_config().delay_max as f64) as Micros;
        let mut seconds = 0.0;
        for ((index, told), unread_seconds) in current.into_iter().chain(owed) {
            seconds += unread_seconds;
            // Waiting for a line that follows immediately would freeze the picture, so that line waits instead.
            let next = next.filter(|next| next.at > told.when.at + simultaneous_us);
            let Some(end) = contradicted_at(timeline, index, told).into_iter().chain(next).min() else {
                continue;
            };
            let left_us = end.at as f64 - timeline.playhead.time_us();
            limit.factor = limit.factor.min(left_us.max(0.0) / 1e6 / seconds);
            limit.until_us = limit.until_us.min(end.at as f64);
        }
        limit
    }

    fn is_unskippable(&self, timeline: &Timeline, pace: &Pace, told: &StoryRecord) -> bool {
        let is_first = told.line.milestone.is_some_and(|it| !self.read_milestones.contains(&it));
        let is_news = is_first || is_turning_point(timeline, told) && !self.has_read(told);
        told.event.is_none() || is_news && pace.waits_for_milestone(timeline, told)
    }

    /// Iterates over the lines that the playhead has passed, and that have yet to be told.
    fn owed_lines<'a>(&self, timeline: &'a Timeline, pace: &Pace) -> impl Iterator<Item = Line<'a>> {
        let count = timeline.story_line_count_at_playhead();
        let passed = timeline.trace().story_lines(self.next.max(count.saturating_sub(SEARCHED_MAX))..count);
        passed.filter(move |(index, told)| {
            self.is_unskippable(timeline, pace, told) && is_true(timeline, *index, told)
        })
    }

    fn next_unskippable_instant(&self, timeline: &Timeline, pace: &Pace) -> Option<When> {
        let later = timeline.trace().story_lines(timeline.story_line_count_at_playhead()..usize::MAX);
        let (_, told) =
            later.take(SEARCHED_MAX).find(|(_, told)| self.is_unskippable(timeline, pace, told))?;
        Some(told.when)
    }

    /// Returns the best of the lines that have just been passed, among those that there is time for. The reader's
    /// request goes first.
    fn affordable_line<'a>(&self, timeline: &'a Timeline, pace: &Pace) -> Option<Line<'a>> {
        let count = timeline.story_line_count_at_playhead();
        let passed = timeline.trace().story_lines(self.next.max(count.saturating_sub(CANDIDATES_MAX))..count);
        let is_own = |told: &StoryRecord| is_set_off_by_reader(timeline, told);
        passed
            .filter(|(_, told)| !pace.has_left_behind(timeline, told) && !self.is_fan_out(timeline, told))
            .filter(|(index, told)| is_true(timeline, *index, told))
            .filter(|(index, told)| self.has_time_for(timeline, pace, (*index, told), is_own(told)))
            .max_by_key(|(_, told)| (is_own(told), told.line.milestone.is_some(), !self.has_read(told)))
    }

    fn has_read(&self, told: &StoryRecord) -> bool {
        self.read_ids.contains(&told.line.id)
    }

    /// Whether a line only says of another node what the sentence says, as when a broadcast arrives.
    fn is_fan_out(&self, timeline: &Timeline, told: &StoryRecord) -> bool {
        let delay = timeline.world().network_config().delay_max;
        self.current(timeline).is_some_and(|(_, last)| {
            last.line.id == told.line.id && last.node != told.node && told.when.at <= last.when.at + delay
        })
    }

    fn has_time_for(&self, timeline: &Timeline, pace: &Pace, (index, told): Line<'_>, is_own: bool) -> bool {
        let needed = reading_seconds(timeline, told);
        let next = self.next_unskippable_instant(timeline, pace);
        let end = contradicted_at(timeline, index, told).into_iter().chain(next).min();
        let available = end.map_or(needed, |end| pace.seconds_until(timeline, end.at, needed));
        let spare = match () {
            () if is_own && pace.waits_for_reader() => f64::INFINITY,
            () if self.has_read(told) => (pace.spare_seconds() - RESERVE_SECONDS).max(0.0),
            () => pace.spare_seconds(),
        };
        needed - available <= spare.min(available + HOLD_SECONDS_MAX)
            && needed <= pace.seconds_to_deadline(timeline)
    }
}
