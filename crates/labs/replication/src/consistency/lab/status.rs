//! The status: what the consistency model costs each client under the present faults.

use super::access::{Obstacle, can_read, can_write, has_local_reads, lacks_sequencer, obstacle, servers_of};
use super::live::World;
use crate::consistency::ordered::SEQUENCER;
use crate::consistency::{Config, Promise};
use crate::convergence::{divergence, needs_anti_entropy, sources, working_replicas};
use crate::fault_notes::{with_outages, with_remedy};
use crate::local_clients::{
    clients, healthy, impaired, is_stuck, lossy, out_of_reach, overdue, unnoticed_fault, without_clients,
};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::is_responsive;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Partial};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::t;

pub fn status(world: &World) -> Status {
    let status = without_clients(world)
        .or_else(|| obstructed(world))
        .or_else(|| unlucky_balancer(world))
        .or_else(|| {
            divergence(world, &servers_in_use(world), t!("They still answer, so reads can be stale."))
        })
        .or_else(|| lossy(world, t!("A client whose message is lost has to time out and retry.")))
        .or_else(|| {
            unnoticed_fault(world, &|world, server| sources(world, server) == working_replicas(world))
        })
        .or_else(|| overdue(world))
        .unwrap_or_else(|| healthy(world, t!("Available."), guarantee(world.config)));
    let sides = world.sides().into_iter().map(|side| side_note(world, side)).collect();
    with_outages(world, Status { sides, ..status })
}

fn outlook(world: &World) -> Outlook {
    Outlook::new(clients(world), |client| can_write(world, client))
}

/// Pairs each running client with each server that it might use.
fn routes(world: &World) -> Vec<(NodeId, NodeId)> {
    let mut routes = Vec::new();
    for client in clients(world) {
        routes.extend(servers_of(world, client).iter().map(|server| (client, server)));
    }
    routes
}

fn servers_in_use(world: &World) -> NodeSet {
    routes(world).into_iter().map(|(_, server)| server).collect()
}

fn obstructed(world: &World) -> Option<Status> {
    let unserved = outlook(world).unserved;
    let blocked = routes(world).into_iter().filter(|(client, _)| unserved.contains(*client));
    let (why, client, server) = blocked
        .filter_map(|(client, server)| Some((obstacle(world, client, server)?, client, server)))
        .min()?;
    let mut status = impaired(world, &outlook, reason(world, why, client, server));
    if unserved.iter().any(|client| can_read(world, client)) {
        let headline = if status.state == Blocked { t!("Read-only.") } else { t!("Partly available.") };
        status.state = Partial;
        status.headline = headline.into();
    }
    if why == Obstacle::NoSequencer {
        status.evidence = t!(
            "Only {sequencer} assigns sequence numbers, and no other server takes over.",
            sequencer = world.title(SEQUENCER)
        );
    }
    Some(status)
}

fn reason(world: &World, why: Obstacle, client: NodeId, node: NodeId) -> String {
    let server = world.title(node);
    let cut_off = || names(world, working_replicas(world).iter().filter(|it| lacks_sequencer(world, *it)));
    match why {
        Obstacle::Unreachable => out_of_reach(world, client, node),
        Obstacle::GapInOrder => needs_anti_entropy(&server),
        Obstacle::BehindToken => {
            t!("{server} can't get the updates in {client}'s token.", server, client = world.title(client))
        }
        Obstacle::NoSequencer => match (is_responsive(world, SEQUENCER), has_local_reads(world.config)) {
            (true, true) => {
                t!("{server} can't reach the sequencer, so writes there have to wait.", server = cut_off())
            }
            (true, false) => {
                t!(
                    "{server} can't reach the sequencer, so even reads there have to wait.",
                    server = cut_off()
                )
            }
            (false, true) => t!("Without the sequencer, new writes have to wait.").to_owned(),
            (false, false) => t!("Without the sequencer, even reads have to wait.").to_owned(),
        },
    }
}

fn unlucky_balancer(world: &World) -> Option<Status> {
    let (client, server) =
        routes(world).into_iter().find(|(client, server)| obstacle(world, *client, *server).is_some())?;
    let detail = t!(
        "{client} can get stuck if the load balancer picks {server}.",
        client = world.title(client),
        server = world.title(server)
    );
    let status = Status::new(Partial, t!("Unreliable."), detail);
    Some(with_remedy(world, status, &|after| obstacle(after, client, server).is_none()))
}

fn guarantee(config: &Config) -> &'static str {
    let has_order = config.in_order && config.wait_for_turn;
    match config.promise {
        Promise::Linearizable if has_order && config.reads_in_turn => {
            t!("Reads and writes all wait for the sequencer, so they take effect in real-time order.")
        }
        _ if !config.sticky && !config.tokens => {
            t!("Clients change servers without a causal token, so they can miss their own writes.")
        }
        Promise::Sequential if has_order => {
            t!("The sequencer puts all writes in one order. Reads are local, so they can be stale.")
        }
        Promise::Causal if config.causes_first && config.latest_stays => {
            t!("Servers answer on their own. Reads can be stale, but causes come before their effects.")
        }
        Promise::Eventual if config.latest_stays => {
            t!("Servers answer on their own. Reads can be stale, and can show an effect before its cause.")
        }
        _ => t!("A rule is off, so the store can violate its consistency model."),
    }
}

fn side_note(world: &World, side: NodeSet) -> SideNote {
    let server = working_replicas(world).iter().find(|server| side.contains(*server));
    let (is_working, text) = match server {
        None => (false, t!("no server running here")),
        Some(server) if !lacks_sequencer(world, server) => {
            let is_held_up = clients(world).any(|client| side.contains(client) && is_stuck(world, client));
            (true, if is_held_up { t!("new requests work") } else { t!("can read and write") })
        }
        Some(_) if has_local_reads(world.config) => (false, t!("no sequencer: can't write")),
        Some(_) => (false, t!("can't read or write")),
    };
    SideNote::new(side, is_working, text)
}
