//! The sentences that the statuses of the replicated logs have in common.

use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::{LiveContext, Margin, NodeId, NodeSet, ProtocolView, ServiceState, SideNote, Status};
use netsplit_text::{t, tn};

pub fn append(status: &mut Status, sentence: &str) {
    status.detail = sentences(&[&status.detail, sentence]);
}

pub fn timing_out<P: ProtocolView>(world: &LiveContext<P>, clients: &NodeSet) -> String {
    t!("Requests from {unserved} keep timing out.", unserved = names(world, clients.iter()))
}

/// Acknowledges the clients that are crashed or paused.
pub fn mention_stopped<P: ProtocolView>(
    status: &mut Status,
    world: &LiveContext<P>,
    is_client: fn(P::Kind) -> bool,
) {
    let stopped = world.ids().filter(|node| is_client(world.node(*node).kind) && !world.is_up(*node));
    append(status, &outages(world, stopped));
}

/// Returns the status of a service that has no running node of the `kind` that gives it work.
pub fn without_clients<P: ProtocolView<Kind: PartialEq>>(world: &LiveContext<P>, kind: P::Kind) -> Status {
    let mut status = Status::new(ServiceState::Blocked, t!("No requests."), t!("No client is running."));
    let clients = world.ids().filter(|node| world.node(*node).kind == kind);
    find_remedy(world, clients, &|after| after.running(kind).next().is_some()).add_to(&mut status);
    status
}

/// Returns the status of a service that works. `summary` describes its replicas, and `late` are the clients that
/// are still held up by an outage.
pub fn available<P: ProtocolView>(
    world: &LiveContext<P>,
    summary: String,
    late: &NodeSet,
    margin: Option<Margin>,
) -> Status {
    let mut status = Status::new(ServiceState::Working, t!("Available."), summary);
    // With message loss, some request is late every few moments, and the status would flicker.
    if world.network.config.loss > 0 {
        append(&mut status, t!("Lost messages delay some writes."));
    } else if !late.is_empty() {
        status = Status::new(ServiceState::Recovering, t!("Recovering."), status.detail);
        append(
            &mut status,
            &t!("{clients} might have to time out and retry.", clients = names(world, late.iter())),
        );
    } else if let Some(margin) = margin {
        let sentence = match margin.crashes {
            0 => t!("The next crash could block writes.").to_owned(),
            crashes => {
                tn!(
                    crashes,
                    "The service can survive {n} replica crash.",
                    "The service can survive {n} replica crashes."
                )
            }
        };
        append(&mut status, &sentence);
        status.margin = Some(margin);
    }
    status
}

/// Returns the status of a service that has two servers in a role that is meant for one.
pub fn split_brain<P: ProtocolView>(world: &LiveContext<P>, headline: &str, detail: String) -> Status {
    let mut status = Status::new(ServiceState::Partial, headline, detail);
    find_remedy(world, [], &|after| after.network.cuts.len() < world.network.cuts.len()).add_to(&mut status);
    status
}

/// Says what is left to do if the service is blocked and no repair helps.
pub fn with_last_resort(mut status: Status) -> Status {
    if status.state == ServiceState::Blocked && status.remedy.is_empty() {
        append(&mut status, t!("Change the settings or start a new run."));
    }
    status
}

/// Captions each side of a partition. The first `servers` nodes hold the replicas, and `writers` is the kind of their
/// clients. `later` is the world after any failover that is due.
pub fn side_notes<P: ProtocolView<Kind: PartialEq>>(
    [world, later]: [&LiveContext<P>; 2],
    servers: u64,
    writers: P::Kind,
    can_commit: fn(&LiveContext<P>, NodeId) -> bool,
) -> Vec<SideNote> {
    let has_writer = |server| world.running(writers).any(|client| world.are_connected(client, server));
    let note = |side: NodeSet| {
        let working = || side.iter().filter(|node| u64::from(node.0) < servers && world.is_up(*node));
        let (is_working, text) = match working().find(|server| can_commit(later, *server)) {
            None if working().next().is_none() => (false, t!("no replica running here")),
            None => (false, t!("this side can't commit")),
            Some(server) if !has_writer(server) => (false, t!("no writes arrive here")),
            Some(server) if !can_commit(world, server) => (true, t!("this side will recover")),
            Some(_) => (true, t!("this side can commit")),
        };
        SideNote::new(side, is_working, text)
    };
    world.sides().into_iter().map(note).collect()
}
