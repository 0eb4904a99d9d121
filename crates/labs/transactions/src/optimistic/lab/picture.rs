//! The table of the paper's Figure 4: each account has a data, a lock and a write column, with one line per
//! timestamp.

use crate::optimistic::story::euros;
use crate::optimistic::{
    self, BOB, JOE, Job, Node, ORACLE, ROWS, Step, Timestamp, Transaction, account, other_row,
};
use netsplit_sim::{
    Block, Bubble, Card, Icon, NodeId, Note, Part, Picture, PictureContext, Row, Table, Tone, story_or_plain,
};
use netsplit_text::t;
use std::cmp::Reverse;

type World<'a> = PictureContext<'a, Node>;
type Column = Vec<(Timestamp, String)>;

pub const COLUMNS: [&str; 3] = ["data", "lock", "write"];
/// How many of its newest timestamps a table shows.
const LINES: usize = 4;

pub fn picture(world: &World) -> Picture {
    let clients: Vec<NodeId> = world.ids().filter(|node| *node > ORACLE).collect();
    let is_crowded = clients.len() > 2;
    let issued = stamp(world.node(ORACLE).disk.issued);
    let oracle = Card { icon: Icon::Clock, ..world.card(ORACLE) };
    let oracle = if is_crowded {
        Card { status: issued, width: 200, ..oracle }
    } else {
        Card {
            status: String::new(),
            width: 132,
            parts: vec![Part::Row(Row::new(t!("timestamp"), issued).legend("oracle"))],
            ..oracle
        }
    };
    let client_cards = clients.iter().map(|client| Card {
        bubble: bubble(world, *client),
        width: if is_crowded { 87 } else { 100 },
        ..world.card(*client)
    });
    let shards = ROWS.map(|row| Card {
        icon: Icon::Server,
        status: if netsplit_sim::has_plain_amounts() || !row.item_name_or(0, "").is_empty() {
            t!("row {account}", account = account(row))
        } else {
            t!("{account}'s account", account = account(row))
        },
        tone: Some(Tone::Follow),
        width: 348,
        parts: vec![Part::Table(table(row, &world.node(row).disk.row))],
        ..world.card(row)
    });
    let mut picture = Picture::new(shards.into_iter().chain([oracle]).chain(client_cards).collect());

    let mut callers = clients.clone();
    callers.insert(callers.len().div_ceil(2), ORACLE);
    let callers = Block::row(callers);
    // A line of bare cards could wrap.
    let tables = Block::row(ROWS.map(|row| Block::column([row]))).tight();
    let tall = if is_crowded {
        Block::column([
            BOB.into(),
            Block::column([Block::row(clients).tight(), ORACLE.into(), JOE.into()]).tight(),
        ])
    } else {
        Block::column([BOB.into(), callers.clone().tight(), JOE.into()])
    };
    picture.arrangements = vec![Block::column([callers, tables]), tall];
    picture
}

/// Writes a timestamp so that it can't be mistaken for an amount.
pub fn stamp(at: Timestamp) -> String {
    format!("t{at}")
}

/// Returns the cells of a row's three columns, oldest first, in the words of the figure.
pub fn columns(me: NodeId, row: &optimistic::Row) -> [Column; 3] {
    let lock = row.held().map(|lock| match lock.primary {
        primary if primary == me => (lock.start, t!("I am primary").to_owned()),
        primary => (lock.start, t!("primary @ {account}", account = account(primary))),
    });
    [
        row.data.iter().map(|(at, amount)| (*at, euros(*amount))).collect(),
        Vec::from_iter(lock),
        row.writes.iter().map(|record| (record.commit, format!("data @ {}", record.start))).collect(),
    ]
}

