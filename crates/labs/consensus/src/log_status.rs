//! The service of a replicated log, which Raft, Multi-Paxos and Zab share: every client wants to write.

use crate::log_service::{
    LogService, all_clients, clients, could_lead, leader, newest_leader, reached_by, servers, write,
};
use crate::replies;
use netsplit_kit::quorum::{Tally, majority};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, LiveContext, Margin, Micros, Need, NodeId, NodeSet, Observation,
    Progress, Repair, Request, Service, SideNote, Sim, Timing,
};
use netsplit_text::{t, tn};

/// A write is overdue after this many message delays, which is also when its speech bubble turns red.
const OVERDUE_DELAYS: u64 = 8;

/// What each protocol adds to the service.
pub trait LogStatus: LogService {
    fn election_timeout(config: &Self::Config) -> Micros;
    /// Says how far the servers have got in replacing the leader.
    fn describe_failover(world: &LiveContext<Self>) -> Description;
    /// Describes a situation that only this protocol has.
    fn describe_own_case(world: &LiveContext<Self>, observation: &Observation) -> Option<Description>;
    /// Whether a write needs a majority of the members, no more and no less.
    fn needs_simple_majority(_world: &LiveContext<Self>) -> bool {
        true
    }
    /// Whether any connected majority of the members can elect a leader.
    fn can_any_majority_elect(_world: &LiveContext<Self>) -> bool {
        true
    }
    /// Whether a rival keeps deposing the leader.
    fn has_duel(_world: &LiveContext<Self>) -> bool {
        false
    }
    /// Returns the followers that `leader` can reach, but will never bring up to date.
    fn stuck_followers(_world: &LiveContext<Self>, _leader: NodeId) -> Tally {
        Tally::default()
    }
    /// See [`Service::repairs`].
    fn repairs(_world: &LiveContext<Self>) -> Vec<Repair> {
        Vec::new()
    }
    /// See [`Service::cluster`].
    fn cluster(_world: &LiveContext<Self>) -> String {
        String::new()
    }
}

pub const fn service<P: LogStatus>() -> Service<P> {
    Service {
        progress,
        condition,
        repairs: P::repairs,
        describe,
        cluster: P::cluster,
        ..Service::new(needs, request, timing)
    }
}

/// In a run without clients, the servers only want a leader.
fn needs<P: LogStatus>(world: &LiveContext<P>) -> Vec<Need> {
    if all_clients(world).next().is_some() {
        return clients(world).map(Need::of).collect();
    }
    P::members(world).iter().filter(|member| world.is_up(*member)).map(Need::of).collect()
}

fn request<P: LogStatus>(world: &LiveContext<P>, need: Need) -> Request {
    if servers(world).contains(need.user) {
        return Request::default();
    }
    replies::request(world, world.node(need.user).state.and_then(P::as_client), write(world, need.user).input)
}

fn progress<P: LogStatus>(world: &LiveContext<P>, attempt: &Attempt) -> Progress {
    if servers(world).contains(attempt.need.user) {
        return Progress::served_if(leader(world).is_some());
    }
    replies::progress(world, attempt)
}

fn timing<P: LogStatus>(world: &LiveContext<P>) -> Timing {
    let timeout = P::election_timeout(world.config) + P::workload(world.config).patience;
    Timing { hops: OVERDUE_DELAYS, work: 0, timeout }
}

fn condition<P: LogStatus>(world: &LiveContext<P>) -> Condition {
    if leader(world).is_none() || P::has_duel(world) { Condition::Impaired } else { Condition::Normal }
}

/// Returns the members that can reach a majority.
pub fn electable<P: LogService>(world: &LiveContext<P>) -> Tally {
    P::members(world).iter().filter(|member| could_lead(world, *member)).fold(Tally::default(), Tally::with)
}

/// Returns a server that still regards itself as the leader, although it can't reach a majority.
pub fn stale_leader<P: LogService>(world: &LiveContext<P>) -> Option<NodeId> {
    let is_stale = |server: &NodeId| !world.is_disk_stalled(*server) && !could_lead(world, *server);
    newest_leader(world, servers(world).iter().filter(is_stale))
}

/// Whether there is a majority, and none of its servers regards itself as the leader.
fn awaits_election<P: LogService>(world: &LiveContext<P>) -> bool {
    let majority = electable(world);
    majority.count() > 0 && newest_leader(world, majority.iter()).is_none()
}

