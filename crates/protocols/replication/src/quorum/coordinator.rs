//! The coordinator of a request: the state that it keeps until enough nodes have answered (§5), and how long it waits.
//! What it does is in `get_and_put`, `hinted_handoff` and `read_repair`.

use super::message::{Answer, Message, RequestId};
use super::partitioning::home;
use super::replica::Replica;
use super::replication::replicas;
use super::session::OwnWrites;
use super::{Config, Context, Timer, story};
use netsplit_kit::dotted_versions::{Siblings, Version};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{MS, Micros, NodeId, narrate};
use serde::Serialize;
use std::rc::Rc;

/// A request that is being coordinated.
#[derive(Clone, Debug, Serialize)]
pub struct ActiveRequest {
    /// Its number at this coordinator.
    pub op: u64,
    /// The client's request.
    pub origin: RequestId,
    /// The key.
    pub key: Rc<str>,
    /// The nodes that were asked.
    pub asked: Tally,
    /// The nodes that have replied.
    pub answered: Tally,
    /// Each replica that was silent, with a node that was asked to stand in for it.
    pub stand_ins: Vec<(NodeId, NodeId)>,
    /// Whether the client has its answer.
    pub told: bool,
    /// When it times out, by this node's clock, µs.
    pub deadline: Micros,
    /// Whether it has already timed out once.
    pub again: bool,
    /// Whether it is a read or a write.
    pub work: RequestKind,
}

/// What a coordinator does for a client.
#[derive(Clone, Debug, Serialize)]
pub enum RequestKind {
    /// `put()`: stores this version.
    Write(Rc<Version>),
    /// `get()`: collects what is stored.
    Read {
        /// The client's own writes, which the result must include.
        own: OwnWrites,
        /// The replies so far.
        got: Vec<(NodeId, Siblings)>,
    },
}

impl ActiveRequest {
    /// A request that hasn't been sent to any node yet.
    pub(super) fn new(origin: RequestId, key: Rc<str>, work: RequestKind, cx: &mut Context) -> Self {
        cx.disk.operations += 1;
        ActiveRequest {
            op: cx.disk.operations,
            origin,
            key,
            asked: Tally::default(),
            answered: Tally::default(),
            stand_ins: Vec::new(),
            told: false,
            deadline: cx.now + cx.config.patience,
            again: false,
            work,
        }
    }

    /// The first N nodes of the key's preference list.
    pub(super) fn replicas(&self, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
        replicas(home(&self.key, config), config)
    }

    /// The replicas that haven't replied.
    pub(super) fn missing(&self, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
        let answered = self.answered;
        self.replicas(config).filter(move |node| !answered.contains(*node))
    }
}

impl Replica {
    /// Whether a request isn't a duplicate. A client numbers its requests in ascending order.
    pub(super) fn is_new(&mut self, origin: RequestId, rank: u32) -> bool {
        let last = self.served.get_or_insert_default((origin.client, origin.session));
        let new = rank > *last;
        *last = rank.max(*last);
        new
    }

    /// Sets the timer for the earliest deadline.
    pub(super) fn set_deadline_timer(&mut self, cx: &mut Context) {
        match self.open.iter().map(|open| open.deadline).min() {
            // A drifting clock can be just short of the deadline when the timer fires.
            Some(deadline) => cx.set_timer(Timer::Deadline, deadline.saturating_sub(cx.now).max(MS)),
            None => cx.cancel_timer(Timer::Deadline),
        }
    }

    /// After each timeout, the next nodes of the preference list stand in for the silent ones (§4.6). The coordinator
    /// waits at least twice, and gives up when it has no further node to ask.
    pub(super) fn on_deadline(&mut self, cx: &mut Context) {
        let late = self.open.iter().filter(|open| open.deadline <= cx.now).map(|open| open.op);
        for op in late.collect::<Vec<_>>() {
            let Some(place) = self.open.iter().position(|open| open.op == op) else { continue };
            let open = &mut self.open[place];
            let reads = matches!(open.work, RequestKind::Read { .. });
            let walks_on = match (reads, open.told) {
                (true, true) => false,
                (true, false) => cx.config.sloppy,
                // A write should reach N nodes, even if W are enough for the client. But stand-ins can't complete a
                // strict quorum, so they mustn't put off its failure.
                (false, _) => cx.config.sloppy || open.told || !open.again,
            };
            let has_asked = walks_on && open.turn_to_others(cx);
            if !has_asked && (open.again || (reads && open.told)) {
                self.give_up(place, cx);
                continue;
            }
            open.again = true;
            open.deadline = cx.now + cx.config.patience;
            if walks_on {
                self.progress(op, cx);
            }
        }
        self.set_deadline_timer(cx);
    }

    /// Stops waiting. If the client has no answer yet, its request has failed: too few nodes have replied in time (§5).
    fn give_up(&mut self, place: usize, cx: &mut Context) {
        let open = self.open.remove(place);
        if !open.told {
            let (client, wanted) = (open.origin.client, open.needed_answers(cx.config));
            narrate!(cx, story::TOO_FEW, open.answered.count(), &*open.key, wanted, client);
            cx.send(client, Message::Answer { origin: open.origin, result: Answer::Failed });
        }
        open.repair(cx);
    }
}
