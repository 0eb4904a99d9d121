//! The hash ring in the picture. It is drawn from the keeper's map, which is the newest.

use super::picture::{
    World, key_label, map, moved_note, out_of_reach_note, shown_count, shown_keys, shown_nodes,
};
use crate::placement::{Change, Config, Map, Member, Placement, key_title};
use netsplit_sim::{HashRing, NodeId, Note, RingNode, StoredKey};
use netsplit_text::{t, tn};

/// The most storage nodes that the settings allow, including spare ones.
const NODES_MAX: u16 = 16;
/// An example's keys are labelled if there are no more than this.
const LABELS_MAX: usize = 12;

fn coarse(position: u64) -> u32 {
    (position >> 32) as u32
}

pub fn position_of_key(key: u16, map: &Map) -> u32 {
    coarse(map.key_position(key))
}

/// Whether each node has one point, and so sits on the ring itself.
pub fn is_single(world: &World) -> bool {
    let layout = map(world).layout.as_ref();
    layout.map_or(world.config.points == 1, |layout| layout.points.iter().all(|points| points.len() <= 1))
}

/// Returns the position that a node's card shows.
pub fn number(world: &World, node: NodeId) -> u32 {
    let layout = map(world).layout.as_ref();
    layout.map_or_else(|| u32::from(place(world, node) / 10), |layout| layout.points[node.index()][0])
}

/// Returns the points of all members in clockwise order.
pub fn points(map: &Map, config: &Config) -> Vec<(u32, NodeId)> {
    let mut points = Vec::new();
    for member in &map.members {
        points.extend(map.points(*member, config.points).map(|at| (coarse(at), member.node)));
    }
    points.sort_unstable();
    points
}

/// Returns where a node's first point is, in thousandths of a turn. No two nodes get the same place.
pub fn place(world: &World, node: NodeId) -> u16 {
    let map = map(world);
    let position = |node: u16| map.points(Member { node: NodeId(node), weight: 1 }, 1).next().unwrap_or(0);
    let last = map.layout.as_ref().map_or(NODES_MAX, |layout| layout.points.len() as u16 - 1);
    let rounded = |node: u16| ((u128::from(position(node)) * 1_000) >> 64) as u16;
    let is_just_before = |other: &u16| {
        rounded(*other) == rounded(node.0) && (position(*other), *other) < (position(node.0), node.0)
    };
    rounded(node.0) + (1..=last).filter(is_just_before).count() as u16
}

/// Returns the change whose keys stand out. A partition hides the caption that explains the marks, and keys that
/// are out of reach take its place.
pub fn marked_change(world: &World) -> Option<Change> {
    world.monitors.change.filter(|_| world.network.cuts.is_empty() && out_of_reach_note(world).is_none())
}

pub fn ring(world: &World) -> HashRing {
    let is_single = is_single(world);
    let map = map(world);
    let is_labelled = map.keys().len() <= LABELS_MAX;
    let marked = marked_change(world);
    let mut ring = HashRing { points: points(map, world.config), ..HashRing::default() };
    for holder in world.ids() {
        let node = world.node(holder);
        for key in shown_keys(world, holder) {
            // A key that has reached its new node isn't drawn twice while the acknowledgement travels.
            let mut transfers = node.disk.transfers.iter();
            let has_arrived =
                transfers.any(|(other, to)| *other == key && world.node(*to).disk.keys.contains(&key));
            if !has_arrived || world.config.replicas != 1 {
                let is_marked = marked.is_some_and(|change| change.moves(key));
                ring.stored_keys.push(StoredKey { position: position_of_key(key, map), holder, is_marked });
            }
        }
        if !is_single {
            ring.arc_labels.push(holder.0.to_string());
        }
        if let Some(Placement::Client(client)) = node.state.filter(|_| !is_labelled) {
            ring.wanted_keys
                .extend(client.pending.map(|read| wanted(read.key, map, &ring.points, is_single)));
        }
    }
    if is_labelled {
        ring.wanted_keys = map.keys().map(|key| wanted(key, map, &ring.points, is_single)).collect();
    }
    if is_single {
        ring.nodes = shown_nodes(world)
            .map(|node| RingNode { node, place: place(world, node), successor: None })
            .collect();
    }

    // The line of a partition would run through the caption.
    if !world.network.cuts.is_empty() {
        return ring;
    }
    ring.caption.push(Note::new(t!("Hash ring")));
    ring.caption.push(Note::new(if is_single || map.layout.is_some() {
        t!("Each key (dot) belongs to the next node clockwise").to_owned()
    } else {
        tn!(world.config.points, "{n} virtual node per node", "{n} virtual nodes per node")
    }));
    if let Some(note) = out_of_reach_note(world) {
        ring.caption.push(note);
    } else if let Some(change) = &world.monitors.change {
        let mut note = moved_note(world, change);
        if is_single && let Some(text) = describe_change(world, change, &ring.points) {
            note.text = text;
        }
        ring.caption.push(note);
    }
    ring
}

fn describe_change(world: &World, change: &Change, points: &[(u32, NodeId)]) -> Option<String> {
    let node = world.title(change.node);
    let count = change.moved_count();
    let all = shown_count(world);
    Some(match (change.weights, next_node(points, change.node)) {
        ((0, _), Some(giver)) if world.config.replicas == 1 && count > 1 => {
            t!("{node} joined, taking {count} keys from {giver}", node, count, giver = world.title(giver))
        }
        ((0, _), _) => t!("{node} joined, taking {count} of {all} keys", node, count, all),
        ((_, 0), _) => t!("{node} left, handing over {count} of {all} keys", node, count, all),
        _ => return None,
    })
}

/// Returns the node that follows `node` clockwise, if `node` has exactly one point.
fn next_node(points: &[(u32, NodeId)], node: NodeId) -> Option<NodeId> {
    let is_own = |(_, owner): &(u32, NodeId)| *owner == node;
    let only = points.iter().position(is_own).filter(|first| !points[first + 1..].iter().any(is_own))?;
    Some(points[(only + 1) % points.len()].1).filter(|next| *next != node)
}

/// Returns a key's position and name. Where nodes show their positions from 0 to 99, the key does too.
fn wanted(key: u16, map: &Map, points: &[(u32, NodeId)], has_number: bool) -> (u32, String) {
    let number = |position: u32| (u64::from(position) * 100) >> 32;
    let position = position_of_key(key, map);
    if map.layout.is_some() {
        return (position, key_label(key, map));
    }
    // A key just past a node would otherwise get that node's number and seem to belong to it.
    let is_just_past = points.iter().any(|(at, _)| *at < position && number(*at) == number(position));
    let place = (number(position) + u64::from(is_just_past)) % 100;
    let key = key_title(key);
    (position, if has_number { t!("{key} at {place}", key, place) } else { key })
}
