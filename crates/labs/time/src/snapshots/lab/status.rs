//! The status: whether a snapshot can finish, and whether its total can be trusted.

use super::inputs::record;
use super::live::World;
use super::progress::{has_lost_marker, initiator, overdue, unfinished, yet_to_record};
use crate::snapshots::Bank;
use crate::snapshots::markers::MARKER_DELAY;
use crate::snapshots::story::euros;
use netsplit_kit::reach::is_responsive;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Need, NodeId, Observation, Progress, Repair, Request, Service,
    ServiceState, Timing, story_or_plain,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Bank> =
    Service { progress, condition, repairs, describe, ..Service::new(needs, request, timing) };

fn working(world: &World) -> impl Iterator<Item = NodeId> {
    world.ids().filter(|bank| is_responsive(world, *bank))
}

fn needs(world: &World) -> Vec<Need> {
    working(world).map(Need::of).collect()
}

fn latest_finished(world: &World) -> u64 {
    world.monitors.finished().map_or(0, |snapshot| snapshot.number.into())
}

/// One initiator does for all banks. If they all started, no bank would have to pass the marker on.
fn request(world: &World, need: Need) -> Request {
    let is_first = working(world).next() == Some(need.user);
    let initiator = initiator(world).filter(|_| is_first && !world.config.by_hand);
    Request { inputs: initiator.map(record).into_iter().collect(), mark: latest_finished(world) }
}

/// A cut that is made by hand needs no messages, only banks that can record their balances.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    Progress::served_if(if world.config.by_hand {
        yet_to_record(world).into_iter().all(|bank| is_responsive(world, bank))
    } else {
        latest_finished(world) > attempt.mark
    })
}

fn timing(world: &World) -> Timing {
    Timing { hops: 3, work: if world.config.markers_first { 0 } else { 2 * MARKER_DELAY }, timeout: 0 }
}

fn condition(world: &World) -> Condition {
    let config = world.config;
    let is_impaired =
        if config.by_hand { unfinished(world).is_some() } else { is_held_up(world) || flaw(world).is_some() };
    let is_over = unfinished(world).is_none() && world.monitors.finished().is_some();
    if is_impaired {
        Condition::Impaired
    } else if is_over && (config.by_hand || config.every == 0) {
        Condition::Finished
    } else {
        Condition::Normal
    }
}

/// Whether a fault has held up the current snapshot.
fn is_held_up(world: &World) -> bool {
    overdue(world).is_some_and(|snapshot| world.last_change_at > Some(snapshot.started))
}

fn repairs(world: &World) -> Vec<Repair> {
    if !world.config.by_hand {
        return Vec::new();
    }
    vec![Repair {
        text: recording_task(world),
        inputs: yet_to_record(world).into_iter().map(record).collect(),
    }]
}

fn recording_task(world: &World) -> String {
    let missing = yet_to_record(world);
    let count = missing.len() as u64;
    let nodes = names(world, missing);
    story_or_plain(
        tn!(count, "Tell {nodes} to record its balance.", "Tell {nodes} to record their balances.", nodes),
        t!("Record the state of {nodes}.", nodes),
    )
}

/// The sides of a cut get no captions: they all fare alike, and the waiting markers need the room.
fn describe(world: &World, observation: &Observation) -> Description {
    let description = match observation.state {
        state if world.config.by_hand => Some(cut_by_hand(world, state)),
        Blocked => Some(blocked(world)),
        Partial => stuck(world).or_else(|| flaw(world)),
        Recovering => stuck(world).or_else(|| delayed(world)),
        Finished => complete(world),
        Working => {
            let total = euros(world.monitors.money(world.nodes));
            let reason = story_or_plain(
                t!("They count all {total} without pausing payments.", total),
                t!("They count all {total} without pausing transfers.", total),
            );
            Some(Description::new(t!("Snapshots work."), reason))
        }
        _ => None,
    };
    description.unwrap_or_default()
}

