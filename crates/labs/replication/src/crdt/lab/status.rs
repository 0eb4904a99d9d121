//! The status: a running device can always edit, so the question is whether the replicas converge.

use super::live::World;
use crate::convergence::{
    catches_up, divergence, has_missed_for_good, has_stranded_updates, sources, working_replicas,
};
use crate::crdt::Config;
use crate::fault_notes::{with_outages, with_remedy};
use netsplit_kit::reach::delivers;
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let devices = working_replicas(world);
    let consequence = risk(world.config).unwrap_or(t!("They can still edit and merge later."));
    let status = divergence(world, &devices, consequence)
        .or_else(|| degraded(world, &devices))
        .or_else(|| disagreement(world))
        .unwrap_or_else(|| healthy(world));
    let unserved = devices.iter().filter(|device| misses_edits(world, *device, &devices)).collect();
    let sides = world.sides().into_iter().map(|side| side_note(&devices, side)).collect();
    with_outages(world, Status { unserved, sides, ..status })
}

/// Whether some running device's next edit won't be applied on `device`.
fn misses_edits(world: &World, device: NodeId, devices: &NodeSet) -> bool {
    let sources = sources(world, device);
    // Across a one-way partition, new operations still arrive, but missed ones can't be requested.
    devices.iter().any(|author| {
        if sources.contains(author) {
            has_missed_for_good(world, device, author)
        } else {
            !delivers(world, author, device) || !catches_up(world, device, author)
        }
    })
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

fn degraded(world: &World, devices: &NodeSet) -> Option<Status> {
    let partial = |detail: &str| Status::new(Partial, t!("Still editable."), detail);
    let status = match devices.len() as u64 {
        0 => Status::new(Blocked, t!("No device can edit."), ""),
        count if count == world.config.devices => return None,
        _ if has_stranded_updates(world) => partial(t!("Some edits haven't reached a running device.")),
        count => partial(&tn!(
            count,
            "The remaining device can edit without a quorum.",
            "The remaining devices can edit without a quorum."
        )),
    };
    Some(with_remedy(world, status, &|after| {
        working_replicas(after).iter().any(|device| sources(after, device).len() > devices.len())
    }))
}

/// Two replicas can only be compared while they have the same edits, so the monitors remember the last result.
fn disagreement(world: &World) -> Option<Status> {
    let detail = t!(
        "The same edits have produced different notes, which syncing can't repair. Start a new run with all rules on."
    );
    world.monitors.has_diverged().then(|| Status::new(Partial, t!("Diverged."), detail))
}

fn healthy(world: &World) -> Status {
    let detail = match risk(world.config) {
        _ if !world.network.cuts.is_empty() => t!("Edits get around the partition through another device."),
        _ if world.network.config.loss > 0 => t!("Some messages are lost, so a device can fall behind."),
        Some(risk) => risk,
        None if world.config.seats > 0 => t!("Each device gives away only its own share of the seats."),
        None => t!("Every device edits its own replica, and every edit reaches all devices."),
    };
    Status::new(Working, t!("Available and syncing."), detail)
}

fn side_note(devices: &NodeSet, side: NodeSet) -> SideNote {
    let count = side.iter().filter(|device| devices.contains(*device)).count();
    let text = match count {
        0 => t!("no device running here"),
        1 => t!("can still edit"),
        _ => t!("can edit and sync"),
    };
    SideNote::new(side, count > 0, text)
}
