//! Normal-case operation (§4.2): pre-prepare, prepare, commit and execute.

mod report;

use super::byzantine::ran_unless;
use super::message::{Certificate, Message, Phase, Request, Vote};
use super::replica::Replica;
use super::signature::{Digest, Signed};
use super::{Context, Entry, Executed, byzantine, story};
use netsplit_sim::ran;
use std::rc::Rc;

impl Replica {
    /// Pre-prepare: the primary assigns the next sequence number to each waiting request and sends the
    /// request to the backups. Once the high water mark is reached, requests wait for the next stable
    /// checkpoint.
    pub(super) fn assign_numbers(&mut self, cx: &mut Context) {
        if !cx.has_byzantine_fault(&byzantine::SLOW) {
            self.assign_numbers_now(cx);
        }
    }

    /// Assigns the sequence numbers unconditionally. A slow primary calls this only when it stops stalling.
    pub(super) fn assign_numbers_now(&mut self, cx: &mut Context) {
        if !Replica::is_primary(cx) {
            return;
        }
        let v = cx.disk.view;
        while let Some((d, request)) = next_request(cx) {
            if Replica::assign_twice(&d, &request, cx) {
                continue;
            }
            let used = cx.disk.log.iter().rev().find(|(_, entry)| entry.pre_prepare().is_some());
            let n = used.map_or(0, |(n, _)| *n).max(cx.disk.low_water_mark()) + 1;
            if n > cx.disk.low_water_mark() + cx.config.water_mark_distance() {
                ran!(cx, "full", n => story::BUFFERS, d.to_string(), n - 1);
                return;
            }
            report::assigned(n, &d, cx);
            let vote = Signed::new(Vote { phase: Phase::PrePrepare, v, n, d }, cx);
            cx.disk.log.get_or_insert_default(n).votes.insert(0, vote.clone());
            for backup in Replica::others(cx)
                .filter(|backup| Replica::sends_request_to(*backup, cx))
                .collect::<Vec<_>>()
            {
                Replica::send(backup, Message::PrePrepare(vote.clone(), Some(request.clone())), cx);
            }
            self.commit_if_prepared(n, cx);
        }
    }

    /// Handles a PRE-PREPARE. A backup accepts one request per view and sequence number, and only if the
    /// digest matches and the number is between the water marks. A second request with the same number proves
    /// that the primary is faulty.
    pub(super) fn on_pre_prepare(
        &mut self,
        vote: Signed<Vote>,
        m: Option<Signed<Request>>,
        cx: &mut Context,
    ) {
        let Vote { v, n, ref d, .. } = *vote;
        let primary = cx.config.primary(v);
        ran!(cx, "on-pre-prepare", v, n, d.to_string());
        let is_new_request = !cx.disk.requests.contains(d);
        if let Some(m) = m {
            let digest = Digest::of(&m);
            if digest != *d {
                return report::wrong_digest(v, n, cx);
            }
            self.on_request_known(digest, m, cx);
        }
        if vote.author() != primary
            || vote.phase != Phase::PrePrepare
            || !in_view(v, n, cx)
            || primary == cx.me
        {
            return;
        }
        match cx.disk.log.get(&n).and_then(|entry| entry.pre_prepare()).map(|known| known.d.clone()) {
            Some(known) if known == *d => {}
            Some(known) if cx.config.one_pre_prepare => {
                return report::second_digest(&vote, &known, is_new_request, cx);
            }
            _ => {
                ran_unless!(SILENT | OTHER_DIGEST, cx, "prepare");
                Replica::accept(vote, cx);
            }
        }
        self.commit_if_prepared(n, cx);
    }

    /// Stores a request, and rechecks any sequence numbers whose votes arrived before the request itself.
    pub(super) fn on_request_known(&mut self, d: Digest, m: Signed<Request>, cx: &mut Context) {
        let accepted =
            cx.disk.log.iter().filter(|(_, entry)| entry.pre_prepare().is_some_and(|vote| vote.d == d));
        let accepted: Vec<_> = accepted.map(|(n, _)| *n).collect();
        cx.disk.requests.insert(d, m);
        for n in accepted {
            self.commit_if_prepared(n, cx);
        }
    }

    /// Prepare: a backup accepts a PRE-PREPARE and multicasts a PREPARE, so that the others notice if the
    /// primary sent them a different request.
    pub(super) fn accept(pre_prepare: Signed<Vote>, cx: &mut Context) {
        let Vote { v, n, ref d, .. } = *pre_prepare;
        report::accepted(n, d, cx);
        let prepare = Signed::new(Vote { phase: Phase::Prepare, v, n, d: d.clone() }, cx);
        let votes = &mut cx.disk.log.get_or_insert_default(n).votes;
        // There can be an earlier PRE-PREPARE only if the rule of one request per sequence number is off.
        votes.retain(|vote| vote.phase != Phase::PrePrepare);
        votes.insert(0, pre_prepare);
        votes.push(prepare.clone());
        Replica::multicast(&Message::Vote(prepare), cx);
    }

