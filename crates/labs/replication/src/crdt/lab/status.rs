//! The status: a running device can always edit, so the question is whether the replicas converge.

use super::live::{World, list};
use crate::convergence::{converging, detour_time, diverging, is_out_of_step, left_behind, working_replicas};
use crate::crdt::{Config, Replica};
use crate::observed::impaired_if;
use crate::replica_ids::replica_id;
use netsplit_kit::dotted_versions::Dot;
use netsplit_sim::{
    Attempt, Condition, Description, FORECAST_EVENTS, MS, Need, NodeId, NodeSet, Observation, Progress,
    Request, Service, ServiceState, SideNote, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Replica> = Service {
    progress,
    events_max,
    condition,
    describe,
    is_background: |need| author_of(need) != need.user,
    ..Service::new(needs, request, timing)
};

/// The most events that random edits cause in a forecast. Each edit makes the note longer, and merging it slower.
const EDIT_EVENTS_MAX: u64 = 5_000;

/// Returns the need of `device` to apply an edit that was made on `author`.
fn edit_from(author: NodeId, device: NodeId) -> Need {
    Need { user: device, part: author.0.into() }
}

fn author_of(need: Need) -> NodeId {
    NodeId(need.part as u16)
}

/// The devices' own edits come first, because the other needs then wait for those.
fn needs(world: &World) -> Vec<Need> {
    let devices = working_replicas(world);
    let mut needs = Vec::new();
    for device in devices.iter() {
        needs.extend(devices.iter().map(|author| edit_from(author, device)));
    }
    needs.sort_by_key(|need| author_of(*need) != need.user);
    needs
}

/// The mark is the number of the edit to wait for. Additions to the list commute whichever rules are off.
fn request(world: &World, need: Need) -> Request {
    let edit = |device| list(device, "add", "plates");
    let made = u64::from(world.node(author_of(need)).disk.made);
    if author_of(need) == need.user {
        Request { inputs: vec![edit(need.user)], mark: made + 1 }
    } else if world.config.sends_state() && !world.config.repair {
        // A device then passes its state on only when it edits.
        Request { inputs: working_replicas(world).iter().map(edit).collect(), mark: made }
    } else {
        Request { inputs: Vec::new(), mark: made }
    }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let author = author_of(attempt.need);
    let edit = Dot { node: replica_id(author, world.node(author).disk.wipes), count: attempt.mark as u32 };
    Progress::served_if(world.node(attempt.need.user).disk.known.contains(edit))
}

fn timing(world: &World) -> Timing {
    Timing { hops: 2, work: detour_time(world, world.config.catch_up), timeout: 2 * world.config.catch_up }
}

/// The rounds of anti-entropy between two edits are cheap, so their events are added.
fn events_max(world: &World) -> u64 {
    // The rate is the number of edits in 100 s.
    let edit_interval = 100_000 * MS / world.config.rate.max(1);
    (EDIT_EVENTS_MAX + EDIT_EVENTS_MAX * edit_interval / world.config.catch_up).min(FORECAST_EVENTS)
}

/// Two replicas can only be compared while they have the same edits, so the monitors remember the last result.
fn condition(world: &World) -> Condition {
    impaired_if(is_device_missing(world) || world.monitors.has_diverged() || is_out_of_step(world))
}

fn is_device_missing(world: &World) -> bool {
    (working_replicas(world).len() as u64) < world.config.devices
}

fn describe(world: &World, observation: &Observation) -> Description {
    let sides = world.sides().into_iter().map(|side| side_note(world, observation, side)).collect();
    let description = match observation.state {
        ServiceState::Blocked => Some(Description::new(t!("No device can edit."), "")),
        ServiceState::Working => Some(healthy(world)),
        ServiceState::Recovering => converging(world, observation),
        ServiceState::Partial => divergence(world, observation)
            .or_else(|| left_behind(world, observation))
            .or_else(|| disagreement(world))
            .or_else(|| degraded(world)),
        _ => None,
    };
    Description { sides, ..description.unwrap_or_default() }
}

/// Describes a partition that keeps edits from some devices.
fn divergence(world: &World, observation: &Observation) -> Option<Description> {
    let first = *observation.unmet.first().filter(|_| !world.network.cuts.is_empty())?;
    let misses = |device, author| observation.unmet.contains(&edit_from(author, device));
    let devices = working_replicas(world);
    for device in devices.iter() {
        let apart: NodeSet = devices.iter().filter(|it| misses(device, *it) && misses(*it, device)).collect();
        if !apart.is_empty() {
            let consequence = risk(world.config).unwrap_or(t!("Both sides can still edit, and merge later."));
            return Some(diverging(world, device, &apart, consequence));
        }
    }
    let reason = t!(
        "{from} gets edits from {to}, but {to} gets none from {from}.",
        from = world.title(author_of(first)),
        to = world.title(first.user)
    );
    Some(Description::new(t!("Syncing in one direction."), reason))
}

/// Says what can go wrong because a rule is off.
fn risk(config: &Config) -> Option<&'static str> {
    let has_order = config.causal || config.sends_state();
    if config.by_stamp && config.marked && config.by_tag && config.once && has_order {
        (config.seats > 0 && !config.escrow).then(|| t!("Without escrow, a seat can be given away twice."))
    } else {
        Some(t!("A rule is off, so edits might merge incorrectly."))
    }
}

fn disagreement(world: &World) -> Option<Description> {
    let reason = t!("The same edits have produced different notes, which syncing can't repair.");
    world.monitors.has_diverged().then(|| Description::new(t!("Diverged."), reason))
}

fn degraded(world: &World) -> Option<Description> {
    let reason = tn!(
        working_replicas(world).len() as u64,
        "The remaining device can edit without a quorum.",
        "The remaining devices can edit without a quorum."
    );
    is_device_missing(world).then(|| Description::new(t!("Still editable."), reason))
}

fn healthy(world: &World) -> Description {
    let reason = match risk(world.config) {
        _ if !world.network.cuts.is_empty() => t!("Edits get around the partition through another device."),
        Some(risk) => risk,
        None if world.config.seats > 0 => t!("Each device gives away only its own share of the seats."),
        None => t!("Every edit reaches every device."),
    };
    Description::new(t!("Available and syncing."), reason)
}

fn side_note(world: &World, observation: &Observation, side: NodeSet) -> SideNote {
    let count = working_replicas(world).iter().filter(|device| side.contains(*device)).count();
    let misses_edits =
        observation.unmet.iter().any(|need| side.contains(need.user) && side.contains(author_of(*need)));
    let text = match count {
        0 => t!("no device running here"),
        2.. if !misses_edits => t!("can edit and sync"),
        _ => t!("can still edit"),
    };
    SideNote::new(side, count > 0, text)
}
