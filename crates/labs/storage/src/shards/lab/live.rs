//! The requests and moves that keep the store busy, and the changes that are worth trying on it.

use super::inputs::{self, G1};
use super::status::{SERVICE, serves};
use crate::coverage::has_faults;
use crate::shards::map::{Key, Shard};
use crate::shards::{CONTROLLER, Disk, Kind, Node, param};
use netsplit_kit::reach::can_talk;
use netsplit_kit::script::run_command;
use netsplit_sim::{Ending, Input, Live, LiveContext, MS, NodeId, Resizing, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Node>;

const COMMANDS_PER_MOVE: u64 = 7;

pub const LIVE: Live<Node> = Live {
    service: Some(SERVICE),
    work: |world| move_shard(world).or_else(|| write(world, idle_client(world)?)),
    endings: &[Ending::new(&["shard reassigned"], &["shard installed"]).naming(&[1, 3])],
    // This is too slow to make a shard hot with the default settings.
    work_interval: |world| Some((5 * world.network.config.delay_max).max(150 * MS)),
    ongoing_work: |world| next_command(world).into_iter().collect(),
    times_each_request: true,
    splits,
    resizing: |world| Some(resizing(world)),
    ..Live::NONE
};

pub fn awaited_key(world: &World, client: NodeId) -> Option<Key> {
    Some(world.node(client).state?.pending.as_ref()?.request.key)
}

fn idle_client(world: &World) -> Option<NodeId> {
    world.next_in_turn(world.running(Kind::Client).filter(|client| awaited_key(world, *client).is_none()))
}

/// Lists the shards, starting at a different one after each command.
fn shards_in_turn<'a>(world: &'a World) -> impl Iterator<Item = &'a Shard> {
    let shards = &world.node(CONTROLLER).disk.configuration().shards;
    shards.iter().cycle().skip(world.commands_given as usize % shards.len()).take(shards.len())
}

/// Moves a shard from the fullest group to the emptiest.
fn move_shard(world: &World) -> Option<Work> {
    let map = world.node(CONTROLLER).disk.configuration();
    let shard = shards_in_turn(world).max_by_key(|shard| map.count(shard.owner))?;
    let to =
        map.members.iter().filter(|group| **group != shard.owner).min_by_key(|group| map.count(**group))?;
    world.is_up(CONTROLLER).then(|| Work {
        label: t!("Move shard {range}", range = shard.range),
        input: inputs::move_shard(&shard.range.first.to_string(), *to),
    })
}

/// Whether the client's cached map, or else the controller's, leads it to a group that serves the key.
fn can_use(world: &World, client: NodeId, key: Key) -> bool {
    [client, CONTROLLER].into_iter().any(|source| {
        let owner = world.node(source).disk.configuration().shard_of(key).owner;
        can_talk(world, client, source) && can_talk(world, client, owner) && serves(world, owner, key)
    })
}

/// One waiting client is enough to show an outage. The others show that the remaining shards still work.
fn write(world: &World, client: NodeId) -> Option<Work> {
    let is_outage_shown = world.running(Kind::Client).any(|other| awaited_key(world, other).is_some());
    let keys = shards_in_turn(world).map(|shard| shard.range.first);
    let key = keys.min_by_key(|key| can_use(world, client, *key) != is_outage_shown)?.to_string();
    // A card has room for only a short value.
    let value = (world.commands_given % 99 + 1).to_string();
    Some(Work { input: inputs::write(client, &key, &value), label: t!("Write {key} = {value}", key, value) })
}

/// Whether every group has finished the latest configuration.
fn is_settled(world: &World) -> bool {
    let latest = world.node(CONTROLLER).disk.configuration().number;
    world.nodes.iter().all(|node| match &node.disk {
        Disk::Group(group) => group.configuration.number == latest && !group.is_migrating(),
        _ => true,
    })
}

fn next_command(world: &World) -> Option<Input> {
    let client = idle_client(world).filter(|_| world.config.rate == 0)?;
    let is_calm = is_settled(world) && !has_faults(world) && world.network.config.loss == 0;
    // Every run starts with a spare group, which is the one that “Add a node” has asked for.
    if is_calm && world.node(CONTROLLER).disk.configuration().number == 1 {
        return resizing(world).join;
    }
    // After a fault, a move would be mistaken for its effect.
    let is_move_due = is_calm
        && world.last_change_at.is_none()
        && (world.commands_given + 1).is_multiple_of(COMMANDS_PER_MOVE);
    match (move_shard(world), world.latest_operation(client)) {
        (Some(work), _) if is_move_due => Some(work.input),
        (_, Some(latest)) if is_calm && latest.f == "write" => Some(inputs::read(client, &latest.key)),
        _ => Some(write(world, client)?.input),
    }
}

fn splits(world: &World) -> Vec<Split> {
    let with_client = world.config.client_ids().take(1).map(|client| {
        Split::new(t!("Leave {client} with one group", client = world.title(client)), [G1, client])
    });
    with_client.chain([Split::new(t!("Isolate the controller"), [CONTROLLER])]).collect()
}

fn resizing(world: &World) -> Resizing {
    let members = &world.node(CONTROLLER).disk.configuration().members;
    let change = |command, group: Option<NodeId>| {
        group
            .filter(|_| world.is_up(CONTROLLER))
            .map(|group| run_command(CONTROLLER, command, &[("group", world.name(group))]))
    };
    Resizing {
        setting: param::groups.key,
        spares: None,
        join: change("join", world.running(Kind::Group).find(|group| !members.contains(group))),
        leave: change("leave", members[1..].last().copied()),
    }
}
