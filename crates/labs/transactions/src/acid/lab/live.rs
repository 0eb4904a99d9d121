//! The transactions that keep the database busy, and the partitions that are worth trying.

use super::status::SERVICE;
use crate::acid::parameters::Dataset;
use crate::acid::{Acid, DATABASE, Database, Datum, Kind, Row, param};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, Live, LiveContext, MS, NodeId, Outcome, Resizing, Split, Work};
use netsplit_text::t;

const C1: NodeId = NodeId(1);

pub type World<'a> = LiveContext<'a, Acid>;

/// The euros that the main button transfers. Ongoing work moves less, so the reader can tell the two apart.
const OWN_AMOUNT: u64 = 25;

pub const LIVE: Live<Acid> = Live {
    service: Some(SERVICE),
    work: |world| {
        Some(transfer(
            world,
            idle_client(world).or_else(|| world.running(Kind::Terminal).next())?,
            OWN_AMOUNT,
        ))
    },
    // A transfer takes eight message delays.
    work_interval: |world| Some((20 * world.network.config.delay_max).max(200 * MS)),
    ongoing_work: |world| next_transaction(world).into_iter().collect(),
    splits: |world| vec![world.isolation_of(C1), Split::new(t!("Isolate the database"), [DATABASE])],
    resizing: |_| Some(Resizing::by_new_run(param::clients.key)),
    ..Live::NONE
};

pub fn database<'a>(world: &'a World) -> Option<&'a Database> {
    match &world.nodes[DATABASE.index()].state {
        Some(Acid::Database(database)) => Some(database),
        _ => None,
    }
}

pub fn is_connected(world: &World, client: NodeId) -> bool {
    world.are_connected(client, DATABASE) && !world.is_disk_stalled(DATABASE)
}

pub fn is_idle(world: &World, client: NodeId) -> bool {
    matches!(world.node(client).state, Some(Acid::Terminal(terminal)) if terminal.sent.is_none())
        && database(world).is_none_or(|database| database.open.iter().all(|open| open.client != client))
}

fn idle_client(world: &World) -> Option<NodeId> {
    world.next_in_turn(world.running(Kind::Terminal).filter(|client| is_idle(world, *client)))
}

/// The row with the higher value gives, so that the constraint holds.
fn transfer(world: &World, client: NodeId, amount: u64) -> Work {
    let value = |row: Row| database(world)?.rows[row.index()].image.value.map(Datum::number);
    let from = if value(Row::ALICE) < value(Row::BOB) { Row::BOB } else { Row::ALICE };
    let amount = match value(from) {
        Some(held @ 1..) if world.config.keeps == Dataset::Accounts && held < amount as i64 => {
            (held as u64).div_ceil(2)
        }
        _ => amount,
    };
    let label = match world.config.keeps {
        Dataset::Accounts => t!("Transfer {amount}", amount = Datum::Euros(amount as i64)),
        Dataset::Doctors => t!("Hand over the shift").to_owned(),
    };
    Work {
        label,
        input: run_command(client, "transfer", &[("row", from.name()), ("amount", &amount.to_string())]),
    }
}

/// No work comes while a transaction is open, because the reader might be typing it.
fn next_transaction(world: &World) -> Option<Input> {
    let clients = || world.running(Kind::Terminal);
    // Random transactions are too rare to show promptly that a connection is back.
    let has_reconnected = |client: NodeId| {
        is_connected(world, client)
            && world
                .latest_operation(client)
                .is_some_and(|it| matches!(it.ended, Some((_, Outcome::Unknown))))
    };
    let client =
        world.next_in_turn(clients().filter(|client| world.config.rate == 0 || has_reconnected(*client)))?;
    clients()
        .all(|client| is_idle(world, client))
        .then(|| transfer(world, client, 5 + 5 * (world.commands_given % 4)).input)
}
