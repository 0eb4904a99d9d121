//! Every member sends heartbeats to all the others, to learn who is alive, who is ahead and who is the primary
//! (§3.2.3).

use super::member::FOUNDER;
use super::{Context, Member, Message, OpTime, Timer, story};
use netsplit_kit::quorum::majority;
use netsplit_sim::{Micros, NodeId, Value, ran};
use serde::Serialize;

/// What a member knows about another. Times count down with each heartbeat, so a clock's jump can't affect them.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Peer {
    /// The greatest optime that the peer has reported, directly or through other members.
    pub position: OpTime,
    /// For how much longer the peer counts as alive, in µs.
    pub alive_for: Micros,
    /// The peer's latest reply to a heartbeat, until it expires.
    pub report: Option<Report>,
    /// The time until the report expires, in µs.
    report_valid_for: Micros,
}

/// What a member says about itself in its reply to a heartbeat.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Report {
    pub term: u64,
    pub last: OpTime,
    /// The primary, if the member can reach it or is the primary itself.
    pub primary: Option<NodeId>,
    pub sync_source: Option<NodeId>,
}

impl Report {
    pub fn pulls_from_primary(&self) -> bool {
        self.primary.is_some() && self.sync_source == self.primary
    }
}

impl Peer {
    /// Returns what the other members know about the first primary when the set is initiated.
    pub fn founder(cx: &Context) -> Self {
        let report = Report { term: 1, last: cx.disk.last(), primary: Some(FOUNDER), sync_source: None };
        let mut peer = Peer::default();
        peer.note_report(report, cx.config.timeout);
        peer
    }

    fn note_report(&mut self, report: Report, timeout: Micros) {
        self.note_position(report.last, timeout);
        self.report = Some(report);
        self.report_valid_for = timeout;
    }

    pub fn note_position(&mut self, position: OpTime, timeout: Micros) {
        self.position = self.position.max(position);
        self.alive_for = timeout;
    }

    fn age(&mut self, time: Micros) {
        self.alive_for = self.alive_for.saturating_sub(time);
        self.report_valid_for = self.report_valid_for.saturating_sub(time);
        if self.report_valid_for == 0 {
            self.report = None;
        }
    }
}

impl Member {
    /// Returns the members that reply to this member's heartbeats.
    pub fn reports(&self) -> impl Iterator<Item = (NodeId, Report)> {
        self.peers.iter().filter_map(|(member, peer)| Some((*member, peer.report?)))
    }

    /// Returns the primary of `term`, if it is `me` or replies to heartbeats.
    pub fn primary(&self, me: NodeId, term: u64) -> Option<NodeId> {
        let leads =
            |(member, report): &(NodeId, Report)| report.term == term && report.primary == Some(*member);
        if self.is_primary() { Some(me) } else { self.reports().find(leads).map(|(member, _)| member) }
    }

    pub fn on_heartbeat_timer(&mut self, cx: &mut Context) {
        ran!(cx, "heartbeat");
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
        Self::send_heartbeats(cx);
        let elapsed = std::mem::replace(&mut self.heartbeat_interval, cx.config.heartbeat);
        for peer in self.peers.values_mut() {
            peer.age(elapsed);
        }
        if self.is_primary() {
            return self.check_majority(cx);
        }
        // Repeating both messages makes up for lost ones, and tells the primary who is still alive.
        self.choose_sync_source(cx);
        self.pull(cx);
        self.report_positions(true, cx);
    }

    pub fn send_heartbeats(cx: &mut Context) {
        for other in Self::others(cx) {
            cx.send(other, Message::Heartbeat { term: cx.disk.term });
        }
    }

    pub fn on_heartbeat(&self, from: NodeId, cx: &mut Context) {
        let term = cx.disk.term;
        let primary = self.primary(cx.me, term);
        let report = Report { term, last: cx.disk.last(), primary, sync_source: self.sync_source };
        cx.send(from, Message::HeartbeatReply(report));
    }

    pub fn on_heartbeat_reply(&mut self, from: NodeId, report: Report, cx: &mut Context) {
        self.peers.get_or_insert_default(from).note_report(report, cx.config.timeout);
        if self.is_primary() {
            return self.advance_commit_point(cx);
        }
        if report.primary == Some(from) {
            self.on_news_of_primary(report.term, cx);
        }
        if self.choose_sync_source(cx) {
            self.pull(cx);
        }
    }

    /// A primary that is cut off steps down, which limits how many writes it accepts in vain.
    fn check_majority(&mut self, cx: &mut Context) {
        let alive = 1 + self.peers.iter().filter(|(_, peer)| peer.alive_for > 0).count() as u64;
        if alive < majority(cx.config.servers) {
            ran!(cx, "lose-majority" => story::LOST_MAJORITY, Value::Time(cx.config.timeout));
            self.step_down(cx);
        }
    }
}
