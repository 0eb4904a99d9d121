//! The split-brain lab's status: who can get the lease and make deposits, and what stops a stale leader.

use super::access::{
    World, can_get_lease, current_grant, grants_needed, is_lease_free, lacks_stonith, next_in_turn,
    reached_replicas, reaches, reaches_bank, rivals, workers,
};
use super::inputs::ask;
use super::picture::{acts_as_leader, running};
use crate::observed::{are_links_even, impaired_if};
use crate::split_brain::{Disk, Entry, SplitBrain, StorageOperation, Verdict};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::status_words::lost_replies;
use netsplit_sim::{
    Attempt, Condition, Description, Margin, Need, NodeId, NodeSet, Observation, Progress, Request, Service,
    ServiceState, SideNote, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<SplitBrain> = Service {
    progress,
    are_parts_exclusive: true,
    condition,
    describe,
    ..Service::new(needs, request, timing)
};

/// Every worker wants to make a deposit under a new lease. Workers that ask only when they are told to would keep
/// asking at the same time, so each of them gets a part of its own.
fn needs(world: &World) -> Vec<Need> {
    let is_shared = world.config.asks || takes_turns(world);
    workers(world).map(|user| Need { user, part: if is_shared { 0 } else { user.0.into() } }).collect()
}

fn request(world: &World, need: Need) -> Request {
    if world.config.asks {
        Request::default()
    } else if takes_turns(world) {
        next_in_turn(world).map_or_default(|worker| ask(worker).into())
    } else {
        ask(need.user).into()
    }
}

/// Whether the workers have to ask in turn. Behind a slow link, a worker might never finish its turn.
fn takes_turns(world: &World) -> bool {
    is_fragile(world) && world.network.rules.is_empty()
}

/// Whether one worker's turn can stop the others for good, because they couldn't power it off. The order of the turns
/// then matters.
fn is_fragile(world: &World) -> bool {
    workers(world).any(|worker| can_get_lease(world, worker) && lacks_stonith(world, worker))
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let Disk::Storage(account) = world.node(world.config.storage()).disk else { return Progress::Waiting };
    let leases = world.monitors.leases.iter();
    let mut new = leases.filter(|held| held.right.holder == attempt.need.user && held.at >= attempt.since);
    Progress::served_if(
        new.any(|held| account.entries.iter().any(|it| it.right == held.right && is_deposit(it))),
    )
}

fn is_deposit(entry: &Entry) -> bool {
    entry.verdict == Verdict::Done && matches!(entry.ask, StorageOperation::Write { .. })
}

/// A worker waits for its turn even if nothing is wrong, so there is no usual time by which it's served. Only the
/// condition shows that the system is recovering.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let timeout = if config.asks {
        config.workers * (config.lease + config.retry)
    } else {
        config.lease + config.patience + config.reboot
    };
    Timing { hops: 0, work: 0, timeout }
}

fn condition(world: &World) -> Condition {
    let config = world.config;
    let is_guarded = config.fencing || config.stonith || config.conditional;
    let is_at_risk = !is_guarded && stale_leader(world).is_some();
    impaired_if(is_at_risk || rivals(world).is_some() || absent_holder(world).is_some())
}

/// Returns the worker whose lease the others have to wait out, because it can neither use nor release it.
fn absent_holder(world: &World) -> Option<NodeId> {
    let latest = world.monitors.leases.last()?.right;
    let holder = latest.holder;
    let heirs: NodeSet =
        workers(world).filter(|node| *node != holder && can_get_lease(world, *node)).collect();
    let mut grants = reached_replicas(world, heirs.iter().next()?).filter_map(|it| current_grant(world, it));
    let grant = grants.find(|grant| (grant.holder.worker, grant.token) == (holder, latest.token))?;
    let remembers = running(world, holder).is_some_and(|worker| worker.boot == grant.holder.boot);
    let is_in_use = remembers && (can_get_lease(world, holder) || is_depositing(world, holder));
    (!is_in_use && !heirs.iter().any(|heir| is_lease_free(world, heir))).then_some(holder)
}