fn table(me: NodeId, row: &optimistic::Row) -> Table {
    let locked = row.held().map(|lock| lock.start);
    let [data, lock, write] = columns(me, row);
    // More than one could push the balance out of the table.
    let rollback = row.rollbacks().max();
    let mut times: Vec<Timestamp> = data.iter().chain(&write).map(|(at, _)| *at).chain(rollback).collect();
    // The lock keeps its line however old it is.
    times.sort_by_key(|at| Reverse((locked == Some(*at), *at)));
    times.truncate(LINES);
    times.sort_by_key(|at| Reverse(*at));

    let line = |at: &Timestamp| {
        let cell = |column: &Column| {
            column.iter().find(|(time, _)| time == at).map_or_default(|(_, text)| text.clone())
        };
        if locked == Some(*at) {
            let cells = [stamp(*at), t!("{amount} pending", amount = cell(&data)), cell(&lock)];
            return cells.map(|text| Note::toned(text, Tone::Candidate)).to_vec();
        }
        if rollback == Some(*at) {
            return vec![Note::new(stamp(*at)), Note::default(), Note::toned(t!("rolled back"), Tone::Bad)];
        }
        let record = row.writes.iter().find(|record| record.commit == *at);
        let pointer = record.map_or_default(|record| format!("data @ {}", stamp(record.start)));
        vec![Note::new(stamp(*at)), Note::new(cell(&data)), Note::default(), Note::toned(pointer, Tone::Good)]
    };
    Table {
        columns: [""].into_iter().chain(COLUMNS).map(str::to_owned).zip([10, 27, 38, 25]).collect(),
        lines: times.iter().map(line).chain(std::iter::repeat(Vec::new())).take(LINES).collect(),
        lock: times.iter().position(|at| locked == Some(*at)).map(|line| (line, 2)),
        legend: "columns",
    }
}

fn bubble(world: &World, client: NodeId) -> Option<Bubble> {
    let node = world.node(client);
    // Only the reader queues a transfer, and it would be nowhere on the stage otherwise.
    if let Some(Job::Transfer { amount, .. }) = node.state?.queued.job() {
        return Some(Bubble::new(t!("Busy. Next: transfer {amount}", amount = euros(amount))));
    }
    if let Some(txn) = node.state?.open {
        return Some(Bubble::new(activity(world, &txn)));
    }
    // An outcome from before a crash would be mistaken for that of the interrupted transaction.
    if node.disk.requests <= node.state?.earlier_requests {
        return None;
    }
    let txn = node.disk.finished?;
    let text = match txn.commit {
        Some(commit) => t!("Committed at {timestamp}", timestamp = stamp(commit)),
        None if txn.job == Job::Read => {
            let values = [BOB, JOE].map(|row| format!("{}\u{a0}{}", account(row), euros(txn.balance(row))));
            t!("Saw {values}", values = values.join(", "))
        }
        None => story_or_plain(t!("Not enough money"), t!("Not enough left")).to_owned(),
    };
    Some(Bubble { text, is_bad: world.monitors.wrong == Some(txn) })
}

fn activity(world: &World, txn: &Transaction) -> String {
    match (txn.step, txn.job) {
        (Step::Acquire(_), _) if world.node(txn.request().0).state.is_some() => {
            t!("Waiting for a lock").to_owned()
        }
        _ if txn.unanswered > 1 => t!("Waiting for {node}", node = world.title(txn.request().0)),
        (Step::Start | Step::Get(_), _) if txn.aborts > 0 => t!("Aborted, trying again").to_owned(),
        (Step::AskPrimary(..) | Step::Repair(..), _) => t!("Cleaning up a lock").to_owned(),
        (_, Job::Transfer { from, amount }) => {
            let to = account(other_row(from));
            t!("{amount} from {from} to {to}", amount = euros(amount), from = account(from), to)
        }
        (_, Job::Withdraw { from, amount }) => {
            t!("Take {amount} from {account}", amount = euros(amount), account = account(from))
        }
        (_, Job::Deposit { into, amount }) => story_or_plain(
            t!("Pay {amount} to {account}", amount = euros(amount), account = account(into)),
            t!("Add {amount} to {account}", amount = euros(amount), account = account(into)),
        ),
        (_, Job::Read) => story_or_plain(t!("Read both accounts"), t!("Read both rows")).to_owned(),
    }
}
