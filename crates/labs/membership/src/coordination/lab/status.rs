//! The status: whether the lock still changes hands, or whether a new configuration still reaches its readers.

use super::live::{World, client, is_connected, job, unlock};
use super::picture::tree;
use crate::coordination::{Config, Kind, Node, PUBLISHER, Path, Phase, Recipe};
use netsplit_kit::reach::is_responsive;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Unknown};
use netsplit_sim::{
    Attempt, Condition, Description, Fault, MS, Need, NodeId, NodeSet, Observation, Progress, Request,
    Service, SideNote, Timing,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<Node> =
    Service { progress, condition, reliance, describe, ..Service::new(needs, request, timing) };

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    matches!(kind, Kind::Service).then(|| t!("Clients never talk to each other directly."))
}

fn needs(world: &World) -> Vec<Need> {
    world.running(Kind::Client).map(Need::of).collect()
}

/// Returns a number that changes when a client is served. Reading the same address again doesn't count.
fn achievement(world: &World, node: NodeId) -> u64 {
    let is_reader = world.config.recipe == Recipe::Configuration && node != PUBLISHER;
    client(world, node)
        .map_or(0, |it| if is_reader { it.address.map_or(0, |(host, _)| host) } else { it.jobs_done })
}

/// A holder is told to release the lock, because it might have been asked to keep it for a long time.
fn request(world: &World, need: Need) -> Request {
    let actor = if world.config.recipe == Recipe::Configuration { PUBLISHER } else { need.user };
    let input = match client(world, actor).filter(|_| world.is_up(actor)).map(|it| it.phase) {
        Some(Phase::Idle) => job(world, actor).map(|job| job.input),
        Some(Phase::Holding) => Some(unlock(actor)),
        _ => None,
    };
    Request { inputs: input.into_iter().collect(), mark: achievement(world, need.user) }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    if achievement(world, attempt.need.user) != attempt.mark {
        Progress::Served
    } else if is_jammed_for_good(world) {
        Progress::Failed
    } else {
        Progress::Waiting
    }
}

/// Whether a lock znode has outlived its session. On slow links, a forecast couldn't wait long enough to find out.
fn is_jammed_for_good(world: &World) -> bool {
    let tree = tree(world);
    let mut creators = tree.znodes.iter().filter_map(|(_, znode)| znode.creator);
    world.config.recipe != Recipe::Configuration && creators.any(|(owner, id)| tree.has_expired(owner, id))
}

fn timing(world: &World) -> Timing {
    let config = world.config;
    let turns = match config.recipe {
        Recipe::QueuedLock => config.clients,
        // The simple lock isn't fair, so a client can lose several races.
        Recipe::SimpleLock => 3 * config.clients,
        // A reader can be notified late, and can have to start over.
        Recipe::Configuration => return Timing { hops: 32, work: 200 * MS, timeout: config.timeout },
    };
    Timing { hops: 8 * turns, work: turns * config.work, timeout: config.timeout }
}

