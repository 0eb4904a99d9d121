//! The status: which clients can reach a leader, and whether the leaders still exchange their writes.

use super::live::World;
use super::picture::leader_of;
use crate::convergence::{divergence, has_stranded_updates, replicas, working_replicas};
use crate::fault_notes::with_outages;
use crate::local_clients::{clients, healthy, impaired, lossy, overdue, without_clients};
use crate::multi_leader::{Config, MultiLeader, Topology};
use netsplit_kit::conflicts::Conflicts;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::can_talk;
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let leaders = working_replicas(world);
    let rule = conflict_rule(world.config);
    let consequence = if is_ring_broken(world) { t!("The ring is broken.") } else { rule };
    let mut status = without_clients(world)
        .or_else(|| without_leader(world))
        .or_else(|| match divergence(world, &leaders, consequence) {
            // A failover ends by itself, so it mustn't hide a fault that needs a repair.
            Some(lasting) if lasting.state == Partial => Some(lasting),
            converging => failover(world).or(converging),
        })
        .or_else(|| degraded(world, &leaders))
        .or_else(|| lossy(world, t!("A client whose message is lost has to time out and retry.")))
        .or_else(|| overdue(world))
        .unwrap_or_else(|| {
            healthy(
                world,
                t!("Available."),
                &format!("{} {rule}", t!("Every leader accepts writes on its own.")),
            )
        });
    let has_burnt = replicas(world).any(|leader| world.node(leader).disk.is_destroyed);
    if has_burnt && status.remedy.is_empty() && matches!(status.state, Partial | Blocked) {
        status.detail = format!("{} {}", status.detail, t!("Start a new run to undo the fire."));
    }
    status.sides = world.sides().into_iter().map(|side| side_note(world, &leaders, side)).collect();
    with_outages(world, status)
}

fn conflict_rule(config: &Config) -> &'static str {
    match config.conflicts {
        _ if !config.by_stamp => t!("Leaders might resolve conflicts differently."),
        Conflicts::LastWins => t!("If two writes conflict, one is lost."),
        Conflicts::KeepBoth => t!("Conflicting writes become siblings."),
        Conflicts::Merge => t!("Conflicting writes are merged."),
    }
}

fn is_ring_broken(world: &World) -> bool {
    world.config.links == Topology::Ring && working_replicas(world).len() < replicas(world).count()
}

fn answers(world: &World, client: NodeId, leader: NodeId) -> bool {
    can_talk(world, client, leader) && !world.node(leader).disk.is_destroyed
}

fn outlook(world: &World) -> Outlook {
    Outlook::new(clients(world), |client| replicas(world).any(|leader| answers(world, client, leader)))
}

fn without_leader(world: &World) -> Option<Status> {
    let unserved = outlook(world).unserved;
    let reason = t!("{clients} can't reach any leader.", clients = names(world, unserved.iter()));
    let mut status = (!unserved.is_empty()).then(|| impaired(world, &outlook, reason.clone()))?;
    let remedy = find_remedy(world, freshest_first(world), &|after| outlook(after).unserved.is_empty());
    if !remedy.inputs.is_empty() {
        status.detail = format!("{reason} {}", remedy.text);
        status.remedy = remedy.inputs;
    }
    Some(status)
}

/// Orders the leaders for a remedy. If only a stale one came back, reads would miss acknowledged writes.
fn freshest_first(world: &World) -> Vec<NodeId> {
    let mut leaders: Vec<NodeId> = replicas(world).collect();
    leaders.sort_by_key(|leader| {
        let disk = world.node(*leader).disk;
        std::cmp::Reverse((disk.latest, disk.log.len()))
    });
    leaders
}

/// A client forgets its leader at a timeout, and has none until another one replies.
fn is_failing_over(world: &World, client: NodeId) -> bool {
    let Some(MultiLeader::Client(state)) = world.node(client).state else { return false };
    let is_retrying = state.asked.is_some() && state.memory.0.is_none() && world.network.config.loss == 0;
    is_retrying || !answers(world, client, leader_of(world, client))
}

fn failover(world: &World) -> Option<Status> {
    let moving: NodeSet = clients(world).filter(|client| is_failing_over(world, *client)).collect();
    let detail = t!(
        "After a timeout, {clients} will be served by a reachable leader.",
        clients = names(world, moving.iter())
    );
    (!moving.is_empty()).then(|| Status::new(Recovering, t!("Failing over."), detail))
}

fn degraded(world: &World, leaders: &NodeSet) -> Option<Status> {
    if leaders.len() == replicas(world).count() {
        return None;
    }
    let detail = if has_stranded_updates(world) {
        t!("Some accepted writes haven't reached a running leader.").to_owned()
    } else {
        tn!(
            leaders.len() as u64,
            "{nodes} still accepts writes.",
            "{nodes} still accept writes.",
            nodes = names(world, leaders.iter())
        )
    };
    let mut status = Status::new(Partial, t!("Available, with fewer leaders."), detail);
    find_remedy(world, freshest_first(world), &|after| working_replicas(after).len() > leaders.len())
        .add_to(&mut status);
    Some(status)
}

fn side_note(world: &World, leaders: &NodeSet, side: NodeSet) -> SideNote {
    let here = || leaders.iter().filter(|leader| side.contains(*leader));
    let is_used = here().any(|leader| clients(world).any(|client| answers(world, client, leader)));
    let text = match here().next() {
        None => t!("no leader running here"),
        Some(_) if is_used => t!("accepts writes"),
        Some(_) => t!("no writes arrive here"),
    };
    SideNote::new(side, is_used, text)
}
