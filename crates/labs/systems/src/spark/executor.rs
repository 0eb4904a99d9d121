//! An executor, which runs one task at a time and keeps what it has computed (§5.3).

use super::lineage::{self, Task};
use super::{Attempt, Context, DRIVER, Message, Timer, story};
use netsplit_sim::{MS, Micros, NodeId, SortedMap, narrate, ran};
use serde::Serialize;

/// How long a task needs to read and filter a partition of the input, in µs.
pub const SCAN: Micros = 300 * MS;
/// How long a task needs to combine the map outputs, in µs.
const REDUCE: Micros = 100 * MS;
/// How long a task needs if its partition is in memory, in µs.
const READ: Micros = 10 * MS;
/// The number of heartbeats per timeout, and of requests for shuffle data.
const TRIES: u64 = 8;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Executor {
    instance: u32,
    /// The number of errors in each cached partition and each map output.
    pub blocks: SortedMap<Task, u32>,
    pub running: Option<Running>,
    /// The number of the latest attempt, and how it ended.
    latest: u32,
    report: Option<Message>,
}

#[derive(Clone, Debug, Serialize)]
pub struct Running {
    pub attempt: Attempt,
    /// Tells this attempt's fetches from those of earlier ones.
    fetch_id: u32,
    /// The map outputs that haven't arrived, by executor, and how often they have been asked for.
    awaited: SortedMap<NodeId, Vec<u8>>,
    requests: u64,
    count: u32,
}

fn new_id(cx: &mut Context) -> u32 {
    cx.random(0, u32::MAX.into()) as u32
}

impl Executor {
    pub fn start(cx: &mut Context) -> Self {
        let executor = Executor { instance: new_id(cx), ..Executor::default() };
        executor.send_heartbeat(cx);
        executor
    }

    pub fn send_heartbeat(&self, cx: &mut Context) {
        let is_busy = self.running.is_some();
        cx.send(DRIVER, Message::Heartbeat { instance: self.instance, attempt: self.latest, is_busy });
        cx.set_timer(Timer::Heartbeat, cx.config.timeout / TRIES);
    }

