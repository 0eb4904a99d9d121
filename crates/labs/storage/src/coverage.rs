//! The status of a service that can fail in parts, such as keys or shards, and differently for each client.

use netsplit_kit::forecast::{eventually, later};
use netsplit_kit::reach::loses_everything;
use netsplit_kit::remedy::{after, find_remedy};
use netsplit_kit::script::set;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::{
    LiveContext, Micros, NodeId, NodeSet, ProtocolView, ServiceState, SideNote, Status, World, network_param,
};
use netsplit_text::{t, tn};

/// A request is overdue after this many message delays.
const OVERDUE_DELAYS: u64 = 8;

/// How many parts of the service each running client can use.
pub struct Coverage {
    pub all: usize,
    pub clients: Vec<(NodeId, usize)>,
}

impl Coverage {
    pub fn those(&self, is_wanted: impl Fn(usize) -> bool) -> NodeSet {
        self.clients.iter().filter(|(_, count)| is_wanted(*count)).map(|(client, _)| *client).collect()
    }

    fn served(&self) -> NodeSet {
        self.those(|count| count > 0)
    }

    pub fn unserved(&self) -> NodeSet {
        self.those(|count| count < self.all)
    }

    /// Returns the client that can use the fewest parts, unless every client can use them all.
    pub fn worst(&self) -> Option<(NodeId, usize)> {
        self.clients.iter().copied().filter(|(_, count)| *count < self.all).min_by_key(|(_, count)| *count)
    }

    /// Returns a partial or blocked status, with the smallest repair that helps a client.
    pub fn impaired<P: ProtocolView>(
        &self,
        world: &LiveContext<P>,
        detail: &str,
        coverage_of: fn(&LiveContext<P>) -> Coverage,
    ) -> Status {
        let served = self.served();
        let unserved = self.unserved();
        let remedy = find_remedy(world, world.ids(), &|repaired| {
            let mut then = coverage_of(repaired);
            then.clients.retain(|(client, _)| self.clients.is_empty() || world.is_up(*client));
            then.served().len() > served.len() || then.unserved().len() < unserved.len()
        });
        let advice =
            if remedy.inputs.is_empty() { t!("This can't be fixed. Start a new run.") } else { &remedy.text };
        let (state, headline) = if served.is_empty() {
            (ServiceState::Blocked, t!("Unavailable."))
        } else {
            (ServiceState::Partial, t!("Partly available."))
        };
        let status = Status::new(state, headline, sentences(&[detail, advice]));
        Status { unserved, remedy: remedy.inputs, ..status }
    }

    /// Captions each side with what its worst-served client can use. A side without a client gets `unused`.
    pub fn side_notes(
        &self,
        sides: Vec<NodeSet>,
        describe: &dyn Fn(NodeId, usize) -> String,
        unused: &dyn Fn(&NodeSet) -> &'static str,
    ) -> Vec<SideNote> {
        let note = |side: NodeSet| {
            let clients = self.clients.iter().copied().filter(|(client, _)| side.contains(*client));
            if let Some((client, count)) = clients.min_by_key(|(_, count)| *count) {
                SideNote::new(side, 2 * count >= self.all, describe(client, count))
            } else {
                let text = unused(&side);
                SideNote::new(side, false, text)
            }
        };
        sides.into_iter().map(note).collect()
    }
}

/// Runs a copy of the world until `is_settled`, or for `horizon` µs. Retries overcome random loss sooner or later,
/// so the copy has none.
pub fn settled<P: ProtocolView>(
    world: &LiveContext<P>,
    horizon: Micros,
    is_settled: fn(&LiveContext<P>) -> bool,
) -> World<P> {
    let is_lossy = world.network.config.loss > 0 && !loses_everything(world.network);
    let mut future = after(world, is_lossy.then(|| set(network_param::loss.percent(0))).as_slice());
    eventually(&mut future, horizon, |future| is_settled(&future.live_context()));
    future
}

/// Names the faults that are in place. The text is empty if there are none.
pub fn faults<P: ProtocolView>(world: &LiveContext<P>) -> String {
    let network = match (world.network.cuts.is_empty(), world.network.config.loss) {
        (true, 0) => "",
        (true, _) => t!("Messages are being lost."),
        (false, _) => t!("The network is split."),
    };
    sentences(&[&outages(world, world.ids()), network])
}

/// Returns a recovering status if a request from before the latest fault or repair is, or will be, overdue.
pub fn catching_up<P: ProtocolView>(
    world: &LiveContext<P>,
    waiting_since: fn(&LiveContext<P>, NodeId) -> Option<Micros>,
) -> Option<Status> {
    let deadline = |since| since + OVERDUE_DELAYS * world.network.config.delay_max;
    // Looking ahead keeps the status from turning green and then relapsing.
    let is_overdue = |node: NodeId, since| {
        Some(since) <= world.last_change_at
            && (world.now > deadline(since) || {
                let future = later(world, deadline(since) - world.now);
                waiting_since(&future.live_context(), node) == Some(since)
            })
    };
    let late: Vec<NodeId> = world
        .ids()
        .filter(|node| {
            world.is_up(*node) && waiting_since(world, *node).is_some_and(|since| is_overdue(*node, since))
        })
        .collect();
    let count = late.len() as u64;
    let clients = names(world, late);
    let waiting = tn!(
        count,
        "{clients} is still waiting for an earlier request.",
        "{clients} are still waiting for earlier requests.",
        clients
    );
    (count > 0).then(|| {
        Status::new(ServiceState::Recovering, t!("Recovering."), sentences(&[&faults(world), &waiting]))
    })
}
