//! The coordinator of a request: the state that it keeps until enough nodes have replied (§5), and its
//! timeouts. The steps of the protocol are in `get_and_put`, `hinted_handoff` and `read_repair`.

use super::cassandra::{OpKind, Requirement};
use super::message::{Answer, Message, RequestId};
use super::partitioning::range_of;
use super::replica::Replica;
use super::replication::replicas;
use super::session::OwnWrites;
use super::{Config, Context, Timer, story};
use netsplit_kit::dotted_versions::{Siblings, Version};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{MS, Micros, NodeId, ran};
use serde::Serialize;
use std::rc::Rc;

/// A request that is being coordinated.
#[derive(Clone, Debug, Serialize)]
pub struct ActiveRequest {
    /// The operation number that this coordinator has assigned to the request.
    pub op: u64,
    pub origin: RequestId,
    pub key: Rc<str>,
    /// The nodes that the request has been sent to.
    pub asked: Tally,
    /// The nodes that have replied.
    pub answered: Tally,
    /// Each unresponsive replica, paired with a node that was asked to stand in for it.
    pub stand_ins: Vec<(NodeId, NodeId)>,
    /// Whether the coordinator has replied to the client.
    pub told: bool,
    /// When the request times out, in µs on the coordinator's clock.
    pub deadline: Micros,
    /// Whether the request has already timed out once.
    pub again: bool,
    /// Whether the request is a read or a write.
    pub work: RequestKind,
}

#[derive(Clone, Debug, Serialize)]
pub enum RequestKind {
    /// A `put()`, which stores this version.
    Write(Rc<Version>),
    /// A `get()`, which collects the stored versions.
    Read {
        /// The client's own writes, which the result must include.
        own: OwnWrites,
        /// The replies received so far, with their senders.
        got: Vec<(NodeId, Siblings)>,
    },
}

impl ActiveRequest {
    /// Creates a request that hasn't been sent to any node yet.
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

    /// Returns the key's replicas: the first N nodes of its preference list.
    pub(super) fn replicas(&self, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
        replicas(range_of(&self.key, config), config)
    }

    /// Returns the quorum that `coordinator` waits for: R replies for a read, W for a write.
    pub fn requirement(&self, coordinator: NodeId, config: &Config) -> Requirement {
        let kind = match self.work {
            RequestKind::Write(_) => OpKind::Write,
            RequestKind::Read { .. } => OpKind::Read,
        };
        config.requirement(kind, range_of(&self.key, config), coordinator)
    }

    /// Returns the replicas that haven't replied yet.
    pub(super) fn missing(&self, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
        let answered = self.answered;
        self.replicas(config).filter(move |node| !answered.contains(*node))
    }
}

impl Replica {
    /// Records a request and returns false if it's a duplicate. This relies on each client numbering its
    /// requests in ascending order.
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

    /// Handles requests that have timed out. After each timeout, the next nodes in the preference list stand
    /// in for the unresponsive ones (§4.6). A request fails only after at least two timeouts, and when there
    /// is no further node to ask.
    pub(super) fn on_deadline(&mut self, cx: &mut Context) {
        let late = self.open.iter().filter(|open| open.deadline <= cx.now).map(|open| open.op);
        for op in late.collect::<Vec<_>>() {
            let Some(place) = self.open.iter().position(|open| open.op == op) else { continue };
            let open = &mut self.open[place];
            let reads = matches!(open.work, RequestKind::Read { .. });
            let walks_on = match (reads, open.told) {
                (true, true) => false,
                (true, false) => cx.config.sloppy,
                // A write should reach N nodes, even though W are enough for the client. But stand-ins don't
                // count towards a strict quorum, so the failure must be reported without waiting to try more
                // of them.
                (false, _) => cx.config.sloppy || open.told || !open.again,
            };
            let has_asked = walks_on && !open.keep_hints_here(cx) && open.turn_to_others(cx);
            if !has_asked && (open.again || (reads && open.told)) {
                ran!(cx, "give-up");
                self.give_up(place, cx);
                continue;
            }
            ran!(cx, "wait-again");
            open.again = true;
            open.deadline = cx.now + cx.config.patience;
            if walks_on {
                self.progress(op, cx);
            }
        }
        self.set_deadline_timer(cx);
    }

    /// Stops waiting for replies. If the client hasn't been answered yet, its request fails because too few
    /// nodes replied in time (§5).
    fn give_up(&mut self, place: usize, cx: &mut Context) {
        let open = self.open.remove(place);
        if !open.told {
            let client = open.origin.client;
            ran!(cx, "fail" => story::TOO_FEW, &*open.key, client);
            cx.send(client, Message::Answer { origin: open.origin, result: Answer::Failed });
        }
        open.repair(cx);
    }
}
