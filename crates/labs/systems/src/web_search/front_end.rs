//! The front end, which sends each query to every shard and merges their hits.

use super::{Context, Hit, Message, Timer, USER, Word, index, story};
use netsplit_sim::{Micros, NodeId, SortedMap, Value, narrate, ran};
use serde::Serialize;

/// A replica is down once it has left this many health checks in a row unanswered.
const MISSES_MAX: u8 = 2;

#[derive(Clone, Debug, Default, Serialize)]
pub struct FrontEnd {
    /// The latest query, which stays after it has ended.
    pub query: Option<Query>,
    /// How many health checks each replica has left unanswered. One more than [`MISSES_MAX`] marks it as down.
    unanswered: SortedMap<NodeId, u8>,
}

#[derive(Clone, Debug, Serialize)]
pub struct Query {
    id: u32,
    word: Word,
    /// The replicas that were asked, in order.
    pub asked: Vec<NodeId>,
    /// The replicas that haven't answered their latest reminder.
    silent: Vec<NodeId>,
    /// The number of shards that had a replica to ask.
    expected: u64,
    /// The replicas whose hits have been merged.
    pub replied: Vec<NodeId>,
    pub hits: Vec<Hit>,
    pub is_open: bool,
}

/// Returns the time between two health checks, in µs.
pub fn check_interval(config: &super::Config) -> Micros {
    config.deadline / 2
}

impl FrontEnd {
    pub fn start(cx: &mut Context) -> Self {
        cx.set_timer(Timer::HealthCheck, check_interval(cx.config));
        FrontEnd::default()
    }

    pub fn is_down(&self, replica: NodeId) -> bool {
        self.unanswered.get(&replica).is_some_and(|checks| *checks > MISSES_MAX)
    }

    /// Picks a replica of a shard at random, among those that are up and haven't been `asked`.
    fn pick(&self, shard: u64, asked: &[NodeId], cx: &mut Context) -> Option<NodeId> {
        let is_usable = |replica: &NodeId| !self.is_down(*replica) && !asked.contains(replica);
        let usable: Vec<NodeId> = cx.config.replicas_of(shard).filter(is_usable).collect();
        cx.random_choice(&usable).copied()
    }

    /// Fans a query out. There is only one user, so a newer query replaces an older one.
    pub fn on_query(&mut self, id: u32, word: Word, cx: &mut Context) {
        if self.query.as_ref().is_some_and(|query| query.id >= id) {
            return;
        }
        let asked: Vec<NodeId> =
            (0..cx.config.shards).filter_map(|shard| self.pick(shard, &[], cx)).collect();
        let expected = asked.len() as u64;
        ran!(cx, "fan-out", word, Value::list(&asked));
        if expected == cx.config.shards {
            narrate!(cx, story::FANS_OUT);
        } else {
            narrate!(cx, story::FANS_OUT_PARTLY, expected, cx.config.shards);
        }
        for replica in &asked {
            cx.send(*replica, Message::Query { id, word });
        }
        self.query = Some(Query {
            id,
            word,
            asked,
            silent: Vec::new(),
            expected,
            replied: Vec::new(),
            hits: Vec::new(),
            is_open: true,
        });
        cx.set_timer(Timer::Deadline, cx.config.deadline);
        cx.set_timer(Timer::Reminder, cx.config.retry_after);
        if cx.config.hedge {
            cx.set_timer(Timer::Hedge, cx.config.hedge_after);
        }
        if expected == 0 {
            self.finish(cx);
        }
    }

    /// The user's query or her results might have been lost.
    pub fn on_reminder(&mut self, id: u32, word: Word, cx: &mut Context) {
        if self.query.as_ref().is_some_and(|query| query.id == id && !query.is_open) {
            self.finish(cx);
        } else {
            self.on_query(id, word, cx);
        }
    }

