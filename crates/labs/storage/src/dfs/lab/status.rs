//! The file system's status: who can append, and how many replicas the worst-off chunks have left.

use super::inputs::{ANN, BEN};
use super::live::World;
use super::outlook::{
    delayed_chunk, fewest_replicas, outlook, reachable_servers, replica_counts, stranded_replicas,
    will_exceed,
};
use crate::dfs::{Client, Command, Files, Kind, MASTER};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::{can_talk, is_responsive, loses_everything};
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let clients = outlook(world);
    let status = if clients.state() == Working { serving(world) } else { failing(world, &clients) };
    Status {
        sides: world.sides().into_iter().map(|side| side_note(world, &clients, side)).collect(),
        ..status
    }
}

fn failing(world: &World, clients: &Outlook) -> Status {
    let headline = match (clients.served.iter().next(), clients.unserved.iter().next()) {
        (_, None) => t!("No client is running.").to_owned(),
        (None, _) => t!("New appends can't finish.").to_owned(),
        (Some(client), _) => only_client(world, client),
    };
    let evidence = obstacle(world, &clients.unserved);
    let is_named =
        !is_responsive(world, MASTER) || clients.unserved.iter().any(|it| world.is_disk_stalled(it));
    let detail = sentences(&[&outages(world, world.ids().filter(|_| !is_named)), &evidence]);
    let status = Status { evidence, ..Status::new(clients.state(), headline, detail) };
    let mut status = clients.complete(status, world, world.ids(), &outlook);
    if status.state == Blocked && status.remedy.is_empty() {
        status.detail = sentences(&[&status.detail, t!("Change the settings or start a new run.")]);
    }
    status
}

fn only_client(world: &World, id: NodeId) -> String {
    let client = world.title(id);
    match unreachable_replica(world) {
        Some(0) => t!("{client} must wait for a new primary.", client),
        Some(_) => t!("{client} must wait for a failover.", client),
        None if must_retry(world, id) => t!("{clients} will get through on a retry.", clients = client),
        None => t!("Only {client} can append.", client),
    }
}

/// Returns the position of a replica that holds up appends until the master drops it. The primary comes first.
fn unreachable_replica(world: &World) -> Option<usize> {
    let members = &world.node(MASTER).disk.chunks.last()?.members;
    let position = members.iter().position(|server| !can_talk(world, MASTER, *server))?;
    (position == 0 || world.config.all).then_some(position)
}

fn obstacle(world: &World, unserved: &NodeSet) -> String {
    let cut_off: Vec<NodeId> = unserved.iter().filter(|client| !can_talk(world, *client, MASTER)).collect();
    let is_cut_off = !cut_off.is_empty();
    let clients = names(world, cut_off);
    let is_nfs = world.config.is_nfs();
    if !is_responsive(world, MASTER) {
        let why = if is_nfs {
            t!("No other server has the file.")
        } else {
            t!("No other node can locate the chunks.")
        };
        sentences(&[&outages(world, [MASTER]), why])
    } else if unserved.is_empty() {
        String::new()
    } else if loses_everything(world.network) {
        t!("The network loses every message.").to_owned()
    } else if unserved.iter().any(|client| world.is_disk_stalled(client)) {
        outages(world, unserved.iter())
    } else if is_cut_off && is_nfs {
        t!("The partition separates {clients} from the only server.", clients)
    } else if is_cut_off {
        t!("{clients} can't ask the master for chunk locations.", clients)
    } else if !is_nfs && reachable_servers(world).next().is_none() {
        t!("The master can't reach any chunkserver.").to_owned()
    } else if fewest_replicas(world) == 0 {
        replication(world)
    } else if world.network.cuts.is_empty() {
        t!("Every attempt times out.").to_owned()
    } else {
        t!("An append must reach every replica, but a link on the path is cut.").to_owned()
    }
}