/// Returns a worker that still acts as the leader, although it's paused or the lease has changed hands.
fn stale_leader(world: &World) -> Option<NodeId> {
    let latest = world.monitors.leases.last()?.right.holder;
    world.ids().find(|node| acts_as_leader(world, *node) && (*node != latest || !world.is_up(*node)))
}

fn is_depositing(world: &World, worker: NodeId) -> bool {
    reaches_bank(world, worker) && running(world, worker).is_some_and(|worker| worker.job.is_some())
}

fn describe(world: &World, observation: &Observation) -> Description {
    let served = observation.served();
    // Of several workers with the same trouble, the reader is watching the leader.
    let leader = world.monitors.leases.last().map(|held| held.right.holder);
    let (mut stuck, others): (Vec<_>, Vec<_>) =
        observation.unserved().iter().partition(|it| Some(*it) == leader);
    stuck.extend(others);
    let unserved = stuck.first().copied();
    let obstacle = stuck.iter().find_map(|worker| obstacle(world, observation, *worker));
    let description = match observation.state {
        ServiceState::Working => late_write(world).or_else(|| Some(available(world, &served))),
        ServiceState::Blocked => Some(outage(world, obstacle)),
        _ if rivals(world).is_some() => rival_leases(world),
        _ if unserved.is_some() => {
            obstacle.map(|obstacle| Description::new(t!("Partly available."), obstacle))
        }
        _ => abandoned_lease(world).or_else(|| late_write(world)),
    };
    let evidence = match unserved.filter(|worker| !can_get_lease(world, *worker)) {
        Some(worker) => t!(
            "{worker} can reach {count} of the {all} replicas. A new lease needs {needed}.",
            worker = world.title(worker),
            count = reached_replicas(world, worker).count(),
            all = world.config.replicas,
            needed = grants_needed(world)
        ),
        None => String::new(),
    };
    let sides = world.sides().into_iter().filter_map(|side| side_note(world, &served, side)).collect();
    Description { evidence, sides, ..description.unwrap_or_default() }
}

fn available(world: &World, served: &NodeSet) -> Description {
    let is_fragile = is_fragile(world);
    let margin = margin(world, served).filter(|_| !is_fragile);
    let is_reduced = margin.as_ref().is_some_and(|it| (it.among.len() as u64) < world.config.replicas);
    let reason = match margin.as_ref().map(|margin| margin.crashes) {
        None if is_fragile => {
            t!("Without the power switch, a leader that crashes can't be replaced.").to_owned()
        }
        None => String::new(),
        Some(0) => t!("The lock service has no replica to spare.").to_owned(),
        Some(crashes) if is_reduced => tn!(
            crashes,
            "The lock service can survive {n} more crash.",
            "The lock service can survive {n} more crashes."
        ),
        Some(crashes) => {
            tn!(
                crashes,
                "The lock service can survive {n} crash.",
                "The lock service can survive {n} crashes."
            )
        }
    };
    Description { margin, ..Description::new(t!("Available."), reason) }
}

/// If the workers reach different replicas, it matters which one crashes.
fn margin(world: &World, served: &NodeSet) -> Option<Margin> {
    let among: NodeSet = served.iter().flat_map(|worker| reached_replicas(world, worker)).collect();
    let is_even = served.iter().all(|worker| reached_replicas(world, worker).count() == among.len());
    let crashes = among.len().checked_sub(grants_needed(world))? as u64;
    (is_even && are_links_even(world)).then_some(Margin { crashes, among })
}