fn blocked(world: &World) -> Description {
    let config = world.config;
    let silent: Vec<NodeId> = world.ids().filter(|bank| !is_responsive(world, *bank)).collect();
    let reason = if !config.pass_on {
        story_or_plain(
            t!("The banks don't pass the marker on."),
            t!("The processes don't pass the marker on."),
        )
        .to_owned()
    } else if !silent.is_empty() {
        let count = silent.len() as u64;
        let nodes = names(world, silent);
        tn!(count, "{nodes} can't send its markers.", "{nodes} can't send their markers.", nodes)
    } else if config.fifo && !world.network.cuts.is_empty() {
        story_or_plain(
            t!("Markers and payments wait at the partition."),
            t!("Markers and transfers wait at the partition."),
        )
        .to_owned()
    } else {
        String::new()
    };
    let count = config.banks * (config.banks - 1);
    Description {
        evidence: t!("A snapshot needs a marker on each of the {count} channels.", count),
        ..Description::new(t!("No new snapshot can finish."), reason)
    }
}

fn stuck(world: &World) -> Option<Description> {
    let number = unfinished(world).filter(|snapshot| snapshot.is_stuck)?.number;
    let reason = t!("It has lost a marker, so only a new snapshot can finish.");
    Some(Description::new(t!("Snapshot {number} is stuck.", number), reason))
}

fn delayed(world: &World) -> Option<Description> {
    let number = unfinished(world)?.number;
    let reason = if has_lost_marker(world) {
        story_or_plain(
            t!("A marker is missing, so the banks will take a new snapshot."),
            t!("A marker is missing, so there will be a new snapshot."),
        )
    } else {
        is_held_up(world).then(|| t!("Markers can get through again."))?
    };
    Some(Description::new(t!("Snapshot {number} is overdue.", number), reason))
}

/// Says why a snapshot's total can't be trusted, if it can't.
fn flaw(world: &World) -> Option<Description> {
    let config = world.config;
    let opening = world.monitors.opening_total(config);
    let money = world.monitors.money(world.nodes);
    let reason = if money != opening {
        let reason = story_or_plain(
            t!(
                "The banks and channels hold {rest} instead of {total}.",
                rest = euros(money),
                total = euros(opening)
            ),
            t!(
                "The processes and channels hold {rest} instead of {total}.",
                rest = euros(money),
                total = euros(opening)
            ),
        );
        return Some(Description::new(t!("The total has changed."), reason));
    } else if !config.channels {
        story_or_plain(t!("They miss money in transit."), t!("They miss what is in transit."))
    } else if !config.markers_first {
        t!("Markers leave too late.")
    } else if !config.fifo {
        t!("Markers can be overtaken or lost.")
    } else {
        return None;
    };
    Some(Description::new(t!("Snapshots can be wrong."), reason))
}

fn complete(world: &World) -> Option<Description> {
    let snapshot = world.monitors.finished()?;
    let state = snapshot.recorded();
    let banks = euros(state.in_banks());
    let transit = euros(state.in_channels());
    let reason = story_or_plain(
        t!("It found {banks} in the banks and {transit} in transit.", banks, transit),
        t!("It found {banks} in the processes and {transit} in transit.", banks, transit),
    );
    Some(Description::new(t!("Snapshot {number} is complete.", number = snapshot.number), reason))
}

fn cut_by_hand(world: &World, state: ServiceState) -> Description {
    let has_orphan =
        world.monitors.finished().is_some_and(|cut| world.monitors.orphans(cut.number).next().is_some());
    let task = recording_task(world);
    let (headline, reason) = match state {
        Finished if has_orphan => (
            t!("Your cut is inconsistent."),
            story_or_plain(t!("A payment crosses it backwards."), t!("A message crosses it backwards.")),
        ),
        Finished => (
            t!("Your cut is consistent."),
            story_or_plain(t!("No payment crosses it backwards."), t!("No message crosses it backwards.")),
        ),
        Blocked => (
            story_or_plain(
                t!("Your cut needs every bank's balance."),
                t!("Your cut needs the state of every process."),
            ),
            "",
        ),
        Working => (t!("You choose the cut."), task.as_str()),
        _ => (t!("Your cut is incomplete."), ""),
    };
    Description::new(headline, reason)
}
