//! Puts the evidence into sentences. Each function returns `None` if it has nothing to report.

use super::World;
use super::evidence::Evidence;
use super::faults::is_cut;
use crate::cluster::Node;
use crate::monitor::Difference;
use crate::{Operation, Reply};
use netsplit_kit::status_words::names;
use netsplit_sim::NodeId;
use netsplit_text::{t, tn};

pub type Servers<'a> = [(NodeId, Evidence<'a>)];

/// Returns the number and the names of `nodes`, if there are any.
fn counted(world: &World, nodes: impl Iterator<Item = NodeId>) -> Option<(u64, String)> {
    let nodes: Vec<NodeId> = nodes.collect();
    (!nodes.is_empty()).then(|| (nodes.len() as u64, names(world, nodes)))
}

pub fn servers_where(
    servers: &Servers,
    is_wanted: impl Fn(Evidence) -> bool,
) -> impl Iterator<Item = NodeId> {
    servers.iter().filter(move |(_, evidence)| is_wanted(*evidence)).map(|(server, _)| *server)
}

/// Returns the running clients whose server is down, paused or cut off from them.
pub fn stranded_clients(world: &World) -> impl Iterator<Item = NodeId> {
    world.config.clients().filter(|client| {
        let server = world.config.server_of(*client);
        world.is_up(*client) && (!world.is_up(server) || is_cut(world, *client, server))
    })
}

pub fn stranded(world: &World) -> Option<String> {
    let (count, clients) = counted(world, stranded_clients(world))?;
    Some(tn!(count, "{clients} has no node to talk to.", "{clients} have no node to talk to.", clients))
}

/// Names the server or service that has lost the most links, and all that have lost the same.
pub fn cut_off(world: &World) -> Option<String> {
    let lost = |node| world.config.servers().filter(move |server| world.network.blocks(*server, node));
    let services = world.config.used_services();
    let parties = || world.config.servers().chain(services.iter());
    let worst = parties().max_by_key(|node| lost(*node).count())?;
    let (_, senders) = counted(world, lost(worst))?;
    let alike = || parties().filter(|node| lost(*node).eq(lost(worst)));
    let receivers = names(world, alike());
    Some(if alike().all(|node| lost(worst).all(|sender| world.network.blocks(node, sender))) {
        t!("{receivers} can't exchange messages with {senders}.", receivers, senders)
    } else {
        t!("Messages from {senders} to {receivers} are lost.", senders, receivers)
    })
}

/// Describes the first failure, and names all servers that fail in the same way.
pub fn failing(world: &World, servers: &Servers) -> Option<String> {
    let first = servers.iter().find_map(|(_, evidence)| match evidence {
        Evidence::Failing(op) => Some(*op),
        _ => None,
    })?;
    let request = first.exchange.request.kind();
    let is_alike = |other: &Operation| match (&first.exchange.reply, &other.exchange.reply) {
        (Reply::Error { code, .. }, Reply::Error { code: same, .. }) => code == same,
        (Reply::Malformed { .. }, Reply::Malformed { .. }) => other.exchange.request.kind() == request,
        (Reply::Ok(_) | Reply::TimedOut, Reply::Ok(_) | Reply::TimedOut) => true,
        _ => false,
    };
    let alike = servers_where(servers, |state| matches!(state, Evidence::Failing(op) if is_alike(op)));
    let (count, nodes) = counted(world, alike)?;
    Some(match first.exchange.reply {
        Reply::Error { code: Some(code), .. } => {
            tn!(count, "{nodes} answers with error {code}.", "{nodes} answer with error {code}.", nodes, code)
        }
        Reply::Error { .. } => {
            tn!(count, "{nodes} answers with an error.", "{nodes} answer with an error.", nodes)
        }
        Reply::Malformed { .. } => t!("Replies to “{request}” from {nodes} are malformed.", request, nodes),
        _ => tn!(count, "{nodes} keeps its client waiting.", "{nodes} keep their clients waiting.", nodes),
    })
}

/// Describes the oldest lag, and names all servers that have the same.
pub fn behind(world: &World, servers: &Servers) -> Option<String> {
    let lags = servers
        .iter()
        .filter_map(|(_, state)| if let Evidence::Behind(lag) = state { Some(lag) } else { None });
    let oldest = &lags.min_by_key(|lag| lag.since)?.difference;
    let alike =
        servers_where(servers, |state| matches!(state, Evidence::Behind(lag) if lag.difference == *oldest));
    let (count, nodes) = counted(world, alike)?;
    Some(match oldest {
        Difference::Lacks(value) => tn!(
            count,
            "{nodes} lacks the acknowledged value {value}.",
            "{nodes} lack the acknowledged value {value}.",
            nodes,
            value
        ),
        Difference::NeverSent(value) => tn!(
            count,
            "{nodes} returns {value}, which no client sent.",
            "{nodes} return {value}, which no client sent.",
            nodes,
            value
        ),
        Difference::Total { read, acknowledged } => {
            t!(
                "The latest read from {nodes} returned {read} instead of {acknowledged}.",
                nodes,
                read,
                acknowledged
            )
        }
    })
}

pub fn starting(world: &World, servers: &Servers) -> Option<String> {
    let starting = || servers_where(servers, |state| matches!(state, Evidence::Starting));
    let awaited = |node| {
        if let Some(Node::Server(server)) = world.node(node).state { server.awaited() } else { "init" }
    };
    let request = awaited(starting().next()?);
    let (count, nodes) = counted(world, starting().filter(|node| awaited(*node) == request))?;
    Some(tn!(
        count,
        "{nodes} hasn't answered “{request}” yet.",
        "{nodes} haven't answered “{request}” yet.",
        nodes,
        request
    ))
}

pub fn held_up(world: &World, servers: &Servers) -> Option<String> {
    let clients = servers.iter().filter_map(|(_, evidence)| match evidence {
        Evidence::HeldUp(op) => Some(op.client),
        _ => None,
    });
    let (count, clients) = counted(world, clients)?;
    Some(tn!(
        count,
        "{clients} is still waiting for a reply to an earlier request.",
        "{clients} are still waiting for replies to earlier requests.",
        clients
    ))
}

pub fn serving(world: &World, servers: &Servers) -> Option<String> {
    let (count, nodes) = counted(world, servers_where(servers, |state| matches!(state, Evidence::Serving)))?;
    Some(if count > 1 && count == servers.len() as u64 {
        t!("Every node serves requests.").to_owned()
    } else {
        tn!(count, "{nodes} serves requests.", "{nodes} serve requests.", nodes)
    })
}
