//! Ricart and Agrawala 1981: a process with priority defers its reply, so one message does the work of both
//! Lamport's acknowledgement and his release.

use super::{Body, Context, Phase, Process, Request, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, ran};

impl Process {
    pub(super) fn on_ricart_agrawala_message(&mut self, from: NodeId, body: Body, cx: &mut Context) {
        match body {
            Body::Request(request) => self.reply_or_defer(request, cx),
            Body::Reply => self.on_permission(from, cx),
            _ => {}
        }
    }

    /// Replies immediately, unless this process is in the critical section or has an earlier request.
    fn reply_or_defer(&mut self, request: Request, cx: &mut Context) {
        ran!(cx, "on-request", request);
        let from = request.process;
        match self.phase {
            Phase::Printing(_) => {
                ran!(cx, "defer-printing" => story::DEFERS_WHILE_PRINTING, from);
            }
            Phase::Waiting(own) if own.is_earlier(request, cx) => {
                ran!(cx, "defer-waiting", own => story::DEFERS, from, own.to_string(), request.to_string());
            }
            Phase::Waiting(own) => {
                ran!(cx, "reply" => story::GIVES_WAY, from, own.to_string(), request.to_string());
                return self.send(from, Body::Reply, cx);
            }
            Phase::Idle => {
                ran!(cx, "reply" => story::REPLIES, from);
                return self.send(from, Body::Reply, cx);
            }
        }
        self.enqueue(request);
    }

    pub(super) fn send_deferred_replies(&mut self, cx: &mut Context) {
        let waiting = self.queue.iter().fold(Tally::default(), |all, request| all.with(request.process));
        if waiting.count() > 0 {
            ran!(cx, "reply-deferred" => story::REPLIES_AT_LAST, waiting);
        }
        for request in std::mem::take(&mut self.queue) {
            self.send(request.process, Body::Reply, cx);
        }
    }
}
