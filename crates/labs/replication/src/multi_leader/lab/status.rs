//! The status: which clients can reach a leader, and whether the leaders still exchange their writes.

use super::live::World;
use super::picture::leader_of;
use crate::convergence::{
    Replicated, detour_time, divergence_headline, is_out_of_step, replicas, working_replicas,
};
use crate::local_clients::clients;
use crate::local_status::{
    REPLICATION, WRITE, availability, describe_store, divergence, progress, refused, request,
};
use crate::multi_leader::{Config, Kind, MultiLeader, Topology};
use crate::observed::{impaired_if, is_in_reach, needs_of};
use netsplit_kit::conflicts::Conflicts;
use netsplit_kit::status_words::names;
use netsplit_sim::{Condition, Description, Need, NodeId, NodeSet, Observation, Service, SideNote, Timing};
use netsplit_text::{t, tn};
use std::cmp::Reverse;

pub const SERVICE: Service<MultiLeader> = Service {
    progress,
    condition,
    restart_first,
    reliance,
    describe,
    ..Service::new(needs, request, timing)
};

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    matches!(kind, Kind::Leader).then(|| t!("A client needs to reach one leader."))
}

fn needs(world: &World) -> Vec<Need> {
    needs_of(clients(world), &[WRITE, REPLICATION])
}

/// A client's two requests can queue behind a third, and the last write might have to go round the ring.
fn timing(world: &World) -> Timing {
    let config = world.config;
    Timing {
        hops: 6 + config.servers,
        work: detour_time(world, config.catch_up),
        timeout: config.client_timeout.max(config.catch_up),
    }
}

fn condition(world: &World) -> Condition {
    impaired_if(is_leader_missing(world) || !stranded_clients(world).is_empty() || is_out_of_step(world))
}

/// If only a stale leader came back, reads would miss acknowledged writes.
fn restart_first(world: &World) -> Vec<NodeId> {
    let mut leaders: Vec<NodeId> = replicas(world).collect();
    leaders.sort_by_key(|leader| {
        let disk = world.node(*leader).disk;
        Reverse((disk.latest, disk.log.len()))
    });
    leaders
}

/// Returns the clients that have yet to find out that their leader doesn't answer.
fn stranded_clients(world: &World) -> NodeSet {
    clients(world).filter(|client| !answers(world, *client, leader_of(world, *client))).collect()
}

fn is_leader_missing(world: &World) -> bool {
    working_replicas(world).len() < replicas(world).count()
}

fn answers(world: &World, client: NodeId, leader: NodeId) -> bool {
    is_in_reach(world, client, leader) && !world.node(leader).disk.is_destroyed
}

fn describe(world: &World, observation: &Observation) -> Description {
    let sides = world.sides().into_iter().map(|side| side_note(world, side)).collect();
    Description { sides, ..describe_store(world, observation, conflict_rule(world.config), trouble) }
}

/// A failover ends by itself, so it mustn't hide replicas that stay apart.
fn trouble(world: &World, observation: &Observation) -> Option<Description> {
    if !refused(observation).is_empty() {
        // The general sentence would name only the one leader that the remedy restarts.
        let reason = if working_replicas(world).is_empty() { t!("No leader can answer.") } else { "" };
        return Some(Description::new(availability(world, observation), reason));
    }
    if world.config.links == Topology::Ring && is_leader_missing(world) && !observation.unmet.is_empty() {
        return Some(Description::new(divergence_headline(world), t!("The ring is broken.")));
    }
    divergence(world, observation, conflict_rule(world.config))
        .or_else(|| failover(world))
        .or_else(|| degraded(world))
}

fn conflict_rule(config: &Config) -> &'static str {
    match config.conflicts {
        _ if !config.by_stamp => t!("Leaders might resolve conflicts differently."),
        Conflicts::LastWins => t!("If two writes conflict, one is lost."),
        Conflicts::KeepBoth => t!("Conflicting writes become siblings."),
        Conflicts::Merge => t!("Conflicting writes are merged."),
    }
}

fn failover(world: &World) -> Option<Description> {
    let moving = stranded_clients(world);
    if moving.is_empty() {
        return None;
    }
    let reason = t!(
        "After a timeout, {clients} will be served by a reachable leader.",
        clients = names(world, moving.iter())
    );
    Some(Description::new(t!("Failing over."), reason))
}

fn degraded(world: &World) -> Option<Description> {
    let leaders = working_replicas(world);
    let burnt: NodeSet = replicas(world).filter(|leader| world.node(*leader).disk.is_destroyed).collect();
    let reason = if !burnt.is_empty() {
        let nodes = names(world, burnt.iter());
        tn!(burnt.len() as u64, "{nodes} has burnt down.", "{nodes} have burnt down.", nodes)
    } else if has_stranded_updates(world) {
        t!("Some accepted writes haven't reached a running leader.").to_owned()
    } else {
        tn!(
            leaders.len() as u64,
            "{nodes} still accepts writes.",
            "{nodes} still accept writes.",
            nodes = names(world, leaders.iter())
        )
    };
    is_leader_missing(world).then(|| Description::new(t!("Available, with fewer leaders."), reason))
}

/// Whether a leader that is out of action is ahead of every working one.
fn has_stranded_updates(world: &World) -> bool {
    let working = working_replicas(world);
    let is_ahead = |node| {
        working.iter().all(|other| MultiLeader::lag(world.node(other).disk, world.node(node).disk) > 0)
    };
    replicas(world).any(is_ahead)
}

fn side_note(world: &World, side: NodeSet) -> SideNote {
    let leaders: NodeSet = working_replicas(world).iter().filter(|leader| side.contains(*leader)).collect();
    let is_used = leaders.iter().any(|leader| clients(world).any(|client| answers(world, client, leader)));
    let text = if leaders.is_empty() {
        t!("no leader running here")
    } else if is_used {
        t!("accepts writes")
    } else {
        t!("no writes arrive here")
    };
    SideNote::new(side, is_used, text)
}
