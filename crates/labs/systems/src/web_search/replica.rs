//! An index server, which holds one replica of one shard.

use super::{Config, Context, FRONT_END, Hit, Message, Timer, Word, index, story};
use netsplit_sim::{MS, Micros, Probability, Value, narrate, ran};
use serde::Serialize;

/// How long one server would need to search the whole index, in µs.
const WHOLE_INDEX: Micros = 60 * MS;
/// How long a replica needs to copy its shard from the storage where the index was built, in µs.
pub const LOAD: Micros = 1_000 * MS;

/// Returns how long a replica usually needs for a query, in µs. A smaller shard is quicker to search.
pub fn usual_work(config: &Config) -> Micros {
    WHOLE_INDEX / config.shards
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Replica {
    pub work: Option<Work>,
    /// The reply to the latest query, unless that query is open or was cancelled.
    pub hits: Option<Vec<Hit>>,
    /// The ID of the latest query.
    latest: Option<u32>,
    /// Whether the next query will be slow.
    pub has_hiccup: bool,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Work {
    id: u32,
    word: Word,
    pub is_slow: bool,
}

pub fn on_loaded(cx: &mut Context) {
    narrate!(cx, story::LOADED);
    cx.disk.is_empty = false;
}

impl Replica {
    pub fn start(cx: &mut Context) -> Self {
        if cx.disk.is_empty {
            cx.set_timer(Timer::Load, LOAD);
        }
        Replica::default()
    }

    /// The query or the reply might have been lost.
    pub fn on_reminder(&mut self, id: u32, word: Word, cx: &mut Context) {
        self.on_query(id, word, cx);
        match self.hits.clone().filter(|_| self.latest == Some(id)) {
            Some(hits) => cx.send(FRONT_END, Message::Hits { id, hits, is_repeat: true }),
            None => cx.send(FRONT_END, Message::Working { id }),
        }
    }

    /// There is only one user, so a newer query means that nobody waits for an older one.
    pub fn on_query(&mut self, id: u32, word: Word, cx: &mut Context) {
        if self.latest >= Some(id) {
            return;
        }
        self.latest = Some(id);
        let is_unlucky = cx.random_bool(Probability(cx.config.slow as u32 * 100));
        let is_slow = std::mem::take(&mut self.has_hiccup) || is_unlucky;
        ran!(cx, "lookup", word);
        if is_slow {
            narrate!(cx, story::IS_SLOW, Value::Time(cx.config.delay));
        }
        self.work = Some(Work { id, word, is_slow });
        self.hits = None;
        cx.set_timer(Timer::Work, if is_slow { cx.config.delay } else { usual_work(cx.config) });
    }

    pub fn reply(&mut self, cx: &mut Context) {
        let Some(Work { id, word, .. }) = self.work.take() else { return };
        let shard = cx.config.shard_of(cx.me);
        let hits = index::best(index::matches(word).filter(|hit| hit.shard(cx.config.shards) == shard));
        ran!(cx, "reply", Value::list(&hits));
        self.hits = Some(hits.clone());
        cx.send(FRONT_END, Message::Hits { id, hits, is_repeat: false });
    }

    pub fn on_cancel(&mut self, id: u32, cx: &mut Context) {
        if self.work.take_if(|work| work.id == id).is_some() {
            ran!(cx, "on-cancel");
            cx.cancel_timer(Timer::Work);
        }
    }
}
