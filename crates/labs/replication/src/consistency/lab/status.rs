//! The status: what the consistency model costs each client under the present faults.

use super::access::{can_reads_outlast_writes, lacks_sequencer, servers_of};
use super::live::World;
use crate::consistency::ordered::SEQUENCER;
use crate::consistency::{Config, Promise, SharedMemory};
use crate::convergence::{detour_time, is_out_of_step, left_behind, working_replicas};
use crate::local_clients::{awaited, clients, home};
use crate::local_status::{
    self, READ, REPLICATION, WRITE, availability, describe_store, divergence, is_site_deserted, progress,
    refused, request_everywhere, without_failover,
};
use crate::observed::{impaired_if, is_in_reach, needs_of, users};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::status_words::{lost_replies, names};
use netsplit_sim::{Description, Need, NodeId, NodeSet, Observation, Request, Service, SideNote, Timing};
use netsplit_text::t;

pub const SERVICE: Service<SharedMemory> = Service {
    progress,
    are_parts_exclusive: true,
    condition: |world| impaired_if(is_out_of_step(world) || is_site_deserted(world)),
    describe,
    is_background: |need| need.part == REPLICATION,
    ..Service::new(needs, request, timing)
};

/// A client that sends random requests soon waits for a write, so its reads can't go on by themselves.
fn needs(world: &World) -> Vec<Need> {
    if can_reads_outlast_writes(world.config) && world.config.rate == 0 {
        needs_of(clients(world), &[WRITE, REPLICATION, READ])
    } else {
        needs_of(clients(world), &[WRITE, REPLICATION])
    }
}

/// A load balancer eventually picks every server, and a client keeps retrying at the one that doesn't answer.
fn request(world: &World, need: Need) -> Request {
    if world.config.sticky { local_status::request(world, need) } else { request_everywhere(world, need) }
}

/// A request takes four message delays, and can queue behind two others.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let requests = if config.sticky { 1 } else { config.servers };
    Timing {
        hops: 4 * (requests + 2),
        work: detour_time(world, config.catch_up),
        timeout: config.client_timeout.max(config.catch_up),
    }
}

fn describe(world: &World, observation: &Observation) -> Description {
    let sides = world.sides().into_iter().filter_map(|side| side_note(world, observation, side)).collect();
    Description { sides, ..describe_store(world, observation, guarantee(world.config), trouble) }
}

fn trouble(world: &World, observation: &Observation) -> Option<Description> {
    let refused = refused(observation);
    if refused.is_empty() {
        return divergence(world, observation, t!("Both sides still answer, so reads can be stale."));
    }
    refused
        .iter()
        .find_map(|client| unlucky_balancer(world, client))
        .or_else(|| Some(obstructed(world, observation, &refused)))
}

/// Describes a client that is served until it's sent to a server that is out of its reach.
fn unlucky_balancer(world: &World, client: NodeId) -> Option<Description> {
    let is_open = |server| is_in_reach(world, client, server) && !lacks_sequencer(world, server);
    let servers = servers_of(world, client);
    let is_still_served = servers.iter().any(is_open) && awaited(world, client).is_none_or(is_open);
    let server = servers.iter().find(|server| is_still_served && !is_open(*server))?;
    let reason = t!(
        "{client} can get stuck if the load balancer picks {server}.",
        client = world.title(client),
        server = world.title(server)
    );
    Some(Description::new(t!("Unreliable."), reason))
}

fn obstructed(world: &World, observation: &Observation, refused: &NodeSet) -> Description {
    let readers = users(&observation.met, READ);
    let are_reads_stuck = !refused.iter().any(|client| readers.contains(client));
    let headline = if are_reads_stuck {
        availability(world, observation)
    } else if users(&observation.met, WRITE).is_empty() {
        t!("Read-only.").to_owned()
    } else {
        t!("Partly available.").to_owned()
    };
    let waits_at = |client, server| is_in_reach(world, client, server) && lacks_sequencer(world, server);
    if !refused.iter().any(|client| waits_at(client, home(world, client))) {
        let stuck = without_failover(world, refused, has_sequencer).filter(|_| world.config.sticky);
        let reason = left_behind(world, observation).map(|it| it.reason).or(stuck);
        return Description::new(headline, reason.unwrap_or_default());
    }
    let evidence = t!(
        "Only {sequencer} assigns sequence numbers, and no other server takes over.",
        sequencer = world.title(SEQUENCER)
    );
    Description { evidence, ..Description::new(headline, without_sequencer(world, are_reads_stuck)) }
}

fn has_sequencer(world: &World, server: NodeId) -> bool {
    !lacks_sequencer(world, server)
}

fn without_sequencer(world: &World, are_reads_stuck: bool) -> String {
    if is_responsive(world, SEQUENCER) {
        let cut_off: NodeSet =
            working_replicas(world).iter().filter(|it| lacks_sequencer(world, *it)).collect();
        let server = names(world, cut_off.iter());
        lost_replies(world, cut_off.iter(), [SEQUENCER]).unwrap_or_else(|| {
            t!("{server} can't reach the sequencer ({name}).", server, name = world.title(SEQUENCER))
        })
    } else if !can_reads_outlast_writes(world.config) {
        t!("Without the sequencer, even reads have to wait.").to_owned()
    } else if are_reads_stuck {
        // A client sends one request at a time, so even its local reads stop.
        t!("Without the sequencer, writes wait and hold up reads.").to_owned()
    } else {
        t!("Without the sequencer, new writes have to wait.").to_owned()
    }
}

fn guarantee(config: &Config) -> &'static str {
    let has_order = config.in_order && config.wait_for_turn;
    match config.promise {
        Promise::Linearizable if has_order && config.reads_in_turn => {
            t!("Every request waits for the sequencer, so no read is stale.")
        }
        _ if !config.sticky && !config.tokens => {
            t!("Without a causal token, clients can miss their own writes.")
        }
        Promise::Sequential if has_order => {
            t!("All writes are in one order, but reads can be stale.")
        }
        Promise::Causal if config.causes_first && config.latest_stays => {
            t!("Reads can be stale, but causes come before their effects.")
        }
        Promise::Eventual if config.latest_stays => {
            t!("Reads can be stale, and can show an effect before its cause.")
        }
        _ => t!("A rule is off, so the store can violate its consistency model."),
    }
}

/// A side whose clients are stuck for any other reason gets no note.
fn side_note(world: &World, observation: &Observation, side: NodeSet) -> Option<SideNote> {
    let is_here = |nodes: &NodeSet| nodes.iter().any(|node| side.contains(node));
    let has_writer = is_here(&users(&observation.met, WRITE));
    let server = working_replicas(world).iter().find(|server| side.contains(*server));
    let (is_working, text) = match server {
        None => (false, t!("no server running here")),
        Some(server) if lacks_sequencer(world, server) && !has_writer => {
            if can_reads_outlast_writes(world.config) {
                (false, t!("no sequencer: can't write"))
            } else {
                (false, t!("can't read or write"))
            }
        }
        Some(_) if is_here(&refused(observation)) => return None,
        Some(_) => (true, t!("can read and write")),
    };
    Some(SideNote::new(side, is_working, text))
}