    /// Logs a PREPARE or COMMIT for the current view. The primary sends no PREPARE, because its PRE-PREPARE
    /// is its vote.
    pub(super) fn on_vote(&mut self, vote: Signed<Vote>, cx: &mut Context) {
        let Vote { v, n, phase, .. } = *vote;
        let of_primary = vote.author() == cx.config.primary(v);
        if !in_view(v, n, cx) || phase == Phase::PrePrepare || phase == Phase::Prepare && of_primary {
            return;
        }
        ran!(cx, "on-vote", n, vote.d.to_string());
        Replica::pretend_to_agree(&vote, cx);
        let entry = cx.disk.log.get_or_insert_default(n);
        if !entry.has_vote(vote.author(), &vote) {
            let d = vote.d.clone();
            entry.votes.push(vote);
            ran!(cx, "log-vote", matching_votes(phase, n, &d, cx));
            self.commit_if_prepared(n, cx);
        }
    }

    /// Commit: multicasts a COMMIT once the request is prepared at this replica. The request can't be
    /// executed yet, because it might not be prepared anywhere else.
    pub(super) fn commit_if_prepared(&mut self, n: u64, cx: &mut Context) {
        if cx.disk.changing {
            return;
        }
        let Some((pre_prepare, entry)) = prepared(n, cx) else { return };
        if entry.prepared.as_ref().is_none_or(|known| *known.pre_prepare != **pre_prepare) {
            let commit = Vote { phase: Phase::Commit, v: cx.disk.view, n, d: pre_prepare.d.clone() };
            let certificate = Certificate {
                pre_prepare: pre_prepare.clone(),
                prepares: entry.matching(Phase::Prepare, &commit.d).cloned().collect(),
                quorum: cx.config.quorum(),
            };
            report::prepared(n, &commit.d, cx);
            cx.disk.log.get_or_insert_default(n).prepared = Some(Rc::new(certificate));
            if cx.config.commit_phase {
                ran_unless!(SILENT | OTHER_DIGEST, cx, "commit");
                let commit = Signed::new(commit, cx);
                cx.disk.log.get_or_insert_default(n).votes.push(commit.clone());
                Replica::multicast(&Message::Vote(commit), cx);
            }
        }
        self.execute(cx);
    }

    /// Executes committed requests strictly in sequence order and replies to their clients. If a client sends
    /// several requests with the same timestamp, only the first takes effect (§4.1), and all replicas agree
    /// on which is first.
    pub(super) fn execute(&mut self, cx: &mut Context) {
        while let Some(pre_prepare) = committed_local(cx.disk.last_executed + 1, cx) {
            let Vote { v, n, ref d, .. } = *pre_prepare;
            cx.disk.last_executed = n;
            let request = cx.disk.requests.get(d).cloned();
            let skipped = request.as_ref().filter(|request| cx.disk.service.answered(request.t).is_some());
            let is_first = skipped.is_none();
            let executed = Executed { v, d: d.clone(), lie: pre_prepare.is_lie(), skipped: !is_first };
            cx.disk.executed.push(Some(executed));
            cx.disk.applied.push(request.clone().filter(|_| is_first));
            report::executed(n, d, skipped, cx);
            self.restart_status_timer(cx);
            if let Some(request) = request {
                let r = cx.disk.service.apply(Some(request.t), &request.o);
                ran_unless!(SILENT | FORGED_REPLY, cx, "reply", request.t.client);
                Replica::reply(request.t, r, is_first.then_some(request.is_lie()), cx);
                self.end_backoff(v, cx);
            }
            self.take_checkpoint(n, cx);
        }
    }
}

/// Returns the next waiting request that has no sequence number yet.
fn next_request(cx: &Context) -> Option<(Digest, Signed<Request>)> {
    let has_number = |d: &Digest| {
        let mut entries = cx.disk.log.iter();
        entries.any(|(_, entry)| entry.matching(Phase::PrePrepare, d).next().is_some())
    };
    let (d, request) = cx.disk.waiting().find(|(d, _)| !has_number(d))?;
    Some((d.clone(), request.clone()))
}

/// Returns whether the replica currently accepts messages with view `v` and sequence number `n`.
fn in_view(v: u64, n: u64, cx: &Context) -> bool {
    v == cx.disk.view && !cx.disk.changing && cx.disk.is_between_marks(n, cx.config)
}

fn matching_votes(phase: Phase, n: u64, d: &Digest, cx: &Context) -> u64 {
    cx.disk.log.get(&n).map_or(0, |entry| entry.voters(phase, d).count())
}

/// The *prepared* predicate: returns the PRE-PREPARE and its log entry if the replica has the request and
/// matching PREPAREs from 2f backups. No other request can then prepare with this sequence number in this
/// view.
fn prepared<'a>(n: u64, cx: &'a Context) -> Option<(&'a Signed<Vote>, &'a Entry)> {
    let entry = cx.disk.log.get(&n)?;
    let pre_prepare = entry.pre_prepare()?;
    let has_2f = entry.voters(Phase::Prepare, &pre_prepare.d).count() >= cx.config.two_f();
    (has_2f && cx.disk.has_request(&pre_prepare.d)).then_some((pre_prepare, entry))
}

/// The *committed-local* predicate: returns the PRE-PREPARE if the request is prepared and has matching
/// COMMITs from 2f + 1 replicas. The request then survives any view change, so it can be executed.
fn committed_local(n: u64, cx: &Context) -> Option<Signed<Vote>> {
    let (pre_prepare, entry) = prepared(n, cx)?;
    let has_2f_plus_1 = entry.voters(Phase::Commit, &pre_prepare.d).count() >= cx.config.quorum();
    (has_2f_plus_1 || !cx.config.commit_phase).then(|| pre_prepare.clone())
}
