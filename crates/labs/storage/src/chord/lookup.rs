//! Lookups (§4.3): each hop covers at least half of the remaining distance to the key's predecessor.
//!
//! If the identifier lies between a node and its successor, the successor is responsible for it. Otherwise
//! the node replies with the closest preceding node in its tables, and the lookup continues there.

use super::lab::position;
use super::ring::{Peer, identifier, within};
use super::{Chord, Context, Message, Timer, story};
use netsplit_sim::{Micros, NodeId, Operation, Outcome, narrate, ran};
use serde::Serialize;

/// A lookup is abandoned after this many hops.
const MAX_HOPS: u32 = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Purpose {
    /// Finds the node responsible for a user's key. `operation` is the lookup's number in the history.
    Key { operation: u32 },
    /// Refreshes the finger table entry with this index.
    Finger(u32),
    /// Searches for a closer successor on another ring.
    Merge,
    /// Finds the first successor of a joining node.
    Join,
}

#[derive(Clone, Debug, Serialize)]
pub struct WantedKey {
    pub key: String,
    /// The lookup's number in the history.
    pub operation: u32,
    /// The node that the lookup found, and when the lookup finished, in µs.
    pub result: Option<(Peer, Micros)>,
}

#[derive(Clone, Debug, Serialize)]
pub struct Lookup {
    pub purpose: Purpose,
    pub id: u32,
    /// The node whose reply the lookup is waiting for.
    pub asked: NodeId,
    /// The nodes that have replied, in order.
    pub path: Vec<NodeId>,
    /// The nodes that have timed out.
    pub unresponsive: Vec<NodeId>,
    pub hops: u32,
}

/// Takes one lookup step using the local tables. Returns either the successor of `id` and `true`, or the next
/// node to ask and `false`.
fn step(id: u32, unresponsive: &[NodeId], cx: &mut Context) -> Option<(Peer, bool)> {
    ran!(cx, "route", position(id, cx.config));
    let successor = cx.disk.successors.iter().find(|peer| !unresponsive.contains(&peer.node)).copied();
    ran!(cx, "check-successor", successor.map(|peer| peer.node));
    if let Some(successor) = successor.filter(|peer| within(id, cx.disk.me.id, peer.id)) {
        ran!(cx, "result");
        return Some((successor, true));
    }
    ran!(cx, "preceding");
    let next = cx.disk.closest_preceding(id, unresponsive, cx.config).or(successor);
    ran!(cx, "closer", next.map(|peer| peer.node));
    Some((next?, false))
}

pub fn on_find_successor(
    from: NodeId,
    number: u32,
    upkeep: bool,
    id: u32,
    unresponsive: &[NodeId],
    cx: &mut Context,
) {
    // The request is meant for the node's former self. Silence makes the sender route around it.
    if cx.disk.rejoins && !cx.disk.is_member() {
        return;
    }
    ran!(cx, "on-find");
    let reply = match step(id, unresponsive, cx) {
        Some((peer, found)) => Message::Closer { number, peer, found, upkeep },
        // Reply anyway, because silence would look like a crash.
        None => Message::NoRoute { number, upkeep },
    };
    cx.send(from, reply);
}

impl Chord {
    pub fn look_up_key(&mut self, key: String, cx: &mut Context) {
        let operation = cx.begin_operation(Operation::LOOKUP, &key, None);
        let id = identifier(&key, cx.config);
        self.wanted = Some(WantedKey { key: key.clone(), operation, result: None });
        narrate!(cx, story::LOOKS_UP, key);
        self.look_up(Purpose::Key { operation }, id, cx);
    }

    /// Starts a lookup from this node's own tables.
    pub fn look_up(&mut self, purpose: Purpose, id: u32, cx: &mut Context) {
        ran!(cx, "look-up");
        match step(id, &[], cx) {
            Some((peer, true)) => self.finish(purpose, peer, 0, cx),
            Some((peer, false)) => {
                ran!(cx, "on-closer", peer.node);
                self.begin(purpose, id, peer.node, cx);
            }
            None => self.fail(purpose, cx),
        }
    }

    pub fn begin(&mut self, purpose: Purpose, id: u32, first: NodeId, cx: &mut Context) {
        self.begun += 1;
        cx.disk.lookups += 1;
        let number = cx.disk.lookups;
        let lookup =
            Lookup { purpose, id, asked: first, path: Vec::new(), unresponsive: Vec::new(), hops: 0 };
        self.lookups.insert(number, lookup);
        self.ask(number, cx);
    }

