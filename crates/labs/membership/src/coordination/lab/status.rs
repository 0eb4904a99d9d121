//! The status: whether the lock still changes hands, or whether a new configuration still reaches its readers.

use super::forecast::outlook;
use super::live::{World, client, is_connected};
use super::picture::tree;
use crate::coordination::{Kind, PUBLISHER, Path, Phase, Recipe};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::is_responsive;
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Unknown, Working};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let outlook = outlook(world);
    let sides = world.sides().into_iter().map(|side| side_note(world, side, &outlook)).collect();
    let status = match (outage(world), uncertainty(world)) {
        (Some(detail), _) => Status::new(Blocked, t!("Unavailable."), detail),
        (_, Some(detail)) => return Status::new(Unknown, t!("It depends on timing."), detail),
        _ if world.config.recipe == Recipe::Configuration => configuration(world, &outlook),
        _ => lock(world, &outlook),
    };
    let mut status = outlook.complete(status, world, world.ids(), &self::outlook);
    if status.state == Blocked && status.remedy.is_empty() {
        status.detail = format!("{} {}", status.detail, t!("Start a new run."));
    }
    let is_jammed =
        outlook.served.is_empty() && outage(world).is_none() && world.config.recipe != Recipe::Configuration;
    Status { sides, evidence: if is_jammed { jam(world) } else { connections(world) }, ..status }
}

/// Explains why no client can use ZooKeeper at all.
fn outage(world: &World) -> Option<&'static str> {
    let service = world.config.service();
    if !is_responsive(world, service) {
        Some(t!("ZooKeeper isn't working, so no znode can change and no session can expire."))
    } else if world.running(Kind::Client).next().is_none() {
        Some(t!("No client is running."))
    } else {
        (connected_count(world) == 0).then(|| t!("Every running client is cut off from ZooKeeper."))
    }
}

/// Explains why the outcome is a matter of luck.
fn uncertainty(world: &World) -> Option<&'static str> {
    let is_racing = |node| is_deaf(world, node) && owners(world).all(|(owner, _)| owner != node);
    if 3 * world.network.config.delay_max > world.config.timeout {
        Some(t!("The session timeout is so short that the sessions of healthy clients can expire."))
    } else if world.config.recipe == Recipe::SimpleLock && world.config.all_clients().any(is_racing) {
        Some(t!(
            "If a client that can't hear ZooKeeper wins the lock, it never releases it. Heal the network."
        ))
    } else {
        None
    }
}

fn has_expired(world: &World, node: NodeId) -> bool {
    client(world, node).is_some_and(|it| tree(world).has_expired(node, it.session))
}

fn connected_count(world: &World) -> u64 {
    world.config.all_clients().filter(|client| is_connected(world, *client)).count() as u64
}

/// Whether a client's heartbeats arrive, but ZooKeeper's replies don't.
fn is_deaf(world: &World, client: NodeId) -> bool {
    world.is_up(client)
        && !is_connected(world, client)
        && !world.network.blocks(client, world.config.service())
}

/// Returns the client and the session of each lock znode, in the order of the queue.
fn owners(world: &World) -> impl Iterator<Item = (NodeId, u64)> {
    tree(world).znodes.iter().filter_map(|(_, znode)| znode.creator)
}

/// Returns the owner of the first znode of this kind whose session has expired or gets no more heartbeats.
fn absent_owner(world: &World, is_ephemeral: bool) -> Option<String> {
    let is_present = |owner, session| {
        (is_connected(world, owner) || is_deaf(world, owner))
            && client(world, owner).is_some_and(|it| it.session == session)
            && !tree(world).has_expired(owner, session)
    };
    let znodes = tree(world).znodes.iter().filter(|(_, znode)| znode.is_ephemeral == is_ephemeral);
    let (owner, _) =
        znodes.filter_map(|(_, znode)| znode.creator).find(|(owner, id)| !is_present(*owner, *id))?;
    Some(world.title(owner))
}

fn lock(world: &World, outlook: &Outlook) -> Status {
    if outlook.served.is_empty() {
        return Status::new(Blocked, t!("The lock is stuck."), jam(world));
    }
    if let Some(status) = stale_holder(world, outlook) {
        return status;
    }
    if let Some(owner) = absent_owner(world, true) {
        let detail =
            t!("{owner}'s session has gone quiet. Its znode stays until the session expires.", owner);
        return Status::new(Recovering, t!("Waiting for a timeout."), detail);
    }
    if !outlook.unserved.is_empty() {
        let service = t!("The lock still works for {served}.", served = names(world, outlook.served.iter()));
        return partial(world, &service, &outlook.unserved);
    }
    let manner = if world.config.recipe == Recipe::QueuedLock && world.config.predecessor {
        t!("A release wakes only the next client in the queue.")
    } else {
        t!("A release wakes every waiting client.")
    };
    working(world, t!("The lock works."), manner)
}

