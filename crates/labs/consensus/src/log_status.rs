//! The status of a replicated log. After crashes and clean partitions, counting shows who is served. Anything less
//! regular takes a forecast.

use crate::log_service::{LogService, all_clients, clients, newest_leader, reached_by, waiting_time, write};
use netsplit_kit::forecast::{eventually, served_clients};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::quorum::{Tally, majority};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Cut, LiveContext, MS, Margin, Micros, Network, NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

/// A client tries servers at random, so it can take many timeouts to find one that serves it.
pub const TIMEOUTS_PER_FORECAST: u64 = 40;
/// A request is overdue after this many message delays, which is also when its speech bubble turns red.
const OVERDUE_DELAYS: u64 = 8;

/// The facts and words that a [`Cluster`] needs. A write must need a majority of the members.
pub trait LogStatus: LogService {
    fn election_timeout(config: &Self::Config) -> Micros;
    /// Whether even a well-connected majority might fail to serve its clients.
    fn needs_forecast(world: &LiveContext<Self>) -> bool;
    /// Says that `leader` can reach `count` of `all` members.
    fn describe_leader(world: &LiveContext<Self>, leader: NodeId, count: u64, all: u64) -> String;
    /// Says what clients notice when some links are slower than the others.
    fn describe_slow_links(_config: &Self::Config) -> &'static str {
        t!("Some links have unusual delays.")
    }
    /// Says how far the servers in `majority` have got in replacing the leader.
    fn failover(world: &LiveContext<Self>, majority: Tally) -> Status;
}

pub struct Cluster<'a, P: LogStatus> {
    world: &'a LiveContext<'a, P>,
    pub members: Tally,
    /// The members that can reach a majority.
    pub electable: Tally,
    /// The leader, if it can reach a majority and isn't about to learn of a higher number.
    pub leader: Option<NodeId>,
}

impl<'a, P: LogStatus> Cluster<'a, P> {
    pub fn of(world: &'a LiveContext<'a, P>) -> Self {
        let members = P::members(world);
        let is_electable = |server: &NodeId| {
            !world.is_disk_stalled(*server)
                && reached_by(world, *server, members).is_majority(members.count())
        };
        let electable = members.iter().filter(is_electable).fold(Tally::default(), Tally::with);
        let promised = |server| P::promised(world.node(server).disk);
        let leader = newest_leader(world, electable.iter()).filter(|leader| {
            reached_by(world, *leader, members).iter().all(|peer| promised(peer) <= promised(*leader))
        });
        Cluster { world, members, electable, leader }
    }

    pub fn status(&self) -> Status {
        let world = self.world;
        let outlook = self.outlook();
        let mut status = match (outlook.state(), self.leader) {
            (Blocked, _) => Status::new(Blocked, t!("Unavailable."), self.obstacle()),
            (_, None) => P::failover(world, self.electable),
            (Working, Some(leader)) => self.available(leader),
            (_, Some(leader)) => self.partial(leader, &outlook),
        };
        if matches!(status.state, Blocked | Recovering)
            && world.network.cuts.is_empty()
            && clients(world).next().is_some()
            && let Some(absence) = self.absence()
        {
            status.detail = format!("{} {absence}", status.detail);
        }
        let mut status = match status.state {
            Blocked | Partial => {
                outlook.complete(status, world, world.ids(), &|after| Cluster::of(after).outlook())
            }
            _ => Status { unserved: outlook.unserved, ..status },
        };
        status.evidence = self.evidence(&status.unserved);
        status.sides = world.sides().into_iter().map(|side| self.side_note(side)).collect();
        status
    }

    /// Returns a server that still regards itself as the leader, although it can't reach a majority.
    pub fn stale_leader(&self) -> Option<NodeId> {
        newest_leader(self.world, self.members.except(self.electable).iter())
    }

    fn reach(&self, node: NodeId) -> u64 {
        reached_by(self.world, node, self.members).count()
    }

    fn has_hope(&self, client: NodeId) -> bool {
        reached_by(self.world, client, self.electable).count() > 0
    }