    fn ask(&mut self, number: u32, cx: &mut Context) {
        let Some(lookup) = self.lookups.get_mut(&number) else { return };
        lookup.hops += 1;
        let id = lookup.id;
        let unresponsive = lookup.unresponsive.clone();
        let upkeep = matches!(lookup.purpose, Purpose::Finger(_) | Purpose::Merge);
        cx.send(lookup.asked, Message::FindSuccessor { number, id, unresponsive, upkeep });
        cx.set_timer(Timer::Timeout(number), cx.config.patience);
    }

    pub fn on_closer(&mut self, from: NodeId, number: u32, peer: Peer, found: bool, cx: &mut Context) {
        let Some(lookup) = self.lookups.get_mut(&number).filter(|lookup| lookup.asked == from) else {
            return;
        };
        lookup.path.push(from);
        let purpose = lookup.purpose;
        let hops = lookup.hops;
        if found {
            self.lookups.remove(&number);
            cx.cancel_timer(Timer::Timeout(number));
            self.finish(purpose, peer, hops, cx);
            return;
        }
        ran!(cx, "on-closer", peer.node);
        lookup.asked = peer.node;
        if matches!(purpose, Purpose::Key { .. }) {
            narrate!(cx, story::HEARS_OF_CLOSER, from, peer.node);
        }
        self.ask(number, cx);
    }

    /// Fails a lookup because the closest reachable node has no next hop. Such lookups keep failing until the
    /// ring is repaired.
    pub fn on_no_route(&mut self, from: NodeId, number: u32, cx: &mut Context) {
        let Some(lookup) = self.lookups.get(&number).filter(|lookup| lookup.asked == from) else { return };
        let purpose = lookup.purpose;
        self.lookups.remove(&number);
        cx.cancel_timer(Timer::Timeout(number));
        self.fail(purpose, cx);
    }

    /// Handles a lookup timeout by asking the previous hop for another route.
    pub fn on_timeout(&mut self, number: u32, cx: &mut Context) {
        let Some(lookup) = self.lookups.get_mut(&number) else { return };
        self.has_suspected = true;
        let silent = lookup.asked;
        ran!(cx, "timeout", silent);
        lookup.unresponsive.push(silent);
        let purpose = lookup.purpose;
        let id = lookup.id;
        let hops = lookup.hops;
        ran!(cx, "back", lookup.path.last().copied());
        let next = match lookup.path.pop() {
            _ if hops >= MAX_HOPS => None,
            Some(before) => Some((before, None)),
            None => {
                step(id, &lookup.unresponsive, cx).map(|(peer, found)| (peer.node, found.then_some(peer)))
            }
        };
        match next {
            Some((node, None)) => {
                lookup.asked = node;
                if matches!(purpose, Purpose::Key { .. }) {
                    narrate!(cx, story::GOES_ROUND, silent, node);
                }
                self.ask(number, cx);
            }
            Some((_, Some(owner))) => {
                self.lookups.remove(&number);
                self.finish(purpose, owner, hops, cx);
            }
            None => {
                self.lookups.remove(&number);
                self.fail(purpose, cx);
            }
        }
    }

    fn finish(&mut self, purpose: Purpose, peer: Peer, hops: u32, cx: &mut Context) {
        ran!(cx, "on-result", peer.node);
        cx.disk.remember(peer);
        match purpose {
            Purpose::Key { operation } => {
                cx.end_operation(operation, Outcome::Ok(Some(peer.name())));
                if let Some(wanted) = self.wanted.as_mut().filter(|wanted| wanted.operation == operation) {
                    narrate!(cx, story::FOUND, peer.node, hops, wanted.key.clone());
                    wanted.result = Some((peer, cx.now));
                } else {
                    narrate!(cx, story::FOUND_EARLIER, peer.node);
                }
            }
            Purpose::Finger(finger) => {
                if let Some(known) = cx.disk.fingers.get_mut(finger as usize) {
                    *known = peer;
                }
            }
            Purpose::Merge => self.consider_successor(peer, cx),
            Purpose::Join => self.on_successor_found(peer, cx),
        }
    }

    fn fail(&mut self, purpose: Purpose, cx: &mut Context) {
        ran!(cx, "fail");
        if let Purpose::Key { operation } = purpose {
            self.wanted.take_if(|wanted| wanted.operation == operation);
            narrate!(cx, story::NOT_FOUND);
            cx.end_operation(operation, Outcome::Unknown);
        }
    }
}
