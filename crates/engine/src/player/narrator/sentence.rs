//! Chooses the sentence below the stage, so that the words and the picture show the same instant.
//!
//! A sentence goes as soon as the run supersedes it. The recording is ahead of the playhead, so that moment is
//! known in advance: playback holds back until an important sentence has been read, and any other sentence is
//! skipped if it would only flash by.

use crate::player::pace::{Pace, SpeedMode};
use crate::player::queries::latest_story_line;
use crate::player::timeline::Timeline;
use netsplit_sim::{Label, NodeId, StoryRecord, Trace, Value, When, first_index_where};
use std::ops::Range;

/// How long a sentence takes to read, in seconds: a fixed time, plus some for each letter.
const READING_SECONDS: (f64, f64) = (0.9, 0.025);
const READING_SECONDS_MAX: f64 = 3.0;
/// A fault is plain to see on the stage, so its sentence needs less time.
const FAULT_SECONDS: f64 = 1.8;
/// An unimportant sentence is skipped unless it stays true for this many seconds.
const GLANCE_SECONDS: f64 = 0.7;
/// How many of the latest lines can become the next sentence.
const CANDIDATES_MAX: usize = 12;
/// A sentence counts as superseded after this many lines or changes of role, which bounds a frame's work.
const SEARCHED_MAX: usize = 400;
/// For how many nodes the same change of role is held.
const TOLD_APART_MAX: usize = 5;

/// What the reader has been told since the playhead last jumped.
#[derive(Default)]
pub(super) struct Narration {
    /// The length of the story when the sentence was last chosen.
    line_count: Option<usize>,
    /// The sentence's index in the story.
    index: Option<usize>,
    unread_seconds: f64,
    is_important: bool,
    /// The kinds of milestone that have been read since the last fault. They are routine from then on.
    familiar: Vec<MilestoneKind>,
}

/// A milestone, and the node whose role it changes, if any. It is still news when another node takes that role.
type MilestoneKind = (Label, Option<NodeId>);

fn milestone_kind(trace: &Trace, told: &StoryRecord) -> Option<MilestoneKind> {
    let milestone = told.line.milestone?;
    let changes = &trace.appearances;
    let event = told.when.events;
    let first = first_index_where(changes.len(), |i| changes.get(i).is_some_and(|it| it.events >= event));
    // Among many nodes, there would be no end to such news.
    let change = changes.get(first).filter(|it| it.events == event && it.node.index() < TOLD_APART_MAX);
    Some((milestone, change.map(|it| it.node)))
}

/// Returns the transactions, requests and other such items that a line names.
pub fn items(told: &StoryRecord) -> impl Iterator<Item = &Value> {
    told.line.args.iter().filter(|value| matches!(value, Value::Text(_)))
}

pub fn share_an_item(one: &StoryRecord, other: &StoryRecord) -> bool {
    items(one).any(|item| items(other).any(|it| it == item))
}

/// Returns the instant at which the line at `index` might stop being true, if that has been recorded: at the next
/// fault, when a node that it names has a line of its own or changes its role, or when another node moves on.
fn superseded_at(timeline: &Timeline, index: usize, told: &StoryRecord) -> Option<When> {
    let trace = timeline.trace();
    // The result of a request that spreads is about every node, whichever ones it names.
    let endings = timeline.world().endings();
    let is_about_all = endings.iter().any(|it| it.spreads() && it.is_closing(&told.line))
        && !endings.iter().any(|it| it.is_opening(&told.line));
    let mut nodes: Vec<NodeId> = told.line.named_nodes().collect();
    if nodes.is_empty() {
        nodes.extend(told.node);
    }
    let is_later = |when: When, inputs: u64| when > told.when || inputs > told.inputs;
    // If a node takes up the line's item and then turns to another, its card shows the other one. So does
    // the picture if the same thing happens to another item.
    let mut involved = Vec::new();
    let mut moves_on = |line: &StoryRecord| {
        let has_same_item = share_an_item(line, told);
        involved.extend(has_same_item.then_some(line.node));
        let is_successor = line.line.id == told.line.id || involved.contains(&line.node);
        !has_same_item && items(line).next().is_some() && is_successor
    };
    let by_line = trace.story_lines(index + 1..usize::MAX).find(|(place, line)| {
        let is_related =
            is_about_all || line.event.is_none() || line.node.is_some_and(|node| nodes.contains(&node));
        is_later(line.when, line.inputs) && (is_related || moves_on(line) || *place > index + SEARCHED_MAX)
    });
    let changes = &trace.appearances;
    // A node boots just after the line about its restart, which doesn't make that line untrue.
    let first = first_index_where(changes.len(), |i| {
        changes
            .get(i)
            .is_some_and(|it| it.at > told.when.at || told.event.is_some() && it.events > told.when.events)
    });
    let by_role = changes
        .iter_from(first)
        .enumerate()
        .find(|(nth, it)| nodes.contains(&it.node) || *nth > SEARCHED_MAX);
    let by_role = by_role.map(|(_, change)| When { at: change.at, events: change.events });
    by_line.map(|(_, line)| line.when).into_iter().chain(by_role).min()
}

fn reading_seconds(told: &StoryRecord) -> f64 {
    let seconds = READING_SECONDS.0 + READING_SECONDS.1 * told.line.text.len() as f64;
    seconds.min(if told.event.is_none() { FAULT_SECONDS } else { READING_SECONDS_MAX })
}

fn is_true_at(timeline: &Timeline, when: When, index: usize, told: &StoryRecord) -> bool {
    superseded_at(timeline, index, told).is_none_or(|end| end > when)
}

