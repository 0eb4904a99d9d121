//! The status: which servers form the chain, and whether writes get through it and reads are answered.

use super::live::{World, request_time_max};
use crate::chain::{ChainReplication, Kind, Server, master, param};
use crate::log_clients::{read, waiting_time, write};
use crate::log_forecast::{Access, completing, settled};
use crate::log_status::{
    append, available, mention_stopped, side_notes, split_brain, timing_out, with_last_resort,
    without_clients,
};
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::{names, outages};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering};
use netsplit_sim::{Margin, NodeId, NodeSet, Status};
use netsplit_text::t;

/// A client asks the master for the way, so it needs few attempts unless messages are lost.
const TIMEOUTS_PER_FORECAST: u64 = 5;
const TIMEOUTS_WITH_LOSS: u64 = 40;

pub fn status(world: &World) -> Status {
    let forecast = Forecast::of(world);
    let sides =
        side_notes([world, &forecast.future.live_context()], world.config.servers, Kind::Client, can_commit);
    if world.running(Kind::Client).next().is_none() {
        return Status { sides, ..without_clients(world, Kind::Client) };
    }
    let unserved: NodeSet =
        world.running(Kind::Client).filter(|client| !forecast.readers.contains(*client)).collect();
    let mut status = forecast.describe(world, &unserved);
    mention_stopped(&mut status, world, |kind| kind == Kind::Client);
    if !unserved.is_empty() {
        let repairable =
            world.config.master.then_some(master(world.config)).into_iter().chain(servers(world));
        find_remedy(world, repairable, &|after| Forecast::of(after).service() > forecast.service())
            .add_to(&mut status);
    }
    with_last_resort(Status { evidence: evidence(world), unserved, sides, ..status })
}

fn evidence(world: &World) -> String {
    let chain = members(world);
    if world.config.master && !chain.iter().any(|node| has_master(world, *node)) {
        return t!(
            "No server in the chain is in touch with the master, which grants leases and repairs the chain."
        )
        .to_owned();
    }
    t!("A write has to pass through every server in the chain: {servers}.", servers = world.in_words(chain))
}

fn servers(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.config.servers as usize).map(NodeId::from)
}

fn server<'a>(world: &World<'a>, node: NodeId) -> Option<&'a Server> {
    match world.node(node).state {
        Some(ChainReplication::Server(server)) => Some(server),
        _ => None,
    }
}

fn has_master(world: &World, node: NodeId) -> bool {
    world.config.master && world.are_connected(node, master(world.config)) && !world.is_disk_stalled(node)
}

/// Returns the servers that a write passes through, according to their own links.
fn path_from(world: &World, head: NodeId) -> Vec<NodeId> {
    let path = std::iter::successors(Some(head), |node| server(world, *node)?.successor.node);
    path.take(world.config.servers as usize).collect()
}

/// Returns the chain from head to tail. The master's configuration only counts if some server can learn of it.
pub fn members(world: &World) -> Vec<NodeId> {
    let heads = world
        .running(Kind::Server)
        .filter_map(|node| Some((node, server(world, node).filter(|it| it.is_head())?.link)));
    match heads.max_by_key(|(_, link)| *link) {
        Some((head, _)) if !servers(world).any(|node| has_master(world, node)) => path_from(world, head),
        _ => world.node(master(world.config)).disk.chain.members.iter().map(|member| member.node).collect(),
    }
}

fn broken_link(world: &World, chain: &[NodeId]) -> Option<(NodeId, NodeId)> {
    chain.windows(2).map(|pair| (pair[0], pair[1])).find(|(from, to)| world.network.blocks(*from, *to))
}

/// Whether a server is the head of an unbroken chain.
fn can_commit(world: &World, head: NodeId) -> bool {
    let path = path_from(world, head);
    server(world, head).is_some_and(Server::is_head)
        && path.iter().all(|node| world.is_up(*node))
        && broken_link(world, &path).is_none()
}