fn describe<P: LogStatus>(world: &LiveContext<P>, observation: &Observation) -> Description {
    let description = P::describe_own_case(world, observation).unwrap_or_else(|| {
        match (observation.state, leader(world)) {
            (Working, Some(leader)) => available(world, leader),
            (Recovering, Some(leader)) => Description::new(t!("Writes are resuming."), lead(world, leader)),
            (Recovering, None) if electable(world).count() > 0 => P::describe_failover(world),
            (Partial, None) if awaits_election(world) && !observation.unmet.is_empty() => Description::new(
                t!("The majority has no leader yet."),
                t!(
                    "Once it has one, only {served} can write.",
                    served = names(world, observation.served().iter())
                ),
            ),
            (Partial, _) => Description::new("", stranded_clients(world, observation).unwrap_or_default()),
            // In a run without clients, the servers are the users, and no request is missing.
            (Blocked, _) if all_clients(world).next().is_none() => {
                Description::new(t!("Unavailable."), shortage(world))
            }
            (Blocked, _) => Description::new("", shortage(world)),
            _ => Description::default(),
        }
    });
    Description {
        evidence: evidence(world, observation),
        sides: world.sides().into_iter().map(|side| side_note(world, observation, side)).collect(),
        ..description
    }
}

fn lead<P: LogStatus>(world: &LiveContext<P>, leader: NodeId) -> String {
    let members = P::members(world);
    let stuck = P::stuck_followers(world, leader);
    let count = reached_by(world, leader, members).count();
    let all = members.count();
    let leader = world.title(leader);
    if stuck.count() == 0 && world.network.cuts.iter().any(|cut| cut.one_way) {
        return t!("{leader} leads and is in touch with {count} of {all} servers.", leader, count, all);
    }
    if stuck.count() == 0 {
        return t!("{leader} leads and can reach {count} of {all} servers.", leader, count, all);
    }
    tn!(
        stuck.count(),
        "{nodes} lost its log and can't catch up under {leader}.",
        "{nodes} lost their logs and can't catch up under {leader}.",
        nodes = names(world, stuck.iter()),
        leader
    )
}

/// Returns the members that count towards a commit as long as the leader stays the same.
fn useful_members<P: LogStatus>(world: &LiveContext<P>) -> Tally {
    P::members(world).except(leader(world).map_or_default(|leader| P::stuck_followers(world, leader)))
}

/// Returns the leader, if it has a majority only with followers that are stuck.
fn stuck_leader<P: LogStatus>(world: &LiveContext<P>) -> Option<NodeId> {
    leader(world).filter(|leader| {
        let group = reached_by(world, *leader, servers(world)).except(P::stuck_followers(world, *leader));
        !P::is_majority(world, *leader, group)
    })
}

fn available<P: LogStatus>(world: &LiveContext<P>, leader: NodeId) -> Description {
    let Some(margin) = margin(world, leader) else { return Description::new("", lead(world, leader)) };
    let count = margin.among.len() as u64;
    let all = P::members(world).count();
    let reason = match (margin.crashes, count == all) {
        (0, true) => t!("It can't survive a crash.").to_owned(),
        (0, false) => t!("With {count} of {all} servers, it can't survive another crash.", count, all),
        (crashes, true) => tn!(crashes, "It can survive {n} crash.", "It can survive {n} crashes."),
        (crashes, false) => tn!(
            crashes,
            "With {count} of {all} servers, it can survive {n} more crash.",
            "With {count} of {all} servers, it can survive {n} more crashes.",
            count,
            all
        ),
    };
    Description { margin: Some(margin), ..Description::new("", reason) }
}

/// With a partial partition or unusual timing, it matters which server crashes.
fn margin<P: LogStatus>(world: &LiveContext<P>, leader: NodeId) -> Option<Margin> {
    let network = world.network;
    let members = P::members(world);
    let group = reached_by(world, leader, members);
    let holds = P::needs_simple_majority(world)
        && P::can_any_majority_elect(world)
        && useful_members(world) == members
        && group.iter().chain(clients(world)).all(|node| reached_by(world, node, members) == group)
        && network.cuts.iter().all(|cut| !cut.one_way)
        && network.config.loss == 0
        && network.rules.is_empty()
        && P::setting_warnings(world.config, &network.config).is_empty()
        && world.future().broken_assumptions().is_empty();
    let crashes = group.count().checked_sub(majority(members.count()))?;
    holds.then(|| Margin { crashes, among: group.iter().collect() })
}

