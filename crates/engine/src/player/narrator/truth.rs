//! Finds out for how long a line of the story is true of the picture. The recording is ahead of the playhead, so
//! that is known in advance.

use crate::player::timeline::Timeline;
use netsplit_sim::{Input, NodeId, StoryRecord, Value, When, first_index_where};

/// A sentence counts as contradicted after this many lines or changes of role, which bounds a frame's work.
pub const SEARCHED_MAX: usize = 400;

/// Returns the transactions, requests and other such items that a line names.
pub fn items(told: &StoryRecord) -> impl Iterator<Item = &Value> {
    told.line.args.iter().filter(|value| matches!(value, Value::Text(_)))
}

pub fn share_an_item(one: &StoryRecord, other: &StoryRecord) -> bool {
    items(one).any(|item| items(other).any(|it| it == item))
}

/// Returns the node that a line is about. That is the one at which it happened, unless it names only others.
pub fn subject_of(told: &StoryRecord) -> Option<NodeId> {
    let own = told.line.named_nodes().find(|node| Some(*node) == told.node);
    own.or_else(|| told.line.named_nodes().next()).or(told.node)
}

/// Whether a line is about a fault or a repair that affects more than a single message.
pub fn changes_the_situation(timeline: &Timeline, told: &StoryRecord) -> bool {
    let place = (told.inputs as usize).checked_sub(1);
    let input = place.and_then(|place| timeline.current_branch().inputs.get(place)).map(|timed| &timed.input);
    told.event.is_none() && !matches!(input, Some(Input::Drop(_) | Input::Duplicate(_) | Input::Postpone(..)))
}

/// Returns the instant at which the picture might contradict the line at `index`, if that has been recorded.
pub fn contradicted_at(timeline: &Timeline, index: usize, told: &StoryRecord) -> Option<When> {
    if told.event.is_none() {
        return next_fault(timeline, index, told);
    }
    let mut nodes: Vec<NodeId> = told.line.named_nodes().collect();
    if nodes.is_empty() {
        nodes.extend(told.node);
    }
    let by_line = next_related_line(timeline, index, told, &nodes);
    let by_role = next_change_of_role(timeline, told, &nodes);
    by_line.into_iter().chain(by_role).min()
}

/// A fault or a repair stays in the picture until the next one.
fn next_fault(timeline: &Timeline, index: usize, told: &StoryRecord) -> Option<When> {
    // A fault further back would have replaced this sentence long ago.
    let first = (index + 1).max(timeline.story_line_count_at_playhead().saturating_sub(SEARCHED_MAX));
    let mut later = timeline.trace().story_lines(first..first + 2 * SEARCHED_MAX);
    let (_, next) = later.find(|(_, it)| it.event.is_none() && it.inputs > told.inputs)?;
    Some(next.when)
}

/// Returns the instant of the next fault, of the subject's next line, of the next milestone at one of the `nodes`
/// that the line names, or at which the run turns to another item.
fn next_related_line(
    timeline: &Timeline,
    index: usize,
    told: &StoryRecord,
    nodes: &[NodeId],
) -> Option<When> {
    // The result of a request that spreads is about every node, whichever ones it names.
    let endings = timeline.world().endings();
    let is_about_all = endings.iter().any(|it| it.spreads() && it.is_closing(&told.line))
        && !endings.iter().any(|it| it.is_opening(&told.line));
    let subject = subject_of(told);
    // The nodes that have taken up the line's item. Once one of them turns to another item, its card shows that one.
    let mut involved = Vec::new();
    for (place, later) in timeline.trace().story_lines(index + 1..usize::MAX) {
        if later.when <= told.when && later.inputs <= told.inputs {
            continue;
        }
        let has_same_item = share_an_item(later, told);
        involved.extend(has_same_item.then_some(later.node));
        let is_successor = later.line.id == told.line.id || involved.contains(&later.node);
        let moves_on = is_successor && !has_same_item && items(later).next().is_some();
        let is_named = later.event.is_some() && later.node.is_some_and(|node| nodes.contains(&node));
        let is_related = is_about_all
            || changes_the_situation(timeline, later)
            || is_named && (later.node == subject || later.line.milestone.is_some());
        if is_related || moves_on || place > index + SEARCHED_MAX {
            return Some(later.when);
        }
    }
    None
}

/// Returns the instant at which one of the `nodes` next changes its role, its epoch or its health.
fn next_change_of_role(timeline: &Timeline, told: &StoryRecord, nodes: &[NodeId]) -> Option<When> {
    let changes = &timeline.trace().appearances;
    let first = first_index_where(changes.len(), |i| {
        changes.get(i).is_some_and(|it| it.at > told.when.at || it.events > told.when.events)
    });
    let mut later = changes.iter_from(first).enumerate();
    let (_, change) = later.find(|(nth, it)| nodes.contains(&it.node) || *nth > SEARCHED_MAX)?;
    Some(When { at: change.at, events: change.events })
}

/// Whether the line at `index`, which the playhead has passed, can still be shown beside the picture.
pub fn is_true(timeline: &Timeline, index: usize, told: &StoryRecord) -> bool {
    contradicted_at(timeline, index, told).is_none_or(|end| end > timeline.current_instant())
}

/// Like [`is_true`], for a line whose index isn't known.
pub fn is_still_true(timeline: &Timeline, told: &StoryRecord) -> bool {
    is_true(timeline, timeline.trace().story_index_after(told.when).saturating_sub(1), told)
}
