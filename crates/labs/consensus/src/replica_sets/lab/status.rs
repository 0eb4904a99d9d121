//! The status: who can write, and whether an acknowledged write is safe.

use super::live::{World, newest_primary};
use super::product::{cluster, risks};
use crate::log_service::{LogService, all_clients, clients, could_lead, reached_by, servers, write};
use crate::replica_sets::{Kind, ReplicaSet, Role};
use crate::replies;
use netsplit_kit::quorum::{Tally, majority};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Need, NodeId, NodeSet, Observation, Progress, Request, Service,
    SideNote, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<ReplicaSet> = Service {
    progress,
    condition: |world| if lasting_primary(world).is_some() { Condition::Normal } else { Condition::Impaired },
    reliance: |kind, _| (kind == Kind::Server).then(|| t!("Every write goes through the primary.")),
    describe,
    cluster,
    risks,
    ..Service::new(needs, request, timing)
};

/// In a run without clients, the members only want a primary.
fn needs(world: &World) -> Vec<Need> {
    let kind = if all_clients(world).next().is_some() { Kind::Client } else { Kind::Server };
    world.running(kind).map(Need::of).collect()
}

fn request(world: &World, need: Need) -> Request {
    match world.node(need.user).state.and_then(ReplicaSet::as_client) {
        Some(client) => replies::request(world, Some(client), write(world, need.user).input),
        None => Request::default(),
    }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    match world.node(attempt.need.user).kind {
        Kind::Client => replies::progress(world, attempt),
        Kind::Server => Progress::served_if(lasting_primary(world).is_some()),
    }
}

/// A write can be redirected, and can pass through one secondary on its way to another.
fn timing(world: &World) -> Timing {
    let config = world.config;
    Timing {
        hops: 8,
        work: config.batch_delay,
        timeout: config.election_timeout_max() + config.client_timeout,
    }
}

/// Returns the members that `member` hears of, directly or through a chain of secondaries.
fn heard_by(world: &World, member: NodeId) -> Tally {
    let mut heard = Tally::default().with(member);
    for _ in 0..world.config.data_members() {
        for relay in heard.iter().filter(|relay| !world.config.is_arbiter(*relay)) {
            heard = heard.union(reached_by(world, relay, servers(world)));
        }
    }
    heard
}

/// Returns how many members can get a primary's writes, including itself.
fn copies(world: &World, primary: NodeId) -> u64 {
    heard_by(world, primary).iter().filter(|member| !world.config.is_arbiter(*member)).count() as u64
}

/// Returns the primary, unless it is about to lose its majority or to learn of a higher term.
fn lasting_primary(world: &World) -> Option<NodeId> {
    let primary = newest_primary(world).filter(|primary| is_responsive(world, *primary))?;
    let heard = heard_by(world, primary);
    let term = |member| world.node(member).disk.term;
    let lasts = heard.is_majority(world.config.servers) && heard.iter().all(|it| term(it) <= term(primary));
    lasts.then_some(primary)
}

/// Returns a member that has started an election to take over from a primary with a lower priority.
fn challenger(world: &World, primary: NodeId) -> Option<NodeId> {
    let outranks = |member: &NodeId| world.config.priority(*member) > world.config.priority(primary);
    world.config.members().filter(outranks).find(|member| {
        let state = world.node(*member).state.and_then(ReplicaSet::as_member);
        state.is_some_and(|it| matches!(it.role, Role::Candidate { .. })) && could_lead(world, *member)
    })
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = match (observation.state, lasting_primary(world)) {
        (Working, Some(primary)) => Description::new("", safety(world, primary)),
        (Recovering, Some(primary)) if let Some(member) = challenger(world, primary) => Description::new(
            t!("Failing over."),
            t!("{name} has a higher priority than the primary.", name = world.title(member)),
        ),
        (Recovering, Some(primary)) => Description::new(
            t!("Writes are resuming."),
            t!("Clients might need a retry to find the primary, {name}.", name = world.title(primary)),
        ),
        (Recovering, None) => {
            Description::new(t!("Failing over."), t!("A majority will elect a new primary."))
        }
        (Partial, primary) => Description::new("", stranded(world, observation, primary).unwrap_or_default()),
        (Blocked, primary) => {
            Description::new(t!("No writes."), shortage(world, primary).unwrap_or_default())
        }
        _ => Description::default(),
    };
    let sides = world.sides().into_iter().map(|side| side_note(world, side)).collect();
    Description { sides, ..description }
}

/// Says what an acknowledgement is worth.
fn safety(world: &World, primary: NodeId) -> String {
    let name = world.title(primary);
    if !world.config.acknowledges_before_commit() {
        tn!(
            world.config.copies_needed(),
            "{name} acknowledges a write once {n} member has it.",
            "{name} acknowledges a write once {n} members have it.",
            name
        )
    } else if copies(world, primary) == 1 {
        t!("{name} acknowledges writes that no secondary gets.", name)
    } else {
        t!("A failover can roll back acknowledged writes.").to_owned()
    }
}

fn stranded(world: &World, observation: &Observation, primary: Option<NodeId>) -> Option<String> {
    let primary = primary?;
    let unserved = observation.unserved();
    let is_cut_off = |client| world.network.blocks(client, primary) && world.network.blocks(primary, client);
    (!unserved.is_empty() && unserved.iter().all(is_cut_off)).then(|| {
        t!("The partition separates {unserved} from the primary.", unserved = names(world, unserved.iter()))
    })
}

fn shortage(world: &World, primary: Option<NodeId>) -> Option<String> {
    let config = world.config;
    if all_clients(world).next().is_some() && clients(world).next().is_none() {
        return Some(t!("No client is running.").to_owned());
    }
    if let Some(primary) = primary {
        let count = copies(world, primary);
        let needed = config.copies_needed();
        return (count < needed).then(|| {
            t!(
                "The write concern needs {needed} members with data. The primary finds only {count}.",
                needed,
                count
            )
        });
    }
    let with_majority = || config.members().filter(|member| could_lead(world, *member));
    if with_majority().next().is_none() {
        let needed = majority(config.servers);
        return Some(t!("No member can get the {needed} votes that a primary needs.", needed));
    }
    if with_majority().all(|member| !world.node(member).disk.has_data()) {
        return Some(t!("Only members without data can reach a majority.").to_owned());
    }
    with_majority()
        .all(|member| !config.is_electable(member))
        .then(|| t!("Only members with priority 0 can reach a majority.").to_owned())
}

fn side_note(world: &World, nodes: NodeSet) -> SideNote {
    let here =
        || world.config.members().filter(|member| nodes.contains(*member) && is_responsive(world, *member));
    let count = here().map(|member| reached_by(world, member, servers(world)).count()).max().unwrap_or(0);
    let all = world.config.servers;
    let has_majority = count >= majority(all);
    let has_copies = here().any(|member| copies(world, member) >= world.config.copies_needed());
    let has_electable = here().any(|member| world.config.is_electable(member));
    let text = match count {
        0 => t!("no working server").to_owned(),
        _ if !has_majority => t!("{count} of {all}: no majority", count, all),
        _ if !has_copies => t!("{count} of {all}: too few with data", count, all),
        _ if !has_electable => t!("{count} of {all}: all have priority 0", count, all),
        _ => t!("{count} of {all}: a majority", count, all),
    };
    SideNote { nodes, text, is_working: has_majority && has_copies && has_electable }
}
