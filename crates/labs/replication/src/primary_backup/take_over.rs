//! The view change: the next server in line takes over when the primary's heartbeats stop.
//!
//! Server k can start only the views k, k + N, k + 2N and so on, so no view has two primaries. A server that
//! sends its log to a candidate rejects older primaries from then on. The candidate adopts the newest log.
//! That log has every acknowledged update, because at least one of the servers that stored the update is
//! among those that reply (Oki and Liskov 1988; Gifford 1979).

use super::backup::adopt_state;
use super::message::{Message, State};
use super::primary::state;
use super::server::{Role, Server};
use super::{Context, Timer, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;

/// A candidate's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Candidate {
    /// The servers that have sent their logs.
    pub heard: Tally,
    /// The newest log received so far, and the server that sent it.
    pub(super) newest: Option<(NodeId, State)>,
}

impl Server {
    /// Restarts the failover timer. The next server in line has the shortest timeout, so that it's the first
    /// to take over.
    pub(super) fn set_primary_timer(&self, cx: &mut Context) {
        let servers = cx.config.servers;
        let before = self.primary.map_or(0, |primary| u64::from(primary.0));
        let in_line = (u64::from(cx.me.0) + servers - before) % servers;
        cx.set_timer(Timer::Timeout, cx.config.failover_timeout(in_line.max(1)));
    }

    /// Starts a view change, because the primary's heartbeats have stopped or the last attempt collected too
    /// few logs.
    pub(super) fn on_timeout(&mut self, cx: &mut Context) {
        match &self.role {
            Role::Primary(_) => {}
            Role::Backup => {
                narrate!(cx, story::NO_HEARTBEAT);
                self.take_over(cx);
            }
            Role::Candidate(_) => self.take_over(cx),
        }
    }

    /// Handles an operator's request for a switchover to this server.
    pub fn on_switchover(&mut self, cx: &mut Context) {
        if !matches!(self.role, Role::Primary(_)) {
            self.take_over(cx);
        }
    }

    fn take_over(&mut self, cx: &mut Context) {
        let me = u64::from(cx.me.0);
        let servers = cx.config.servers;
        let mut view = cx.disk.view + 1;
        view += (me + servers - (view - 1) % servers) % servers;
        cx.disk.view = view;
        ran!(cx, "next-view", view => story::ASKS, view);
        self.role = Role::Candidate(Candidate { heard: Tally::default().with(cx.me), newest: None });
        self.primary = None;
        ran!(cx, "ask");
        for other in Server::others(cx) {
            cx.send(other, Message::TakeOver { view });
        }
        self.set_primary_timer(cx);
        self.finish_view_change(cx);
    }

    /// Handles a candidate's request: joins the new view and replies with this server's log, or refuses if
    /// the view is out of date.
    pub(super) fn on_take_over(&mut self, from: NodeId, view: u64, cx: &mut Context) {
        if view < cx.disk.view {
            ran!(cx, "refuse", view, cx.disk.view);
            return cx.send(from, Message::Refusal { view: cx.disk.view });
        }
        ran!(cx, "on-view-change", view, cx.disk.view);
        if let Role::Primary(_) = self.role {
            narrate!(cx, story::IS_REPLACED, from);
        }
        cx.disk.view = view;
        ran!(cx, "join");
        self.role = Role::Backup;
        self.primary = None;
        self.set_primary_timer(cx);
        let state = state(cx);
        ran!(cx, "send-log");
        cx.send(from, Message::State(state));
    }

    /// Handles a log that is either a reply to this server's view change or a state transfer from the
    /// primary.
    pub(super) fn on_state(&mut self, from: NodeId, state: State, cx: &mut Context) {
        let view = state.view;
        if let (Role::Candidate(candidate), true) = (&mut self.role, view == cx.disk.view) {
            candidate.heard.add(from);
            ran!(cx, "collect", candidate.heard.count());
            let stamp = |state: &State| (state.copied, state.log.last_index());
            if candidate.newest.as_ref().is_none_or(|(_, newest)| stamp(&state) > stamp(newest)) {
                candidate.newest = Some((from, state));
            }
            return self.finish_view_change(cx);
        }
        // Only the view's primary can replace a log. Anything else is a late reply to a view change.
        if (view - 1) % cx.config.servers == u64::from(from.0) && self.accepts_primary(from, view, cx) {
            adopt_state(self, from, state, cx);
        }
    }

    /// Makes the candidate the primary once it has collected enough logs.
    fn finish_view_change(&mut self, cx: &mut Context) {
        let Role::Candidate(candidate) = &mut self.role else { return };
        let heard = candidate.heard.count();
        let needed = cx.config.take_over_quorum();
        if heard < needed {
            return;
        }
        ran!(cx, "adopt");
        let newest = candidate.newest.take();
        if let Some((whose, State { log, copied, .. })) = newest
            && (copied, log.last_index()) > cx.disk.viewstamp()
        {
            narrate!(cx, story::ADOPTS, whose);
            cx.disk.committed = cx.disk.committed.min(cx.disk.log.common_prefix(&log));
            cx.disk.log = log;
            self.replay_log(cx);
        }
        cx.disk.copied = cx.disk.view;
        ran!(cx, "lead" => story::TAKES_OVER, heard, cx.config.servers, cx.disk.log.last_index());
        self.become_primary(cx);
        let state = state(cx);
        for other in Server::others(cx) {
            cx.send(other, Message::State(state.clone()));
        }
        self.commit(cx);
    }
}
