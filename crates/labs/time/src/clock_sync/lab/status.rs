//! The status: how close the clocks are, and which of them are left to drift.

use super::accuracy::{computer, drift, falsetickers, is_misled, skew, usual_skew};
use super::live::World;
use crate::clock_sync::computer::REPLY_DEADLINE;
use crate::clock_sync::{Kind, MASTER, Method, Node, param};
use netsplit_kit::reach::is_responsive;
use netsplit_kit::script::set;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, FormattedMs, MS, Margin, Micros, Need, NodeId, NodeSet, Observation,
    Progress, Repair, Request, Service, SideNote, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Node> = Service {
    progress,
    condition,
    repairs,
    restart_first: |world| world.ids().filter(|node| world.node(*node).fault.is_none()).collect(),
    describe,
    ..Service::new(needs, request, timing)
};

/// A forecast allows at most this long for a drifting time server to do harm.
const DRIFT_WAIT_MAX: Micros = 30_000 * MS;
/// For this long, the status mentions a restart.
const RESTART_NEWS: Micros = 5_000 * MS;

/// Only the Berkeley master writes to its disk.
fn computers(world: &World) -> NodeSet {
    let is_master = |node: NodeId| world.config.method == Method::Berkeley && node == MASTER;
    world.running(Kind::Computer).filter(|node| !is_master(*node) || !world.is_disk_stalled(*node)).collect()
}

/// Every computer wants its clock to be corrected.
fn needs(world: &World) -> Vec<Need> {
    computers(world).iter().map(Need::of).collect()
}

/// Returns a number that changes with every correction. A computer that the master corrects knows only the round.
fn correction_stamp(world: &World, node: NodeId) -> u64 {
    computer(world, node).map_or(0, |it| it.last.as_ref().map_or(u64::from(it.round), |last| last.at))
}

/// The computers poll by themselves.
fn request(world: &World, need: Need) -> Request {
    Request { inputs: Vec::new(), mark: correction_stamp(world, need.user) }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let user = attempt.need.user;
    Progress::served_if(correction_stamp(world, user) != attempt.mark && !is_misled(world, user))
}

/// A slow clock polls late. While polling is off, a computer checks once a second whether it is on again.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let work = config.every * 9 / 8 + REPLY_DEADLINE + config.computers * config.processing;
    Timing { hops: 3, work, timeout: time_to_mislead(world).clamp(1_000 * MS, DRIFT_WAIT_MAX) }
}

/// A drifting server does harm only once its share of the average exceeds the error bound, which is about one delay.
fn time_to_mislead(world: &World) -> Micros {
    let per_second = drift(world, &world.running(Kind::TimeServer).collect());
    (world.config.time_servers() * world.slowest_delay() * 1_000 * MS).checked_div(per_second).unwrap_or(0)
}

