//! The status: which servers form the chain, and whether writes get through it and reads are answered.

use super::live::World;
use super::servers::{
    broken_link, can_commit, current_members, has_lease, has_master, joining, leaving, members, needs_lease,
    servers, stale_tail, tail_without_lease,
};
use crate::chain::{ChainReplication, Config, Kind, master, param};
use crate::log_clients::{ReplicatedLog, read, write};
use crate::log_status::{available, side_notes};
use crate::observed::{impaired_if, is_in_reach, needs_of, no_requests};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::script::{restart, set};
use netsplit_kit::status_words::names;
use netsplit_sim::{
    Attempt, Condition, Description, Health, Margin, Need, NodeId, Observation, Progress, Repair, Request,
    Service, ServiceState, Timing, sentences,
};
use netsplit_text::t;

pub const SERVICE: Service<ChainReplication> = Service {
    progress,
    are_parts_exclusive: true,
    condition,
    repairs,
    reliance,
    describe,
    is_replicated: |kind| kind == Kind::Master,
    ..Service::new(needs, request, timing)
};

fn reliance(kind: Kind, config: &Config) -> Option<&'static str> {
    (kind == Kind::Server && config.tail_answers).then(|| t!("Every write travels the whole chain."))
}

const WRITE: u32 = 0;
/// Every client writes sooner or later, and can't read while it waits for a write.
const WRITE_AND_READ: u32 = 1;
/// A client that is tried in its own copy of the world has its own multiple of this added to its parts.
const PARTS: u32 = 2;

impl ReplicatedLog for ChainReplication {
    fn is_waiting(&self) -> bool {
        matches!(self, ChainReplication::Client(client) if client.requests.outstanding().is_some())
    }
}

/// A client that sends random requests also reads sooner or later.
fn needs(world: &World) -> Vec<Need> {
    let parts: &[u32] = if world.config.rate == 0 { &[WRITE, WRITE_AND_READ] } else { &[WRITE_AND_READ] };
    let mut needs = needs_of(world.running(Kind::Client), parts);
    // Simultaneous writes can overtake each other, so without this rule, the forecast itself would leave one stuck.
    if !world.config.in_order {
        for need in &mut needs {
            need.part += PARTS * u32::from(need.user.0);
        }
    }
    needs
}

fn includes_read(need: Need) -> bool {
    need.part % PARTS == WRITE_AND_READ
}

fn request(world: &World, need: Need) -> Request {
    let mut request = Request::from(write(world, need.user).input);
    request.inputs.extend(includes_read(need).then(|| read(need.user)));
    request
}

/// Clients never give up, so every request that has ended has succeeded.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    let has_ended = |kind| world.outcomes_in(attempt, Some(kind)).next().is_some();
    Progress::served_if(has_ended("write") && (!includes_read(attempt.need) || has_ended("read")))
}

/// A write and a read can queue behind two other writes. Updates that overtake each other have to be resent, which
/// takes up to two heartbeats.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let processing = config.query_time + config.update_time + config.servers * config.apply_time;
    Timing {
        hops: 3 * (config.servers + 1) + 2,
        work: 2 * config.heartbeat + 2 * config.clients * processing,
        timeout: config.patience.max(config.client_timeout),
    }
}

fn condition(world: &World) -> Condition {
    let is_changing = !leaving(world).is_empty() || joining(world).is_some();
    impaired_if(is_changing || tail_without_lease(world).is_some() || stale_tail(world).is_some())
}

/// If the run began without a master, that node has never been started, so it has no crash to undo.
fn repairs(world: &World) -> Vec<Repair> {
    let master = master(world.config);
    if world.nodes[master.index()].health != Health::Crashed {
        return Vec::new();
    }
    let rule = if world.config.master {
        String::new()
    } else {
        t!("Turn “{setting}” on.", setting = t!("A master reconfigures the chain"))
    };
    let text = sentences(&[&rule, &t!("Restart {nodes}.", nodes = world.title(master))]);
    vec![Repair { text, inputs: vec![set(param::master.on()), restart(master)] }]
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = match observation.state {
        _ if world.running(Kind::Client).next().is_none() => Some(no_requests()),
        ServiceState::Working => serving(world),
        ServiceState::Recovering => {
            reconfiguration(world).map(|it| Description::new(t!("Repairing the chain."), it))
        }
        ServiceState::Blocked => {
            let reason = chain_fault(world).or_else(|| lease_fault(world).filter(|_| are_all_reading(world)));
            Some(Description::new(t!("Requests are stuck."), reason.unwrap_or_default()))
        }
        _ if observation.unmet.is_empty() => two_tails(world),
        _ => without_reads(world, observation),
    };
    let served = observation.served();
    let sides = side_notes(world, world.config.servers, Kind::Client, &served, can_commit, can_recover);
    Description { evidence: evidence(world), sides, ..description.unwrap_or_default() }
}