fn serving(world: &World) -> Status {
    let config = world.config;
    let fewest = fewest_replicas(world);
    if fewest < config.copies {
        return Status { evidence: whereabouts(world), ..under_replicated(world, fewest) };
    }
    if world.network.config.loss > 0 {
        let retries = t!("Lost messages force clients to retry. Set the loss to 0%.");
        return Status::new(Partial, t!("Appends are delayed."), sentences(&[&faults(world), retries]));
    }
    if let Some(chunk) = delayed_chunk(world) {
        let headline = t!("Chunk {chunk} is still waiting for replicas.", chunk = chunk + 1);
        return Status::new(
            Recovering,
            headline,
            sentences(&[&faults(world), t!("The master will try again.")]),
        );
    }
    let detail = sentences(&[&replication(world), &faults(world)]);
    let clients = names(world, world.running(Kind::Client).filter(|client| must_retry(world, *client)));
    if clients.is_empty() {
        Status::new(Working, t!("The file is available."), detail)
    } else {
        Status::new(Recovering, t!("{clients} will get through on a retry.", clients), detail)
    }
}

/// Whether a client's request is overdue, or was sent to a server that won't answer.
fn must_retry(world: &World, client: NodeId) -> bool {
    let Some(Files::Client(Client { active: Some(active), .. })) = world.node(client).state else {
        return false;
    };
    let mut servers = active.at.iter().flat_map(|at| &at.members);
    world.latest_operation(client).is_some_and(|it| it.invoked + world.config.patience < world.now)
        || active.command == Command::Append && servers.any(|server| !can_talk(world, client, *server))
}

fn under_replicated(world: &World, fewest: u64) -> Status {
    let headline = replication(world);
    if will_exceed(world, fewest) {
        let detail = sentences(&[&faults(world), t!("Missing replicas will be replaced.")]);
        return Status::new(Recovering, headline, detail);
    }
    let why = if unreachable_replica(world).is_some() {
        t!("Appends must wait for a failover.")
    } else if fewest == 0 {
        t!("Appends still work.")
    } else if !world.config.repair {
        t!("Appends still work, but re-replication is off.")
    } else {
        t!("Appends work, but no spare server is reachable.")
    };
    let mut status = Status::new(Partial, headline, sentences(&[why, &outages(world, [ANN, BEN])]));
    find_remedy(world, world.ids(), &|repaired| will_exceed(repaired, fewest)).add_to(&mut status);
    status
}

fn whereabouts(world: &World) -> String {
    let Some((chunk, holders)) = stranded_replicas(world) else { return String::new() };
    t!(
        "The master can't reach chunk {chunk} on {servers}.",
        chunk = chunk + 1,
        servers = world.in_words(holders)
    )
}

/// Says how many replicas the worst-off chunks have.
fn replication(world: &World) -> String {
    let counts = replica_counts(world);
    let count = fewest_replicas(world);
    let all = world.config.copies;
    let worst: Vec<usize> = (1..=counts.len()).filter(|chunk| counts[chunk - 1] == count).collect();
    match worst[..] {
        _ if world.config.is_nfs() => t!("Only one server stores the file.").to_owned(),
        [] => t!("The file is still empty.").to_owned(),
        _ if count >= all => tn!(count, "Every chunk has {n} replica.", "Every chunk has {n} replicas."),
        [chunk] if count == 0 => t!("No up-to-date replica of chunk {chunk} can be reached.", chunk),
        _ if count == 0 => {
            t!("{chunks} chunks have no reachable, up-to-date replica.", chunks = worst.len())
        }
        [chunk] => t!("Chunk {chunk} is down to {count} of {all} replicas.", chunk, count, all),
        _ => t!("Some chunks have {count} of {all} replicas.", count, all),
    }
}

fn faults(world: &World) -> String {
    let is_cut_off = |node: &NodeId| is_responsive(world, *node) && !can_talk(world, *node, MASTER);
    let partition = match world.ids().filter(is_cut_off).count() as u64 {
        0 if world.network.cuts.is_empty() => String::new(),
        0 => t!("Appends bypass cut links.").to_owned(),
        count => tn!(count, "{n} server is cut off.", "{n} servers are cut off."),
    };
    sentences(&[&outages(world, world.ids()), &partition])
}

fn side_note(world: &World, clients: &Outlook, side: NodeSet) -> SideNote {
    let has = |group: &NodeSet| group.iter().any(|client| side.contains(client));
    let is_working = has(&clients.served) && unreachable_replica(world).is_none();
    let text = if is_working {
        t!("can append")
    } else if has(&clients.served) {
        t!("appends have to wait")
    } else if has(&clients.unserved) {
        t!("can't append")
    } else if world.config.is_nfs() || side.iter().any(|node| can_talk(world, node, MASTER)) {
        t!("gets no requests")
    } else {
        t!("out of service")
    };
    SideNote::new(side, is_working, text)
}
