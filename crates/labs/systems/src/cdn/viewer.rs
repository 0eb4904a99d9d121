//! A viewer's player, which downloads a video one segment at a time and keeps a few segments ahead.

use super::video::{SEGMENT_LENGTH, SEGMENTS};
use super::{Config, Context, EDGES, Message, Segment, Timer, Video, edges_near, story};
use netsplit_sim::{Micros, NodeId, Outcome, Value, narrate, ran};
use netsplit_text::msg;
use serde::Serialize;

/// How often a player asks for the first segment before it gives up. That is enough to try every edge.
const FIRST_ATTEMPTS: u8 = EDGES.len() as u8;
/// Once a video has begun, the player is more patient.
const LATER_ATTEMPTS: u8 = 10;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Viewer {
    /// The place of the viewer's edge in [`edges_near`].
    rank: u8,
    /// The latest video, which stays after it has ended.
    pub playback: Option<Playback>,
}

#[derive(Clone, Debug, Serialize)]
pub struct Playback {
    /// The download is one operation.
    pub operation: u32,
    pub video: Video,
    began: Micros,
    /// The revision of each segment that has arrived.
    pub received: Vec<u32>,
    /// The number of segments that have been played to their end.
    pub played: u8,
    /// The ID of the open request.
    request: Option<u32>,
    /// Whether the open request has timed out, and the player is trying to reach its edge again.
    is_reconnecting: bool,
    /// How many requests for the next segment have failed.
    failures: u8,
    has_stalled: bool,
    pub has_failed: bool,
}

/// Returns how long a viewer waits for an edge, in µs. That leaves the edge time to give up on the origin.
pub fn edge_timeout(config: &Config) -> Micros {
    config.timeout * 4 / 3
}

/// Returns how long a viewer then tries to reach that edge again, in µs.
pub fn reconnect_timeout(config: &Config) -> Micros {
    config.timeout * 3 / 10
}

impl Playback {
    fn next_segment(&self) -> Segment {
        Segment { video: self.video, index: self.received.len() as u8 }
    }

    pub fn is_downloading(&self) -> bool {
        !self.has_failed && self.next_segment().index < SEGMENTS
    }

    /// The number of segments in the buffer, including the one that is playing.
    pub fn buffered(&self) -> u8 {
        self.next_segment().index - self.played
    }
}

impl Viewer {
    pub fn edge(&self, me: NodeId) -> NodeId {
        edges_near(me)[usize::from(self.rank)]
    }

    pub fn is_idle(&self) -> bool {
        self.playback.as_ref().is_none_or(|playback| !playback.is_downloading() && playback.buffered() == 0)
    }

    pub fn watch(&mut self, video: Video, cx: &mut Context) {
        if let Some(earlier) = self.playback.take_if(|playback| playback.is_downloading()) {
            cx.end_operation(earlier.operation, Outcome::Unknown);
        }
        cx.cancel_timer(Timer::Playback);
        narrate!(cx, story::WATCHES, video.name());
        self.playback = Some(Playback {
            operation: cx.begin_operation("watch", video.name(), None),
            video,
            began: cx.now,
            received: Vec::new(),
            played: 0,
            request: None,
            is_reconnecting: false,
            failures: 0,
            has_stalled: false,
            has_failed: false,
        });
        // This stands in for the mapping system, which would notice that the nearest edge is back.
        if self.rank > 0 {
            ran!(cx, "probe");
            cx.send(edges_near(cx.me)[0], Message::Probe { sent: cx.now });
        }
        self.fill_buffer(cx);
    }

