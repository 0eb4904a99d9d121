//! The jobs that keep the clients busy, and the partitions that are worth trying.

use super::inputs::{lock, publish};
use super::picture::tree;
use super::status::SERVICE;
use crate::coordination::{Client, Kind, Node, PUBLISHER, Path, Phase, Recipe};
use netsplit_kit::script::run_command;
use netsplit_sim::{Ending, Input, Live, LiveContext, MS, NodeId, Resizing, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Node>;

pub const LIVE: Live<Node> = Live {
    service: Some(SERVICE),
    work,
    endings: &[
        Ending::at_requester(
            &["coordination.wants-lock"],
            &["lock acquired", "coordination.learns-of-expiry"],
        ),
        Ending::at_requester(
            &["coordination.releases"],
            &["coordination.deletes", "coordination.learns-of-expiry"],
        ),
    ],
    // Publishing a configuration and reading it take up to 16 message delays.
    work_interval: |world| Some((20 * world.network.config.delay_max).max(200 * MS)),
    ongoing_work,
    times_each_request: true,
    splits,
    resizing: |_| Some(Resizing::by_new_run("clients")),
    ..Live::NONE
};

pub fn client<'a>(world: &'a World, node: NodeId) -> Option<&'a Client> {
    world.node(node).state?.as_client()
}

pub fn is_connected(world: &World, client: NodeId) -> bool {
    world.are_connected(client, world.config.service())
}

fn clients_in(world: &World, phase: Phase) -> impl Iterator<Item = NodeId> {
    world.running(Kind::Client).filter(move |node| client(world, *node).is_some_and(|it| it.phase == phase))
}

/// Returns a client's next job. Readers have none, because they react to their watches.
pub fn job(world: &World, client: NodeId) -> Option<Work> {
    if world.config.recipe != Recipe::Configuration {
        let label = t!("Request the lock").to_owned();
        return Some(Work { label, input: lock(client, world.config.work / MS) });
    }
    let database = tree(world).znodes.get(&Path::Host).map_or(0, |host| host.data) % 9 + 1;
    (client == PUBLISHER).then(|| Work {
        label: t!("Publish {host}", host = Path::Host.content(database)),
        input: publish(database),
    })
}

pub fn unlock(client: NodeId) -> Input {
    run_command(client, "unlock", &[])
}

/// When all clients are already in the queue, releasing the lock is the way to move it on.
fn work(world: &World) -> Option<Work> {
    let release = |holder| Work { label: t!("Release the lock").to_owned(), input: unlock(holder) };
    clients_in(world, Phase::Idle)
        .find_map(|client| job(world, client))
        .or_else(|| clients_in(world, Phase::Holding).next().map(release))
        .or_else(|| world.running(Kind::Client).find_map(|client| job(world, client)))
}

fn ongoing_work(world: &World) -> Vec<Input> {
    let is_busy =
        |node| is_connected(world, node) && client(world, node).is_some_and(|it| it.phase != Phase::Idle);
    // The simple lock isn't fair, so its clients compete in rounds, or else one of them could starve.
    let is_in_round = world.config.recipe == Recipe::SimpleLock && world.config.all_clients().any(is_busy);
    if world.config.pause > 0 || is_in_round {
        return Vec::new();
    }
    clients_in(world, Phase::Idle).filter_map(|client| Some(job(world, client)?.input)).collect()
}

fn splits(world: &World) -> Vec<Split> {
    let holder = tree(world).znodes.iter().next().and_then(|(_, znode)| znode.creator);
    let first = match holder {
        _ if world.config.recipe == Recipe::Configuration => {
            Split::new(t!("Isolate the publisher"), [PUBLISHER])
        }
        Some((holder, _)) => Split::new(t!("Isolate the lock holder"), [holder]),
        None => world.isolation_of(NodeId(0)),
    };
    // A client at either end of the row can move away without passing another.
    let ends = [NodeId(world.config.clients as u16 - 1), NodeId(0)];
    let other = ends.into_iter().find(|client| !first.side.contains(*client));
    let rest = other.into_iter().chain([world.config.service()]).map(|node| world.isolation_of(node));
    [first].into_iter().chain(rest).collect()
}
