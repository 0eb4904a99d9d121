//! Says how far the rollout is, and what share of the requests fails.

use super::live::World;
use super::runaway::runaway;
use super::traffic::{ALL, can_serve, error_rate, is_stuck, rollout, success_rate, times_out, will_serve};
use crate::deployment::people::TIMEOUT;
use crate::deployment::{BALANCER, DATABASE, PEOPLE, Stage, Strategy};
use crate::disruption::{aftermath, describe_faults, if_room};
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::sentences;
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering, Working};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::t;

pub fn status(world: &World) -> Status {
    let rate = success_rate(world);
    let faults = describe_faults(world, &links(world));
    let sides = world.sides().into_iter().filter_map(side_note).collect();
    if let Some(status) = runaway(world, rate, &faults) {
        return Status { sides, ..status };
    }
    let status = match rate {
        0 if will_serve(world) => {
            let detail =
                sentences(&[&faults, t!("Requests fail until the rollout brings a server into service.")]);
            Status::new(Recovering, t!("Downtime."), detail)
        }
        0 => unavailable(world, &faults),
        ALL if !is_stuck(world) && !times_out(world, world.network.config.delay_max) => {
            aftermath(world, TIMEOUT).unwrap_or_else(|| progress(world, &faults))
        }
        _ => degraded(world, rate, &faults),
    };
    Status { evidence: evidence(world).to_owned(), sides, ..status }
}

fn links(world: &World) -> Vec<(NodeId, NodeId)> {
    let servers_to = |peer| rollout(world).servers.iter().map(move |(server, _)| (*server, peer));
    [(BALANCER, PEOPLE)].into_iter().chain(servers_to(BALANCER)).chain(servers_to(DATABASE)).collect()
}

fn evidence(world: &World) -> &'static str {
    let in_use = rollout(world).in_use(world.config);
    match in_use.iter().filter(|server| can_serve(world, **server)).count() {
        0 => t!("Every request needs the balancer, a ready server and the database."),
        _ if is_stuck(world) => {
            t!("A server gets no requests while it's being replaced, and the rollout waits until it's ready.")
        }
        count if count < in_use.len() => {
            t!("This balancer has no health checks, so it keeps using a failed server.")
        }
        _ => "",
    }
}

fn unavailable(world: &World, faults: &str) -> Status {
    let remedy = find_remedy(world, world.ids(), &will_serve);
    let mut status = if world.is_up(PEOPLE) {
        let headline = if is_stuck(world) {
            t!("Every request fails, and the rollout is stuck.")
        } else {
            t!("Every request fails.")
        };
        let cause = if remedy.inputs.is_empty() { other_cause(world) } else { "" };
        Status {
            unserved: vec![PEOPLE].into(),
            ..Status::new(Blocked, headline, sentences(&[faults, cause]))
        }
    } else {
        Status::new(Blocked, t!("No requests arrive."), t!("The users are offline."))
    };
    remedy.add_to(&mut status);
    status
}

fn degraded(world: &World, rate: u64, faults: &str) -> Status {
    let share = ((ALL - rate + 50) / 100).max(1);
    let was_stuck = is_stuck(world);
    let headline = match (rate, was_stuck) {
        (ALL, true) => t!("The rollout is stuck, but new requests succeed.").to_owned(),
        (ALL, false) => t!("Requests can be slow or fail.").to_owned(),
        (_, true) => t!("The rollout is stuck, and about {share}% of requests fail.", share),
        (_, false) => t!("About {share}% of requests fail.", share),
    };
    let remedy = find_remedy(world, world.ids(), &|after| {
        if was_stuck { !is_stuck(after) } else { success_rate(after) > rate }
    });
    let is_unnoticed = rollout(world).in_use(world.config).iter().any(|server| !can_serve(world, *server));
    let cause = if remedy.inputs.is_empty() {
        other_cause(world)
    } else if is_unnoticed && !was_stuck {
        if_room(world, t!("The balancer has no health checks."))
    } else {
        ""
    };
    let mut status = Status::new(Partial, headline, sentences(&[faults, cause]));
    remedy.add_to(&mut status);
    status
}

/// Explains the failures that no restart and no healing would end.
fn other_cause(world: &World) -> &'static str {
    let config = world.config;
    let rollout = rollout(world);
    let failing = rollout.in_use(config).into_iter().find(|server| error_rate(world, *server) > 0);
    let is_watched = config.judge && matches!(rollout.stage, Stage::Watching(_));
    match failing.map(|server| world.node(server).disk.installed.version) {
        _ if times_out(world, world.network.config.delay_max) => {
            t!("Requests time out. Reduce the delay or the time per request.")
        }
        Some(1) => t!("Version 1 can't read the new records, so every server needs version 2."),
        Some(_) if is_watched => t!("Version 2 has a bug. The canary analysis is counting its errors."),
        Some(_) if rollout.target == 2 => t!("Version 2 has a bug. Roll it back."),
        Some(_) if rollout.stage == Stage::Rolling => t!("Version 2 has a bug and is being rolled back."),
        None if config.noise > 0 => t!("These are background errors, so changing the version won't help."),
        _ => t!("No working version is in service. Start a new run."),
    }
}

fn progress(world: &World, faults: &str) -> Status {
    let config = world.config;
    let rollout = rollout(world);
    let version = rollout.target;
    let (state, headline) = match rollout.stage {
        Stage::Rolling if version == 1 => (Working, t!("Rolling back to version 1.").to_owned()),
        Stage::Rolling => (Working, t!("Rolling out version 2.").to_owned()),
        Stage::Watching(_) => (Working, t!("Version 2 is being tested.").to_owned()),
        Stage::Idle if rollout.number == 0 => (Working, t!("Version 2 is ready for release.").to_owned()),
        Stage::Idle if config.has_flag() && !rollout.feature => {
            (Finished, t!("The new feature is switched off.").to_owned())
        }
        Stage::Idle
            if version == 2
                && let Some(server) = config.missed_server() =>
        {
            (Finished, t!("The release has missed {server}.", server = world.title(server)))
        }
        Stage::Idle => (Finished, t!("Version {version} gets all the traffic.", version)),
    };
    let detail = match (rollout.stage, config.strategy) {
        _ if config.rate == 0 => t!("No requests arrive."),
        (Stage::Rolling, Strategy::BlueGreen) => t!("Blue serves all requests until green is ready."),
        (Stage::Rolling, _) if config.ready => {
            t!("One server restarts at a time, while the others serve the requests.")
        }
        (Stage::Rolling, _) => t!("Servers restart without waiting for each other."),
        _ => t!("New requests succeed."),
    };
    Status::new(state, headline, sentences(&[faults, if_room(world, detail)]))
}

/// The headline speaks for the users' side, where a caption would seem to label a server or the database.
fn side_note(side: NodeSet) -> Option<SideNote> {
    (!side.contains(PEOPLE)).then(|| SideNote::new(side, false, t!("cut off")))
}
