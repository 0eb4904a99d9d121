//! Says who is served, and how much load the remaining servers carry.

use super::live::World;
use super::pool::{Pool, Trouble};
use crate::disruption::{SAMPLE, progress_of_stream};
use crate::load_balancing::{Algorithm, BALANCER, Balancing, Config, FIRST_SERVER, Kind, param};
use netsplit_kit::script::{run_command, set};
use netsplit_kit::users::needs_of;
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Need, NodeSet, Observation, Operation, Outcome, Progress, Repair,
    Request, Service, SideNote, Timing, sentences,
};
use netsplit_text::{t, tn};

/// A queue counts as a backlog at this many requests for each worker. Chance alone rarely builds one.
const BACKLOG: u64 = 40;
/// From this load on (in per cent), chance alone builds queues that are three times as long.
const HEAVY_LOAD: u64 = 85;
/// A request hardly ever takes this many times as long as the mean.
const LONGEST_WORK: u64 = 8;

pub const SERVICE: Service<Balancing> =
    Service { progress, condition, repairs, reliance, describe, ..Service::new(needs, request, timing) };

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    match kind {
        Kind::Balancer => Some(t!("The balancer is a single point of failure.")),
        Kind::Server => Some(t!("The balancer can't serve requests itself.")),
        Kind::Client => None,
    }
}

fn needs(world: &World) -> Vec<Need> {
    needs_of(world, world.running(Kind::Client))
}

/// The mark is the number of the client's oldest open request.
fn request(world: &World, need: Need) -> Request {
    let oldest = match world.node(need.user).state {
        Some(Balancing::Client(client)) => client.open.iter().next().map(|(_, operation)| *operation),
        _ => None,
    };
    let mark = oldest.map_or(world.operations().len() as u64, u64::from);
    Request { inputs: vec![run_command(need.user, "ask", &[])], mark }
}

/// A reply to an older request counts too. Overloaded servers go on replying, but with no limit to the wait.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    let is_new_success = |request: &Operation| {
        request.client == attempt.need.user
            && matches!(request.ended, Some((at, Outcome::Ok(_))) if at > attempt.since)
    };
    let count = world.operations().len() - attempt.mark as usize;
    if world.operations().iter().rev().take(count).any(is_new_success) {
        return Progress::Served;
    }
    progress_of_stream(world, attempt, SAMPLE)
}

fn timing(world: &World) -> Timing {
    let config = world.config;
    let pool = Pool::of(world);
    let detection = if pool.has_undetected_failure { config.patience } else { 0 };
    let boot = if pool.spares.is_empty() { 0 } else { config.boot };
    let backlog = if pool.trouble(world).is_none() { longest_queue(world, &pool) * config.work } else { 0 };
    let work = LONGEST_WORK * config.clients * config.work;
    Timing { hops: 4, work, timeout: 2 * config.check + detection + boot + backlog }
}

/// Returns the most requests that wait for one worker.
fn longest_queue(world: &World, pool: &Pool) -> u64 {
    let queues = world.monitors.queues.iter().filter(|(server, _)| pool.reachable.contains(server));
    queues.map(|(_, queue)| queue.len() as u64).max().unwrap_or(0) / world.config.workers
}

