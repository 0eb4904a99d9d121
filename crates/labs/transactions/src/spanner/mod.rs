//! Spanner: transactions whose timestamps follow real time, although no clock is exact.
//!
//! James C. Corbett et al., *Spanner: Google's Globally-Distributed Database*, 2012.
//!
//! - `true_time` is the clock of §3, which reports its own uncertainty.
//! - `client` drives read-write transactions (§4.2.1) and read-only ones (§4.2.2).
//! - A shard's leader is in `locks` (two-phase locking, §4.2.1), `commit` (timestamps and commit wait, §4.1.2 and
//!   §4.2.1) and `snapshot_reads` (safe time, §4.1.3). Its state is in `shard`.
//! - `properties` checks every transaction against the `history` of commits.

mod client;
mod commit;
mod given;
mod history;
pub mod lab;
mod locks;
mod message;
pub mod parameters;
mod properties;
mod shard;
mod snapshot_reads;
pub mod story;
mod true_time;

pub use client::{Finished, Job, Running};
pub use message::{Message, Txn, Version, Write};
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use shard::{CommitWait, Entry, Shard, Stage};
pub use true_time::{Daemon, Interval, Timestamp};

use crate::jobs::{self, Queued};
use netsplit_sim::{
    DelayDistribution, DelayRule, MS, Micros, NodeId, NodeSpec, Protocol, StagePosition, narrate, ran,
};
use netsplit_text::noun;
use serde::Serialize;

/// The first shard stores the account x, and the second stores y.
pub const SHARDS: [NodeId; 2] = [NodeId(0), NodeId(1)];
pub const CLIENTS: [NodeId; 2] = [NodeId(2), NodeId(3)];
pub const TIME_MASTER: NodeId = NodeId(4);

/// How long a node waits before it repeats a message, in µs.
const RESEND: Micros = 200 * MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Kind {
    Shard,
    Client,
    TimeMaster,
}

#[derive(Clone, Debug, Serialize)]
pub struct Node {
    kind: Kind,
    /// A client's open transaction.
    pub running: Option<Running>,
    queued: Queued<Job>,
    /// The last transaction that a client finished before it restarted. Only the picture uses this.
    #[serde(skip)]
    earlier: Option<Txn>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub daemon: Daemon,
    /// Everything that a shard knows. The disk stands in for its Paxos group.
    pub shard: Shard,
    /// How many attempts at transactions a client has made.
    pub attempts: u32,
    /// The transaction that a client finished last.
    pub finished: Option<Finished>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Poll,
    NextTransaction,
    Resend,
    CommitWait,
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

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let nodes = [
            ("s1", Kind::Shard, noun!("shard")),
            ("s2", Kind::Shard, noun!("shard")),
            ("c1", Kind::Client, noun!("client")),
            ("c2", Kind::Client, noun!("client")),
            ("tm", Kind::TimeMaster, noun!("time master")),
        ];
        let spec = |(index, (name, kind, role)): (usize, (&str, Kind, &'static str))| NodeSpec {
            name: name.to_owned(),
            kind,
            role,
            place: if kind == Kind::Shard { StagePosition::Ring } else { StagePosition::Side },
            disk: Disk { daemon: Daemon::new(index.into(), config), ..Disk::default() },
        };
        nodes.into_iter().enumerate().map(spec).collect()
    }

    /// A client with a new disk opens a new session, so no shard takes its transactions for earlier ones.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.attempts = old.attempts;
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        if kind != Kind::TimeMaster {
            cx.set_timer(Timer::Poll, cx.config.poll / 2);
        }
        match kind {
            Kind::Shard if !cx.disk.shard.entries.is_empty() => {
                cx.set_timer(Timer::Resend, RESEND);
                commit::check_commit_wait(cx);
                locks::grant(cx);
            }
            Kind::Client => client::schedule(cx),
            Kind::Shard | Kind::TimeMaster => {}
        }
        Node { kind, running: None, queued: Queued::NONE, earlier: cx.disk.finished.map(|last| last.txn) }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Poll { sent } => {
                ran!(cx, "on-poll");
                cx.send(from, Message::Time { sent, time: cx.now as Timestamp });
            }
            Message::Time { sent, time } => true_time::on_time(sent, time, cx),
            Message::Value { txn, version } => client::on_value(&mut self.running, from, txn, version, cx),
            Message::Outcome { txn, committed } if self.kind == Kind::Client => {
                client::on_outcome(&mut self.running, txn, committed, cx);
            }
            Message::Outcome { txn, committed } => commit::on_outcome(txn, committed, cx),
            Message::Read { txn } => locks::on_read(txn, cx),
            Message::ReadAt { txn, at } => snapshot_reads::on_read(txn, at, cx),
            Message::Commit { txn, write } => commit::on_commit(txn, write, cx),
            Message::Prepared { txn, at } => commit::on_prepared(txn, at, cx),
            Message::Wound { txn } => locks::on_wound(txn, cx),
        }
        self.queued.wake_if_due(self.running.is_some(), Timer::NextTransaction, cx);
        self.serve_waiting_requests(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Poll => true_time::poll(cx),
            Timer::NextTransaction => match self.queued.take_if_due(self.running.is_some()) {
                Some(job) => {
                    client::schedule(cx);
                    client::begin(&mut self.running, job, cx);
                }
                None => client::begin_at_random(&mut self.running, cx),
            },
            Timer::Resend if self.kind == Kind::Shard => commit::on_silence(cx),
            Timer::Resend => self.running.iter_mut().for_each(|running| running.resend(cx)),
            Timer::CommitWait => commit::check_commit_wait(cx),
        }
        self.serve_waiting_requests(cx);
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        let Some(job) = self.queued.keep_or_return(command, self.running.is_some()) else {
            return narrate!(cx, story::QUEUES_TRANSFER);
        };
        client::begin(&mut self.running, job, cx);
    }

    /// A time master is in the same data centre, which accounts for 1 ms of uncertainty (§3).
    fn delay_rules(_: &Config) -> Vec<DelayRule> {
        let nearby =
            |kind| DelayRule::for_message_kind(kind, DelayDistribution::Uniform { min: MS, max: MS });
        vec![nearby("Poll"), nearby("Time")]
    }

    fn initial_clock_skew(node: NodeId, config: &Config) -> (i64, i32) {
        (0, true_time::real_error(node, config.drift_bound) as i32)
    }
}

impl Node {
    /// Any event at a shard can release a lock or advance the safe time.
    fn serve_waiting_requests(&self, cx: &mut Context) {
        if self.kind == Kind::Shard {
            locks::grant(cx);
            snapshot_reads::serve(cx);
        }
    }
}

/// Returns the name to display, which an example can choose.
fn account(shard: NodeId) -> String {
    shard.item_name_or(0, account_id(shard))
}

/// Returns the name that the lab's own inputs use.
fn account_id(shard: NodeId) -> &'static str {
    if shard == SHARDS[0] { "x" } else { "y" }
}

fn other_shard(shard: NodeId) -> NodeId {
    if shard == SHARDS[0] { SHARDS[1] } else { SHARDS[0] }
}

fn client_index(client: NodeId) -> usize {
    usize::from(client != CLIENTS[0])
}