    /// Reminds the replicas of each late shard. A slow one answers that, so only a dead or unreachable one is replaced.
    pub fn follow_up(&mut self, cx: &mut Context) {
        let Some(mut query) = self.query.take_if(|query| query.is_open) else { return };
        let config = cx.config;
        let Query { id, word, .. } = query;
        let silent = std::mem::take(&mut query.silent);
        for shard in
            (0..config.shards).filter(|shard| !query.replied.iter().any(|it| config.shard_of(*it) == *shard))
        {
            let asked: Vec<NodeId> =
                config.replicas_of(shard).filter(|it| query.asked.contains(it)).collect();
            for replica in &asked {
                ran!(cx, "remind", *replica);
                query.silent.push(*replica);
                cx.send(*replica, Message::Reminder { id, word });
            }
            if let Some(&first) = asked.first().filter(|_| asked.iter().all(|it| silent.contains(it)))
                && let Some(other) = self.pick(shard, &asked, cx)
            {
                ran!(cx, "retry", other => story::RETRIES, first, other);
                query.asked.push(other);
                cx.send(other, Message::Query { id, word });
            }
        }
        self.query = Some(query);
        cx.set_timer(Timer::Reminder, config.retry_after);
    }

    pub fn on_working(&mut self, replica: NodeId, id: u32) {
        if let Some(query) = self.query.as_mut().filter(|query| query.id == id) {
            query.silent.retain(|other| *other != replica);
        }
    }

    /// Asks a second replica of each shard that hasn't replied yet.
    pub fn hedge(&mut self, cx: &mut Context) {
        let Some(mut query) = self.query.take_if(|query| query.is_open) else { return };
        for first in query.asked.clone() {
            let shard = cx.config.shard_of(first);
            if !query.replied.iter().any(|replica| cx.config.shard_of(*replica) == shard)
                && let Some(second) = self.pick(shard, &query.asked, cx)
            {
                ran!(cx, "hedge", second => story::HEDGES, shard + 1, second);
                query.asked.push(second);
                cx.send(second, Message::Hedge { id: query.id, word: query.word });
            }
        }
        self.query = Some(query);
    }

    pub fn on_hits(&mut self, from: NodeId, id: u32, hits: &[Hit], cx: &mut Context) {
        let config = cx.config;
        let Some(query) = self.query.as_mut().filter(|query| query.is_open) else { return };
        let is_sibling = |other: &NodeId| config.shard_of(*other) == config.shard_of(from);
        if config.check_id && id != query.id {
            return ran!(cx, "other-query");
        }
        if config.count_once && query.replied.iter().any(is_sibling) {
            return ran!(cx, "second-reply");
        }
        query.replied.push(from);
        query.hits = index::best(query.hits.iter().chain(hits).copied());
        ran!(cx, "merge", Value::list(&query.hits));
        for other in query.asked.iter().filter(|other| is_sibling(other) && **other != from) {
            ran!(cx, "cancel");
            cx.send(*other, Message::Cancel { id: query.id });
        }
        if query.replied.len() as u64 == query.expected {
            ran!(cx, "all-replied");
            let has_replied = |shard| query.replied.iter().any(|replica| config.shard_of(*replica) == shard);
            if (0..config.shards).all(has_replied) {
                narrate!(cx, story::MERGES);
            }
            self.finish(cx);
        }
    }

    /// Results that lack a few shards are better than late ones.
    pub fn on_deadline(&mut self, cx: &mut Context) {
        ran!(cx, "deadline" => story::DEADLINE);
        self.finish(cx);
    }

    fn finish(&mut self, cx: &mut Context) {
        let Some(query) = &mut self.query else { return };
        let is_repeat = !std::mem::take(&mut query.is_open);
        cx.cancel_timer(Timer::Deadline);
        cx.cancel_timer(Timer::Hedge);
        cx.cancel_timer(Timer::Reminder);
        let missing = cx.config.shards - query.replied.len() as u64;
        ran!(cx, "results", missing);
        cx.send(USER, Message::Results { id: query.id, hits: query.hits.clone(), missing, is_repeat });
    }

    pub fn check_health(&mut self, cx: &mut Context) {
        ran!(cx, "ping");
        for replica in cx.config.all_replicas() {
            let checks = self.unanswered.get_or_insert_default(replica);
            if *checks == MISSES_MAX {
                ran!(cx, "mark-down", replica => story::MARKS_DOWN, replica);
            }
            *checks = checks.saturating_add(1);
            cx.send(replica, Message::Ping);
        }
        cx.set_timer(Timer::HealthCheck, check_interval(cx.config));
    }

    pub fn on_pong(&mut self, replica: NodeId, cx: &mut Context) {
        if self.is_down(replica) {
            ran!(cx, "mark-up", replica => story::MARKS_UP, replica);
        }
        self.unanswered.remove(&replica);
    }
}