/// Whether a line that the playhead has passed can still be shown beside the picture.
pub fn is_still_true(timeline: &Timeline, told: &StoryRecord) -> bool {
    let trace = timeline.trace();
    let index = trace.story_index_after(told.when).saturating_sub(1);
    is_true_at(timeline, timeline.current_instant(), index, told)
}

impl Narration {
    /// Begins with the action that the reader has just taken.
    pub fn of_action(timeline: &Timeline) -> Self {
        let line_count = Some(timeline.story_line_count_at_playhead().saturating_sub(1));
        // What becomes of the reader's request is worth reading, even if it is only queued or refused.
        let own =
            latest_story_line(timeline).filter(|told| told.inputs == timeline.applied_inputs().len() as u64);
        Narration {
            line_count,
            index: line_count,
            unread_seconds: own.map_or(0.0, reading_seconds),
            is_important: own.is_some(),
            familiar: Vec::new(),
        }
    }

    /// Returns the line of the story to show beside the picture, if there is one that is still true.
    pub fn sentence<'a>(&self, timeline: &'a Timeline) -> Option<&'a StoryRecord> {
        let count = timeline.story_line_count_at_playhead();
        let is_chosen = self.line_count == Some(count);
        let index = if is_chosen { self.index? } else { count.checked_sub(1)? };
        let (_, told) = timeline.trace().story_lines(index..count).next()?;
        is_true_at(timeline, timeline.current_instant(), index, told).then_some(told)
    }

    /// Chooses the sentence after a tick that lasted `seconds`. Returns whether it has chosen a new one.
    pub fn choose(&mut self, timeline: &Timeline, pace: &Pace, seconds: f64) -> bool {
        if pace.mode() != SpeedMode::Automatic {
            *self = Narration::default();
            return false;
        }
        let count = timeline.story_line_count_at_playhead();
        let first_new = self.line_count.replace(count).unwrap_or_else(|| {
            self.index = count.checked_sub(1);
            count
        });
        self.unread_seconds -= seconds;
        let important = self.important_line(timeline, pace, first_new..count);
        let Some((index, told)) = important.or_else(|| self.ordinary_line(timeline, pace, count)) else {
            return false;
        };
        self.index = Some(index);
        self.is_important = important.is_some();
        if self.is_important {
            match milestone_kind(timeline.trace(), told) {
                Some(kind) => self.familiar.push(kind),
                None => self.familiar.clear(),
            }
        }
        // A burst moves on faster than its sentences, which are short and much alike, would take to read.
        let is_glance = !self.is_important && timeline.lab().runs_in_bursts();
        self.unread_seconds = if is_glance { GLANCE_SECONDS } else { reading_seconds(told) };
        true
    }

    /// Returns how far towards the time `target` (µs) a tick of `seconds` can go. It stops at the next important
    /// line, and spreads the time for which an important sentence stays over the seconds needed to read it.
    pub fn hold_for_reading(&self, timeline: &Timeline, pace: &Pace, target: f64, seconds: f64) -> f64 {
        let now = timeline.playhead.time_us();
        let next = self.next_important_instant(timeline, pace);
        let stop = next.filter(|next| pace.can_hold_at(next.at));
        let held = stop.map_or(target, |stop| target.min(stop.at as f64));
        if self.is_important
            && self.unread_seconds > seconds
            && pace.can_hold_at(timeline.current_instant().at)
            && let Some((index, told)) = self.index.zip(self.sentence(timeline))
            && let Some(end) = superseded_at(timeline, index, told).into_iter().chain(next).min()
        {
            return held.min(now + (end.at as f64 - now) * seconds / self.unread_seconds);
        }
        held
    }

    fn is_important(&self, timeline: &Timeline, pace: &Pace, told: &StoryRecord) -> bool {
        let is_news =
            milestone_kind(timeline.trace(), told).is_some_and(|kind| !self.familiar.contains(&kind));
        told.event.is_none() || is_news && pace.can_hold_for(timeline, told)
    }

    fn important_line<'a>(
        &self,
        timeline: &'a Timeline,
        pace: &Pace,
        among: Range<usize>,
    ) -> Option<(usize, &'a StoryRecord)> {
        let trace = timeline.trace();
        trace.story_lines(among).rev().take(SEARCHED_MAX).find(|(index, told)| {
            self.is_important(timeline, pace, told)
                && is_true_at(timeline, timeline.current_instant(), *index, told)
        })
    }

    /// Once the sentence has been read or has gone, returns a later line that will last. Milestones come first.
    fn ordinary_line<'a>(
        &self,
        timeline: &'a Timeline,
        pace: &Pace,
        count: usize,
    ) -> Option<(usize, &'a StoryRecord)> {
        if self.unread_seconds > 0.0 && self.sentence(timeline).is_some() {
            return None;
        }
        let soon = timeline.current_instant().at + (GLANCE_SECONDS * pace.speed() * 1e6) as u64;
        if self.next_important_instant(timeline, pace).is_some_and(|next| next.at <= soon) {
            return None;
        }
        let first = self.index.map_or(0, |index| index + 1).max(count.saturating_sub(CANDIDATES_MAX));
        let trace = timeline.trace();
        trace
            .story_lines(first..count)
            .filter(|(_, told)| !pace.has_left_behind(timeline, told))
            .filter(|(index, told)| is_true_at(timeline, When::after_all_events_at(soon), *index, told))
            .max_by_key(|(_, told)| told.line.milestone.is_some())
    }

    fn next_important_instant(&self, timeline: &Timeline, pace: &Pace) -> Option<When> {
        let later = timeline.trace().story_lines(timeline.story_line_count_at_playhead()..usize::MAX);
        let (_, told) = later.take(SEARCHED_MAX).find(|(_, told)| self.is_important(timeline, pace, told))?;
        Some(told.when)
    }
}
