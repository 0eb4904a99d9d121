//! Looks ahead for the consequence of the reader's action, which is at the playhead.

use super::speed::mean_delay;
use crate::player::queries::{USUAL_DELAYS, changes_a_role, recorded_operations, was_under_way};
use crate::player::timeline::Timeline;
use netsplit_sim::{EventKind, Label, Micros, Operation, ServiceState, Sim, Status, StoryRecord, When};

/// How far ahead to look for a consequence, in mean delays and in events.
const HORIZON_MEAN_DELAYS: f64 = 400.0;
const HORIZON_EVENTS: u64 = 4_000;
/// With long timeouts, the horizon is this many of them instead.
const HORIZON_TIMEOUTS: u64 = 3;
/// In a system that still works, a milestone later than this probably has nothing to do with the action.
const WORKING_HORIZON_MEAN_DELAYS: f64 = 20.0;
/// An unusual milestone that follows a timeout within this many mean delays is part of the same consequence.
const SEQUEL_MEAN_DELAYS: f64 = 4.0;
/// At how many milestones the lab is asked whether it has recovered. Each answer can take a millisecond.
const STATUS_CHECKS_MAX: usize = 32;
/// At how many milestones playback slows down between a repair and the end of the recovery.
const MENDING_STEPS_MAX: usize = 2;
/// A milestone that occurs twice in this many lines before the action, and since the previous fault, is routine.
const ROUTINE_LINES: usize = 200;
/// How many of the latest requests are checked for being overdue.
const REQUESTS_SEARCHED: usize = 200;

/// Returns how far ahead a consequence can be, in µs.
fn horizon_us(world: &dyn Sim) -> Micros {
    ((HORIZON_MEAN_DELAYS * mean_delay(world)) as Micros).max(HORIZON_TIMEOUTS * world.longest_timeout())
}

/// Records `time` µs ahead, and returns the instant up to which it has recorded.
fn look_ahead(timeline: &mut Timeline, time: Micros) -> When {
    let here = timeline.current_instant();
    let at = here.at + time;
    let horizon = When { at, events: here.events + HORIZON_EVENTS };
    timeline.record_until(horizon);
    horizon
}

/// Returns the time of the milestone that ends the lab's recovery, or else of the first unusual one. After a
/// repair, the times of the first steps of the recovery come before it. `status` is the lab's own.
pub fn find_stops(timeline: &mut Timeline, status: Option<&Status>, is_repair: bool) -> Option<Vec<Micros>> {
    let state = status.map(|status| status.state);
    let time = match state {
        Some(ServiceState::Finished) => return None,
        Some(ServiceState::Working) => (WORKING_HORIZON_MEAN_DELAYS * mean_delay(timeline.world())) as Micros,
        _ => horizon_us(timeline.world()),
    };
    let horizon = look_ahead(timeline, time);
    let trace = timeline.trace();
    let is_leftover = |told: &StoryRecord| {
        state == Some(ServiceState::Blocked) && was_under_way(trace, told, timeline.current_instant())
    };
    let milestones: Vec<&StoryRecord> = trace
        .story_lines(timeline.story_line_count_at_playhead()..usize::MAX)
        .map(|(_, told)| told)
        .take_while(|told| told.when.at <= horizon.at && told.when.events <= horizon.events)
        .filter(|told| told.line.milestone.is_some() && !is_leftover(told))
        .collect();
    let is_unusual = |told: &StoryRecord| !is_routine(timeline, told, status);
    let recovery =
        if state == Some(ServiceState::Recovering) { end_of_recovery(timeline, &milestones) } else { None };
    let place = recovery.or_else(|| milestones.iter().position(|told| is_unusual(told)))?;
    let first = milestones[place];
    // A milestone at a timeout can be a mere suspicion, which the outcome follows closely.
    let is_timeout =
        trace.event(first.when.events).is_some_and(|event| matches!(event.kind, EventKind::Timer(_)));
    let soon = first.when.at + (SEQUEL_MEAN_DELAYS * mean_delay(timeline.world())) as Micros;
    let next = milestones[place..].iter().find(|told| told.line.milestone != first.line.milestone);
    let sequel = next.filter(|told| is_timeout && told.when.at <= soon && is_unusual(told));
    let mut stops: Vec<&StoryRecord> = Vec::new();
    for told in milestones[..place].iter().filter(|_| is_repair) {
        let is_new = stops.iter().all(|stop| stop.line.milestone != told.line.milestone);
        if stops.len() < MENDING_STEPS_MAX && is_new && precedents(timeline, told).next().is_none() {
            stops.push(told);
        }
    }
    // A recovery can end long after the takeover, which is the part that the reader wants to see.
    let takeover = milestones[..=place].iter().rfind(|told| changes_a_role(trace, told));
    let is_missing =
        |told: &&&StoryRecord| told.when.at < first.when.at && stops.iter().all(|stop| stop.when < told.when);
    stops.extend(takeover.filter(|_| recovery.is_some()).filter(is_missing).copied());
    stops.push(sequel.unwrap_or(&first));
    Some(stops.iter().map(|told| told.when.at).collect())
}

