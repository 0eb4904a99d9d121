//! Four schemes that lead from a key and the map to a node. None of them needs a list of keys.

use super::Config;
use super::map::{Map, Member};
use netsplit_sim::{NodeId, scramble_bits};

netsplit_sim::choices! {
    pub enum Scheme {
        /// The key's hash modulo the number of nodes.
        Modulo "modulo",
        /// Karger: the first point of a node after the key on a ring.
        Ring "a ring" => "hash ring",
        /// Thaler and Ravishankar: each node draws a straw for the key, and the longest wins.
        Rendezvous "rendezvous",
        /// Weil: first the racks draw straws, then the nodes of the winning rack.
        Crush "CRUSH",
    }
}

netsplit_sim::choices! {
    pub enum FailureDomain {
        /// No two replicas of a key are in the same rack.
        Rack "rack",
        /// No two replicas of a key are on the same node.
        Node "node",
    }
}

pub fn hash(a: u64, b: u64) -> u64 {
    scramble_bits(scramble_bits(a) ^ b.rotate_left(32))
}

/// The key's hash, which is also its position on the ring.
pub fn key_position(key: u64) -> u64 {
    hash(key, 0)
}

/// The rack of a node, from 0. Nodes are put in the racks in turn.
pub fn rack(node: NodeId, racks: u64) -> u64 {
    (u64::from(node.0) - 1) % racks
}

/// The nodes that should have the replicas of a key, in the order in which clients ask them.
pub fn owners(key: u16, map: &Map, config: &Config) -> Vec<NodeId> {
    let (key, count) = (u64::from(key), map.members.len().min(config.replicas as usize));
    match config.way {
        Scheme::Modulo => {
            let from_first = map.members.iter().cycle().skip(modulo(key, &map.members));
            from_first.take(count).map(|member| member.node).collect()
        }
        // Without the winner, the next node clockwise wins, or the one with the next highest score.
        Scheme::Ring | Scheme::Rendezvous => {
            let mut left = map.members.clone();
            let next = || {
                let winner = find_owner(key, &left, config.way, config.points, config.racks)?;
                left.retain(|member| member.node != winner);
                Some(winner)
            };
            std::iter::from_fn(next).take(count).collect()
        }
        Scheme::Crush => crush_replicas(key, &map.members, config),
    }
}

/// The node that has the first replica of a key; `None` if there are no members.
pub fn find_owner(key: u64, members: &[Member], scheme: Scheme, points: u64, racks: u64) -> Option<NodeId> {
    match scheme {
        Scheme::Modulo => members.get(modulo(key, members)).map(|member| member.node),
        Scheme::Ring => ring(key, members, points),
        Scheme::Rendezvous => {
            straw(key, members.iter().map(|member| (member.node.0.into(), member.weight))).map(node)
        }
        Scheme::Crush => crush(key, members, racks),
    }
}

fn modulo(key: u64, members: &[Member]) -> usize {
    (key_position(key) % members.len().max(1) as u64) as usize
}

fn node(number: u64) -> NodeId {
    NodeId(number as u16)
}

/// The positions of a node on the ring. The numbers start at a value for which the first few nodes are well
/// apart.
pub fn ring_position(node: NodeId, nth: u64) -> u64 {
    hash(node.0.into(), 3_599_001 + nth)
}

/// The positions of a member's points. A node with more weight has more of them.
pub fn ring_points(member: Member, points: u64) -> impl Iterator<Item = u64> {
    (0..points * u64::from(member.weight)).map(move |nth| ring_position(member.node, nth))
}

/// Karger's ring: a key belongs to the node whose point comes next, clockwise.
fn ring(key: u64, members: &[Member], points: u64) -> Option<NodeId> {
    let at = key_position(key);
    let nearest = |member: Member| ring_points(member, points).map(|point| point.wrapping_sub(at)).min();
    members.iter().min_by_key(|member| nearest(**member)).map(|member| member.node)
}

/// The longest straw drawn for a key. Its length is ln(u) / weight, so each candidate wins in proportion to
/// its weight.
fn straw(key: u64, candidates: impl Iterator<Item = (u64, u32)>) -> Option<u64> {
    let length = |(number, weight): (u64, u32)| {
        // In (0, 1].
        let drawn = ((hash(key, number + 1) >> 11) + 1) as f64 / (1_u64 << 53) as f64;
        (libm::log(drawn) / f64::from(weight), number)
    };
    candidates.map(length).max_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, number)| number)
}

/// First the racks draw, each with the total weight of its nodes, then the nodes of the winning rack.
fn crush(key: u64, members: &[Member], racks: u64) -> Option<NodeId> {
    let rack = |member: &Member| rack(member.node, racks);
    let weight =
        |nth: u64| members.iter().filter(|member| rack(member) == nth).map(|member| member.weight).sum();
    let heavy = (0..racks).map(|nth| (nth, weight(nth))).filter(|(_, weight)| *weight > 0);
    let chosen = straw(key, heavy.map(|(nth, weight)| (nth + 1_000, weight)))? - 1_000;
    let inside = members.iter().filter(|member| rack(member) == chosen);
    straw(key, inside.map(|member| (member.node.0.into(), member.weight))).map(node)
}

/// Draws again with a different hash for each replica, and rejects a node whose failure domain already has one (§3.2.1).
/// With too few failure domains, the key gets fewer replicas.
fn crush_replicas(key: u64, members: &[Member], config: &Config) -> Vec<NodeId> {
    let domain = |node: NodeId| match config.domain {
        FailureDomain::Rack => rack(node, config.racks),
        FailureDomain::Node => node.0.into(),
    };
    let mut chosen: Vec<NodeId> = Vec::new();
    for attempt in 0.. {
        let is_free = |node: &NodeId| chosen.iter().all(|other| domain(*other) != domain(*node));
        if chosen.len() as u64 == config.replicas || !members.iter().any(|member| is_free(&member.node)) {
            break;
        }
        let input = if attempt == 0 { key } else { hash(key, attempt) };
        let drawn = crush(input, members, config.racks).filter(is_free);
        chosen.extend(drawn);
    }
    chosen
}
