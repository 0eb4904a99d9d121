//! Four schemes that compute a key's node from the key and the cluster map. None of them needs a directory of
//! keys.

use super::map::{Map, Member};
use super::{Config, Context, key_title};
use netsplit_sim::{NodeId, Value, ran, scramble_bits};

netsplit_sim::choices! {
    pub enum Scheme {
        /// The key's hash modulo the number of nodes.
        Modulo "modulo",
        /// Consistent hashing (Karger): a key belongs to the node whose point comes next, going clockwise
        /// round a ring.
        Ring "a ring" => "hash ring",
        /// Thaler and Ravishankar: each node draws a straw for the key, and the longest wins.
        Rendezvous "rendezvous",
        /// Weil: the racks draw straws first, and then the nodes in the winning rack do the same.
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

/// Returns a key's hash, which is also its position on the ring.
pub fn key_position(key: u64) -> u64 {
    hash(key, 0)
}

/// Returns a node's zero-based rack number. Nodes are assigned to racks round-robin.
pub fn rack(node: NodeId, racks: u64) -> u64 {
    (u64::from(node.0) - 1) % racks
}

/// Returns a key's [`owners`] under the running node's own map.
pub fn locate(key: u16, cx: &mut Context) -> Vec<NodeId> {
    ran!(cx, "locate", key_title(key));
    ran!(cx, "rank");
    let owners = owners(key, &cx.disk.map, cx.config);
    ran!(cx, "owners", Value::list(owners.iter().copied()));
    owners
}

/// Returns the nodes that should hold a key's replicas, in the order in which clients try them.
pub fn owners(key: u16, map: &Map, config: &Config) -> Vec<NodeId> {
    let position = map.key_position(key);
    let hash = map.key_number(key).map_or(position, u64::from);
    let key = u64::from(key);
    let count = map.members.len().min(config.replicas as usize);
    match config.way {
        Scheme::Modulo => {
            let from_first = map.members.iter().cycle().skip(modulo(hash, &map.members));
            from_first.take(count).map(|member| member.node).collect()
        }
        // Remove each winner and repeat, which picks the next node clockwise or the node with the next
        // highest score.
        Scheme::Ring | Scheme::Rendezvous => {
            let mut left = map.members.clone();
            let next = || {
                let winner = match config.way {
                    Scheme::Ring => ring(position, &left, map, config.points),
                    _ => draw_node(key, left.iter()),
                }?;
                left.retain(|member| member.node != winner);
                Some(winner)
            };
            std::iter::from_fn(next).take(count).collect()
        }
        Scheme::Crush => crush_replicas(key, &map.members, config),
    }
}

/// Returns the node that holds a key's first replica, or `None` if there are no members.
pub fn find_owner(key: u64, members: &[Member], scheme: Scheme, points: u64, racks: u64) -> Option<NodeId> {
    match scheme {
        Scheme::Modulo => members.get(modulo(key_position(key), members)).map(|member| member.node),
        Scheme::Ring => ring(key_position(key), members, &Map::default(), points),
        Scheme::Rendezvous => draw_node(key, members.iter()),
        Scheme::Crush => crush(key, members, racks),
    }
}

fn modulo(hash: u64, members: &[Member]) -> usize {
    (hash % members.len().max(1) as u64) as usize
}

fn draw_node<'a>(key: u64, members: impl Iterator<Item = &'a Member>) -> Option<NodeId> {
    let winner = straw(key, members.map(|member| (member.node.0.into(), member.weight)))?;
    Some(NodeId(winner as u16))
}

/// Returns the ring position of a node's `nth` point. The constant is chosen so that the first few nodes are
/// well spaced.
pub fn ring_position(node: NodeId, nth: u64) -> u64 {
    hash(node.0.into(), 3_599_001 + nth)
}

/// Karger's ring: a key belongs to the node whose point comes next in clockwise order.
fn ring(position: u64, members: &[Member], map: &Map, points: u64) -> Option<NodeId> {
    let distance = |member| map.points(member, points).map(|point| point.wrapping_sub(position)).min();
    members.iter().min_by_key(|member| distance(**member)).map(|member| member.node)
}

/// Returns the candidate that draws the longest straw for a key. A straw's length is ln(u) / weight for a
/// uniform u, so each candidate wins in proportion to its weight.
fn straw(key: u64, candidates: impl Iterator<Item = (u64, u32)>) -> Option<u64> {
    let length = |(number, weight): (u64, u32)| {
        // A pseudo-random number in (0, 1].
        let drawn = ((hash(key, number + 1) >> 11) + 1) as f64 / (1_u64 << 53) as f64;
        (libm::log(drawn) / f64::from(weight), number)
    };
    candidates.map(length).max_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, number)| number)
}

/// Draws straws among the racks, each weighted by the total weight of its nodes, and then among the nodes of
/// the winning rack.
fn crush(key: u64, members: &[Member], racks: u64) -> Option<NodeId> {
    // Keeps the racks' straws independent of the nodes' straws.
    const RACK_OFFSET: u64 = 1_000;

    let in_rack = |nth: u64| members.iter().filter(move |member| rack(member.node, racks) == nth);
    let weights =
        (0..racks).map(|nth| (nth + RACK_OFFSET, in_rack(nth).map(|member| member.weight).sum::<u32>()));
    let winner = straw(key, weights.filter(|(_, weight)| *weight > 0))? - RACK_OFFSET;
    draw_node(key, in_rack(winner))
}

/// Chooses each replica with a fresh hash, rejecting any node whose failure domain already holds a replica
/// (§3.2.1). With too few failure domains, the key gets fewer replicas.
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
