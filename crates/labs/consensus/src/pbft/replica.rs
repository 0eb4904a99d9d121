//! A replica's volatile state, its event dispatch and the helpers that all parts of the protocol share.

use super::message::{Message, ViewChange, Vote};
use super::signature::Signed;
use super::timers::TimerReason;
use super::{Config, Context, Timer, byzantine};
use netsplit_sim::{NodeId, SortedMap, ran};
use serde::Serialize;
use std::rc::Rc;

/// A replica's volatile state. Anything that must survive a crash is on its disk.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Replica {
    /// The VIEW-CHANGEs for the view that the replica is moving to and for later views, keyed by view and
    /// author.
    pub view_changes: SortedMap<(u64, NodeId), Signed<Rc<ViewChange>>>,
    /// The reason why the view-change timer is running, or `None` if it is stopped.
    pub awaits: Option<TimerReason>,
    /// The last view whose NEW-VIEW the replica refused. Used only to narrate each refusal once.
    #[serde(skip)]
    pub refused: u64,
    /// Whether the timer for sending a STATUS is running.
    pub asking: bool,
    /// Buffered messages for a view that this replica hasn't entered yet, with their senders.
    pub early: Vec<(NodeId, Message)>,
    /// Whether this is a slow primary whose stall timer is running. It is part of the digest only when
    /// `true`.
    pub stalling: bool,
}

impl Config {
    /// Returns |R| = 3f + 1, the smallest number of replicas that can tolerate f Byzantine replicas (§3).
    pub fn replicas(&self) -> u64 {
        3 * self.f + 1
    }

    /// Returns the primary of `view`. The role rotates through the replicas (§4), so a faulty primary can be
    /// replaced without an election.
    pub fn primary(&self, view: u64) -> NodeId {
        NodeId((view % self.replicas()) as u16)
    }

    /// Returns the size of a certificate, normally 2f + 1. Any two sets of 2f + 1 replicas have f + 1 in
    /// common, at least one of which is honest.
    pub fn quorum(&self) -> u64 {
        if self.quorums { 2 * self.f + 1 } else { self.f + 1 }
    }

    /// Returns 2f, the number of PREPAREs that a request needs, in addition to the primary's PRE-PREPARE, to
    /// become prepared.
    pub fn two_f(&self) -> u64 {
        self.quorum() - 1
    }

    /// Returns the distance between the low and high water marks (§4.3). It is two checkpoint intervals, so
    /// that requests needn't wait while a checkpoint becomes stable.
    pub fn water_mark_distance(&self) -> u64 {
        2 * self.checkpoint
    }
}

impl Replica {
    /// Boots the replica, resuming any view change that was in progress.
    pub fn start(cx: &mut Context) -> Self {
        let mut replica = Replica::default();
        if cx.disk.changing {
            replica.start_view_change(cx.disk.view, cx);
        }
        replica.update_view_timer(cx);
        replica
    }

    /// Dispatches a message to its handler. A vote for a view that this replica hasn't entered yet is
    /// buffered, as if the network had delayed it.
    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::PrePrepare(ref vote, _) | Message::Vote(ref vote) if is_early(vote, cx) => {
                ran!(cx, "early", vote.v);
                self.early.push((from, message));
            }
            Message::Request(request) => self.on_request(from, request, cx),
            Message::PrePrepare(vote, request) => self.on_pre_prepare(vote, request, cx),
            Message::Vote(vote) => self.on_vote(vote, cx),
            Message::Checkpoint(checkpoint) => self.on_checkpoint(checkpoint, cx),
            Message::ViewChange(view_change) => self.on_view_change(view_change, cx),
            Message::NewView(new_view) => self.on_new_view(new_view, cx),
            Message::Status(status) => Replica::on_status(from, status, cx),
            Message::State(state) => self.on_state(from, &state, cx),
            Message::Reply(_) => {}
        }
        self.update_view_timer(cx);
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::View => self.on_view_timeout(cx),
            Timer::Status => self.on_status_timeout(cx),
            Timer::Stall => self.stop_stalling(cx),
            Timer::Retry | Timer::Workload => {}
        }
        self.update_view_timer(cx);
    }

    /// Handles the buffered messages after entering a new view.
    pub(super) fn deliver_early_messages(&mut self, cx: &mut Context) {
        for (from, message) in std::mem::take(&mut self.early) {
            self.on_message(from, message, cx);
        }
    }

    /// Returns whether this replica is the primary of its current view, with no view change in progress.
    pub(super) fn is_primary(cx: &Context) -> bool {
        !cx.disk.changing && cx.config.primary(cx.disk.view) == cx.me
    }

    pub(super) fn others(cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
        let me = cx.me;
        (0..cx.config.replicas()).map(|place| NodeId(place as u16)).filter(move |other| *other != me)
    }

    /// Sends `message` to `to`. A Byzantine replica might alter or drop it.
    pub(super) fn send(to: NodeId, message: Message, cx: &mut Context) {
        if let Some(said) = byzantine::outgoing_message(message, cx) {
            cx.send(to, said);
        }
    }

    pub(super) fn multicast(message: &Message, cx: &mut Context) {
        for other in Replica::others(cx) {
            Replica::send(other, message.clone(), cx);
        }
    }
}

/// Returns whether `vote` has a sequence number between the water marks but is for a view that this replica
/// hasn't entered yet.
fn is_early(vote: &Vote, cx: &Context) -> bool {
    (vote.v, true) > (cx.disk.view, !cx.disk.changing) && cx.disk.is_between_marks(vote.n, cx.config)
}
