//! The transactions that keep the shards busy, and the partitions that are worth trying.

use super::inputs::{A, ALICE, B, read};
use super::status::SERVICE;
use crate::database_service::in_turn;
use crate::spanner::story::euros;
use crate::spanner::{Kind, Node, Running, SHARDS, TIME_MASTER, account_id};
use netsplit_kit::reach::can_talk;
use netsplit_kit::script::run_command;
use netsplit_sim::{Ending, Input, Live, LiveContext, MS, NodeId, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Node>;

/// The euros that the main button transfers. Ongoing work moves less, so the reader can tell the two apart.
const OWN_AMOUNT: u64 = 45;

pub const LIVE: Live<Node> = Live {
    service: Some(SERVICE),
    work,
    endings: &[
        Ending::at_requester(
            &["spanner.transfers", "spanner.deposits", "spanner.reads"],
            &["commit acknowledged", "snapshot read"],
        ),
        Ending::at_requester(&["spanner.queues-transfer"], &["spanner.transfers"]),
    ],
    work_interval: |world| Some((10 * world.network.config.delay_max).max(200 * MS)),
    ongoing_work: |world| next_transaction(world).into_iter().collect(),
    times_each_request: true,
    splits: |world| {
        vec![
            Split::new(t!("Separate the shards"), [ALICE, A]),
            Split::new(t!("Isolate the time master"), [TIME_MASTER]),
            world.isolation_of(ALICE),
        ]
    },
    ..Live::NONE
};

pub fn open_transaction(world: &World, client: NodeId) -> Option<Running> {
    world.node(client).state?.running
}

pub fn reaches_shards(world: &World, client: NodeId) -> bool {
    can_talk(world, A, B) && SHARDS.iter().all(|shard| can_talk(world, client, *shard))
}

fn idle_client(world: &World) -> Option<NodeId> {
    in_turn(world, &world.running(Kind::Client).filter(|it| open_transaction(world, *it).is_none()).collect())
}

fn work(world: &World) -> Option<Work> {
    if let Some(client) = idle_client(world) {
        return Some(transfer(world, client, OWN_AMOUNT));
    }
    let is_full = |client| world.node(client).state.is_some_and(|state| !state.queued.is_empty());
    let client = world.running(Kind::Client).min_by_key(|it| (is_full(*it), !reaches_shards(world, *it)))?;
    Some(order(world, client, "queue-transfer", OWN_AMOUNT))
}

pub fn transfer(world: &World, client: NodeId, amount: u64) -> Work {
    order(world, client, "transfer", amount)
}

/// The richer account pays at most half of what it holds, so the money never runs out.
fn order(world: &World, client: NodeId, command: &str, amount: u64) -> Work {
    let balance = |shard| world.node(shard).disk.shard.newest().euros;
    let from = if balance(A) < balance(B) { B } else { A };
    let amount = (balance(from) / 2).clamp(1, amount);
    Work {
        label: t!("Transfer {amount}", amount = euros(amount)),
        input: run_command(
            client,
            command,
            &[("account", account_id(from)), ("amount", &amount.to_string())],
        ),
    }
}

fn next_transaction(world: &World) -> Option<Input> {
    let is_busy = |client| open_transaction(world, client).is_some() && reaches_shards(world, client);
    if world.config.rate > 0 || world.running(Kind::Client).any(is_busy) {
        return None;
    }
    let client = idle_client(world)?;
    Some(if world.commands_given % 3 == 2 {
        read(client)
    } else {
        transfer(world, client, 5 + 5 * (world.commands_given % 7)).input
    })
}
