//! The status: which half of the CAP theorem the store is giving up, and for whom.

use super::live::World;
use crate::convergence::{detour_time, is_out_of_step, replicas, working_replicas};
use crate::local_clients::{clients, home};
use crate::local_status::{
    READ, REPLICATION, WRITE, availability, describe_store, divergence, is_site_deserted, progress, refused,
    request, without_failover,
};
use crate::observed::{impaired_if, is_in_reach, needs_of};
use crate::partitions::{Coordination, Register};
use netsplit_kit::reach::can_talk;
use netsplit_sim::{
    Condition, Description, Need, NodeId, NodeSet, Observation, Service, ServiceState, SideNote, Timing,
};
use netsplit_text::t;

pub const SERVICE: Service<Register> =
    Service { progress, condition, describe, ..Service::new(needs, request, timing) };

fn needs(world: &World) -> Vec<Need> {
    needs_of(clients(world), &[WRITE, if world.config.is_cp() { READ } else { REPLICATION }])
}

/// A client's two requests can queue behind a third. In a CP store, each of them takes six message delays.
fn timing(world: &World) -> Timing {
    let timeout = world.config.client_timeout;
    if world.config.is_cp() {
        Timing { hops: 18, work: 0, timeout }
    } else {
        Timing { hops: 8, work: detour_time(world, world.config.spread), timeout }
    }
}

/// Whether the quorum timeout lies between the fastest and the slowest two round trips, and nothing else is wrong.
fn is_timeout_marginal(world: &World) -> bool {
    let config = world.config;
    let network = world.network;
    config.is_cp()
        && (4 * network.config.delay_min + 1..4 * network.config.delay_max).contains(&config.patience)
        && network.config.loss == 0
        && network.cuts.is_empty()
        && network.rules.is_empty()
        && replicas(world).count() == working_replicas(world).len()
}

fn condition(world: &World) -> Condition {
    if is_timeout_marginal(world) {
        return Condition::Unpredictable;
    }
    let is_diverging = !world.config.is_cp() && is_out_of_step(world);
    impaired_if(is_diverging || minority_server(world).is_some() || is_site_deserted(world))
}

fn quorum(world: &World) -> usize {
    match world.config.coordination() {
        Coordination::Ask(quorum) => quorum as usize,
        Coordination::Alone(_) => 1,
    }
}

/// Counts the servers that reply to `server`, including itself.
fn peer_count(world: &World, server: NodeId) -> usize {
    replicas(world).filter(|peer| can_talk(world, server, *peer)).count()
}

fn has_quorum(world: &World, server: NodeId) -> bool {
    peer_count(world, server) >= quorum(world)
}

/// Availability, as the theorem defines it, requires an answer from every running server.
fn minority_server(world: &World) -> Option<NodeId> {
    working_replicas(world).iter().find(|server| !has_quorum(world, *server))
}

fn describe(world: &World, observation: &Observation) -> Description {
    let sides = world.sides().into_iter().map(|side| side_note(world, side)).collect();
    if observation.state == ServiceState::Unknown {
        let reason = t!("A quorum can take longer to reply than the quorum timeout allows.");
        return Description { sides, ..Description::new(t!("Requests might be refused."), reason) };
    }
    Description { sides, ..describe_store(world, observation, &guarantee(world), trouble) }
}

fn trouble(world: &World, observation: &Observation) -> Option<Description> {
    let refused = refused(observation);
    if !refused.is_empty() {
        return Some(Description { headline: availability(world, observation), ..refusal(world, &refused) });
    }
    if world.network.config.loss > 0 && !observation.poorly_served.is_empty() {
        let evidence = t!("Clients don't retry, so one lost message can make a request fail.").to_owned();
        return Some(Description { evidence, ..Description::new(t!("Unreliable."), "") });
    }
    if !world.config.is_cp() {
        return divergence(world, observation, t!("Both sides still answer, so reads can be stale."));
    }
    let server = world.title(minority_server(world)?);
    let reason = t!("Clients are served, but {server} would refuse requests.", server);
    Some(Description::new(t!("Partly available."), reason))
}

/// A refusal is what the lab is about, so it's explained in preference to a server that is out of reach.
fn refusal(world: &World, refused: &NodeSet) -> Description {
    let Some(client) = refused.iter().find(|it| is_in_reach(world, *it, home(world, *it))) else {
        return Description::new("", without_failover(world, refused, has_quorum).unwrap_or_default());
    };
    let count = peer_count(world, home(world, client));
    let quorum = quorum(world);
    let server = world.title(home(world, client));
    let reason = if !replicas(world).any(|it| has_quorum(world, it)) {
        t!("No server has a quorum, so requests are refused.").to_owned()
    } else if count < quorum {
        t!("{server} has no quorum, so it refuses requests.", server)
    } else if world.network.config.loss == 0 {
        t!("Replies arrive too late.").to_owned()
    } else {
        String::new()
    };
    let evidence = t!(
        "{server} can reach {count} of the servers, counting itself, and it needs {quorum}.",
        server,
        count,
        quorum
    );
    Description { reason, evidence, ..Description::default() }
}

fn guarantee(world: &World) -> String {
    let config = world.config;
    if !config.is_cp() {
        t!("Servers answer without asking each other, so reads are fast but can be stale.").to_owned()
    } else if !config.ask_first || !config.write_back {
        t!("A rule is off, so even a quorum can return stale data.").to_owned()
    } else {
        t!(
            "For consistency, each request waits for {quorum} of the {count} running servers.",
            quorum = quorum(world),
            count = working_replicas(world).len()
        )
    }
}

fn side_note(world: &World, side: NodeSet) -> SideNote {
    let servers: NodeSet = working_replicas(world).iter().filter(|server| side.contains(*server)).collect();
    let answers = servers.iter().any(|server| has_quorum(world, server));
    let config = world.config;
    let is_consistent = if config.is_cp() {
        config.ask_first && config.write_back
    } else {
        servers.len() == working_replicas(world).len()
    };
    let text = match (is_consistent, answers) {
        _ if servers.is_empty() => t!("no server running here"),
        (true, true) if config.is_cp() => t!("consistent, and available here"),
        (true, true) => t!("available"),
        (true, false) => t!("consistent, but not available"),
        (false, true) => t!("available, but not consistent"),
        (false, false) => t!("not available"),
    };
    SideNote::new(side, answers, text)
}
