//! An edge server: a shared cache (RFC 9111) that holds only what its viewers have asked for.

use super::{Context, Message, ORIGIN, Segment, Timer, Video, story};
use netsplit_sim::{Micros, NodeId, SortedMap, narrate, ran};
use serde::Serialize;

pub type Cache = SortedMap<Segment, Stored>;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Stored {
    pub revision: u32,
    /// When the copy stops being fresh, on the edge's clock.
    pub expires: Micros,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Edge {
    /// The open requests to the origin, oldest first.
    pub fetches: Vec<Fetch>,
    pub hits: u64,
    pub misses: u64,
}

#[derive(Clone, Debug, Serialize)]
pub struct Fetch {
    id: u32,
    pub segment: Segment,
    /// When the edge gives up, on its own clock.
    due: Micros,
    /// The viewers that wait for the response, each with its request's ID.
    waiting: Vec<(NodeId, u32)>,
}

impl Edge {
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match *message {
            Message::Get { id, segment } => self.on_get(from, id, segment, cx),
            Message::Content { id, revision, max_age, .. } => self.on_content(id, revision, max_age, cx),
            Message::NotFound { id } => self.on_not_found(id, cx),
            Message::Purge { revision } => on_purge(revision, cx),
            Message::Probe { sent } => cx.send(from, Message::Alive { sent }),
            _ => {}
        }
    }

    /// §4: serves a fresh copy. Otherwise it forwards the request, or collapses it into one that is under way.
    fn on_get(&mut self, viewer: NodeId, id: u32, segment: Segment, cx: &mut Context) {
        ran!(cx, "on-get", segment);
        if let Some(stored) = cx.disk.cache.get(&segment).copied().filter(|stored| cx.now < stored.expires) {
            self.hits += 1;
            ran!(cx, "hit" => story::HIT, segment);
            return serve(&[(viewer, id)], segment, stored, cx);
        }
        self.misses += 1;
        let same = self.fetches.iter_mut().find(|fetch| fetch.segment == segment);
        if let Some(fetch) = same.filter(|_| cx.config.collapse) {
            ran!(cx, "collapse" => story::COLLAPSES, segment, viewer);
            fetch.waiting.push((viewer, id));
        } else {
            ran!(cx, "miss" => story::MISS, segment);
            self.fetch(segment, vec![(viewer, id)], cx);
        }
    }

    fn fetch(&mut self, segment: Segment, waiting: Vec<(NodeId, u32)>, cx: &mut Context) {
        let id = cx.random(0, u32::MAX.into()) as u32;
        cx.send(ORIGIN, Message::Get { id, segment });
        self.fetches.push(Fetch { id, segment, due: cx.now + cx.config.timeout, waiting });
        self.set_timer(cx);
    }

    fn set_timer(&self, cx: &mut Context) {
        match self.fetches.first() {
            // The bound protects the fetch from a clock that has been set back.
            Some(oldest) => {
                cx.set_timer(Timer::Fetch, oldest.due.saturating_sub(cx.now).min(cx.config.timeout));
            }
            None => cx.cancel_timer(Timer::Fetch),
        }
    }

    /// §3: stores the origin's response, unless a purge has overtaken it.
    fn on_content(&mut self, id: u32, revision: u32, max_age: Micros, cx: &mut Context) {
        let Some(place) = self.fetches.iter().position(|fetch| fetch.id == id) else { return };
        let Fetch { segment, waiting, .. } = self.fetches.remove(place);
        ran!(cx, "on-content", segment);
        if cx.config.refetch && revision < segment.video.revision(cx.disk.updates) {
            ran!(cx, "refetch" => story::REFETCHES, segment);
            return self.fetch(segment, waiting, cx);
        }
        let stored = Stored { revision, expires: cx.now + max_age };
        ran!(cx, "store");
        cx.disk.cache.insert(segment, stored);
        serve(&waiting, segment, stored, cx);
        self.set_timer(cx);
    }

    fn on_not_found(&mut self, id: u32, cx: &mut Context) {
        for fetch in self.fetches.extract_if(.., |fetch| fetch.id == id) {
            for (viewer, id) in fetch.waiting {
                cx.send(viewer, Message::NotFound { id });
            }
        }
        self.set_timer(cx);
    }

    /// Gives up on the oldest fetch. An expired copy can stand in for the response (RFC 5861, §4).
    pub fn on_timeout(&mut self, cx: &mut Context) {
        let Fetch { segment, waiting, .. } = self.fetches.remove(0);
        if let Some(stored) = cx.disk.cache.get(&segment).copied().filter(|_| cx.config.stale_if_error) {
            ran!(cx, "stale" => story::SERVES_STALE, segment);
            serve(&waiting, segment, stored, cx);
        } else {
            ran!(cx, "error" => story::TIMES_OUT, segment);
            for (viewer, id) in waiting {
                cx.send(viewer, Message::GatewayTimeout { id });
            }
        }
        self.set_timer(cx);
    }
}

fn serve(viewers: &[(NodeId, u32)], segment: Segment, stored: Stored, cx: &mut Context) {
    let max_age = stored.expires.saturating_sub(cx.now);
    for (viewer, id) in viewers {
        cx.send(*viewer, Message::Content { id: *id, segment, revision: stored.revision, max_age });
    }
}

fn on_purge(revision: u32, cx: &mut Context) {
    if revision > cx.disk.updates {
        narrate!(cx, story::PURGES);
        cx.disk.updates = revision;
        cx.disk.cache.retain(|segment, stored| segment.video != Video::A || stored.revision >= revision);
    }
    ran!(cx, "on-purge");
    cx.send(ORIGIN, Message::Purged { revision });
}
