//! The status and the work of the variant in which clients compete for one row.

use super::live::World;
use super::status::cut_off;
use crate::retries::contention::ROW;
use crate::retries::{Backoff, Contender, Kind, Retries, Timer};
use netsplit_kit::forecast::later;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::can_talk;
use netsplit_kit::script::run_command;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Working};
use netsplit_sim::{Input, MS, NodeId, NodeSet, SideNote, Status, Work};
use netsplit_text::t;

fn clients(world: &World) -> impl Iterator<Item = NodeId> {
    world.running(Kind::Contender)
}

fn state(world: &World, client: NodeId) -> Contender {
    match world.node(client).state {
        Some(Retries::Contender(contender)) => *contender,
        _ => Contender::default(),
    }
}

/// Returns the clients that are waiting for a reply that isn't going to come.
fn stuck_clients(world: &World) -> Vec<NodeId> {
    let future = later(world, 4 * world.network.config.delay_max + MS);
    let is_stuck = |client: &NodeId| {
        let now = state(world, *client);
        let then = state(&future.live_context(), *client);
        !then.done && now.failures == then.failures && world.countdown(*client, Timer::Again(0)).is_none()
    };
    clients(world).filter(is_stuck).collect()
}

fn update(client: NodeId) -> Input {
    run_command(client, "update", &[])
}

pub fn work(world: &World) -> Option<Work> {
    // The disk counts a client's attempts.
    let client =
        clients(world).min_by_key(|client| (state(world, *client).done, *world.node(*client).disk))?;
    Some(Work { label: t!("Update the row").to_owned(), input: update(client) })
}

pub fn rerun(world: &World) -> Vec<Input> {
    if !world.is_rerun_due(400 * MS) {
        return Vec::new();
    }
    clients(world)
        .filter(|client| state(world, *client).done)
        .chain(stuck_clients(world))
        .map(update)
        .collect()
}

fn outlook_of(world: &World) -> Outlook {
    Outlook::new(clients(world), |client| can_talk(world, client, ROW))
}

pub fn status(world: &World) -> Status {
    let outlook = outlook_of(world);
    let faults = sentences(&[&outages(world, world.ids()), &cut_off(world, clients(world), ROW)]);
    let status = if clients(world).next().is_none() {
        outlook.complete(
            Status::new(Blocked, t!("No client is running."), ""),
            world,
            world.ids().take(2),
            &outlook_of,
        )
    } else if clients(world).all(|client| state(world, client).done) {
        Status::new(Finished, t!("Every running client has made its update."), faults)
    } else if outlook.state() == Working {
        competition(world, &faults)
    } else {
        let headline = if outlook.served.is_empty() {
            t!("No client can update the row.")
        } else {
            t!("Only some clients can update the row.")
        };
        outlook.complete(Status::new(outlook.state(), headline, faults), world, world.ids(), &outlook_of)
    };
    let note = |side: NodeSet| {
        let works = outlook.served.iter().any(|client| side.contains(client));
        SideNote::new(side, works, if works { t!("can update the row") } else { t!("no updates") })
    };
    Status { sides: world.sides().into_iter().map(note).collect(), ..status }
}

fn competition(world: &World, faults: &str) -> Status {
    let nodes = names(world, stuck_clients(world));
    if !nodes.is_empty() {
        let why = t!("Clients have no timeout, so {nodes} will have to start a new update.", nodes);
        return Status::new(Partial, t!("Messages were lost."), sentences(&[faults, &why]));
    }
    let strategy = match world.config.wait {
        Backoff::None | Backoff::Exponential => t!("Without jitter, colliding clients retry in lockstep."),
        _ => t!("Jitter spreads the retries out, so fewer of them collide."),
    };
    Status::new(Working, t!("Updates are under way."), sentences(&[faults, strategy]))
}
