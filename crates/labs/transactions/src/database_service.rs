//! What the labs on the three databases have in common: a client needs every server, and none is replicated.

use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::loses_everything;
use netsplit_kit::remedy::Remedy;
use netsplit_kit::script::set;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    LinkKind, LiveContext, Micros, NodeId, NodeSet, PictureContext, ProtocolView, Setting, SideNote, Status,
    network_param,
};
use netsplit_text::{t, tn};

/// The most characters that leave room in a status for the headline and the remedy.
const EXPLANATION_MAX: usize = 78;

/// Picks one of `clients`, so that they take turns.
pub fn in_turn<P: ProtocolView>(world: &LiveContext<P>, clients: &NodeSet) -> Option<NodeId> {
    clients.iter().nth((world.commands_given as usize).checked_rem(clients.len())?)
}

pub fn are_separated<P: ProtocolView>(world: &PictureContext<P>, a: NodeId, b: NodeId) -> bool {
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
    let count = clients.len() as u64;
    let nodes = names(world, clients.iter());
    if count == 0 && loses_everything(world.network) && P::LINK_KIND == LinkKind::Datagram {
        t!("The network loses every message.").to_owned()
    } else if count == 0 {
        String::new()
    } else if missing.is_empty() {
        t!("The servers are separated.").to_owned()
    } else if missing.len() == servers.len() {
        tn!(count, "{nodes} is cut off.", "{nodes} are cut off.", nodes)
    } else {
        tn!(
            count,
            "{nodes} is cut off from {servers}.",
            "{nodes} are cut off from {servers}.",
            nodes,
            servers = names(world, missing.iter())
        )
    }
}

/// Names every fault, and then their `consequence` if there is room for it.
pub fn explanation<P: ProtocolView>(
    world: &LiveContext<P>,
    network_fault: &str,
    consequence: &str,
) -> String {
    let outages = outages(world, world.ids());
    let faults = sentences(&[&outages, network_fault]);
    // Two kinds of fault also take two remedies.
    let has_room = (outages.is_empty() || network_fault.is_empty())
        && faults.chars().chain(consequence.chars()).count() <= EXPLANATION_MAX;
    if has_room || faults.is_empty() { sentences(&[&faults, consequence]) } else { faults }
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
            1 => t!("Only {client} can commit.", client = names(world, outlook.served.iter())),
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
        if world.network.cuts.is_empty() { "" } else { t!("The partition doesn't block commits.") };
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
    Status::new(Recovering, t!("Recovering."), sentences(&[&outages(world, world.ids()), why]))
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
        let text = if is_working {
            t!("can commit")
        } else if has_any(&outlook.unserved) {
            lack(&side)
        } else {
            t!("reaches no clients")
        };
        SideNote::new(side, is_working, text)
    };
    world.sides().into_iter().map(note).collect()
}
