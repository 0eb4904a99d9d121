//! A node on the ring, which stores replicas and coordinates clients' requests.

use super::coordinator::ActiveRequest;
use super::message::Message;
use super::{Context, Timer, anti_entropy, get_and_put, hinted_handoff, tombstones};
use netsplit_sim::{NodeId, SortedMap};
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Replica {
    /// The requests that this node is coordinating.
    pub open: Vec<ActiveRequest>,
    /// The last request that this node has coordinated for each client session, used to filter out
    /// duplicates.
    pub served: SortedMap<(NodeId, u32), u32>,
    /// The peer that this node last compared Merkle trees with.
    pub peer: u16,
    /// How many heartbeats this node has sent to each of the others since it last got one from them.
    pub missed_heartbeats: SortedMap<NodeId, u64>,
}

impl Replica {
    /// Creates the node's state and schedules its background tasks.
    pub fn start(cx: &mut Context) -> Self {
        if !cx.config.persist {
            cx.disk.made = SortedMap::default();
        }
        // Stagger the background tasks, so that the nodes don't all run them at the same moment.
        let handoff = cx.config.handoff_every;
        let compare = cx.config.compare_every;
        let [handoff, compare] = [handoff, compare].map(|period| cx.random(period / 2, period));
        cx.set_timer(Timer::Handoff, handoff);
        cx.set_timer(Timer::Compare, compare);
        let mut replica = Replica::default();
        replica.send_heartbeats(cx);
        replica
    }

    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Get { origin, key, own } => self.on_get(origin, key, own, cx),
            Message::Put { origin, key, value, context } => self.on_put(origin, key, value, context, cx),
            Message::Write { op, key, versions, purpose } => {
                get_and_put::on_write(from, op, &key, &versions, purpose, cx);
            }
            Message::Ack { op } => self.on_ack(op, from, cx),
            Message::Read { op, key } => get_and_put::on_read(from, op, &key, cx),
            Message::Response { op, versions } => self.on_response(op, from, versions, cx),
            Message::Handoff { entries } => hinted_handoff::on_handoff(from, entries, cx),
            Message::Handed { entries } => hinted_handoff::on_handed(from, &entries, cx),
            Message::Hashes { hashes } => anti_entropy::on_hashes(from, &hashes, cx),
            Message::Leaves { leaves, entries, mutual } => {
                anti_entropy::on_leaves(from, leaves, &entries, mutual, cx);
            }
            Message::Heartbeat => self.on_heartbeat(from),
            Message::Answer { .. } => {}
        }
        // Purge immediately, or replicas could pass an expired tombstone back and forth for ever.
        tombstones::purge(cx);
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        tombstones::purge(cx);
        match timer {
            Timer::Deadline => self.on_deadline(cx),
            Timer::Handoff => {
                hinted_handoff::hand_over(cx);
                cx.set_timer(Timer::Handoff, cx.config.handoff_every);
            }
            Timer::Compare => {
                self.send_roots(cx);
                cx.set_timer(Timer::Compare, cx.config.compare_every);
            }
            Timer::Heartbeat => self.send_heartbeats(cx),
            Timer::Patience | Timer::Workload => {}
        }
    }
}
