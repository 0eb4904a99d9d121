//! Says how far the rollout is, and what share of the requests fails.

use super::live::World;
use super::runaway;
use super::traffic::{
    ALL, HOPS, can_serve, can_time_out, error_rate, in_use, is_stuck, rollout, success_rate,
};
use crate::deployment::people::TIMEOUT;
use crate::deployment::{BALANCER, Config, Deployment, Kind, PEOPLE, Stage, Strategy, param};
use crate::disruption::progress_of_stream;
use netsplit_kit::script::{run_command, set};
use netsplit_kit::users::needs_of;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering};
use netsplit_sim::{
    Condition, Description, Need, Observation, Outcome, Repair, Request, Service, SideNote, Timing,
};
use netsplit_text::t;

/// The time until the next request is hardly ever this many times its mean.
const LONGEST_GAP: u64 = 8;
/// The users are served if one in this many requests succeeds. The odd lucky request would make the status flicker.
const SERVED_ONE_IN: usize = 10;

pub const SERVICE: Service<Deployment> = Service {
    progress: |world, attempt| progress_of_stream(world, attempt, SERVED_ONE_IN),
    condition,
    repairs,
    reliance,
    describe,
    ..Service::new(needs, request, timing)
};

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    match kind {
        Kind::Balancer => Some(t!("The balancer is a single point of failure.")),
        Kind::Database => Some(t!("All servers share one database.")),
        Kind::People | Kind::Server => None,
    }
}

fn needs(world: &World) -> Vec<Need> {
    needs_of(world, world.running(Kind::People))
}

/// The users take no commands. They send their requests at the rate that is set.
fn request(world: &World, _: Need) -> Request {
    if world.config.rate == 0 { set(param::rate.per_second(10)).into() } else { Request::default() }
}

fn timing(world: &World) -> Timing {
    let config = world.config;
    // The rate is in hundredths of a request per second. At 0, the users look at it about once a second.
    let gap = 100_000_000_u64.checked_div(config.rate).unwrap_or(1_000_000);
    Timing { hops: HOPS, work: config.work + LONGEST_GAP * gap, timeout: TIMEOUT.max(config.boot) }
}

/// One successful request doesn't show that others fail, or that the rollout has stopped.
fn condition(world: &World) -> Condition {
    let rollout = rollout(world);
    if success_rate(world) < ALL || can_time_out(world) || is_stuck(world) || runaway::is_threat(world) {
        Condition::Impaired
    } else if rollout.stage == Stage::Idle && rollout.number > 0 && !needs(world).is_empty() {
        Condition::Finished
    } else {
        Condition::Normal
    }
}

fn repairs(world: &World) -> Vec<Repair> {
    let (text, command) = if rollout(world).target == 2 {
        (t!("Roll back to version 1."), "back")
    } else {
        (t!("Release version 2."), "release")
    };
    let mut repairs = runaway::repairs(world);
    repairs.push(Repair { text: text.to_owned(), inputs: vec![run_command(BALANCER, command, &[])] });
    repairs
}

fn describe(world: &World, observation: &Observation) -> Description {
    let is_threat = runaway::is_threat(world);
    let (headline, why) = match observation.state {
        Blocked if observation.unmet.is_empty() => {
            return Description::new(t!("No requests arrive."), t!("The users are offline."));
        }
        // Otherwise, the remedy for the requests might leave the rollout stuck.
        Blocked if is_stuck(world) && in_use(world).is_empty() => {
            (t!("Every request fails, and the rollout is stuck.").to_owned(), "")
        }
        Blocked => {
            let is_version_to_blame = in_use(world).into_iter().all(|it| error_rate(world, it) == ALL);
            (t!("Every request fails.").to_owned(), if is_version_to_blame { cause(world) } else { "" })
        }
        _ if is_threat => (runaway::headline(world), ""),
        Recovering if in_use(world).is_empty() => {
            (t!("Downtime.").to_owned(), t!("Requests fail until the rollout brings a server into service."))
        }
        Partial | Recovering => (degradation(world), cause(world)),
        _ => (progress(world), manner(world)),
    };
    let evidence = if is_threat {
        t!("In version 1, the reused flag activates retired code.")
    } else if is_stuck(world) && (observation.state != Blocked || in_use(world).is_empty()) {
        t!("A server gets no requests while it's being replaced, and the rollout waits until it's ready.")
    } else if observation.state == Blocked {
        t!("Every request needs the balancer, a ready server and the database.")
    } else if uses_failed_server(world) {
        t!("The balancer has no health checks.")
    } else {
        ""
    };
    // The headline speaks for the users' side, where a caption would seem to label a server or the database.
    let cut_off = world.sides().into_iter().filter(|side| !side.contains(PEOPLE));
    Description {
        evidence: evidence.to_owned(),
        sides: cut_off.map(|side| SideNote::new(side, false, t!("cut off"))).collect(),
        ..Description::new(headline, why)
    }
}

