//! What the statuses of the three databases have in common: a client needs every server, and none is replicated.

use netsplit_kit::forecast::eventually;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::remedy::Remedy;
use netsplit_kit::script::set;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Health, LiveContext, Micros, NodeId, NodeSet, ProtocolView, Setting, SideNote, Status, World,
    network_param,
};
use netsplit_text::{t, tn};

/// A loss of 100%, in the setting's unit.
const TOTAL_LOSS: u64 = 10_000;

/// Whether two nodes that both write to their disks can exchange messages.
pub fn can_talk<P: ProtocolView>(world: &LiveContext<P>, a: NodeId, b: NodeId) -> bool {
    world.are_connected(a, b)
        && !world.is_disk_stalled(a)
        && !world.is_disk_stalled(b)
        && world.network.config.loss < TOTAL_LOSS
}

/// Returns a copy of the world that has run for another `time` µs.
pub fn later<P: ProtocolView>(world: &LiveContext<P>, time: Micros) -> World<P> {
    let mut future = world.future();
    eventually(&mut future, time, |_| false);
    future
}

/// Picks one of `clients`, so that they take turns.
pub fn in_turn<P: ProtocolView>(world: &LiveContext<P>, clients: &NodeSet) -> Option<NodeId> {
    clients.iter().nth((world.commands_given as usize).checked_rem(clients.len())?)
}

/// Names up to three nodes. Only clients come in greater numbers.
pub fn names<P: ProtocolView>(world: &LiveContext<P>, nodes: &NodeSet) -> String {
    match nodes.len() {
        ..=3 => world.in_words(nodes.iter()),
        count => tn!(count as u64, "{n} client", "{n} clients"),
    }
}

/// Says which of `nodes` are down or, failing that, stalled or paused.
pub fn outage<P: ProtocolView>(world: &LiveContext<P>, nodes: &[NodeId]) -> Option<String> {
    let those = |is_wanted: &dyn Fn(NodeId) -> bool| {
        let found: NodeSet = nodes.iter().copied().filter(|node| is_wanted(*node)).collect();
        (!found.is_empty()).then(|| (found.len() as u64, names(world, &found)))
    };
    if let Some((count, nodes)) = those(&|node| world.nodes[node.index()].health == Health::Crashed) {
        return Some(tn!(count, "{nodes} is down.", "{nodes} are down.", nodes));
    }
    if let Some((_, nodes)) = those(&|node| world.is_disk_stalled(node)) {
        return Some(t!("{nodes} can't write to disk.", nodes));
    }
    let (count, nodes) = those(&|node| !world.is_up(node))?;
    Some(tn!(count, "{nodes} is paused.", "{nodes} are paused.", nodes))
}

/// Says what keeps the first of `clients`, and any others like it, from some of the `servers`.
pub fn obstacle<P: ProtocolView>(world: &LiveContext<P>, clients: &NodeSet, servers: &[NodeId]) -> String {
    let missing = |client| -> NodeSet {
        servers.iter().copied().filter(|server| !world.are_connected(client, *server)).collect()
    };
    let partition = || {
        let servers = clients.iter().map(missing).find(|servers| !servers.is_empty())?;
        let clients = names(world, &clients.iter().filter(|client| missing(*client) == servers).collect());
        Some(match servers.len() {
            1 => t!("{clients} can't reach {server}.", clients, server = names(world, &servers)),
            count => t!("{clients} can't reach {count} of the servers.", clients, count),
        })
    };
    outage(world, servers)
        .or_else(partition)
        .or_else(|| outage(world, &clients.iter().collect::<Vec<_>>()))
        .unwrap_or_else(|| t!("The network loses every message.").to_owned())
}

/// Starts a status for an outlook in which not all is well.
pub fn impaired<P: ProtocolView>(
    world: &LiveContext<P>,
    outlook: &Outlook,
    blocked: &str,
    why: &str,
) -> Status {
    if !outlook.served.is_empty() {
        Status::new(Partial, t!("Only {clients} can commit.", clients = names(world, &outlook.served)), why)
    } else if outlook.unserved.is_empty() {
        Status::new(Blocked, t!("No client is running."), "")
    } else {
        Status::new(Blocked, blocked, why)
    }
}

/// Mentions the faults that do no harm, and then the lab's own `remark`.
pub fn available<P: ProtocolView>(world: &LiveContext<P>, remark: &str) -> Status {
    let partition =
        || (!world.network.cuts.is_empty()).then(|| t!("The partition blocks no transaction.").to_owned());
    let fault = outage(world, &world.ids().collect::<Vec<_>>()).or_else(partition).unwrap_or_default();
    Status::new(Working, t!("Available."), format!("{fault} {remark}").trim())
}

/// Reports message loss, or else the transactions that began before the latest fault or repair and have taken more
/// than the `usual` time in µs.
pub fn delayed<P: ProtocolView>(
    world: &LiveContext<P>,
    usual: Micros,
    open_since: &dyn Fn(NodeId) -> Option<Micros>,
) -> Option<Status> {
    if world.network.config.loss > 0 {
        let why = t!("Lost messages are sent again after a timeout, so transactions take longer.");
        let mut status = Status { state: Partial, headline: t!("Slow.").to_owned(), ..available(world, why) };
        change(network_param::loss.percent(0), t!("Set the loss to 0%.")).add_to(&mut status);
        return Some(status);
    }
    let is_late = |began| Some(began) <= world.last_change_at && world.now > began + usual;
    let is_any_late = world.ids().any(|node| world.is_up(node) && open_since(node).is_some_and(is_late));
    is_any_late
        .then(|| recovering(world, t!("Transactions that were held up are retried until they finish.")))
}

pub fn recovering<P: ProtocolView>(world: &LiveContext<P>, why: &str) -> Status {
    Status { state: Recovering, headline: t!("Recovering.").to_owned(), ..available(world, why) }
}

pub fn change(setting: Setting, instruction: &str) -> Remedy {
    Remedy { text: instruction.to_owned(), inputs: vec![set(setting)] }
}

/// Captions the sides of a partition. `lack` describes a side on which no client is served.
pub fn side_notes<P: ProtocolView>(
    world: &LiveContext<P>,
    outlook: &Outlook,
    lack: &dyn Fn(&NodeSet) -> &'static str,
) -> Vec<SideNote> {
    let note = |side: NodeSet| {
        let has_any = |clients: &NodeSet| clients.iter().any(|client| side.contains(client));
        let is_working = has_any(&outlook.served);
        let text = match () {
            () if is_working => t!("can commit"),
            () if has_any(&outlook.unserved) => lack(&side),
            () => t!("no running client"),
        };
        SideNote::new(side, is_working, text)
    };
    world.sides().into_iter().map(note).collect()
}