fn condition(world: &World) -> Condition {
    if world.config.recipe == Recipe::SimpleLock && is_too_slow(world, Fault::Delays(world.slowest_delay())) {
        Condition::Unpredictable
    } else if session_trouble(world).is_some() {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

fn describe(world: &World, observation: &Observation) -> Description {
    let words = match observation.state {
        Blocked => blocked(world, observation),
        Partial => stale_holder(world).or_else(|| needless_expiry(world, observation)).unwrap_or_default(),
        Recovering => session_trouble(world).unwrap_or_default(),
        Unknown => Description::new(
            t!("A client might never get the lock."),
            t!("Slow messages can make its session expire."),
        ),
        _ => working(world),
    };
    Description {
        evidence: jam(world).filter(|_| observation.state == Blocked).unwrap_or_else(|| connections(world)),
        sides: world.sides().into_iter().map(|side| side_note(world, side, observation)).collect(),
        ..words
    }
}

fn has_expired(world: &World, node: NodeId) -> bool {
    client(world, node).is_some_and(|it| tree(world).has_expired(node, it.session))
}

/// Whether a client's heartbeats arrive, but ZooKeeper's replies don't.
fn is_deaf(world: &World, client: NodeId) -> bool {
    world.is_up(client)
        && !is_connected(world, client)
        && !world.network.blocks(client, world.config.service())
}

/// Returns the creator of the first znode of this kind whose session has expired or gets no more heartbeats.
fn absent_owner(world: &World, is_ephemeral: bool) -> Option<(NodeId, u64)> {
    let is_present = |owner, session| {
        (is_connected(world, owner) || is_deaf(world, owner))
            && client(world, owner).is_some_and(|it| it.session == session)
            && !tree(world).has_expired(owner, session)
    };
    let znodes = tree(world).znodes.iter().filter(|(_, znode)| znode.is_ephemeral == is_ephemeral);
    znodes.filter_map(|(_, znode)| znode.creator).find(|(owner, id)| !is_present(*owner, *id))
}

fn blocked(world: &World, observation: &Observation) -> Description {
    if !is_responsive(world, world.config.service()) {
        return Description::new(
            "",
            t!(
                "{service} isn't working. No znode can change, and no session can expire.",
                service = world.title(world.config.service())
            ),
        );
    }
    if let Some(words) = needless_expiry(world, observation) {
        return words;
    }
    if world.config.recipe != Recipe::Configuration {
        return match jam(world) {
            Some(why) => Description::new(t!("The lock is stuck."), why),
            None if observation.unmet.is_empty() => Description::default(),
            None => Description::new(t!("No client can get the lock."), ""),
        };
    }
    let publisher = world.title(PUBLISHER);
    let why = t!("Readers wait, because {publisher} can't finish its change.", publisher);
    let is_ready = tree(world).znodes.contains(&Path::Ready);
    Description::new(t!("The configuration is frozen."), if is_ready { String::new() } else { why })
}

/// Blames a slow network without naming a client, because luck decides which of them gets through.
fn needless_expiry(world: &World, observation: &Observation) -> Option<Description> {
    let is_slow = observation.causes.iter().any(|fault| is_too_slow(world, *fault));
    is_slow.then(|| Description::new("", t!("The sessions of healthy clients expire.")))
}

/// Whether a fault can make a heartbeat late by a large part of the session timeout.
fn is_too_slow(world: &World, fault: Fault) -> bool {
    matches!(fault, Fault::SlowLinks(delay) | Fault::Delays(delay) if 3 * delay > 2 * world.config.timeout)
}

fn jam(world: &World) -> Option<String> {
    if world.config.recipe == Recipe::Configuration || !is_responsive(world, world.config.service()) {
        return None;
    }
    if let Some((owner, _)) = absent_owner(world, false) {
        return Some(t!(
            "{owner}'s znode isn't ephemeral, so it outlives its session.",
            owner = world.title(owner)
        ));
    }
    let deaf = world.config.all_clients().find(|client| is_deaf(world, *client))?;
    Some(t!(
        "{client} keeps its session alive, but can't hear when its turn comes.",
        client = world.title(deaf)
    ))
}

/// Reports a client that believes that it holds the lock, although its session has expired.
fn stale_holder(world: &World) -> Option<Description> {
    let holder = world.config.all_clients().find(|node| {
        client(world, *node).is_some_and(|it| it.phase == Phase::Holding) && has_expired(world, *node)
    })?;
    Some(Description::new(
        t!("{client} has lost the lock without knowing it.", client = world.title(holder)),
        t!("Its session has expired."),
    ))
}

/// Reports what a session that has ended, or is about to, leaves behind.
fn session_trouble(world: &World) -> Option<Description> {
    if let Some(words) = stale_holder(world) {
        return Some(words);
    }
    if let Some((node, id)) = absent_owner(world, true) {
        let owner = world.title(node);
        let why = if client(world, node).is_some_and(|it| it.session != id) {
            t!("{owner}'s old znode stays until session {id} expires.", owner, id)
        } else {
            t!("{owner} is silent, but its znode stays until its session expires.", owner)
        };
        return Some(Description::new(t!("Waiting for a timeout."), why));
    }
    let is_idle = client(world, PUBLISHER).is_some_and(|it| it.phase == Phase::Idle);
    if world.config.recipe == Recipe::Configuration && is_idle && !tree(world).znodes.contains(&Path::Ready) {
        let why = t!("Readers wait until {publisher} publishes again.", publisher = world.title(PUBLISHER));
        return Some(Description::new(t!("The configuration is incomplete."), why));
    }
    let late = world.running(Kind::Client).find(|node| has_expired(world, *node))?;
    let why = t!("{client}'s session has expired, so it has to open a new one.", client = world.title(late));
    Some(Description::new(t!("Reconnecting."), why))
}

fn working(world: &World) -> Description {
    let recipe = world.config.recipe;
    let headline = if recipe == Recipe::Configuration { t!("Available.") } else { t!("The lock works.") };
    let remark = match recipe {
        Recipe::Configuration => t!("Watches tell the readers when the configuration changes."),
        Recipe::QueuedLock if world.config.predecessor => {
            t!("A release wakes only the next client in the queue.")
        }
        Recipe::QueuedLock | Recipe::SimpleLock => t!("A release wakes every waiting client."),
    };
    Description::new(headline, remark)
}

fn connections(world: &World) -> String {
    tn!(
        world.config.all_clients().filter(|client| is_connected(world, *client)).count() as u64,
        "{n} of {all} clients is connected to {service}.",
        "{n} of {all} clients are connected to {service}.",
        all = world.config.clients,
        service = world.title(world.config.service())
    )
}

fn side_note(world: &World, nodes: NodeSet, observation: &Observation) -> SideNote {
    let has_client =
        world.config.all_clients().any(|client| nodes.contains(client) && is_connected(world, client));
    let is_served = observation.state == Unknown && has_client
        || observation.met.iter().any(|need| nodes.contains(need.user));
    let service = world.title(world.config.service());
    let text = if has_client {
        t!("still connected").to_owned()
    } else if nodes.contains(world.config.service()) && !is_responsive(world, world.config.service()) {
        t!("{service} isn't working", service)
    } else if nodes.contains(world.config.service()) {
        t!("reaches no clients").to_owned()
    } else {
        t!("cut off from {service}", service)
    };
    SideNote::new(nodes, is_served, text)
}
