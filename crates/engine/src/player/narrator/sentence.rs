//! Chooses the sentence below the stage, so that the words and the picture show the same instant.
//!
//! A sentence goes as soon as the run supersedes it. The recording is ahead of the playhead, so that moment is
//! known in advance: playback holds back until an important sentence has been read, and any other sentence is
//! skipped if it would only flash by.

use super::{Player, SpeedMode};
use netsplit_sim::{Label, NodeId, StoryRecord, Trace, Value, When, first_index_where};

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
fn items(told: &StoryRecord) -> impl Iterator<Item = &Value> {
    told.line.args.iter().filter(|value| matches!(value, Value::Text(_)))
}

/// Returns the instant at which the line at `index` might stop being true, if that has been recorded: at the next
/// fault, when a node that it names has a line of its own or changes its role, or when another node moves on.
fn superseded_at(trace: &Trace, index: usize, told: &StoryRecord) -> Option<When> {
    let mut nodes: Vec<NodeId> = told.line.named_nodes().collect();
    if nodes.is_empty() {
        nodes.extend(told.node);
    }
    let is_later = |when: When, inputs: u64| when > told.when || inputs > told.inputs;
    // If a node takes up the line's item and then turns to another, its card shows the other one. So does
    // the picture if the same thing happens to another item.
    let mut involved = Vec::new();
    let mut moves_on = |line: &StoryRecord| {
        let has_same_item = items(line).any(|item| items(told).any(|other| other == item));
        involved.extend(has_same_item.then_some(line.node));
        let is_successor = line.line.id == told.line.id || involved.contains(&line.node);
        !has_same_item && items(line).next().is_some() && is_successor
    };
    let by_line = trace.story_lines(index + 1..usize::MAX).find(|(place, line)| {
        let is_related = line.event.is_none() || line.node.is_some_and(|node| nodes.contains(&node));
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

impl Player {
    /// Returns the line of the story to show beside the picture, if there is one that is still true.
    pub fn sentence(&self) -> Option<&StoryRecord> {
        let count = self.story_line_count_at_playhead();
        let is_chosen = self.narration.line_count == Some(count);
        let index = if is_chosen { self.narration.index? } else { count.checked_sub(1)? };
        let (_, told) = self.trace().story_lines(index..count).next()?;
        self.is_true_at(self.current_instant(), index, told).then_some(told)
    }

    /// Returns the nodes that the sentence names.
    pub fn nodes_in_sentence(&self) -> Vec<NodeId> {
        self.sentence().map(|told| told.line.named_nodes().collect()).unwrap_or_default()
    }

    fn is_true_at(&self, when: When, index: usize, told: &StoryRecord) -> bool {
        superseded_at(self.trace(), index, told).is_none_or(|end| end > when)
    }

    fn is_important(&self, told: &StoryRecord) -> bool {
        let is_news =
            milestone_kind(self.trace(), told).is_some_and(|kind| !self.narration.familiar.contains(&kind));
        told.event.is_none()
            || is_news
                && !self.is_leftover(told)
                && !self.is_old_news(told)
                && self.can_hold_at(told.when.at)
                && !self.hurries_past(told.when.at)
    }

    /// Tells of the action that the reader has just taken.
    pub(super) fn narrate_action(&mut self) {
        let line_count = Some(self.story_line_count_at_playhead().saturating_sub(1));
        self.narration = Narration { line_count, index: line_count, ..Narration::default() };
        // What becomes of the reader's request is worth reading, even if it is only queued or refused.
        let own = self.latest_story_line().filter(|told| told.inputs == self.inputs_at_playhead as u64);
        if let Some(seconds) = own.map(reading_seconds) {
            self.narration.is_important = true;
            self.narration.unread_seconds = seconds;
        }
        self.narrate(0.0);
    }

    /// Chooses the sentence after a tick that lasted `seconds`.
    pub(super) fn narrate(&mut self, seconds: f64) {
        if self.pace != SpeedMode::Automatic {
            self.narration = Narration::default();
            return;
        }
        let count = self.story_line_count_at_playhead();
        let first_new = self.narration.line_count.replace(count).unwrap_or_else(|| {
            self.narration.index = count.checked_sub(1);
            count
        });
        self.narration.unread_seconds -= seconds;
        let important = self.important_line(first_new, count);
        let Some((index, told)) = important.or_else(|| self.ordinary_line(count)) else { return };
        let is_important = important.is_some();
        let unread_seconds = reading_seconds(told);
        let kind = milestone_kind(self.trace(), told);
        match kind {
            Some(kind) if is_important => self.narration.familiar.push(kind),
            None if is_important => self.narration.familiar.clear(),
            _ => {}
        }
        // A module's picture moves on faster than its sentences, which are short and much alike, would take to read.
        let is_glance = !is_important && self.lab().module().is_some();
        let unread_seconds = if is_glance { GLANCE_SECONDS } else { unread_seconds };
        let it = &mut self.narration;
        it.index = Some(index);
        it.is_important = is_important;
        it.unread_seconds = unread_seconds;
        self.revision += 1;
    }

    fn important_line(&self, first: usize, count: usize) -> Option<(usize, &StoryRecord)> {
        let mut lines = self.trace().story_lines(first..count).rev().take(SEARCHED_MAX);
        lines.find(|(index, told)| {
            self.is_important(told) && self.is_true_at(self.current_instant(), *index, told)
        })
    }

    /// Once the sentence has been read or has gone, returns a later line that will last. Milestones come first.
    fn ordinary_line(&self, count: usize) -> Option<(usize, &StoryRecord)> {
        if self.narration.unread_seconds > 0.0 && self.sentence().is_some() {
            return None;
        }
        let soon = self.current_instant().at + (GLANCE_SECONDS * self.speed() * 1e6) as u64;
        if self.next_important_instant().is_some_and(|next| next.at <= soon) {
            return None;
        }
        let first =
            self.narration.index.map_or(0, |index| index + 1).max(count.saturating_sub(CANDIDATES_MAX));
        let lines = self.trace().story_lines(first..count);
        // The picture and the status have moved on from a line that playback hurried past a while ago.
        let recent = self.current_instant().at.saturating_sub(self.world().network_config().delay_max);
        let is_overtaken = |told: &StoryRecord| told.when.at < recent && self.hurries_past(told.when.at);
        lines
            .filter(|(_, told)| !self.is_leftover(told) && !is_overtaken(told))
            .filter(|(index, told)| self.is_true_at(When::after_all_events_at(soon), *index, told))
            .max_by_key(|(_, told)| told.line.milestone.is_some())
    }

    fn next_important_instant(&self) -> Option<When> {
        let later = self.trace().story_lines(self.story_line_count_at_playhead()..usize::MAX);
        later.take(SEARCHED_MAX).find(|(_, told)| self.is_important(told)).map(|(_, told)| told.when)
    }

    /// Returns how far towards the time `target` (µs) a tick of `seconds` can go. It stops at the next important
    /// line, and spreads the time for which an important sentence stays over the seconds needed to read it.
    pub(super) fn hold_for_reading(&mut self, target: f64, seconds: f64) -> f64 {
        let now = self.playhead_time_us();
        let next = self.next_important_instant();
        let stop = next.filter(|next| self.can_hold_at(next.at));
        let mut held = stop.map_or(target, |stop| target.min(stop.at as f64));
        let Narration { index, unread_seconds, is_important, .. } = self.narration;
        if is_important
            && unread_seconds > seconds
            && self.can_hold_at(self.current_instant().at)
            && let Some((index, told)) = index.zip(self.sentence())
            && let Some(end) = superseded_at(self.trace(), index, told).into_iter().chain(next).min()
        {
            held = held.min(now + (end.at as f64 - now) * seconds / unread_seconds);
        }
        let held = held.max(now);
        if held < target {
            self.spend_on_holding(seconds * (target - held) / (target - now));
        }
        held
    }
}
