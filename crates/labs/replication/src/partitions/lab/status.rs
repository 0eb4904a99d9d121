//! The status: which half of the CAP theorem the store is giving up, and for whom.
//!
//! Clients don't retry, so a forecast would depend on the luck of one request.

use super::live::World;
use crate::convergence::{divergence, replicas, sources, working_replicas};
use crate::fault_notes::{with_outages, with_remedy};
use crate::local_clients::{
    clients, healthy, home, impaired, lossy, out_of_reach, overdue, unnoticed_fault, without_clients,
};
use crate::partitions::Coordination;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::can_talk;
use netsplit_sim::ServiceState::Partial;
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::t;

/// The random draws that give a message a very short and a very long delay.
const LUCKY: u64 = 0;
const UNLUCKY: u64 = u64::MAX / 100 * 99;

pub fn status(world: &World) -> Status {
    let status = without_clients(world)
        .or_else(|| refusal(world))
        .or_else(|| staleness(world))
        .or_else(|| lossy(world, t!("Clients don't retry, so one lost message can make a request fail.")))
        .or_else(|| tight_timeouts(world))
        .or_else(|| unnoticed_fault(world, &is_in_touch))
        .or_else(|| unused_minority(world))
        .or_else(|| overdue(world))
        .unwrap_or_else(|| available(world));
    let sides = world.sides().into_iter().map(|side| side_note(world, side)).collect();
    with_outages(world, Status { sides, ..status })
}

fn quorum(world: &World) -> usize {
    match world.config.coordination() {
        Coordination::Ask(quorum) => quorum as usize,
        Coordination::Alone(_) => 1,
    }
}

/// Returns the servers that reply to `server`, including itself.
fn peers(world: &World, server: NodeId) -> impl Iterator<Item = NodeId> {
    replicas(world).filter(move |peer| can_talk(world, server, *peer))
}

fn has_quorum(world: &World, server: NodeId) -> bool {
    peers(world, server).count() >= quorum(world)
}

fn is_in_touch(world: &World, server: NodeId) -> bool {
    has_quorum(world, server) && (world.config.is_cp() || sources(world, server) == working_replicas(world))
}

/// Whether a client's request finds a quorum before either timeout, given the draw for the delays.
fn succeeds(world: &World, client: NodeId, draw: u64) -> bool {
    let server = home(world, client);
    let delay =
        |from, to, kind| if from == to { 0 } else { world.network.sample_delay(from, to, kind, draw) };
    let phase = |request, reply| {
        let times = || {
            peers(world, server).map(move |peer| delay(server, peer, request) + delay(peer, server, reply))
        };
        times().filter(|time| times().filter(|other| other <= time).count() >= quorum(world)).min()
    };
    let Some((query, store)) = phase("Query", "Found").zip(phase("Store", "Stored")) else { return false };
    let wait = if world.config.ask_first { query + store } else { store };
    let travel = delay(client, server, "ClientRequest") + delay(server, client, "ClientReply");
    can_talk(world, client, server)
        && wait < world.config.patience
        && wait + travel < world.config.client_timeout
}

fn outlook(world: &World) -> Outlook {
    Outlook::new(clients(world), |client| succeeds(world, client, LUCKY))
}

fn refusal(world: &World) -> Option<Status> {
    // A refusal is what the lab is about, so it's explained in preference to a server that is out of reach.
    let client = outlook(world).unserved.iter().min_by_key(|it| !can_talk(world, *it, home(world, *it)))?;
    let server = home(world, client);
    if !can_talk(world, client, server) {
        return Some(impaired(world, &outlook, out_of_reach(world, client, server)));
    }
    let count = peers(world, server).count();
    let quorum = quorum(world);
    let server = world.title(server);
    let reason = if !replicas(world).any(|it| has_quorum(world, it)) {
        t!("No server has a quorum, so requests are refused.").to_owned()
    } else if count < quorum {
        t!("{server} has no quorum, so it refuses requests.", server)
    } else {
        t!("Replies arrive too late. Increase the timeouts.").to_owned()
    };
    let evidence = t!(
        "{server} can reach {count} of the servers, counting itself, and it needs {quorum}.",
        server,
        count,
        quorum
    );
    Some(Status { evidence, ..impaired(world, &outlook, reason) })
}

/// Availability, as the theorem defines it, requires an answer from every running server.
fn unused_minority(world: &World) -> Option<Status> {
    let server = working_replicas(world).iter().find(|server| !has_quorum(world, *server))?;
    let detail = t!("Clients are served, but {server} would refuse requests.", server = world.title(server));
    let status = Status::new(Partial, t!("Partly available."), detail);
    Some(with_remedy(world, status, &|after| has_quorum(after, server)))
}

fn staleness(world: &World) -> Option<Status> {
    if world.config.is_cp() {
        return None;
    }
    let in_use = clients(world).map(|client| home(world, client)).collect();
    divergence(world, &in_use, t!("They still answer, so reads can be stale."))
}

fn tight_timeouts(world: &World) -> Option<Status> {
    let detail = t!("Requests sometimes time out before a quorum's replies arrive. Increase the timeouts.");
    clients(world)
        .any(|client| !succeeds(world, client, UNLUCKY))
        .then(|| Status::new(Partial, t!("Unreliable."), detail))
}

fn available(world: &World) -> Status {
    let config = world.config;
    let detail = if !config.is_cp() {
        t!("Servers answer without asking each other, so reads are fast but can be stale.").to_owned()
    } else if !config.ask_first || !config.write_back {
        t!("A rule is off, so even a quorum can return stale data.").to_owned()
    } else {
        t!(
            "For consistency, each request waits for {quorum} of the {count} running servers.",
            quorum = quorum(world),
            count = working_replicas(world).len()
        )
    };
    healthy(world, t!("Available."), &detail)
}

fn side_note(world: &World, side: NodeSet) -> SideNote {
    let servers: NodeSet = working_replicas(world).iter().filter(|server| side.contains(*server)).collect();
    let answers = servers.iter().any(|server| has_quorum(world, server));
    let text = if servers.is_empty() {
        t!("no server running here")
    } else if !world.config.is_cp() {
        t!("answers might be stale")
    } else if answers {
        t!("has a quorum")
    } else {
        t!("no quorum: refuses")
    };
    SideNote::new(side, answers, text)
}