fn stranded_clients<P: LogStatus>(world: &LiveContext<P>, observation: &Observation) -> Option<String> {
    let clients = Some(observation.unserved()).filter(|clients| !clients.is_empty())?;
    let unserved = names(world, clients.iter());
    match stale_leader(world) {
        Some(stale) if clients.iter().all(|client| world.are_connected(client, stale)) => Some(t!(
            "{unserved} can't write: {stale} is a stale leader with no majority.",
            unserved,
            stale = world.title(stale)
        )),
        _ if clients.iter().all(|client| is_cut_off(world, client)) => {
            Some(t!("The partition separates {unserved} from the majority.", unserved))
        }
        _ => None,
    }
}

fn shortage<P: LogStatus>(world: &LiveContext<P>) -> String {
    let members = P::members(world);
    let all = members.count();
    let needed = majority(all);
    let count = members.iter().filter(|member| is_responsive(world, *member)).count() as u64;
    if count == 0 && servers(world).iter().any(|server| is_responsive(world, server)) {
        t!("No voting member is working.").to_owned()
    } else if count == 0 {
        t!("No server is working.").to_owned()
    } else if count < needed && servers(world).except(members).iter().any(|it| is_responsive(world, it)) {
        tn!(
            count,
            "Only {n} of the {all} voting members is working, and a majority needs {needed}.",
            "Only {n} of the {all} voting members are working, and a majority needs {needed}.",
            all,
            needed
        )
    } else if count < needed {
        tn!(
            count,
            "Only {n} of the {all} servers is working, and a majority needs {needed}.",
            "Only {n} of the {all} servers are working, and a majority needs {needed}.",
            all,
            needed
        )
    } else if members.iter().all(|member| reached_by(world, member, members).count() < needed) {
        // A further cut can divide a side that looks like a majority.
        if matches!(&world.network.cuts[..], [cut] if !cut.one_way) {
            t!("No side of the partition has the {needed} working servers a majority needs.", needed)
        } else {
            t!("No server can both send to and hear from a majority.").to_owned()
        }
    } else if let Some(leader) = stuck_leader(world) {
        lead(world, leader)
    } else if needs(world).is_empty() {
        t!("No client is running.").to_owned()
    } else if needs(world).iter().all(|need| is_cut_off(world, need.user)) {
        t!("No running client can reach the side that has a majority.").to_owned()
    } else if P::has_duel(world) {
        t!("A server that can't hear the leader keeps deposing it.").to_owned()
    } else {
        String::new()
    }
}

/// Whether there is a majority, and no message gets from `client` to any of its servers, or back.
fn is_cut_off<P: LogStatus>(world: &LiveContext<P>, client: NodeId) -> bool {
    let majority = electable(world);
    let is_separated = |server| world.network.blocks(client, server) && world.network.blocks(server, client);
    majority.count() > 0 && majority.iter().all(is_separated)
}

fn side_note<P: LogStatus>(world: &LiveContext<P>, observation: &Observation, nodes: NodeSet) -> SideNote {
    let members = P::members(world);
    let here = || members.iter().filter(|member| nodes.contains(*member) && is_responsive(world, *member));
    let useful = useful_members(world);
    let count = here().map(|member| reached_by(world, member, useful).count()).max().unwrap_or(0);
    let all = members.count();
    let is_working = here().any(|member| could_lead(world, member)) && stuck_leader(world).is_none();
    let has_leader = leader(world).is_some_and(|leader| nodes.contains(leader));
    let text = match count {
        0 => t!("no working server").to_owned(),
        _ if is_working && awaits_election(world) && observation.state != Blocked => {
            t!("{count} of {all}: a majority, no leader", count, all)
        }
        _ if is_working && has_leader && observation.state != Blocked => {
            t!("{count} of {all}: a majority, can commit", count, all)
        }
        _ if is_working => t!("{count} of {all}: a majority", count, all),
        _ if P::needs_simple_majority(world) => t!("{count} of {all}: can't commit", count, all),
        _ => t!("{count} of {all}: no majority", count, all),
    };
    SideNote { nodes, text, is_working }
}

fn evidence<P: LogStatus>(world: &LiveContext<P>, observation: &Observation) -> String {
    let node = observation.unmet.first().map(|need| need.user).or_else(|| leader(world));
    let does_count_explain = P::needs_simple_majority(world)
        && !observation.is_network_to_blame()
        && useful_members(world) == P::members(world)
        && !P::has_duel(world);
    let Some(node) = node.filter(|_| does_count_explain) else { return String::new() };
    let members = P::members(world);
    t!(
        "{node} can reach {count} of the {all} servers. It takes {needed} to commit a write.",
        node = world.title(node),
        count = reached_by(world, node, members).count(),
        all = members.count(),
        needed = majority(members.count())
    )
}