    fn has_clean_cuts(&self) -> bool {
        let covers_all =
            |cut: &Cut| cut.sides.iter().map(NodeSet::len).sum::<usize>() == self.world.nodes.len();
        self.world.network.cuts.iter().all(|cut| !cut.one_way && covers_all(cut))
    }

    fn has_usual_links(&self) -> bool {
        self.world.network.config.loss == 0 && self.world.network.rules.is_empty()
    }

    fn is_regular(&self) -> bool {
        self.has_clean_cuts()
            && self.has_usual_links()
            && !P::needs_forecast(self.world)
            && P::setting_warnings(self.world.config, &self.world.network.config).is_empty()
    }

    fn outlook(&self) -> Outlook {
        let world = self.world;
        if all_clients(world).next().is_none() {
            return Outlook::new(self.electable.iter(), |_| true);
        }
        if self.is_regular() {
            return Outlook::new(clients(world), |client| self.has_hope(client));
        }
        let hopeful = clients(world).filter(|client| self.has_hope(*client));
        let requests: Vec<_> = hopeful.map(|client| write(world, client).input).collect();
        let retry = P::workload(world.config).patience.max(world.network.config.delay_max);
        let horizon = 2 * P::election_timeout(world.config) + TIMEOUTS_PER_FORECAST * retry;
        let served = served_clients(&mut world.future(), &requests, horizon);
        Outlook::new(clients(world), |client| served.contains(client))
    }

    /// Whether a client's request is overdue, or goes to a server that can't complete it.
    fn is_held_up(&self, client: NodeId) -> bool {
        let world = self.world;
        let asked = world.node(client).state.and_then(|node| node.as_client()?.asked);
        let is_astray =
            asked.is_some_and(|server| !reached_by(world, client, self.electable).contains(server));
        match waiting_time(world, client) {
            // On lossy or slow links, some request is late every few moments, and the status would flicker.
            Some(waited) => is_astray || self.has_usual_links() && self.will_be_late(client, waited),
            None => is_astray && P::workload(world.config).rate > 0,
        }
    }

    /// A request that is older than the latest fault or repair might have been lost, which only a forecast shows.
    fn will_be_late(&self, client: NodeId, waited: Micros) -> bool {
        let usual = usual_wait(self.world.network);
        let Some(time_left) = usual.checked_sub(waited) else { return true };
        let sent = self.world.now - waited;
        self.world.last_change_at >= Some(sent)
            && !eventually(&mut self.world.future(), time_left, |future| {
                let later = future.live_context();
                waiting_time(&later, client) != Some(later.now - sent)
            })
    }

    fn available(&self, leader: NodeId) -> Status {
        let world = self.world;
        let count = self.reach(leader);
        let all = self.members.count();
        let lead = P::describe_leader(world, leader, count, all);
        if let Some(client) = clients(world).find(|client| self.is_held_up(*client)) {
            let delay = t!("{client} is still waiting for a reply.", client = world.title(client));
            return Status::new(Recovering, t!("A request is delayed."), sentences(&[&lead, &delay]));
        }
        let working = |rest: &str| Status::new(Working, t!("Available."), sentences(&[&lead, rest]));
        let crashes = count - majority(all);
        match self.absence().as_deref().or_else(|| self.network_trouble()) {
            Some(remark) => working(remark),
            None if crashes > 0 && !self.is_regular() => working(""),
            None => Status {
                margin: Some(Margin { crashes, among: self.electable.iter().collect() }),
                ..working(&crash_tolerance(crashes))
            },
        }
    }

    /// Mentions the clients and spare servers that are down, which no count of members shows.
    fn absence(&self) -> Option<String> {
        let world = self.world;
        let down =
            outages(world, world.ids().filter(|node| !world.is_up(*node) && !self.members.contains(*node)));
        if down.is_empty() {
            clients(world).next().is_none().then(|| t!("No client is running.").to_owned())
        } else {
            Some(down)
        }
    }