/// What is going to happen if nothing is repaired.
struct Forecast {
    writers: NodeSet,
    /// The writers that can also read.
    readers: NodeSet,
    chain: Vec<NodeId>,
    future: netsplit_sim::World<ChainReplication>,
}

impl Forecast {
    fn of(world: &World) -> Self {
        let config = world.config;
        let mut future = settled(world, param::rate.per_second(0), 2 * config.patience);
        let timeouts = if world.network.config.loss > 0 { TIMEOUTS_WITH_LOSS } else { TIMEOUTS_PER_FORECAST };
        let horizon = timeouts * config.client_timeout.max(config.patience).max(request_time_max(world));
        let writes: Vec<_> = world.running(Kind::Client).map(|client| write(world, client).input).collect();
        let writers = completing(&mut future, Access::Write, &writes, horizon);
        let reads: Vec<_> = writers.iter().map(read).collect();
        let readers = completing(&mut future, Access::Read, &reads, horizon);
        let chain = members(&future.live_context());
        Forecast { writers, readers, chain, future }
    }

    fn service(&self) -> usize {
        self.writers.len() + self.readers.len()
    }

    fn describe(&self, world: &World, unserved: &NodeSet) -> Status {
        let obstacle = || self.chain_fault(world).unwrap_or_else(|| self.client_fault(world, unserved));
        if self.writers.is_empty() {
            Status::new(Blocked, t!("Requests are stuck."), obstacle())
        } else if self.readers.is_empty() {
            Status::new(Partial, t!("Partly available."), obstacle())
        } else if let Some(change) = self.reconfiguration(world) {
            let mut status = Status::new(Recovering, t!("Repairing the chain."), change);
            if !unserved.is_empty() {
                append(
                    &mut status,
                    &t!("{clients} will stay cut off.", clients = names(world, unserved.iter())),
                );
            }
            status
        } else if unserved.is_empty() {
            serving(world)
        } else {
            let served = t!("{clients} can read and write.", clients = names(world, self.readers.iter()));
            Status::new(
                Partial,
                t!("Partly available."),
                format!("{served} {}", self.client_fault(world, unserved)),
            )
        }
    }

    /// Describes the change to the chain that is under way.
    fn reconfiguration(&self, world: &World) -> Option<String> {
        let chain = members(world);
        let leaving: NodeSet = chain
            .iter()
            .copied()
            .filter(|node| !self.chain.contains(node) && !has_master(world, *node))
            .collect();
        if !leaving.is_empty() {
            let servers = names(world, leaving.iter());
            return Some(if world.config.master {
                t!("The master will remove {servers}, whose heartbeats are missing.", servers)
            } else {
                t!("After a timeout, writes will carry on without {servers}.", servers)
            });
        }
        let admitted = &world.node(master(world.config)).disk.chain.members;
        let is_in_place = |node| {
            admitted.iter().any(|member| member.node == node && member.current)
                && server(world, node).is_some_and(|it| it.current)
        };
        let joining = servers(world).find(|node| has_master(world, *node) && !is_in_place(*node))?;
        let server = world.title(joining);
        Some(if world.config.anew {
            t!("To rejoin, {server} discards its old history and copies the chain's.", server)
        } else {
            t!("{server} is rejoining as the tail, but first has to catch up on every update.", server)
        })
    }

    fn chain_fault(&self, world: &World) -> Option<String> {
        let stopped: NodeSet = self.chain.iter().copied().filter(|node| !world.is_up(*node)).collect();
        Some(if world.running(Kind::Server).next().is_none() {
            t!("No server is working.").to_owned()
        } else if !stopped.is_empty() {
            let reason = if servers(world).any(|node| has_master(world, node)) {
                t!("Any other server might be missing updates.")
            } else {
                t!("Without the master, the chain can't be repaired.")
            };
            format!("{} {reason}", outages(world, stopped.iter()))
        } else {
            let (from, to) = broken_link(world, &self.chain)?;
            t!(
                "The chain is broken: {from} can't reach {to}.",
                from = world.title(from),
                to = world.title(to)
            )
        })
    }

