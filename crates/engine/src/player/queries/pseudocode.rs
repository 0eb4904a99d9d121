//! Finds out which lines of pseudocode a run executes. Recording them all the time would slow down every run, so
//! the events in question are replayed on demand.

use crate::player::timeline::Timeline;
use netsplit_sim::{Execution, MS, Micros, Sim, Trace, When};

/// How far a search for a line looks ahead, in µs and in events.
const SEARCH_TIME: Micros = 30_000 * MS;
const SEARCH_EVENTS: u64 = 20_000;
/// The search stops to look at what it has recorded after this many events.
const EVENTS_PER_LOOK: u64 = 250;

/// Returns what the events from number `first` up to `until` ran, which must not lie after the playhead.
/// Events that ran no line are left out.
pub fn executions(timeline: &Timeline, first: u64, until: When) -> Vec<Execution> {
    let snapshot = timeline.current_branch().snapshots.last(|it| it.world.when().events < first.max(1));
    let mut trace = Trace::of_pseudocode(first);
    snapshot.replay().run_until(until, timeline.applied_inputs(), Some(&mut trace));
    trace.executions
}

/// Returns what one event ran, even if that is no line at all.
pub fn execution_of(timeline: &Timeline, event: u64) -> Option<Execution> {
    let when = timeline.instant_after_event(event)?;
    let node = timeline.trace().event(event)?.node;
    let found = executions(timeline, event, when).into_iter().find(|it| it.when == when);
    found.or(Some(Execution { when, node, lines: Vec::new() }))
}

/// Returns the world just after event `n`, before any action that follows it.
pub fn world_after_event(timeline: &Timeline, n: u64) -> Option<Box<dyn Sim>> {
    let branch = timeline.current_branch();
    let after = timeline.instant_after_event(n)?;
    let before = When { events: n - 1, ..after };
    let earlier = &branch.inputs[..branch.inputs.partition_point(|timed| timed.when <= before)];
    let mut replay = branch.snapshots.last(|snapshot| snapshot.world.when() <= before).replay();
    replay.run_until(after, earlier, None);
    Some(replay.world)
}

/// Whether the reader is in a lesson or a challenge, which an example would spoil.
pub fn is_guided(timeline: &Timeline) -> bool {
    timeline.branches.read_only_index().is_some() || timeline.current_branch().setup.goal.is_some()
}

/// Whether [`executions`] can take longer than a frame.
pub fn is_slow_to_replay(timeline: &Timeline) -> bool {
    timeline.frame().is_swarm() || timeline.current_branch().has_sparse_snapshots()
}

/// Records ahead, and returns the instant after the next event whose execution `is_wanted`, if one comes soon.
/// `is_wanted` also gets the world as it is shortly afterwards.
pub fn next_execution(
    timeline: &mut Timeline,
    is_wanted: &dyn Fn(&Execution, &dyn Sim) -> bool,
) -> Option<When> {
    let here = timeline.current_instant();
    let mut replay = timeline.playhead.fork();
    while replay.when().events < here.events + SEARCH_EVENTS {
        let until = When { at: here.at + SEARCH_TIME, events: replay.when().events + EVENTS_PER_LOOK };
        // Only the head adds the ongoing work.
        timeline.record_until(until);
        let mut trace = Trace::of_pseudocode(0);
        replay.run_until(until, timeline.current_branch().recorded_inputs(), Some(&mut trace));
        let found = trace.executions.iter().find(|execution| is_wanted(execution, &*replay.world));
        if found.is_some() || replay.when().events < until.events {
            return found.map(|execution| execution.when);
        }
    }
    None
}
