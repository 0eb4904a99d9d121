//! Maekawa 1985: a process needs the votes of its voting set, and any two voting sets share a voter.
//!
//! Every process plays two parts. As a voter, it has one vote to lend. As a requester, it collects votes.

use super::{Body, Config, Context, Phase, Process, Request, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;

/// What a requester knows about the votes that are contested.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Candidacy {
    /// The voters that prefer another request.
    pub failed: Tally,
    /// The voters that have asked for their vote back, and haven't had an answer.
    pub inquirers: Tally,
}

/// Returns the voting set of `process`, which includes the process itself.
///
/// Each set is the same pattern of offsets, rotated. Every distance round the ring occurs between two of the
/// offsets, so any two sets overlap. For 3, 7 and 13 processes, the sets are the lines of a projective plane, as
/// in the paper.
pub fn voting_set(process: NodeId, config: &Config) -> Tally {
    let offsets: &[u16] = match config.processes {
        ..=3 => &[0, 1],
        4..=7 => &[0, 1, 3],
        8..=11 => &[0, 1, 2, 5],
        12 => &[0, 1, 3, 7],
        _ => &[0, 1, 3, 9],
    };
    let voter = |offset: &u16| NodeId((process.0 + offset) % config.processes as u16);
    offsets.iter().map(voter).fold(Tally::default(), Tally::with)
}

impl Process {
    pub(super) fn on_maekawa_message(&mut self, from: NodeId, body: Body, cx: &mut Context) {
        let has_my_vote = self.granted.filter(|request| request.process == from);
        let is_waiting = matches!(self.phase, Phase::Waiting(_));
        match (body, has_my_vote) {
            (Body::Request(request), _) => self.on_vote_request(request, cx),
            (Body::Release, Some(_)) => {
                ran!(cx, "on-release", from);
                self.vote_for_first(cx);
            }
            (Body::Relinquish, Some(request)) => {
                ran!(cx, "on-relinquish", request);
                self.enqueue(request);
                self.vote_for_first(cx);
            }
            (Body::Locked, _) => {
                self.candidacy.failed = self.candidacy.failed.without(from);
                self.on_permission(from, cx);
            }
            (Body::Failed, _) if is_waiting => {
                ran!(cx, "on-failed", from);
                self.candidacy.failed.add(from);
                self.relinquish_if_failed(cx);
            }
            // Any other inquiry is answered by the release that ends the critical section.
            (Body::Inquire, _) if is_waiting && self.permissions.contains(from) => {
                ran!(cx, "on-inquire", from);
                self.candidacy.inquirers.add(from);
                self.relinquish_if_failed(cx);
            }
            _ => {}
        }
    }

    /// Votes for the request if the vote is free. Otherwise the request waits, and whichever request is now
    /// outranked hears of it.
    fn on_vote_request(&mut self, request: Request, cx: &mut Context) {
        ran!(cx, "on-request", request);
        let config = cx.config;
        let first = self.queue.first().copied();
        ran!(cx, "enqueue");
        self.enqueue(request);
        let Some(holder) = self.granted else {
            ran!(cx, "serve");
            return self.vote_for_first(cx);
        };
        if !config.relinquish {
            narrate!(cx, story::HAS_VOTED, request.process, holder.process);
            return;
        }
        ran!(cx, "contest");
        let is_earliest = first.into_iter().chain([holder]).all(|other| request.is_earlier(other, cx));
        match first.filter(|first| first.precedes(holder, config)) {
            _ if !is_earliest => {
                ran!(cx, "fail-new");
                self.turn_down(request, cx);
            }
            // The holder has been asked already, on behalf of `first`. Unless `first` learns that it has been
            // overtaken, it keeps its other votes and can cause a deadlock (Sanders 1987).
            Some(first) => {
                ran!(cx, "fail-overtaken", first);
                self.turn_down(first, cx);
            }
            None => {
                ran!(cx, "inquire", holder => story::INQUIRES, request.process, holder.process);
                self.send(holder.process, Body::Inquire, cx);
            }
        }
    }

    fn turn_down(&mut self, request: Request, cx: &mut Context) {
        narrate!(cx, story::TURNS_DOWN, request.process);
        self.send(request.process, Body::Failed, cx);
    }

    /// Gives the vote to the earliest waiting request, or frees it if there is none.
    fn vote_for_first(&mut self, cx: &mut Context) {
        self.granted = (!self.queue.is_empty()).then(|| self.queue.remove(0));
        ran!(cx, "next", self.granted);
        let Some(first) = self.granted else { return };
        ran!(cx, "grant");
        if first.process != cx.me {
            narrate!(cx, story::VOTES, first.process);
        }
        self.send(first.process, Body::Locked, cx);
    }

    /// Returns the votes that have been asked for, once this process knows that it can't win for now.
    fn relinquish_if_failed(&mut self, cx: &mut Context) {
        if self.candidacy.failed.count() == 0 {
            return;
        }
        for voter in std::mem::take(&mut self.candidacy.inquirers).iter() {
            ran!(cx, "give-up");
            self.permissions = self.permissions.without(voter);
            self.candidacy.failed.add(voter);
            ran!(cx, "relinquish", voter => story::RELINQUISHES, voter);
            self.send(voter, Body::Relinquish, cx);
        }
    }
}
