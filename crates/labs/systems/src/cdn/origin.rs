//! The origin, which has every video and is far from everybody.

use super::{Context, EDGES, Message, Timer, Video, story};
use netsplit_sim::{NodeId, Value, ran};
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Origin {
    /// The number of requests for segments since the origin started.
    pub requests: u64,
    /// The edges that haven't acknowledged the latest purge.
    pub unconfirmed: Vec<NodeId>,
}

impl Origin {
    /// After a restart, the origin doesn't know which edges have applied its latest purge.
    pub fn start(cx: &mut Context) -> Self {
        let mut origin = Origin::default();
        if cx.disk.updates > 0 {
            origin.purge(cx);
        }
        origin
    }

    pub fn on_message(&mut self, edge: NodeId, message: &Message, cx: &mut Context) {
        match *message {
            Message::Get { id, segment } => {
                self.requests += 1;
                if !cx.disk.videos.contains(&segment.video) {
                    ran!(cx, "not-found" => story::NOT_FOUND, segment);
                    return cx.send(edge, Message::NotFound { id });
                }
                let revision = segment.video.revision(cx.disk.updates);
                ran!(cx, "serve", segment);
                cx.send(edge, Message::Content { id, segment, revision, max_age: cx.config.max_age });
            }
            Message::Purged { revision }
                if revision == cx.disk.updates && self.unconfirmed.contains(&edge) =>
            {
                self.unconfirmed.retain(|other| *other != edge);
                if self.unconfirmed.is_empty() {
                    ran!(cx, "complete" => story::PURGE_DONE);
                    cx.cancel_timer(Timer::Purge);
                }
            }
            _ => {}
        }
    }

    pub fn update(&mut self, cx: &mut Context) {
        cx.disk.updates += 1;
        if !cx.disk.videos.contains(&Video::A) {
            cx.disk.videos.push(Video::A);
        }
        ran!(cx, "update", cx.disk.updates + 1 => story::UPDATES, cx.disk.updates + 1);
        self.purge(cx);
    }

    fn purge(&mut self, cx: &mut Context) {
        self.unconfirmed = EDGES.to_vec();
        self.send_purges(cx);
    }

    pub fn send_purges(&mut self, cx: &mut Context) {
        ran!(cx, "purge", Value::list(&self.unconfirmed));
        for edge in &self.unconfirmed {
            cx.send(*edge, Message::Purge { revision: cx.disk.updates });
        }
        if cx.config.confirm {
            cx.set_timer(Timer::Purge, 2 * cx.config.timeout);
        } else {
            ran!(cx, "complete" => story::PURGE_DONE);
            self.unconfirmed.clear();
        }
    }
}