fn condition(world: &World) -> Condition {
    let pool = Pool::of(world);
    if pool.trouble(world).is_some() || passing_trouble(world, &pool).is_some() {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

/// Overloaded servers still answer every request, however late.
fn repairs(world: &World) -> Vec<Repair> {
    if world.config.slow == 1 {
        return Vec::new();
    }
    let inputs = vec![set(param::choice.is(Algorithm::FewestOpen))];
    vec![Repair { text: t!("Switch to least connections.").to_owned(), inputs }]
}

fn describe(world: &World, observation: &Observation) -> Description {
    let pool = Pool::of(world);
    let (headline, why) = match (observation.state, pool.trouble(world)) {
        (Blocked, _) if !world.is_up(BALANCER) => Default::default(),
        (Blocked, _) if observation.unmet.is_empty() => (t!("No requests arrive.").to_owned(), String::new()),
        (Working, _) => (String::new(), load(world, &pool)),
        _ if !observation.unmet.is_empty() => Default::default(),
        (Partial, Some(trouble)) => lasting_trouble(world, &pool, trouble),
        _ => passing_trouble(world, &pool).unwrap_or_default().map(str::to_owned).into(),
    };
    Description {
        evidence: evidence(world, &pool),
        sides: world.sides().into_iter().map(|side| side_note(world, side, &pool, observation)).collect(),
        ..Description::new(headline, why)
    }
}

fn evidence(world: &World, pool: &Pool) -> String {
    if !world.is_up(BALANCER) {
        return t!("Every request has to pass through the balancer, so it's a single point of failure.")
            .to_owned();
    }
    let reach = reach(pool);
    if pool.trouble(world) != Some(Trouble::Panic) {
        return reach;
    }
    let panic =
        t!("When fewer than half are healthy, it ignores its health checks and uses the failed servers too.");
    sentences(&[&reach, panic])
}

fn reach(pool: &Pool) -> String {
    t!("The balancer can reach {count} of {all} servers.", count = pool.reachable.len(), all = pool.size)
}

/// Returns the headline and the reason.
fn lasting_trouble(world: &World, pool: &Pool, trouble: Trouble) -> (String, String) {
    let server = world.title(FIRST_SERVER);
    let headline = match trouble {
        Trouble::Panic => t!("Requests can fail.").to_owned(),
        Trouble::FailsFast => t!("{server} only returns errors.", server),
        Trouble::Overload => {
            t!("Overloaded: queues grow at {load}% load.", load = pool.lasting_load(world.config))
        }
        Trouble::SlowServer => t!("A queue keeps growing.").to_owned(),
        Trouble::SlowChecks => t!("Running servers fail their health checks.").to_owned(),
    };
    let why = match (trouble, world.config.eject) {
        (Trouble::Panic, _) => t!("Most servers are unhealthy, so panic mode uses them all.").to_owned(),
        (Trouble::FailsFast, 0) => t!("Health checks miss the errors.").to_owned(),
        (Trouble::FailsFast, _) => {
            t!("Outlier detection ejects the server, but only temporarily.").to_owned()
        }
        (Trouble::Overload, _) if pool.reachable.len() < pool.size => reach(pool),
        (Trouble::SlowServer, _) => t!("{server} is too slow for its share of the requests.", server),
        (Trouble::Overload | Trouble::SlowChecks, _) => String::new(),
    };
    (headline, why)
}

/// Returns the headline and the reason for trouble that the balancer usually gets over by itself.
fn passing_trouble(world: &World, pool: &Pool) -> Option<[&'static str; 2]> {
    let load = pool.load(world.config);
    let backlog = if load < HEAVY_LOAD { BACKLOG } else { 3 * BACKLOG };
    let can_fail = t!("Requests can fail.");
    let are_slow = t!("Requests are slow.");
    if pool.has_undetected_failure {
        Some([can_fail, t!("The balancer hasn't noticed the failure yet.")])
    } else if load >= 100 && !pool.spares.is_empty() {
        Some([are_slow, t!("Overloaded until standby servers have started.")])
    } else if longest_queue(world, pool) >= backlog {
        Some([are_slow, t!("The servers are clearing a backlog.")])
    } else if pool.has_broken_connection(world) {
        Some([t!("A few requests can still fail."), t!("The fault has broken their connections.")])
    } else if pool.awaits_health_check(world) {
        let headline = if pool.has_healthy_server { t!("New requests succeed.") } else { can_fail };
        Some([headline, t!("A server that is back has to pass a health check first.")])
    } else {
        None
    }
}

/// A busy server drops out of rotation now and then, so this doesn't say how many get requests.
fn load(world: &World, pool: &Pool) -> String {
    tn!(
        pool.reachable.len() as u64,
        "The load is {load}% of what {n} server can handle.",
        "The load is {load}% of what {n} servers can handle.",
        load = pool.load(world.config)
    )
}

fn side_note(world: &World, side: NodeSet, pool: &Pool, observation: &Observation) -> SideNote {
    if !side.contains(BALANCER) {
        return SideNote::new(side, false, t!("can't reach the balancer"));
    }
    if observation.met.is_empty() {
        return SideNote::new(side, false, t!("serves no requests"));
    }
    let text = t!("{count} of {all} servers left", count = pool.reachable.len(), all = pool.size);
    SideNote::new(side, pool.trouble(world).is_none(), text)
}