    /// An executor belongs to one driver, and doesn't outlive it.
    pub fn exit(&mut self, cx: &mut Context) {
        if !self.blocks.is_empty() || self.running.is_some() {
            ran!(cx, "exit" => story::EXITS);
        }
        cx.cancel_timer(Timer::Task);
        cx.cancel_timer(Timer::Fetch);
        *self = Executor { instance: new_id(cx), ..Executor::default() };
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Exit { instance } if instance == self.instance => self.exit(cx),
            Message::Launch { instance, attempt, sources } if instance == self.instance => {
                if attempt.number > self.latest {
                    self.launch(attempt, &sources, cx);
                } else if let Some(report) = &self.report {
                    cx.send(DRIVER, report.clone());
                }
            }
            Message::Fetch { id, maps, key } => {
                cx.send(from, Message::Bucket { id, count: self.buckets(&maps, key) });
            }
            Message::Bucket { id, count } if self.running.as_ref().is_some_and(|it| it.fetch_id == id) => {
                self.on_bucket(from, count, cx);
            }
            _ => {}
        }
    }

    fn buckets(&self, maps: &[u8], key: u8) -> Option<u32> {
        maps.iter().map(|map| self.blocks.get(&Task::Map(*map)).map(|_| lineage::bucket(*map, key))).sum()
    }

    fn launch(&mut self, attempt: Attempt, sources: &[Option<NodeId>], cx: &mut Context) {
        self.latest = attempt.number;
        self.report = None;
        let task = attempt.task;
        let partition = task.partition();
        let cached = self.blocks.get(&task).copied().filter(|_| matches!(task, Task::Result(_)));
        let count = cached.unwrap_or(0);
        let mut running = Running { attempt, fetch_id: 0, awaited: SortedMap::default(), requests: 0, count };
        match task {
            _ if cached.is_some() => {
                ran!(cx, "reuse", partition => story::REUSES, partition);
                cx.set_timer(Timer::Task, READ);
            }
            Task::Result(key) if cx.config.shuffle => return self.fetch(running, key, sources, cx),
            Task::Map(input) | Task::Result(input) => {
                let sentence = if cx.config.shuffle { &story::MAPS } else { &story::COMPUTES };
                ran!(cx, "scan", partition => sentence, partition);
                running.count = lineage::count_errors(input);
                cx.set_timer(Timer::Task, SCAN);
            }
        }
        self.running = Some(running);
    }

    /// The shuffle: asks every executor that has map outputs for its pieces of this partition.
    fn fetch(&mut self, mut running: Running, key: u8, sources: &[Option<NodeId>], cx: &mut Context) {
        ran!(cx, "fetch", u32::from(key) => story::REDUCES, u32::from(key));
        for (map, source) in (0..).zip(sources) {
            // An output without a source is one that the driver knows to be lost, so this executor won't find it either.
            running.awaited.get_or_insert_default(source.unwrap_or(cx.me)).push(map);
        }
        let own = self.buckets(running.awaited.get_or_insert_default(cx.me), key);
        running.fetch_id = new_id(cx);
        self.running = Some(running);
        self.request_buckets(cx);
        self.on_bucket(cx.me, own, cx);
    }

    /// Asks for the missing pieces, as often as fits into the timeout.
    pub fn request_buckets(&mut self, cx: &mut Context) {
        let Some(running) = &mut self.running else { return };
        let awaited = running.awaited.clone();
        if running.requests == TRIES {
            for (source, _) in awaited {
                self.on_bucket(source, None, cx);
            }
            return;
        }
        running.requests += 1;
        let key = running.attempt.task.partition() as u8;
        for (source, maps) in awaited {
            if source != cx.me {
                cx.send(source, Message::Fetch { id: running.fetch_id, maps, key });
            }
        }
        cx.set_timer(Timer::Fetch, cx.config.timeout / TRIES);
    }

    /// Without a `count`, the fetch has failed.
    pub fn on_bucket(&mut self, source: NodeId, count: Option<u32>, cx: &mut Context) {
        let Some(running) = self.running.as_mut().filter(|running| running.awaited.contains(&source)) else {
            return;
        };
        if count.is_none() && cx.config.need_all {
            ran!(cx, "fetch-failed", source => story::FETCH_FAILS, source);
            let attempt = running.attempt;
            self.running = None;
            cx.cancel_timer(Timer::Fetch);
            return self.send_report(Message::FetchFailed { instance: self.instance, attempt, source }, cx);
        }
        running.count += count.unwrap_or(0);
        running.awaited.remove(&source);
        if running.awaited.is_empty() {
            cx.cancel_timer(Timer::Fetch);
            cx.set_timer(Timer::Task, REDUCE);
        }
    }

    pub fn finish(&mut self, cx: &mut Context) {
        let Some(Running { attempt, count, .. }) = self.running.take() else { return };
        let task = attempt.task;
        let cached = self.blocks.iter().filter(|(block, _)| matches!(block, Task::Result(_))).count() as u64;
        let has_room = cached < cx.config.memory;
        let is_kept =
            cx.config.cache && has_room || matches!(task, Task::Map(_)) || self.blocks.contains(&task);
        // §5.3: evicting another partition of the same RDD would gain nothing.
        if cx.config.cache && !is_kept {
            narrate!(cx, story::NO_ROOM, task.partition());
        }
        if is_kept {
            ran!(cx, "keep");
            self.blocks.insert(task, count);
        }
        ran!(cx, "report", count);
        self.send_report(Message::Finished { instance: self.instance, attempt, count, is_kept }, cx);
    }

    fn send_report(&mut self, report: Message, cx: &mut Context) {
        cx.send(DRIVER, self.report.insert(report).clone());
    }
}
