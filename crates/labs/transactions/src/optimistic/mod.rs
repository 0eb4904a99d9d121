//! Optimistic transactions as in Percolator: clients work on a snapshot, and look for conflicts when they commit.
//!
//! Daniel Peng and Frank Dabek, *Large-scale Incremental Processing Using Distributed Transactions and
//! Notifications*, 2010. The validation of reads is adapted from H. T. Kung and John T. Robinson, *On Optimistic
//! Methods for Concurrency Control*, 1981: here each row does the check, and read-only transactions skip it.
//!
//! - `row` holds the three columns, and the single-row transactions that change them (§2.2).
//! - `transaction` is what a client wants to do, and `client` is the protocol that it follows (§2.2).
//! - `queue` is the pessimistic alternative, for comparison.
//! - `properties` checks atomicity, isolation and durability against the `history` of commits.

mod client;
mod given;
mod history;
pub mod lab;
mod message;
pub mod parameters;
mod properties;
mod queue;
mod row;
pub mod story;
mod transaction;

pub use message::{Conflict, Message, Reply, Request};
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use row::{Lock, Row, Version, WriteRecord};
pub use transaction::{Job, Step, Transaction};

use crate::jobs::{self, Queued};
use netsplit_sim::{NodeId, NodeSpec, Protocol, StagePosition, narrate, ran, story_or_plain};
use netsplit_text::noun;
use serde::Serialize;

pub type Timestamp = u64;

/// Each shard stores one row, so a shard's id also names its row.
pub const BOB: NodeId = NodeId(0);
pub const JOE: NodeId = NodeId(1);
pub const ROWS: [NodeId; 2] = [BOB, JOE];
pub const ORACLE: NodeId = NodeId(2);

/// Bob's and Joe's balances at the start, in euros.
const OPENING_BALANCES: [i64; 2] = [10, 2];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Kind {
    Shard,
    Oracle,
    Client,
}

#[derive(Clone, Debug, Serialize)]
pub struct Node {
    /// A client's open transaction. No other node knows how far it has got.
    pub open: Option<Transaction>,
    queued: Queued<Job>,
    /// How many requests a client had made when it last started. Only the picture uses this.
    #[serde(skip)]
    pub earlier_requests: u32,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// A shard's row.
    pub row: Row,
    /// The oracle's latest timestamp.
    pub issued: Timestamp,
    /// How many requests a client has made.
    pub requests: u32,
    /// The transaction that a client finished last.
    pub finished: Option<Transaction>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    NextTransaction,
    Retry,
}

pub type Command = jobs::Command<Job>;

pub type Context<'a> = netsplit_sim::Context<'a, Node>;

impl Protocol for Node {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    /// The rows and the oracle start as in the paper's Figure 4.
    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let spec = |name: String, kind, role, disk| {
            let place = if kind == Kind::Shard { StagePosition::Ring } else { StagePosition::Side };
            NodeSpec { name, kind, role, place, disk }
        };
        let shard = |name: &str, euros| {
            spec(
                name.to_owned(),
                Kind::Shard,
                noun!("shard"),
                Disk { row: Row::new(euros), ..Disk::default() },
            )
        };
        let oracle =
            spec("tso".to_owned(), Kind::Oracle, noun!("oracle"), Disk { issued: 6, ..Disk::default() });
        let client = |number| spec(format!("c{number}"), Kind::Client, noun!("client"), Disk::default());
        [shard("s1", OPENING_BALANCES[0]), shard("s2", OPENING_BALANCES[1]), oracle]
            .into_iter()
            .chain((1..=config.clients).map(client))
            .collect()
    }

    /// A client with a new disk opens new connections, so it takes no reply to its former self for its own.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.requests = old.requests;
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        if kind == Kind::Client {
            client::schedule(cx);
        }
        Node { open: None, queued: Queued::NONE, earlier_requests: cx.disk.requests }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Request { id, request } => {
                if let Some(reply) = serve(from, id, request, cx) {
                    cx.send(from, Message::Reply { id, reply });
                }
            }
            Message::Notice(request) => drop(serve(from, 0, request, cx)),
            Message::Reply { id, reply } if id == cx.disk.requests => {
                client::on_reply(&mut self.open, reply, cx);
            }
            Message::Reply { .. } => {}
        }
        self.queued.wake_if_due(self.open.is_some(), Timer::NextTransaction, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::NextTransaction => match self.queued.take_if_due(self.open.is_some()) {
                Some(job) => {
                    client::schedule(cx);
                    client::begin(&mut self.open, job, cx);
                }
                None => client::begin_at_random(&mut self.open, cx),
            },
            Timer::Retry => {
                ran!(cx, "timeout");
                self.open.iter_mut().for_each(|txn| client::send_request(txn, cx));
            }
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        let Some(job) = self.queued.keep_or_return(command, self.open.is_some()) else {
            return narrate!(cx, story::QUEUES_TRANSFER);
        };
        client::begin(&mut self.open, job, cx);
    }
}

/// Executes a request atomically, at a shard or at the oracle. Returns the reply, unless the client has to wait.
fn serve(client: NodeId, id: u32, request: Request, cx: &mut Context) -> Option<Reply> {
    Some(match request {
        // §2.3: timestamps strictly increase, even across a crash.
        Request::Timestamp => {
            cx.disk.issued += 1;
            ran!(cx, "issue", cx.disk.issued => story::ISSUES, client, cx.disk.issued);
            Reply::Timestamp(cx.disk.issued)
        }
        Request::Get { start } => row::get(client, start, cx),
        Request::Prewrite { lock, euros } => row::prewrite(lock, euros, cx),
        Request::Validate { start, commit } => row::validate(client, start, commit, cx),
        Request::Commit { lock, commit } => row::commit(client, lock, commit, cx),
        Request::CleanUp { lock } => row::clean_up(client, lock, cx),
        Request::Acquire => return queue::acquire(client, id, cx),
        Request::Release => queue::release(client, cx),
    })
}

/// Returns the id of the client with this index.
pub const fn client_id(index: u16) -> NodeId {
    NodeId(ORACLE.0 + 1 + index)
}

/// Returns the name to display, which an example can choose.
fn account(row: NodeId) -> String {
    row.item_name_or(0, story_or_plain(account_id(row), letter(row)))
}

/// Returns the name that a blank example begins with.
fn letter(row: NodeId) -> &'static str {
    if row == BOB { "x" } else { "y" }
}

/// Returns the name that the lab's own inputs use.
fn account_id(row: NodeId) -> &'static str {
    if row == BOB { "Bob" } else { "Joe" }
}

fn other_row(row: NodeId) -> NodeId {
    if row == BOB { JOE } else { BOB }
}