/// No worker can make a deposit under a new lease. `obstacle` is what stops them.
fn outage(world: &World, obstacle: Option<String>) -> Description {
    let count = world.config.replicas_ids().filter(|node| is_responsive(world, *node)).count();
    let needed = grants_needed(world);
    let reason = if count < needed {
        tn!(
            count as u64,
            "{n} of {all} replicas is working, but a lease needs {needed}.",
            "{n} of {all} replicas are working, but a lease needs {needed}.",
            all = world.config.replicas,
            needed
        )
    } else {
        obstacle.unwrap_or_default()
    };
    let is_last_lease = workers(world).any(|node| is_depositing(world, node) && !can_get_lease(world, node));
    let headline = if is_last_lease { t!("Updates are about to stop.") } else { t!("No updates.") };
    Description::new(headline, reason)
}

/// Says what keeps a running worker from making deposits.
fn obstacle(world: &World, observation: &Observation, node: NodeId) -> Option<String> {
    let worker = world.title(node);
    if !is_responsive(world, world.config.storage()) {
        Some(t!("The storage is out of action.").to_owned())
    } else if !can_get_lease(world, node) {
        lost_replies(world, [node], world.config.replicas_ids())
            .or_else(|| Some(t!("{worker} can't reach a quorum of the replicas.", worker)))
    } else if !reaches_bank(world, node) {
        lost_replies(world, [node], [world.config.storage()])
            .or_else(|| Some(t!("{worker} can't reach the storage.", worker)))
    } else if lacks_stonith(world, node) && !observation.is_network_to_blame() {
        Some(t!("{worker} can't lead. STONITH needs the power switch, which is unavailable.", worker))
    } else {
        None
    }
}

fn rival_leases(world: &World) -> Option<Description> {
    let reason = t!("{workers} can lead at the same time.", workers = world.in_words(rivals(world)?));
    Some(Description::new(t!("Risk of split brain."), reason))
}

fn abandoned_lease(world: &World) -> Option<Description> {
    let holder = absent_holder(world)?;
    let worker = world.title(holder);
    let cause = match (world.is_up(holder), running(world, holder).is_some()) {
        (true, _) if !can_get_lease(world, holder) => t!("{worker} is cut off and can't release it.", worker),
        (false, true) => t!("{worker} is paused and can't release it.", worker),
        _ => t!("{worker} crashed without releasing it.", worker),
    };
    Some(Description::new(t!("Waiting for the lease to expire."), cause))
}

/// Says what stops a stale leader's write, if anything does.
fn late_write(world: &World) -> Option<Description> {
    let config = world.config;
    let worker = world.title(stale_leader(world)?);
    let guard = if config.fencing {
        t!("The storage rejects {worker} after seeing a newer token.", worker)
    } else if config.stonith {
        t!("STONITH will stop {worker} before its successor starts.", worker)
    } else if config.conditional {
        t!("{worker}'s write is refused if the value has changed.", worker)
    } else {
        let risk = t!("{worker}'s late write could wipe out an update.", worker);
        return Some(Description::new(t!("The stored value is at risk."), risk));
    };
    Some(Description::new(t!("Available, despite a stale leader."), guard))
}

/// A side whose workers reach a quorum and the bank, but are stuck for another reason, gets no note.
fn side_note(world: &World, served: &NodeSet, nodes: NodeSet) -> Option<SideNote> {
    let here: NodeSet = workers(world).filter(|worker| nodes.contains(*worker)).collect();
    let (is_working, text) = if here.iter().any(|worker| served.contains(worker)) {
        (true, t!("this side can get leases"))
    } else if here.iter().any(|worker| can_get_lease(world, worker) && reaches_bank(world, worker)) {
        return None;
    } else if here.iter().any(|worker| can_get_lease(world, worker)) {
        (false, t!("a quorum, but no storage"))
    } else if !here.is_empty() {
        (false, t!("no quorum on this side"))
    } else if served.iter().any(|worker| nodes.iter().any(|node| reaches(world, worker, node))) {
        // The scenes' partitions leave the bank within reach of both sides.
        (true, t!("still reachable"))
    } else {
        (false, t!("reaches no workers"))
    };
    Some(SideNote::new(nodes, is_working, text))
}