/// Returns the milestones that were common before the action.
pub fn routine_milestones(timeline: &Timeline) -> Vec<Label> {
    let routine = |told: &StoryRecord| told.line.milestone.filter(|_| is_routine(timeline, told, None));
    recent_lines(timeline).filter_map(routine).collect()
}

fn recent_lines(timeline: &Timeline) -> impl DoubleEndedIterator<Item = &StoryRecord> {
    let count = timeline.story_line_count_at_playhead();
    timeline.trace().story_lines(count.saturating_sub(ROUTINE_LINES)..count).map(|(_, told)| told)
}

/// Whether a milestone was common before the action, or an unaffected node merely repeats it.
fn is_routine(timeline: &Timeline, told: &StoryRecord, status: Option<&Status>) -> bool {
    let is_unaffected = status.is_some_and(|it| {
        it.state == ServiceState::Partial && !told.line.named_nodes().any(|node| it.unserved.contains(node))
    });
    let mut alike = precedents(timeline, told);
    alike.next().is_some_and(|it| is_unaffected && it.node == told.node) || alike.next().is_some()
}

/// Returns the lines with the same milestone between the previous fault and the action, latest first.
fn precedents<'a>(timeline: &'a Timeline, told: &StoryRecord) -> impl Iterator<Item = &'a StoryRecord> {
    let now = timeline.current_instant().at;
    let earlier = recent_lines(timeline).rev().take_while(move |it| it.event.is_some() || it.when.at == now);
    earlier.filter(|it| it.line.milestone == told.line.milestone)
}

/// If a recovery ends only with a client's reply or another routine milestone, the step that first changes the
/// headline is the one to watch.
fn end_of_recovery(timeline: &Timeline, milestones: &[&StoryRecord]) -> Option<usize> {
    let headline = timeline.world().status_without_remedy()?.headline;
    let is_at_server = |place: &usize| {
        let latest = recorded_operations(timeline).iter().rev().take(REQUESTS_SEARCHED);
        latest.filter_map(|it| it.ended.as_ref()).all(|(at, _)| *at != milestones[*place].when.at)
    };
    let first_with = |is_wanted: &dyn Fn(Status) -> bool| {
        first_with_status(timeline, milestones, is_wanted).filter(is_at_server)
    };
    first_with(&|status| status.state != ServiceState::Recovering)
        .filter(|place| !is_routine(timeline, milestones[*place], None))
        .or_else(|| first_with(&|status| status.headline != headline))
}

fn first_with_status(
    timeline: &Timeline,
    milestones: &[&StoryRecord],
    is_wanted: &dyn Fn(Status) -> bool,
) -> Option<usize> {
    let mut replay = timeline.playhead.fork();
    milestones.iter().take(STATUS_CHECKS_MAX).position(|told| {
        replay.run_until(told.when, timeline.current_branch().recorded_inputs(), None);
        replay.world.status_without_remedy().is_none_or(is_wanted)
    })
}

/// Returns the time by which the clients that the status counts as served are rid of their overdue requests.
pub fn end_of_overdue_requests(timeline: &mut Timeline, status: &Status) -> Option<Micros> {
    let world = timeline.world();
    let usual = USUAL_DELAYS * world.network_config().delay_max;
    let latest = world.client_operations().iter().rev().take(REQUESTS_SEARCHED);
    let overdue = latest.filter(|it| it.ended.is_none() && it.invoked + usual < world.when().at);
    let overdue: Vec<_> = overdue.map(|it| (it.client, it.invoked)).collect();
    let serves =
        matches!(status.state, ServiceState::Working | ServiceState::Partial | ServiceState::Recovering);
    if overdue.is_empty() || !serves {
        return None;
    }
    look_ahead(timeline, horizon_us(timeline.world()));
    let is_awaited =
        |it: &&Operation| overdue.contains(&(it.client, it.invoked)) && !status.unserved.contains(it.client);
    recorded_operations(timeline).iter().filter(is_awaited).filter_map(|it| Some(it.ended.as_ref()?.0)).max()
}
