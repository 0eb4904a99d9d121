//! What the statuses of the three databases have in common: a client needs every server, and none is replicated.

use netsplit_kit::forecast::eventually;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::remedy::Remedy;
use netsplit_kit::script::set;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Health, LinkKind, LiveContext, Micros, NodeId, NodeSet, ProtocolView, Setting, SideNote, Status, World,
    network_param,
};
use netsplit_text::{t, tn};

/// A loss of 100%, in the setting's unit.
const TOTAL_LOSS: u64 = 10_000;
/// The most characters that leave room in a status for the headline and the remedy.
const EXPLANATION_MAX: usize = 96;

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

/// Names up to three nodes, and counts more than that.
fn names<P: ProtocolView>(world: &LiveContext<P>, nodes: &NodeSet) -> String {
    match nodes.len() {
        ..=3 => world.in_words(nodes.iter()),
        count => tn!(count as u64, "{n} node", "{n} nodes"),
    }
}

/// Says which nodes are down, stalled or paused. The text is empty if none is.
pub fn outages<P: ProtocolView>(world: &LiveContext<P>) -> String {
    let those = |is_wanted: &dyn Fn(Health, bool) -> bool| {
        let is_wanted =
            |node: &NodeId| is_wanted(world.nodes[node.index()].health, world.is_disk_stalled(*node));
        let found: NodeSet = world.ids().filter(is_wanted).collect();
        (!found.is_empty()).then(|| (found.len() as u64, names(world, &found)))
    };
    let sentences = [
        those(&|health, _| health == Health::Crashed)
            .map(|(count, nodes)| tn!(count, "{nodes} is down.", "{nodes} are down.", nodes)),
        those(&|health, is_stalled| health == Health::Paused && !is_stalled)
            .map(|(count, nodes)| tn!(count, "{nodes} is paused.", "{nodes} are paused.", nodes)),
        those(&|_, is_stalled| is_stalled).map(|(_, nodes)| t!("Disk writes are stalled on {nodes}.", nodes)),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

pub fn are_separated<P: ProtocolView>(world: &LiveContext<P>, a: NodeId, b: NodeId) -> bool {
    world.network.blocks(a, b) || world.network.blocks(b, a)
}

/// Says how the network keeps running clients from the `servers`. The text is empty if it doesn't.
pub fn network_fault<P: ProtocolView>(
    world: &LiveContext<P>,
    outlook: &Outlook,
    servers: &[NodeId],
) -> String {
    let clients: NodeSet = outlook
        .unserved
        .iter()
        .filter(|client| servers.iter().any(|it| are_separated(world, *client, *it)))
        .collect();
    let missing: NodeSet = servers
        .iter()
        .copied()
        .filter(|server| clients.iter().all(|it| are_separated(world, it, *server)))
        .collect();
    let (count, nodes) = (clients.len() as u64, names(world, &clients));
    match () {
        () if count == 0 && world.network.config.loss == TOTAL_LOSS && P::LINK_KIND == LinkKind::Datagram => {
            t!("The network loses every message.").to_owned()
        }
        () if count == 0 => String::new(),
        () if missing.is_empty() => t!("The servers are separated.").to_owned(),
        () => tn!(
            count,
            "{nodes} is cut off from {servers}.",
            "{nodes} are cut off from {servers}.",
            nodes,
            servers = names(world, &missing)
        ),
    }
}

/// Names every fault, and then their `consequence` if there is room for it.
pub fn explanation<P: ProtocolView>(
    world: &LiveContext<P>,
    network_fault: &str,
    consequence: &str,
) -> String {
    let faults = format!("{} {network_fault}", outages(world));
    let has_room = faults.chars().chain(consequence.chars()).count() <= EXPLANATION_MAX;
    format!("{} {}", faults.trim(), if has_room { consequence } else { "" }).trim().to_owned()
}

/// Starts a status for an outlook in which not all is well.
pub fn impaired<P: ProtocolView>(
    world: &LiveContext<P>,
    outlook: &Outlook,
    blocked: &str,
    why: &str,
) -> Status {
    if !outlook.served.is_empty() {
        let headline = match outlook.served.len() {
            1 => t!("Only {client} can commit.", client = names(world, &outlook.served)),
            _ => t!("Partly available.").to_owned(),
        };
        Status::new(Partial, headline, why)
    } else if outlook.unserved.is_empty() {
        Status::new(Blocked, t!("No client is running."), "")
    } else {
        Status::new(Blocked, blocked, why)
    }
}

/// Mentions the faults that do no harm, and then the lab's own `remark`.
pub fn available<P: ProtocolView>(world: &LiveContext<P>, remark: &str) -> Status {
    let partition =
        if world.network.cuts.is_empty() { "" } else { t!("The partition blocks no transaction.") };
    Status::new(Working, t!("Available."), explanation(world, partition, remark))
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
        let mut status = Status::new(Partial, t!("Slow."), explanation(world, "", why));
        change(network_param::loss.percent(0), t!("Set the loss to 0%.")).add_to(&mut status);
        return Some(status);
    }
    let is_late = |began| Some(began) <= world.last_change_at && world.now > began + usual;
    let is_any_late = world.ids().any(|node| world.is_up(node) && open_since(node).is_some_and(is_late));
    is_any_late
        .then(|| recovering(world, t!("Transactions that were held up are retried until they finish.")))
}

pub fn recovering<P: ProtocolView>(world: &LiveContext<P>, why: &str) -> Status {
    Status::new(Recovering, t!("Recovering."), format!("{} {why}", outages(world)).trim())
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