/// Returns no headline if the trouble is still to come, or is nearly over.
fn degradation(world: &World) -> String {
    let rate = success_rate(world);
    let share = ((ALL - rate + 50) / 100).max(1);
    match (rate, is_stuck(world)) {
        _ if can_time_out(world) => t!("Requests can be slow or fail.").to_owned(),
        (ALL, true) => t!("Only the rollout is stuck.").to_owned(),
        (ALL, false) => String::new(),
        _ => t!("About {share}% of requests fail.", share),
    }
}

fn uses_failed_server(world: &World) -> bool {
    let in_use = in_use(world);
    let able = in_use.iter().filter(|server| can_serve(world, **server)).count();
    (1..in_use.len()).contains(&able)
}

/// Names the version that makes requests fail. The general sentence names a failed server.
fn cause(world: &World) -> &'static str {
    let rollout = rollout(world);
    let failing = in_use(world).into_iter().find(|server| error_rate(world, *server) > 0);
    let is_watched = world.config.judge && matches!(rollout.stage, Stage::Watching(_));
    match failing.map(|server| world.node(server).disk.installed.version) {
        _ if uses_failed_server(world) => "",
        Some(1) => t!("Version 1 can't read the new records."),
        Some(_) if is_watched => t!("The canary analysis is counting version 2's errors."),
        Some(_) if rollout.target == 1 => t!("Version 2 has a bug and is being rolled back."),
        Some(_) => t!("Version 2 has a bug."),
        None => "",
    }
}

fn progress(world: &World) -> String {
    let rollout = rollout(world);
    let version = rollout.target;
    match rollout.stage {
        Stage::Rolling if version == 1 => t!("Rolling back to version 1.").to_owned(),
        Stage::Rolling => t!("Rolling out version 2.").to_owned(),
        Stage::Watching(_) => t!("Version 2 is being tested.").to_owned(),
        Stage::Idle if rollout.number == 0 => t!("Version 2 is ready for release.").to_owned(),
        Stage::Idle if world.config.has_flag() && !rollout.feature => {
            t!("The new feature is switched off.").to_owned()
        }
        Stage::Idle => match world.config.missed_server().filter(|_| version == 2) {
            Some(server) => t!("The release has missed {server}.", server = world.title(server)),
            None => t!("Version {version} gets all the traffic.", version),
        },
    }
}

fn manner(world: &World) -> &'static str {
    let is_rolling = rollout(world).stage == Stage::Rolling;
    match world.config.strategy {
        _ if world.config.rate == 0 => t!("No requests arrive."),
        _ if has_earlier_failures(world) => t!("New requests succeed, but some earlier ones don't."),
        Strategy::BlueGreen if is_rolling => t!("Blue serves all requests until green is ready."),
        Strategy::Rolling if is_rolling && world.config.ready => {
            t!("One server restarts at a time.")
        }
        _ if is_rolling => "",
        _ => t!("New requests succeed."),
    }
}

/// Whether requests from before a recent repair are overdue, or have failed since.
fn has_earlier_failures(world: &World) -> bool {
    let Some(repair) = world.last_change_at.filter(|at| world.now < at + 2 * TIMEOUT) else { return false };
    let usual = world.config.work + HOPS * world.slowest_delay();
    let recent = world.operations().iter().rev().take_while(|it| it.invoked + TIMEOUT > repair);
    recent.filter(|it| it.invoked < repair).any(|it| match &it.ended {
        Some((at, outcome)) => *at > repair && !matches!(outcome, Outcome::Ok(_)),
        None => it.invoked + usual < world.now,
    })
}