    fn network_trouble(&self) -> Option<&'static str> {
        let network = self.world.network;
        if !self.has_clean_cuts() || !network.cuts.is_empty() && self.electable == self.members {
            Some(t!("Writes succeed despite the cut links."))
        } else if network.config.loss > 0 {
            Some(t!("Lost messages delay some writes."))
        } else {
            (!network.rules.is_empty()).then(|| P::describe_slow_links(self.world.config))
        }
    }

    fn partial(&self, leader: NodeId, outlook: &Outlook) -> Status {
        let world = self.world;
        let served = names(self.world, outlook.served.iter());
        let unserved = names(self.world, outlook.unserved.iter());
        let reaches = |server| outlook.unserved.iter().any(|client| world.are_connected(client, server));
        let obstacle = match self.stale_leader().filter(|stale| reaches(*stale)) {
            Some(stale) => t!(
                "{unserved} can't write: {stale} is a stale leader with no majority.",
                unserved,
                stale = world.title(stale)
            ),
            None if reaches(leader) => t!("Requests from {unserved} keep timing out.", unserved),
            None => {
                t!("{unserved} can't reach the leader, {leader}.", unserved, leader = world.title(leader))
            }
        };
        let service = if outlook.served.iter().any(|client| self.is_held_up(client)) {
            t!("{served} will get through.", served)
        } else {
            t!("{served} can write.", served)
        };
        Status::new(Partial, t!("Partly available."), format!("{service} {obstacle}"))
    }

    fn obstacle(&self) -> String {
        let world = self.world;
        let all = self.members.count();
        let working = self.members.iter().filter(|node| is_responsive(world, *node));
        let count = working.count() as u64;
        let needed = majority(all);
        let is_cut_off = |client| {
            !self.has_hope(client) || self.leader.is_some_and(|leader| !world.are_connected(client, leader))
        };
        if count == 0 {
            t!("No server is working.").to_owned()
        } else if count < needed {
            too_few_servers(count, all)
        } else if self.electable.count() == 0 {
            let shortage = t!("No side has the {needed} servers that a majority needs.", needed);
            sentences(&[&outages(world, self.members.iter()), &shortage])
        } else if clients(world).next().is_none() {
            t!("No client is running.").to_owned()
        } else if clients(world).all(is_cut_off) {
            t!("A majority of servers is connected, but no client can reach the leader.").to_owned()
        } else {
            t!("A majority of servers is up, but no leader manages to commit anything.").to_owned()
        }
    }

    fn side_note(&self, nodes: NodeSet) -> SideNote {
        let members = nodes.iter().filter(|node| self.members.contains(*node));
        let count = members.map(|node| self.reach(node)).max().unwrap_or(0);
        let all = self.members.count();
        let is_working = count >= majority(all);
        let text = match count {
            0 => t!("no running server").to_owned(),
            _ if is_working => t!("{count} of {all}: a majority", count, all),
            _ => t!("{count} of {all}: no majority", count, all),
        };
        SideNote { nodes, text, is_working, has_count: count > 0 }
    }

    fn evidence(&self, unserved: &NodeSet) -> String {
        let Some(node) = unserved.iter().next().or(self.leader) else { return String::new() };
        describe_reach(&self.world.title(node), self.reach(node), self.members.count())
    }
}

/// Returns the time after which a request is overdue, in µs.
pub fn usual_wait(network: &Network) -> Micros {
    (OVERDUE_DELAYS * network.config.delay_max).max(100 * MS)
}

pub fn crash_tolerance(crashes: u64) -> String {
    if crashes == 0 {
        t!("If one of them crashes, writes stop.").to_owned()
    } else {
        tn!(crashes, "They can survive {n} crash.", "They can survive {n} crashes.")
    }
}

pub fn too_few_servers(count: u64, all: u64) -> String {
    tn!(
        count,
        "Only {n} of the {all} servers is working, and a majority needs {needed}.",
        "Only {n} of the {all} servers are working, and a majority needs {needed}.",
        all,
        needed = majority(all)
    )
}

pub fn describe_reach(node: &str, count: u64, all: u64) -> String {
    t!(
        "{node} can reach {count} of the {all} servers. It takes {needed} to commit a write.",
        node,
        count,
        all,
        needed = majority(all)
    )
}
