//! A replica: what it remembers only while it runs, and what all replicas do.

use super::message::{Message, ViewChange, Vote};
use super::signature::Signed;
use super::timers::TimerReason;
use super::{Config, Context, Timer, byzantine};
use netsplit_sim::{NodeId, SortedMap};
use serde::Serialize;
use std::rc::Rc;

/// Volatile state. What a replica must not forget is on its disk.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Replica {
    /// The VIEW-CHANGEs for the view that it wants and for later ones, by view and author.
    pub view_changes: SortedMap<(u64, NodeId), Signed<Rc<ViewChange>>>,
    /// What it waits for, if its timer runs.
    pub awaits: Option<TimerReason>,
    /// How often its timer has expired since it last executed a request.
    pub expired: u32,
    /// The last view that it has refused to enter. Only told once: no rule reads it.
    #[serde(skip)]
    pub refused: u64,
    /// Whether it will say how far it is.
    pub asking: bool,
    /// Messages of a view that has not begun here, and who sent them.
    pub early: Vec<(NodeId, Message)>,
    /// Whether it is a slow primary whose timer is running. Only then is it part of the digest.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub stalling: bool,
}

impl Config {
    /// |R| = 3f + 1: the fewest with which f liars can be borne (§3).
    pub fn replicas(&self) -> u64 {
        3 * self.f + 1
    }

    /// Each view has the next replica as its primary (§4). So a faulty one can't stay, and no election is needed.
    pub fn primary(&self, view: u64) -> NodeId {
        NodeId((view % self.replicas()) as u16)
    }

    /// How many replicas make a certificate: 2f + 1. Any two such sets have f + 1 replicas in common, and so an honest one.
    pub fn quorum(&self) -> u64 {
        if self.quorums { 2 * self.f + 1 } else { self.f + 1 }
    }

    /// 2f: how many prepares make a request prepared, with the primary's pre-prepare.
    pub fn two_f(&self) -> u64 {
        self.quorum() - 1
    }

    /// How far the high water mark is above the low one (§4.3): two checkpoints, so that requests needn't wait while
    /// one of them becomes stable.
    pub fn water_mark_distance(&self) -> u64 {
        2 * self.checkpoint
    }
}

impl Replica {
    /// Boots: the disk says what it was about.
    pub fn start(cx: &mut Context) -> Self {
        let mut replica = Replica::default();
        if cx.disk.changing {
            replica.start_view_change(cx.disk.view, cx);
        }
        replica.update_view_timer(cx);
        replica
    }

    /// A message has arrived. One of a view that has not begun here waits for it, as if it had been slower on its way.
    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::PrePrepare(ref vote, _) | Message::Vote(ref vote) if is_early(vote, cx) => {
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

    /// A timer has fired.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::View => self.on_view_timeout(cx),
            Timer::Status => self.on_status_timeout(cx),
            Timer::Stall => self.stop_stalling(cx),
            Timer::Retry | Timer::Workload => {}
        }
        self.update_view_timer(cx);
    }

    /// A view has begun: what has waited for it arrives now.
    pub(super) fn deliver_early_messages(&mut self, cx: &mut Context) {
        for (from, message) in std::mem::take(&mut self.early) {
            self.on_message(from, message, cx);
        }
    }

    /// Whether it is the primary of a view that it has entered.
    pub(super) fn is_primary(cx: &Context) -> bool {
        !cx.disk.changing && cx.config.primary(cx.disk.view) == cx.me
    }

    /// The other replicas.
    pub(super) fn others(cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
        let me = cx.me;
        (0..cx.config.replicas()).map(|place| NodeId(place as u16)).filter(move |other| *other != me)
    }

    /// Says something to somebody; a liar says something else, or nothing.
    pub(super) fn send(to: NodeId, message: Message, cx: &mut Context) {
        if let Some(said) = byzantine::outgoing_message(message, cx) {
            cx.send(to, said);
        }
    }

    /// Says something to all other replicas.
    pub(super) fn multicast(message: &Message, cx: &mut Context) {
        for other in Replica::others(cx) {
            Replica::send(other, message.clone(), cx);
        }
    }
}

/// Whether a message is of a view that has not begun here, and its number is one that could be accepted.
fn is_early(vote: &Vote, cx: &Context) -> bool {
    (vote.v, true) > (cx.disk.view, !cx.disk.changing) && cx.disk.is_between_marks(vote.n, cx.config)
}
