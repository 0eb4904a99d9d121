//! Finds the events that led to a given event, and supplies what *Why?* needs to know about a run.

use super::so_far::missed_deadline;
use crate::player::timeline::Timeline;
use netsplit_sim::{
    EventKind, Input, Micros, NodeId, Operation, SharedVec, Sim, StoryRecord, Trace, Verdict, Violation, When,
};
use std::rc::Rc;

/// A request that has taken no more than this many message delays isn't worth asking about.
pub const USUAL_DELAYS: u64 = 6;
/// The page asks about a selected server in every frame, which must not search a long history.
const OPERATIONS_SEARCHED: usize = 5_000;
/// An exchange counts as new once it has gone on for this many more messages.
const EXCHANGE_MESSAGES_MAX: usize = 4;

/// Whether a line only continues an exchange of messages that had begun by the instant `when`.
pub fn was_under_way(trace: &Trace, told: &StoryRecord, when: When) -> bool {
    let sender =
        |event: &u64| trace.event(*event).filter(|it| matches!(it.kind, EventKind::Deliver(_)))?.cause;
    let mut senders = std::iter::successors(told.event, sender).skip(1).take(EXCHANGE_MESSAGES_MAX);
    senders.any(|event| event <= when.events)
}

/// If `client` has been waiting for an unusually long time, returns when it made its request.
pub fn waiting_since(timeline: &Timeline, client: NodeId) -> Option<Micros> {
    let world = timeline.world();
    let latest = world
        .client_operations()
        .iter()
        .rev()
        .take(OPERATIONS_SEARCHED)
        .find(|operation| operation.client == client)?;
    let due = latest.invoked + USUAL_DELAYS * world.network_config().delay_max;
    (latest.ended.is_none() && world.when().at > due).then_some(latest.invoked)
}

/// Returns the saved worlds of this branch, starting at time 0, each with the number of inputs that it has had.
pub fn snapshots(timeline: &Timeline) -> Vec<(Rc<dyn Sim>, usize)> {
    timeline.current_branch().snapshots.all().iter().map(|it| (it.world.clone(), it.inputs)).collect()
}

/// Returns the verdicts at the end of the recording, which can be later than the instant shown.
pub fn recorded_verdicts(timeline: &Timeline) -> Vec<Verdict> {
    timeline.current_branch().head.world.verdicts()
}

/// Returns the chain of causes that ends in `event`, oldest first. The chain reaches back to an input or
/// a boot, but is limited to `most` events.
fn causal_chain(timeline: &Timeline, event: u64, most: usize) -> Vec<u64> {
    let mut chain = vec![event];
    while chain.len() < most
        && let Some(cause) =
            chain.last().and_then(|n| timeline.trace().event(*n)).and_then(|record| record.cause)
    {
        chain.push(cause);
    }
    chain.reverse();
    chain
}

/// Returns the events that should be replayed to explain `event`. These are its causal chain, unless the
/// lab has a fuller explanation.
pub fn causes_to_replay(timeline: &Timeline, event: u64, most: usize) -> Vec<u64> {
    if is_last_before_missed_deadline(timeline, event) {
        return latest_story_events(timeline, event, most);
    }
    let head = &*timeline.current_branch().head.world;
    let causes = timeline.lab().backend().causes(head, timeline.trace(), event, most);
    let mut chain = causes.unwrap_or_else(|| causal_chain(timeline, event, most));
    chain.sort_unstable();
    chain.dedup();
    chain
}

/// Returns the event that violated a property, or `None` if a crash or a wipe did so directly. The event before
/// such a fault has nothing to do with the violation.
pub fn event_behind(timeline: &Timeline, violation: &Violation) -> Option<u64> {
    let mut at_that_instant =
        timeline.current_branch().inputs.iter().filter(|timed| timed.when == violation.when);
    let is_fault = at_that_instant.any(|timed| matches!(timed.input, Input::Crash(_) | Input::Wipe(_)));
    (!is_fault).then_some(violation.when.events)
}

/// Returns the clients' operations up to the end of the recording, which can be later than the instant shown.
pub fn recorded_operations(timeline: &Timeline) -> &SharedVec<Operation> {
    timeline.current_branch().head.world.client_operations()
}

/// Whether `event` is the last one before a missed deadline. If no safety property is violated, all of a
/// branch's violations are missed deadlines.
fn is_last_before_missed_deadline(timeline: &Timeline, event: u64) -> bool {
    let here = missed_deadline(timeline).map(|_| timeline.current_instant());
    let is_safe = timeline.current_branch().head.world.violation_count() == 0;
    let mut deadlines = timeline.current_branch().violations.iter().filter(|_| is_safe).chain(&here);
    deadlines.any(|when| when.events == event)
}

/// Returns the latest events that the story mentions before `event`, followed by `event` itself. Used to
/// explain a lack of progress, which has no causal chain.
fn latest_story_events(timeline: &Timeline, event: u64, most: usize) -> Vec<u64> {
    let told = timeline.trace().story_lines(0..usize::MAX).rev().filter_map(|(_, line)| line.event);
    let mut events: Vec<u64> = [event].into_iter().chain(told.filter(|n| *n < event).take(most)).collect();
    events.dedup();
    events.reverse();
    events
}