    fn client_fault(&self, world: &World, unserved: &NodeSet) -> String {
        let is_out_of_reach =
            |node: &&NodeId| unserved.iter().all(|client| !world.are_connected(client, **node));
        let head = self.chain.first();
        let tail = self.chain.last();
        let clients = names(world, unserved.iter());
        let needs_lease = world.config.leased && world.config.master;
        if needs_lease && self.chain.iter().all(|node| is_out_of_reach(&node)) {
            t!("{clients} can't reach the chain to read or write.", clients)
        } else if let Some(head) = head.filter(is_out_of_reach) {
            t!("{clients} can't reach the head, {server}.", clients, server = world.title(*head))
        } else if let Some(tail) = tail.filter(is_out_of_reach) {
            t!("{clients} can't reach the tail, {server}.", clients, server = world.title(*tail))
        } else if needs_lease && tail.is_some_and(|tail| !has_master(world, *tail)) {
            t!("The tail needs a lease to answer reads, and can't renew it without the master.").to_owned()
        } else if unserved.iter().all(|client| !has_master(world, client)) {
            t!("{clients} can't ask the master where to send a retry.", clients)
        } else {
            timing_out(world, unserved)
        }
    }
}

/// Whether a fault has left the tail without a lease.
fn awaits_lease(world: &World, tail: NodeId) -> bool {
    world.config.leased
        && world.config.master
        && world.last_change_at.is_some()
        && server(world, tail).is_some_and(|it| world.true_time(tail, it.lease_end) <= world.now)
}

fn serving(world: &World) -> Status {
    let chain = members(world);
    let name = |end: Option<&NodeId>| end.map(|node| world.title(*node)).unwrap_or_default();
    let head = name(chain.first());
    let tail = name(chain.last());
    let all = world.config.servers;
    let is_rival = |node: &NodeId| !chain.contains(node) && server(world, *node).is_some_and(Server::is_tail);
    if let Some(old) =
        world.running(Kind::Server).find(is_rival).filter(|_| !(world.config.leased && world.config.master))
    {
        let detail = t!(
            "{tail} has replaced {old}, which still answers reads with stale data.",
            tail,
            old = world.title(old)
        );
        // Only the master can bring the old tail back into the chain.
        let headline = t!("Two tails.");
        return if world.config.master {
            split_brain(world, headline, detail)
        } else {
            Status::new(Partial, headline, detail)
        };
    }
    if chain.last().is_some_and(|tail| awaits_lease(world, *tail)) {
        let detail = t!("{tail} is the tail, but can't answer reads until it gets a lease.", tail);
        return Status::new(Recovering, t!("Repairing the chain."), detail);
    }
    let mut summary = if chain.len() == 1 {
        t!("{head} is both head and tail, so new writes have only one copy.", head)
    } else {
        t!(
            "{count} of {all} servers form the chain, from {head} to {tail}.",
            count = chain.len(),
            all,
            head,
            tail
        )
    };
    let unwatched: NodeSet = chain.iter().copied().filter(|node| !has_master(world, *node)).collect();
    if !unwatched.is_empty() {
        let remark = if world.config.master && world.is_up(master(world.config)) {
            t!("The master has lost touch with {servers}.", servers = names(world, unwatched.iter()))
        } else {
            t!("No master is in charge.").to_owned()
        };
        summary = format!("{summary} {remark}");
    }
    let is_late = |client: &NodeId| waiting_time(world, *client) > Some(request_time_max(world));
    let crashes = (chain.len() as u64).saturating_sub(1);
    let margin = (unwatched.is_empty() && world.network.cuts.is_empty())
        .then(|| Margin { crashes, among: chain.into_iter().collect() });
    available(world, summary, &world.running(Kind::Client).filter(is_late).collect(), margin)
}
