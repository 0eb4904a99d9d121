//! The strategies that favour consistency, which use the ABD algorithm (Attiya, Bar-Noy and Dolev 1995). A
//! server that can't reach a quorum refuses the request.
//!
//! Every operation has two phases. The server first queries a quorum for the latest version. It then takes
//! the version that it's writing, or is about to return, and stores it on a quorum. Any two quorums overlap,
//! so later operations will find that version or a newer one.

use super::message::{Answer, Message};
use super::server::{Server, merge_versions, stamped};
use super::{Context, Timer, story};
use netsplit_kit::dotted_versions::Siblings;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;

/// A request that this server is coordinating.
#[derive(Clone, Debug, Serialize)]
pub struct Round {
    /// Identifies the round in messages and timers.
    pub number: u32,
    pub origin: RequestId,
    pub op: Op,
    /// The number of servers needed in each phase, including this one.
    pub quorum: u64,
    /// The servers that have replied in this phase.
    pub replied: Tally,
    /// In phase 1, the latest version found so far; in phase 2, the version being stored.
    pub found: Siblings,
    /// Whether the round is in phase 2.
    pub storing: bool,
}

impl Server {
    /// Phase 1: queries the other servers for their versions.
    pub(super) fn begin(&mut self, origin: RequestId, op: Op, quorum: u64, cx: &mut Context) {
        cx.disk.rounds += 1;
        let number = cx.disk.rounds;
        let replied = Tally::default().with(cx.me);
        let found = cx.disk.store.get(&op.key).cloned().unwrap_or_default();
        ran!(cx, "begin", &*op.key);
        ran!(cx, "own", stamped(&found));
        let skips = op.value.is_some() && !cx.config.ask_first;
        let round = Round { number, origin, op, quorum, replied, found, storing: false };
        cx.set_timer(Timer::Timeout(number), cx.config.patience);
        ran!(cx, "query");
        if skips {
            return self.store(round, cx);
        }
        for other in Server::others(cx) {
            cx.send(other, Message::Query { round: number, key: round.op.key.clone() });
        }
        self.rounds.push(round);
    }

    /// Records a phase 1 reply, and starts phase 2 once a quorum has replied.
    pub(super) fn on_found(&mut self, from: NodeId, number: u32, stored: &Siblings, cx: &mut Context) {
        let asks = |round: &Round| round.number == number && !round.storing;
        let Some(place) = self.rounds.iter().position(asks) else { return };
        let round = &mut self.rounds[place];
        ran!(cx, "on-result", stamped(stored));
        ran!(cx, "newer", stamped(&round.found));
        round.found.merge_by_time(stored);
        round.replied.add(from);
        ran!(cx, "count-results", round.replied);
        if round.replied.count() >= round.quorum {
            ran!(cx, "begin-store");
            let round = self.rounds.remove(place);
            self.store(round, cx);
        }
    }

    /// Phase 2: a write stores its value with a higher timestamp than any found. A read writes back what it
    /// found, so that no later read returns an older value.
    fn store(&mut self, mut round: Round, cx: &mut Context) {
        let key = round.op.key.clone();
        if let Some(value) = round.op.value.clone() {
            let latest = round.found.iter().map(|version| version.stamp).max().unwrap_or(0);
            ran!(cx, "next-stamp", latest);
            let version = cx.disk.version(cx.me, &key, value, latest + 1);
            self.created = Some((round.origin, version.clone()));
            round.found = Siblings::one(version);
        } else if round.found.is_empty() || !cx.config.write_back {
            ran!(cx, "skip-store");
            return finish(&round, cx);
        }
        round.storing = true;
        round.replied = Tally::default().with(cx.me);
        ran!(cx, "store", stamped(&round.found));
        merge_versions(&key, &round.found, cx);
        for other in Server::others(cx) {
            let key = key.clone();
            let stored = round.found.clone();
            let round = round.number;
            cx.send(other, Message::Store { round, key, stored });
        }
        self.rounds.push(round);
    }

    /// Records a phase 2 acknowledgement, and finishes the round once a quorum has replied.
    pub(super) fn on_stored(&mut self, from: NodeId, number: u32, cx: &mut Context) {
        let Some(place) = self.rounds.iter().position(|round| round.number == number && round.storing) else {
            return;
        };
        let round = &mut self.rounds[place];
        round.replied.add(from);
        ran!(cx, "count-stored", round.replied);
        if round.replied.count() >= round.quorum {
            ran!(cx, "finish", stamped(&round.found));
            finish(&self.rounds.remove(place), cx);
        }
    }

    /// Refuses a request for which no quorum has replied in time, giving up availability to stay consistent.
    pub(super) fn on_timeout(&mut self, number: u32, cx: &mut Context) {
        let Some(place) = self.rounds.iter().position(|round| round.number == number) else { return };
        let Round { origin, op, replied, quorum, storing, .. } = self.rounds.remove(place);
        let might_apply = storing && op.value.is_some();
        if might_apply {
            ran!(cx, "unknown" => story::UNCONFIRMED, origin.client, op.to_string(), replied.count(), quorum);
        } else {
            ran!(cx, "refuse" => story::REFUSES, origin.client, op.to_string(), replied.count(), quorum);
        }
        cx.send(origin.client, Message::ClientReply { origin, answer: Answer::Refused { might_apply } });
        self.refused = Some((origin, op));
    }
}

/// Completes a round by cancelling its timeout and replying to the client.
fn finish(round: &Round, cx: &mut Context) {
    let Round { number, origin, op, quorum, .. } = round;
    cx.cancel_timer(Timer::Timeout(*number));
    let response = if op.value.is_some() { None } else { round.found.text().map(Into::into) };
    narrate!(cx, story::TOGETHER, origin.client, op.to_string(), *quorum, cx.config.servers);
    cx.send(origin.client, Message::ClientReply { origin: *origin, answer: Answer::Done(response) });
}