    fn fill_buffer(&mut self, cx: &mut Context) {
        let edge = self.edge(cx.me);
        let Some(playback) = &mut self.playback else { return };
        if playback.request.is_none()
            && playback.is_downloading()
            && u64::from(playback.buffered()) < cx.config.buffer
        {
            let id = cx.random(0, u32::MAX.into()) as u32;
            let segment = playback.next_segment();
            playback.request = Some(id);
            playback.is_reconnecting = false;
            ran!(cx, "get", segment, edge);
            cx.send(edge, Message::Get { id, segment });
            cx.set_timer(Timer::Request, edge_timeout(cx.config));
        }
    }

    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        let request = self.playback.as_ref().and_then(|playback| playback.request);
        let is_reconnecting =
            request.is_some() && self.playback.as_ref().is_some_and(|it| it.is_reconnecting);
        match *message {
            Message::Content { id, revision, .. } if Some(id) == request => self.on_content(revision, cx),
            Message::GatewayTimeout { id } if Some(id) == request => {
                if self.can_retry() {
                    ran!(cx, "retry");
                    self.fill_buffer(cx);
                } else {
                    self.give_up(Outcome::Fail(msg!("no reply from the origin").to_owned()), cx);
                }
            }
            Message::NotFound { id } if Some(id) == request => {
                self.give_up(Outcome::Fail(msg!("no such video").to_owned()), cx);
            }
            Message::Alive { .. } if is_reconnecting && from == self.edge(cx.me) => {
                if self.can_retry() {
                    ran!(cx, "resume");
                    self.fill_buffer(cx);
                } else {
                    self.give_up(Outcome::Unknown, cx);
                }
            }
            Message::Alive { sent }
                if self.rank > 0
                    && from == edges_near(cx.me)[0]
                    && cx.now < sent + edge_timeout(cx.config) =>
            {
                ran!(cx, "return" => story::RETURNS, from);
                self.rank = 0;
            }
            _ => {}
        }
    }

    fn on_content(&mut self, revision: u32, cx: &mut Context) {
        let Some(playback) = &mut self.playback else { return };
        if playback.received.is_empty() {
            narrate!(cx, story::PLAYS, Value::Time(cx.now.saturating_sub(playback.began)));
        }
        if playback.buffered() == 0 {
            cx.set_timer(Timer::Playback, SEGMENT_LENGTH);
        }
        playback.received.push(revision);
        playback.request = None;
        playback.failures = 0;
        ran!(cx, "buffer", u32::from(playback.buffered()));
        cx.cancel_timer(Timer::Request);
        if !playback.is_downloading() {
            cx.end_operation(playback.operation, Outcome::Ok(None));
        }
        self.fill_buffer(cx);
    }

    pub fn on_segment_played(&mut self, cx: &mut Context) {
        let Some(playback) = &mut self.playback else { return };
        playback.played += 1;
        if playback.buffered() > 0 {
            cx.set_timer(Timer::Playback, SEGMENT_LENGTH);
        } else if playback.is_downloading() {
            ran!(cx, "stall" => story::STALLS);
            playback.has_stalled = true;
        } else if playback.played == SEGMENTS {
            let ending = if playback.has_stalled { &story::ENDS_LATE } else { &story::ENDS };
            narrate!(cx, ending, playback.video.name());
        }
        self.fill_buffer(cx);
    }

    /// Counts the open request as failed, and returns whether the player has an attempt left.
    fn can_retry(&mut self) -> bool {
        let Some(playback) = &mut self.playback else { return false };
        playback.request = None;
        playback.failures += 1;
        playback.failures < if playback.received.is_empty() { FIRST_ATTEMPTS } else { LATER_ATTEMPTS }
    }

    /// Tries to reach the edge again, because the silence might have been a short partition. If that fails too, moves
    /// to the next nearest edge.
    pub fn on_timeout(&mut self, cx: &mut Context) {
        let silent = self.edge(cx.me);
        if let Some(playback) = self.playback.as_mut().filter(|playback| !playback.is_reconnecting) {
            playback.is_reconnecting = true;
            ran!(cx, "reconnect");
            cx.send(silent, Message::Probe { sent: cx.now });
            return cx.set_timer(Timer::Request, reconnect_timeout(cx.config));
        }
        self.rank = (self.rank + 1) % EDGES.len() as u8;
        if !self.can_retry() {
            return self.give_up(Outcome::Unknown, cx);
        }
        ran!(cx, "move", self.edge(cx.me) => story::MOVES, silent, self.edge(cx.me));
        self.fill_buffer(cx);
    }

    fn give_up(&mut self, outcome: Outcome, cx: &mut Context) {
        let Some(playback) = &mut self.playback else { return };
        ran!(cx, "give-up" => story::GIVES_UP, playback.next_segment());
        playback.request = None;
        playback.has_failed = true;
        cx.cancel_timer(Timer::Request);
        cx.end_operation(playback.operation, outcome);
    }
}