fn condition(world: &World) -> Condition {
    let computers = computers(world);
    if skew(world, &computers) > usual_skew(world, &computers) {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

/// Clocks that have drifted more than γ apart are never averaged again.
fn repairs(world: &World) -> Vec<Repair> {
    if world.config.method != Method::Berkeley {
        return Vec::new();
    }
    let text = t!("Raise the tolerance γ to 5 s.").to_owned();
    vec![Repair { text, inputs: vec![set(param::gamma.ms(5_000))] }]
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = match observation.state {
        _ if !observation.unmet.is_empty() => unsynchronised(world, &observation.unserved()),
        Working => synchronised(world),
        Recovering if condition(world) == Condition::Impaired => {
            let bound = FormattedMs(usual_skew(world, &computers(world)));
            let reason = recent_restarts(world).unwrap_or_else(|| {
                t!("A clock is more than {bound} off, but polling will correct it.", bound)
            });
            Description::new(t!("Synchronising."), reason)
        }
        Recovering => Description::new(t!("Synchronising."), ""),
        _ => Description::default(),
    };
    let sides = world.sides().into_iter().filter_map(|side| side_note(observation, side)).collect();
    Description { sides, ..description }
}

/// Explains why a clock is suddenly further off than its drift since the crash would make it.
fn recent_restarts(world: &World) -> Option<String> {
    let is_recent = |node: &NodeId| {
        let at = world.monitors.restarted(*node);
        at > 0 && world.now < at + RESTART_NEWS
    };
    let nodes = names(world, world.running(Kind::Computer).filter(is_recent));
    let others: NodeSet = computers(world).iter().filter(|node| !is_recent(node)).collect();
    if nodes.is_empty() || skew(world, &others) > usual_skew(world, &computers(world)) {
        return None;
    }
    Some(t!("The restart erased the corrections on {nodes}.", nodes))
}

fn synchronised(world: &World) -> Description {
    let bound = FormattedMs(usual_skew(world, &computers(world)));
    let has_margin = world.config.time_servers() > 1
        && world.ids().all(|node| is_responsive(world, node))
        && falsetickers(world).is_empty()
        && world.network.cuts.is_empty()
        && world.network.config.loss == 0
        && 2 * world.slowest_delay() < REPLY_DEADLINE;
    if has_margin {
        let count = world.config.time_servers() - servers_needed(world);
        let reason =
            tn!(count, "NTP tolerates {count} server crash.", "NTP tolerates {count} server crashes.", count);
        return Description {
            margin: Some(Margin { crashes: count, among: world.running(Kind::TimeServer).collect() }),
            ..Description::new(t!("Synchronised to within {bound}.", bound), reason)
        };
    }
    let accuracy = if world.config.method == Method::Berkeley {
        t!("The clocks are within {bound} of each other.", bound)
    } else {
        t!("Every running computer is within {bound} of the true time.", bound)
    };
    Description::new(t!("Synchronised."), accuracy)
}

fn servers_needed(world: &World) -> u64 {
    if world.config.majority { world.config.time_servers().div_ceil(2) } else { 1 }
}

fn wrong_servers(world: &World) -> String {
    let wrong = falsetickers(world);
    if wrong.is_empty() {
        return String::new();
    }
    let count = wrong.len() as u64;
    let nodes = names(world, wrong);
    tn!(count, "{nodes} is a falseticker.", "{nodes} are falsetickers.", nodes)
}

/// The drift is a forecast, because a clock might still be slewing towards its latest correction.
fn unsynchronised(world: &World, unserved: &NodeSet) -> Description {
    let count = unserved.len() as u64;
    let nodes = names(world, unserved.iter());
    let rate = FormattedMs((drift(world, unserved) + MS / 2) / MS * MS);
    let has_falseticker = !falsetickers(world).is_empty();
    let headline = if has_falseticker && unserved.iter().all(|node| is_misled(world, node)) {
        tn!(count, "{nodes} gets the wrong time.", "{nodes} get the wrong time.", nodes)
    } else if has_falseticker || rate.0 == 0 {
        tn!(count, "{nodes} isn't kept in sync.", "{nodes} aren't kept in sync.", nodes)
    } else if unserved.len() > 1 && *unserved == computers(world) {
        t!("The clocks will drift by up to {rate} a second.", rate)
    } else {
        tn!(
            count,
            "{nodes} will drift by {rate} a second.",
            "{nodes} will drift by up to {rate} a second.",
            nodes,
            rate
        )
    };
    let reason = obstacle(world, unserved);
    Description { evidence: reason.clone(), ..Description::new(headline, reason) }
}

fn obstacle(world: &World, unserved: &NodeSet) -> String {
    let is_berkeley = world.config.method == Method::Berkeley;
    let replies = |node| world.running(Kind::TimeServer).filter(|it| world.are_connected(node, *it)).count();
    let count = unserved.iter().map(replies).max().unwrap_or(0) as u64;
    let needed = servers_needed(world);
    if world.config.every == 0 {
        t!("Automatic polling is off.").to_owned()
    } else if is_berkeley && !is_responsive(world, MASTER) {
        t!("The master isn't responding.").to_owned()
    } else if is_berkeley && world.network.cuts.is_empty() && skew(world, unserved) > world.config.gamma {
        t!("Too few readings agree to within γ.").to_owned()
    } else if is_berkeley {
        String::new()
    } else if world.running(Kind::TimeServer).next().is_none() {
        t!("No time server is running.").to_owned()
    } else if count == 0 {
        t!("The partition blocks the polls.").to_owned()
    } else if count < needed && world.running(Kind::TimeServer).count() as u64 >= needed {
        t!("The partition leaves too few time servers.").to_owned()
    } else if count < needed {
        t!("A poll needs {needed} replies, but gets only {count}.", needed, count)
    } else {
        wrong_servers(world)
    }
}

fn side_note(observation: &Observation, side: NodeSet) -> Option<SideNote> {
    let has = |needs: &[Need]| needs.iter().any(|need| side.contains(need.user));
    let (is_working, text) = match (has(&observation.met), has(&observation.unmet)) {
        (true, false) => (true, t!("gets corrections")),
        (true, true) => (false, t!("partly in sync")),
        (false, true) => (false, t!("not kept in sync")),
        (false, false) => return None,
    };
    Some(SideNote::new(side, is_working, text))
}
