//! PBFT's status: which replicas are faulty, and whether the others make a quorum.

use super::group::{Group, has_fault, is_honest, replicas_where, spoils_votes};
use super::live::{World, client, clients};
use crate::pbft::Pbft;
use crate::pbft::byzantine::SLOW;
use crate::replies;
use netsplit_kit::reach::is_responsive;
use netsplit_kit::script::run_command;
use netsplit_kit::status_words::{names, outages};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Unknown, Working};
use netsplit_sim::{
    Condition, Description, Margin, Micros, Need, NodeId, NodeSet, Observation, Request, Service, SideNote,
    Sim, Timing, sentences,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Pbft> = Service {
    progress: replies::progress,
    condition,
    restart_first: |world| replicas_where(world, |it| is_honest(world, it)).iter().collect(),
    describe,
    ..Service::new(needs, request, timing)
};

/// A request takes five message delays, and is overdue after this many.
const OVERDUE_DELAYS: u64 = 8;
/// On a slow network, the view-change timeout has to keep doubling for about this many message delays (§4.5.2).
const DOUBLING_DELAYS: u64 = 12;

fn needs(world: &World) -> Vec<Need> {
    clients(world).map(Need::of).collect()
}

/// Even a Byzantine client reads honestly.
fn request(world: &World, need: Need) -> Request {
    replies::request(world, client(world, need.user), run_command(need.user, "read", &[("key", "x")]))
}

fn timing(world: &World) -> Timing {
    let has_quorum = Group::largest(world).has_quorum(world);
    let doubling = if has_quorum { DOUBLING_DELAYS * world.slowest_delay() } else { 0 };
    let timeout = world.config.client_timeout + view_timeout(world).max(doubling);
    Timing { hops: OVERDUE_DELAYS, work: 0, timeout }
}

/// A request that is nearly complete doesn't notice that the primary has failed, but the next one will.
fn condition(world: &World) -> Condition {
    let group = Group::largest(world);
    // One replica that times out alone leaves the rest without a quorum, and luck decides when that happens.
    let is_quorum_at_risk = is_network_poor(world) && group.voters.count() == world.config.quorum();
    if is_quorum_at_risk || has_slow_successor(world, group) {
        Condition::Unpredictable
    } else if group.has_lost_primary(world)
        || group.is_changing_view(world)
        || slow_primary(world).is_some()
        || is_every_request_late(world)
    {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

fn is_network_poor(world: &World) -> bool {
    world.network.config.loss > 0 || world.slowest_delay() > world.config.view_timeout
}

/// Whether a replica that stalls is about to become primary. The timing of its first request decides whether it
/// stays in office.
fn has_slow_successor(world: &World, group: Group) -> bool {
    let successor = world.config.primary(u64::from(group.primary(world).0) + 1);
    group.has_lost_primary(world)
        && group.has_quorum(world)
        && group.members.contains(successor)
        && has_fault(world, successor, &SLOW)
}

/// Whether preparing and committing alone outlast the timeouts, so that no primary stays in office. With many
/// replicas, a forecast runs out of events before it sees the next view change.
fn is_every_request_late(world: &World) -> bool {
    2 * world.network.config.delay_min > world.config.view_timeout.max(world.config.client_timeout)
}

/// Returns the longest view-change timeout of a working replica, which doubles with every view that fails.
fn view_timeout(world: &World) -> Micros {
    let working = replicas_where(world, |it| is_responsive(world, it)).iter();
    working.map(|it| world.node(it).disk.patience(world.config)).fold(world.config.view_timeout, Micros::max)
}

/// Returns the primary if it delays requests without being replaced.
fn slow_primary(world: &World) -> Option<NodeId> {
    let group = Group::largest(world);
    let primary = group.primary(world);
    (group.members.contains(primary) && has_fault(world, primary, &SLOW)).then_some(primary)
}

fn describe(world: &World, observation: &Observation) -> Description {
    let group = Group::largest(world);
    let description = match (observation.state, slow_primary(world)) {
        (Working, _) => available(world, group),
        (Recovering, _) => recovering(world, group),
        (Partial, Some(primary)) if observation.unmet.is_empty() => {
            let primary = world.title(primary);
            let reason =
                t!("The primary, {primary}, is Byzantine and is slowing every request down.", primary);
            Description::new(t!("Available, but slow."), reason)
        }
        (Unknown, _) if !is_network_poor(world) && has_slow_successor(world, group) => {
            recovering(world, group)
        }
        (Unknown, _) => {
            let reason = t!("A quorum needs every remaining replica, and the network is unreliable.");
            Description::new(t!("Requests might get stuck."), reason)
        }
        (Blocked | Partial, _)
            if let Some(reason) = stranded_clients(world, group, &observation.unserved()) =>
        {
            Description::new("", reason)
        }
        (Blocked, _) => Description::new("", obstacle(world, group)),
        _ => Description::default(),
    };
    Description {
        evidence: evidence(world, group, &observation.unserved()),
        sides: world.sides().into_iter().map(|side| side_note(world, side)).collect(),
        ..description
    }
}

/// Names each faulty node once, so a crashed liar is merely down.
fn faults(world: &World) -> String {
    let liars = replicas_where(world, |it| is_responsive(world, it) && !is_honest(world, it));
    let down = outages(world, world.ids());
    if liars.count() == 0 {
        return down;
    }
    let nodes = names(world, liars.iter());
    sentences(&[&down, &tn!(liars.count(), "{nodes} is Byzantine.", "{nodes} are Byzantine.", nodes)])
}

fn available(world: &World, group: Group) -> Description {
    let needed = world.config.quorum();
    let count = group.honest.count();
    if count < needed && group.has_quorum(world) {
        let luck = t!("The quorum relies on Byzantine replicas that happen to be cooperating.");
        return Description::new(t!("Available, but not guaranteed."), luck);
    }
    // A liar that votes correctly might carry the service through one crash more than PBFT guarantees.
    let crashes =
        count.checked_sub(needed).filter(|_| group.voters == group.honest && is_sure_to_progress(world));
    let reserve = match crashes {
        None => t!("{count} honest replicas can reach each other; a quorum is {needed}.", count, needed),
        Some(0) => t!("A quorum needs all {count} remaining replicas, with none to spare.", count),
        Some(crashes) if count < world.config.replicas() => tn!(
            crashes,
            "It can survive {n} more replica that crashes or lies.",
            "It can survive {n} more replicas that crash or lie."
        ),
        Some(crashes) => tn!(
            crashes,
            "It can survive {n} replica that crashes or lies.",
            "It can survive {n} replicas that crash or lie."
        ),
    };
    Description {
        margin: crashes.map(|crashes| Margin { crashes, among: group.honest.iter().collect() }),
        ..Description::new("", reserve)
    }
}

/// Whether the paper's argument for liveness (§4.5.2) applies to any quorum of honest replicas.
fn is_sure_to_progress(world: &World) -> bool {
    let config = world.config;
    let network = world.network;
    let rules =
        [config.commit_phase, config.quorums, config.new_primary, config.proofs, config.one_pre_prepare];
    !rules.contains(&false)
        && network.cuts.is_empty()
        && network.rules.is_empty()
        && network.config.loss == 0
        && network.config.delay_max < config.view_timeout
        && world.future().broken_assumptions().is_empty()
}

fn recovering(world: &World, group: Group) -> Description {
    if view_timeout(world) > world.config.view_timeout {
        let reason = t!("That might take a while: each failed view has doubled the timeout.");
        Description::new("", reason)
    } else if group.has_lost_primary(world) && group.has_quorum(world) {
        Description::new(t!("A new primary is needed."), t!("A quorum will complete a view change."))
    } else if group.is_changing_view(world) {
        Description::new(
            t!("A view change is under way."),
            t!("A quorum is connected, so service will resume."),
        )
    } else if group.has_quorum(world) {
        // The general sentence would blame a liar that has been there all along.
        Description::new("", t!("A quorum is connected, so service will resume."))
    } else {
        Description::default()
    }
}

/// Whether no side would have a quorum even without faulty replicas, and the whole network would in spite of them.
fn is_partition_alone_to_blame(world: &World) -> bool {
    let needed = world.config.quorum();
    let side = |replica| replicas_where(world, |it| !world.network.blocks(it, replica)).count();
    replicas_where(world, |it| side(it) >= needed).count() == 0 && voter_count(world) >= needed
}

/// Returns how many replicas would cast matching votes if there were no partition.
fn voter_count(world: &World) -> u64 {
    replicas_where(world, |it| is_responsive(world, it) && !spoils_votes(world, it)).count()
}

fn stranded_clients(world: &World, group: Group, unserved: &NodeSet) -> Option<String> {
    let is_cut_off = |client| group.members.iter().all(|replica| world.network.blocks(client, replica));
    let is_cause = group.has_quorum(world) && !unserved.is_empty() && unserved.iter().all(is_cut_off);
    let clients = names(world, unserved.iter());
    is_cause.then(|| t!("The partition separates {clients} from the quorum.", clients))
}

fn obstacle(world: &World, group: Group) -> String {
    let voters = voter_count(world);
    let needed = world.config.quorum();
    if is_partition_alone_to_blame(world) {
        // A further cut can divide a side that looks like a quorum.
        if matches!(&world.network.cuts[..], [cut] if !cut.one_way) {
            t!("No side of the partition has the {needed} replicas that a quorum needs.", needed)
        } else {
            t!("No replica can hear from the {needed} replicas that a quorum needs.", needed)
        }
    } else if voters == 0 {
        t!("No replica can cast a matching vote.").to_owned()
    } else if voters < needed {
        tn!(
            voters,
            "Only {n} replica is running and voting correctly. A quorum needs {needed}.",
            "Only {n} replicas are running and voting correctly. A quorum needs {needed}.",
            needed
        )
    } else if group.voters.count() < needed {
        t!("No side of the partition has {needed} matching votes.", needed)
    } else if !world.config.new_primary && group.has_lost_primary(world) {
        t!("The primary needs to be replaced, but view changes are turned off.").to_owned()
    } else {
        String::new()
    }
}

fn side_note(world: &World, nodes: NodeSet) -> SideNote {
    let group = Group::largest_around(
        world,
        replicas_where(world, |it| nodes.contains(it) && is_responsive(world, it)),
    );
    let is_working = group.has_quorum(world);
    let text = if group.members.count() == 0 {
        t!("no running replica").to_owned()
    } else if is_working {
        t!("this side has a quorum").to_owned()
    } else {
        t!(
            "no quorum: {count} of {needed} votes",
            count = group.voters.count(),
            needed = world.config.quorum()
        )
    };
    SideNote::new(nodes, is_working, text)
}

fn evidence(world: &World, group: Group, unserved: &NodeSet) -> String {
    let all = world.config.replicas();
    if let Some(client) = unserved.iter().next().filter(|_| group.has_quorum(world)) {
        let count = Group::around(world, client).members.among(group.members).count();
        let client = world.title(client);
        let needed = world.config.replies();
        return t!(
            "{client} can reach {count} of the replicas in the quorum, and needs matching replies from \
             {needed}.",
            client,
            count,
            needed
        );
    }
    let count = group.voters.count();
    let needed = world.config.quorum();
    let votes = t!(
        "{count} of the {all} replicas can cast matching votes. A request needs {needed}.",
        count,
        all,
        needed
    );
    sentences(&[&faults(world), &votes])
}