fn jam(world: &World) -> String {
    let mut suspects = owners(world).map(|(owner, _)| owner).chain(world.config.all_clients());
    if let Some(owner) = absent_owner(world, false) {
        t!(
            "{owner}'s znode isn't ephemeral, so it outlives its session and blocks all later requests.",
            owner
        )
    } else if let Some(deaf) = suspects.find(|client| is_deaf(world, *client)) {
        t!(
            "{client} keeps its session alive, but can't hear when its turn comes.",
            client = world.title(deaf)
        )
    } else {
        t!("New requests wait behind a znode that its owner won't delete.").to_owned()
    }
}

/// Reports a client that believes that it holds the lock, although its session has expired.
fn stale_holder(world: &World, outlook: &Outlook) -> Option<Status> {
    let holder = world.config.all_clients().find(|node| {
        client(world, *node).is_some_and(|it| it.phase == Phase::Holding) && has_expired(world, *node)
    })?;
    let will_learn = is_connected(world, holder) && outlook.unserved.is_empty();
    let name = world.title(holder);
    let mut status = Status::new(
        if will_learn { Recovering } else { Partial },
        t!("{client} has lost the lock without knowing it.", client = name),
        t!("Its session has expired, so another client can take the lock."),
    );
    if !world.is_up(holder) && outlook.unserved.is_empty() {
        find_remedy(world, [holder], &|after| is_connected(after, holder)).add_to(&mut status);
    }
    Some(status)
}

fn configuration(world: &World, outlook: &Outlook) -> Status {
    let publisher = world.title(PUBLISHER);
    let is_ready = tree(world).znodes.contains(&Path::Ready);
    let is_idle = client(world, PUBLISHER).is_some_and(|it| it.phase == Phase::Idle);
    let frozen = |detail| Status::new(Blocked, t!("The configuration is frozen."), detail);
    match outlook.state() {
        Blocked if is_ready => {
            frozen(t!("Clients can still read it, but {publisher} can't publish a new one.", publisher))
        }
        Blocked => frozen(t!(
            "{publisher} can't finish its change, so readers wait for the znode named “ready”.",
            publisher
        )),
        Partial => partial(
            world,
            &t!("{publisher} can publish, but some readers miss the changes.", publisher),
            &outlook.unserved,
        ),
        _ if is_idle && !is_ready => Status::new(
            Recovering,
            t!("The configuration is incomplete."),
            t!("Readers wait until {publisher} publishes again.", publisher),
        ),
        _ => working(world, t!("Available."), t!("Watches tell the readers when the configuration changes.")),
    }
}

fn partial(world: &World, service: &str, unserved: &NodeSet) -> Status {
    let count = unserved.len() as u64;
    let clients = names(world, unserved.iter());
    let obstacle = if unserved.iter().any(|client| is_connected(world, client)) {
        tn!(count, "{clients} is stuck waiting.", "{clients} are stuck waiting.", clients)
    } else {
        tn!(count, "{clients} is cut off from ZooKeeper.", "{clients} are cut off from ZooKeeper.", clients)
    };
    Status::new(Partial, t!("Partly available."), format!("{service} {obstacle}"))
}

fn working(world: &World, headline: &str, manner: &str) -> Status {
    if let Some(late) = world.running(Kind::Client).find(|node| has_expired(world, *node)) {
        let detail =
            t!("{client}'s session has expired, so it has to open a new one.", client = world.title(late));
        return Status::new(Recovering, t!("Reconnecting."), detail);
    }
    let remark =
        if world.network.cuts.is_empty() { manner } else { t!("No running client is affected by the cut.") };
    Status::new(Working, headline, format!("{} {remark}", connections(world)))
}

fn connections(world: &World) -> String {
    tn!(
        connected_count(world),
        "{n} of {all} clients is connected to ZooKeeper.",
        "{n} of {all} clients are connected to ZooKeeper.",
        all = world.config.clients
    )
}

fn side_note(world: &World, nodes: NodeSet, outlook: &Outlook) -> SideNote {
    let is_served = nodes.iter().any(|node| outlook.served.contains(node));
    let text =
        if world.config.all_clients().any(|client| nodes.contains(client) && is_connected(world, client)) {
            t!("still connected")
        } else if nodes.contains(world.config.service()) && !is_responsive(world, world.config.service()) {
            t!("ZooKeeper isn't working")
        } else if nodes.contains(world.config.service()) {
            t!("reaches no clients")
        } else {
            t!("cut off from ZooKeeper")
        };
    SideNote::new(nodes, is_served, text)
}
