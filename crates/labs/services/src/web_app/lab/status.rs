//! Says whether the shop serves its users, and which part is its bottleneck.

use super::demand::{bottleneck, copies, is_reachable};
use crate::disruption::{SAMPLE, progress_of_stream};
use crate::web_app::balancer::MISSES;
use crate::web_app::parameters::{PAGE, RECEIPT, WRITE};
use crate::web_app::roster::ENTRANCE;
use crate::web_app::{ANN, Config, Kind, Parts, USERS, WebApp};
use netsplit_kit::script::run_command;
use netsplit_kit::users::needs_of;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Input, Live, LiveContext, MS, Micros, Need, NodeId, Observation,
    Progress, Request, Service, Split, Timing, Work,
};
use netsplit_text::t;

type World<'a> = LiveContext<'a, WebApp>;

/// The time between two of Ann's requests, in µs.
const PAUSE: Micros = 3_000 * MS;

pub const LIVE: Live<WebApp> = Live {
    service: Some(Service {
        progress,
        condition,
        reliance,
        describe,
        gateway: Some(ENTRANCE),
        ..Service::new(needs, request, timing)
    }),
    work: |world| {
        let input = run_command(ANN, "order", &[]);
        world.is_up(ANN).then(|| Work { label: t!("Order a lamp").to_owned(), input })
    },
    work_interval: |_| Some(PAUSE / 6),
    ongoing_work,
    times_each_request: true,
    splits,
    ..Live::NONE
};

/// Ann takes turns to order and to look at her orders, so that there is a request to follow.
fn ongoing_work(world: &World) -> Vec<Input> {
    let is_idle = matches!(world.node(ANN).state, Some(WebApp::Client(ann)) if ann.open.is_empty());
    let has_paused = world.last_command_at.is_none_or(|at| at + PAUSE <= world.now);
    let command = if world.commands_given.is_multiple_of(2) { "view" } else { "order" };
    Vec::from_iter((is_idle && has_paused && world.is_up(ANN)).then(|| run_command(ANN, command, &[])))
}

fn splits(world: &World) -> Vec<Split> {
    let config = world.config;
    let servers = config.nodes(Kind::Database).take(1).chain(config.nodes(Kind::Web).take(1));
    servers.chain([ANN]).map(|node| world.isolation_of(node)).collect()
}

fn needs(world: &World) -> Vec<Need> {
    needs_of(world, [USERS, ANN].into_iter().filter(|user| *user == ANN || world.config.load > 0))
}

/// The crowd asks by itself.
fn request(_: &World, need: Need) -> Request {
    if need.user == ANN { run_command(ANN, "view", &[]).into() } else { Request::default() }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    if attempt.need.user == ANN {
        Progress::of(world.outcomes_in(attempt, None))
    } else {
        progress_of_stream(world, attempt, SAMPLE)
    }
}

fn timing(world: &World) -> Timing {
    let config = world.config;
    let arrival = 4_000_000_u64.checked_div(config.load).unwrap_or(0);
    let detection = u64::from(MISSES + 2) * config.check;
    Timing {
        hops: 8,
        work: config.room * (PAGE + WRITE) + 4 * RECEIPT + arrival,
        timeout: config.patience + detection,
    }
}

fn condition(world: &World) -> Condition {
    if trouble(world).is_some() || is_misjudging(world) { Condition::Impaired } else { Condition::Normal }
}

/// Whether the balancer has yet to notice that a server has failed or is back.
fn is_misjudging(world: &World) -> bool {
    let Some(WebApp::Balancer(balancer)) = world.node(ENTRANCE).state else { return false };
    world.config.servers().any(|server| balancer.is_up(server) != is_reachable(world, server))
}

/// Returns the headline and the reason for what goes wrong for as long as nothing changes.
fn trouble(world: &World) -> Option<Description> {
    let config = world.config;
    let servers = || config.nodes(Kind::Web).filter(|server| is_reachable(world, *server));
    let is_cut_from_web = |node: NodeId| servers().any(|server| !world.are_connected(server, node));
    let used = config.servers().filter(|node| is_reachable(world, *node));
    let behind = used.filter(|node| world.node(*node).kind != Kind::Web);
    let is_stalled = |node: &NodeId| world.is_disk_stalled(*node);
    let some_fail = t!("Some requests fail.");

    if let Some(shard) = (0..config.shards()).find(|shard| copies(world, *shard).next().is_none()) {
        let reason = if config.has(Parts::Shards) {
            t!("No database of shard {number} answers.", number = shard + 1)
        } else {
            t!("No database answers.").to_owned()
        };
        return Some(Description::new(some_fail, reason));
    }
    if config.nodes(Kind::Queue).any(|queue| is_cut_from_web(queue) || is_stalled(&queue)) {
        return Some(Description::new(t!("Orders time out."), t!("The queue doesn't take their receipts.")));
    }
    if behind.into_iter().any(is_cut_from_web) {
        return Some(Description::new(some_fail, t!("A web server can't reach all the data.")));
    }
    let overload = bottleneck(world).filter(|(_, load)| *load >= 100).map(|(node, load)| {
        let is_worker = world.node(node).kind == Kind::Worker;
        let headline = if is_worker { t!("Receipts fall behind.") } else { t!("Overloaded.") };
        let reason = t!("{server} gets {load}% of what it can handle.", server = world.title(node), load);
        Description::new(headline, reason)
    });
    let is_idle = |worker| !world.are_connected(config.first(Kind::Queue), worker) || is_stalled(&worker);
    let is_unsent = config.nodes(Kind::Worker).any(is_idle);
    overload.or_else(|| {
        is_unsent.then(|| Description::new(t!("No receipts go out."), t!("They wait in the queue.")))
    })
}

/// Whether a user can still get a list that the cache holds. That ends once they have all expired.
fn can_cache_answer(world: &World) -> bool {
    let config = world.config;
    let has_user = [USERS, ANN].into_iter().any(|user| is_reachable(world, user));
    let can_answer = |node: NodeId| {
        let Some(WebApp::Cache(cache)) = world.node(node).state else { return false };
        let mut servers = config.nodes(Kind::Web).filter(|server| is_reachable(world, *server));
        is_reachable(world, node)
            && servers.any(|server| world.are_connected(server, node))
            && cache.last_expiry().is_some_and(|at| world.true_time(node, at) > world.now)
    };
    has_user && config.nodes(Kind::Cache).any(can_answer)
}

fn reliance(kind: Kind, config: &Config) -> Option<&'static str> {
    match kind {
        Kind::Balancer => Some(t!("The balancer is a single point of failure.")),
        Kind::Web if config.has(Parts::Balancer) => Some(t!("The balancer can't serve requests itself.")),
        Kind::Web => Some(t!("It's a single point of failure.")),
        Kind::Database => Some(t!("Every order is stored there.")),
        _ => None,
    }
}

fn describe(world: &World, observation: &Observation) -> Description {
    match (observation.state, bottleneck(world)) {
        (Partial, _) if is_reachable(world, USERS) => trouble(world).unwrap_or_default(),
        (Blocked, _) if trouble(world).is_some() && can_cache_answer(world) => {
            Description::new(t!("At most, cached reads work."), "")
        }
        (Recovering, _) if is_misjudging(world) => {
            Description::new(t!("Recovering."), t!("The balancer's health checks haven't caught up yet."))
        }
        (Working, Some((node, load))) => Description::new(
            "",
            t!("The highest load is {load}%, at {server}.", load, server = world.title(node)),
        ),
        _ => Description::default(),
    }
}
