//! A client: appends lines to the file, and reads its last chunk.
//!
//! An append (§3.3) has two steps: the record goes to all replicas of the last chunk, then the primary
//! chooses its offset. If that fails on any replica, the client starts again. So a replica can contain
//! duplicates and padding, which readers have to filter out (§2.7.2).

use super::disk::Record;
use super::message::{ChunkLocation, Message};
use super::{CLIENTS, Command, Context, FIRST_CLIENT, MASTER, Timer, nfs, story};
use netsplit_kit::client::{set_wake_timer, wake_schedule};
use netsplit_sim::{MS, Micros, NodeId, Outcome, Probability, Value, narrate};
use serde::Serialize;
use std::collections::VecDeque;

/// When clients first write, µs.
const FIRST_WRITE: Micros = 60 * MS;
/// The share of random operations that are reads.
const READ_SHARE: Probability = Probability(250_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Step {
    Locating,
    /// The record is on its way to all replicas.
    Pushing,
    Appending,
    Reading,
}

#[derive(Clone, Debug, Serialize)]
pub struct ActiveOperation {
    /// Number in the history.
    pub operation: u32,
    pub command: Command,
    pub record: Record,
    pub step: Step,
    pub at: Option<ChunkLocation>,
    /// NFS: where the line goes, once the client knows the size of the file.
    pub offset: Option<u32>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Client {
    pub active: Option<ActiveOperation>,
    pub queued: VecDeque<Command>,
    /// NFS: what it has cached of the file.
    pub cache: nfs::Cache,
    /// The last acknowledged line. Only the properties read this.
    pub appended: Option<(u32, Record)>,
    /// The result of its last read. Only the properties read this.
    pub read: Option<(u32, Vec<Record>)>,
}

impl Client {
    pub fn start(cx: &mut Context) -> Self {
        if cx.config.rate > 0 && cx.disk.lines == 0 {
            cx.set_timer(Timer::Workload, FIRST_WRITE * Micros::from(cx.me.0));
        } else {
            set_wake_timer(cx.config.rate, Timer::Workload, cx);
        }
        Client::default()
    }

    pub fn on_workload(&mut self, cx: &mut Context) {
        let (_, chance) = wake_schedule(cx.config.rate);
        if cx.config.rate > 0 && (cx.disk.lines == 0 || cx.random_bool(chance)) {
            let reads = cx.disk.lines > 0 && cx.random_bool(READ_SHARE);
            self.enqueue(if reads { Command::Read } else { Command::Append }, cx);
        }
        set_wake_timer(cx.config.rate, Timer::Workload, cx);
    }

    pub fn enqueue(&mut self, command: Command, cx: &mut Context) {
        self.queued.push_back(command);
        self.next(cx);
    }

    fn next(&mut self, cx: &mut Context) {
        if self.active.is_some() {
            return;
        }
        let Some(command) = self.queued.pop_front() else { return };
        let operation = match command {
            Command::Append => {
                cx.disk.lines += 1;
                let line = name(Record { by: cx.me, serial: cx.disk.lines });
                cx.begin_operation("append", "file", Some(&line))
            }
            Command::Read => cx.begin_operation("read", "file", None),
        };
        let record = Record { by: cx.me, serial: cx.disk.lines };
        self.active = Some(ActiveOperation {
            operation,
            command,
            record,
            step: Step::Locating,
            at: None,
            offset: None,
        });
        self.begin(None, cx);
    }

    fn begin(&mut self, full: Option<u32>, cx: &mut Context) {
        let Some(active) = &mut self.active else { return };
        cx.set_timer(Timer::Retry, cx.config.patience);
        if cx.config.is_nfs() {
            nfs::send_request(self, cx);
        } else {
            (active.step, active.at) = (Step::Locating, None);
            cx.send(MASTER, Message::Locate { operation: active.operation, full });
        }
    }

    /// No reply arrived in time: a GFS client starts again, and an NFS client retransmits its request.
    pub fn on_timeout(&mut self, cx: &mut Context) {
        if let Some(active) = &self.active {
            if active.command == Command::Append && active.step == Step::Appending {
                narrate!(cx, story::TRIES_AGAIN, Value::from(name(active.record)));
            }
            self.begin(None, cx);
        }
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        let Some(active) = &mut self.active else { return };
        match message {
            Message::Located { operation, at }
                if active.step == Step::Locating && active.operation == operation =>
            {
                if active.command == Command::Read {
                    // Any replica will do.
                    let Some(one) = cx.random_choice(&at.members).copied() else { return };
                    cx.send(
                        one,
                        Message::Read { chunk: at.chunk, version: at.version, operation: active.operation },
                    );
                    active.step = Step::Reading;
                } else {
                    narrate!(cx, story::PUSHES, name(active.record));
                    let (first, rest) = (at.members[0], at.members[1..].to_vec());
                    cx.send(first, Message::Push { record: active.record, rest, client: cx.me });
                    active.step = Step::Pushing;
                }
                active.at = Some(at);
            }
            Message::Pushed { record } if record == active.record && active.step == Step::Pushing => {
                let Some(at) = &active.at else { return };
                cx.send(at.members[0], Message::Append { chunk: at.chunk, record });
                active.step = Step::Appending;
            }
            Message::Full { chunk, record } if record == active.record && active.step == Step::Appending => {
                self.begin(Some(chunk), cx);
            }
            Message::Appended { chunk, record, done }
                if record == active.record && active.step == Step::Appending =>
            {
                if done {
                    self.on_appended(chunk, record, cx);
                } else {
                    narrate!(cx, story::TRIES_AGAIN, Value::from(name(record)));
                    // An immediate retry would probably fail for the same reason.
                    cx.set_timer(Timer::Retry, cx.config.patience / 2);
                    active.step = Step::Locating;
                }
            }
            Message::Contents { operation, chunk, records }
                if active.step == Step::Reading && active.operation == operation =>
            {
                let lines = filter(&records, from, cx);
                self.on_read(chunk, lines, cx);
            }
            message => nfs::on_client(self, message, cx),
        }
    }

    pub fn on_appended(&mut self, chunk: u32, record: Record, cx: &mut Context) {
        narrate!(cx, story::APPENDED, Value::from(name(record)));
        self.appended = Some((chunk, record));
        self.end(Outcome::Ok(None), cx);
    }

    pub fn on_read(&mut self, chunk: u32, lines: Vec<Record>, cx: &mut Context) {
        let text = lines.iter().map(|line| name(*line)).collect::<Vec<_>>().join(", ");
        if lines.is_empty() {
            narrate!(cx, story::READS_NOTHING);
        } else {
            narrate!(cx, story::READS, text.clone());
        }
        self.read = Some((chunk, lines));
        self.end(Outcome::Ok(Some(text)), cx);
    }

    fn end(&mut self, outcome: Outcome, cx: &mut Context) {
        cx.cancel_timer(Timer::Retry);
        if let Some(active) = self.active.take() {
            cx.end_operation(active.operation, outcome);
        }
        self.next(cx);
    }
}

/// Skips the padding in a replica, and drops the records that it has already seen (§2.7.2).
fn filter(records: &[Option<Record>], server: NodeId, cx: &mut Context) -> Vec<Record> {
    if records.contains(&None) {
        narrate!(cx, story::SKIPS_PADDING, server);
    }
    let mut lines = Vec::new();
    for record in records.iter().flatten() {
        if cx.config.filter && lines.contains(record) {
            narrate!(cx, story::DROPS_DUPLICATE, name(*record), server);
        } else {
            lines.push(*record);
        }
    }
    lines
}

/// The text of a line: `ann 3`.
pub fn name(record: Record) -> String {
    let place = usize::from(record.by.0 - FIRST_CLIENT.0);
    format!("{} {}", CLIENTS.get(place).copied().unwrap_or("?"), record.serial)
}