fn can_recover(world: &World, server: NodeId) -> bool {
    has_master(world, server) && current_members(world).contains(server)
}

/// Whether every client is waiting for the tail to answer a read, or soon will be.
fn are_all_reading(world: &World) -> bool {
    let Some(&tail) = lasting_members(world).last() else { return false };
    world.running(Kind::Client).all(|client| {
        let is_reading = world.latest_operation(client).is_some_and(|it| it.value.is_none());
        is_in_reach(world, client, tail) && (is_reading || world.config.rate > 0)
    })
}

/// Describes a chain that takes writes, but whose tail is cut off from the master.
fn without_reads(world: &World, observation: &Observation) -> Option<Description> {
    let reason = lease_fault(world)?;
    let served = observation.served();
    let stuck: Vec<NodeId> = observation.unserved().iter().filter(|it| !served.contains(*it)).collect();
    Some(if !stuck.is_empty() {
        let clients = names(world, stuck);
        Description::new(
            "",
            t!("{clients} can't write, and the tail can't renew its lease for reads.", clients),
        )
    } else if has_lease(world, *lasting_members(world).last()?) {
        Description::new(t!("Reads are about to stop."), reason)
    } else {
        Description::new(t!("Only writes work."), reason)
    })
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

/// Describes the change to the chain that is under way.
fn reconfiguration(world: &World) -> Option<String> {
    let leaving = leaving(world);
    if !leaving.is_empty() {
        let servers = names(world, leaving.iter());
        return Some(t!("The master will remove {servers}, whose heartbeats are missing.", servers));
    }
    // A restarted member keeps its history if no other server has all the data.
    let discards = |server: &NodeId| world.config.anew && !current_members(world).contains(*server);
    if let Some(server) = joining(world).filter(discards).map(|server| world.title(server)) {
        return Some(t!("To rejoin, {server} discards its old history and copies the chain's.", server));
    }
    let tail = world.title(tail_without_lease(world)?);
    Some(t!("{tail} can't answer reads until it gets a lease.", tail))
}

/// Returns the chain that remains once the master has repaired it.
fn lasting_members(world: &World) -> Vec<NodeId> {
    let leaving = leaving(world);
    members(world).into_iter().filter(|node| !leaving.contains(*node)).collect()
}

fn chain_fault(world: &World) -> Option<String> {
    let chain = lasting_members(world);
    if chain.iter().all(|node| is_responsive(world, *node)) {
        let (from, to) = broken_link(world, &chain)?;
        let from = world.title(from);
        let to = world.title(to);
        return Some(t!("The chain is broken: {from} can't reach {to}.", from, to));
    }
    let is_data_out = current_members(world).iter().all(|node| !is_responsive(world, node));
    if is_data_out && servers(world).any(|node| has_master(world, node)) {
        return Some(t!("No working server is sure to have every update.").to_owned());
    }
    let is_master_out = world.config.master && !is_responsive(world, master(world.config));
    is_master_out.then(|| t!("Without the master, the chain can't be repaired.").to_owned())
}

fn lease_fault(world: &World) -> Option<String> {
    let tail = *lasting_members(world).last()?;
    (needs_lease(world) && is_responsive(world, tail) && !has_master(world, tail))
        .then(|| t!("The tail needs the master to renew its lease.").to_owned())
}

fn two_tails(world: &World) -> Option<Description> {
    let old = world.title(stale_tail(world)?);
    let tail = world.title(*members(world).last()?);
    let reason = t!("{tail} has replaced {old}, which still answers reads with stale data.", tail, old);
    Some(Description::new(t!("Two tails."), reason))
}

fn serving(world: &World) -> Option<Description> {
    let chain = members(world);
    let crashes = (chain.len() as u64).checked_sub(1)?;
    if !world.config.master {
        return Some(Description::new(t!("Available."), t!("No master is in charge.")));
    }
    if let [head] = chain[..] {
        let head = world.title(head);
        let reason = t!("{head} is both head and tail, so new writes have only one copy.", head);
        return Some(Description::new(t!("Available."), reason));
    }
    let is_watched = chain.iter().all(|node| has_master(world, *node));
    is_watched.then(|| available(world, Some(Margin { crashes, among: chain.into() }), world.config.servers))
}
