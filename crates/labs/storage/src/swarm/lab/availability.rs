//! Which pieces of the newest file each peer has, and which it can still get.

use super::live::World;
use crate::swarm::SEED;
use netsplit_kit::forecast::{eventually, later};
use netsplit_kit::reach::{is_responsive, loses_everything};
use netsplit_sim::NodeId;

/// A set of pieces, with one bit for each.
pub type Bitfield = u128;

/// If pieces still arrive after this many events, the file counts as spreading for now.
const FORECAST_EVENTS: u64 = 4_000;

pub fn running(world: &World) -> impl Iterator<Item = NodeId> {
    world.running(())
}

pub fn whole_file(world: &World) -> Bitfield {
    (1 << world.config.pieces) - 1
}

pub fn stored(world: &World, node: NodeId) -> Bitfield {
    let disk = world.node(node).disk;
    if disk.torrent.id < world.node(SEED).disk.torrent.id {
        return 0;
    }
    disk.pieces.iter().fold(0, |all, (piece, _)| all | 1 << piece)
}

pub fn is_complete(world: &World, node: NodeId) -> bool {
    stored(world, node) == whole_file(world)
}

/// Whether a node uploads pieces that the others accept.
pub fn is_uploader(world: &World, node: NodeId) -> bool {
    let config = world.config;
    let is_rejected = config.check && world.nodes[node.index()].fault != 0;
    node == SEED || config.together && !config.is_free_rider(node) && !is_rejected
}

/// Returns the pieces that each node has or could get, directly or through other peers.
pub fn within_reach(world: &World) -> Vec<Bitfield> {
    let pieces = passed_on(world);
    if running(world).all(|node| pieces[node.index()] == whole_file(world)) {
        return pieces;
    }
    // A missing piece might be in flight, or queued for a link that is cut only in the other direction.
    let queue = if has_one_way_cut(world) { (world.config.slots + 1) * world.config.upload } else { 0 };
    passed_on(&later(world, queue + world.network.config.delay_max + 1).live_context())
}

fn passed_on(world: &World) -> Vec<Bitfield> {
    let mut pieces: Vec<Bitfield> = world.ids().map(|node| stored(world, node)).collect();
    let mut unvisited: Vec<NodeId> = world.ids().collect();
    while let Some(from) = unvisited.pop() {
        for to in world.ids() {
            let new = pieces[from.index()] & !pieces[to.index()];
            if new != 0 && can_supply(world, from, to) {
                pieces[to.index()] |= new;
                unvisited.push(to);
            }
        }
    }
    pieces
}

fn can_supply(world: &World, from: NodeId, to: NodeId) -> bool {
    let neighbour = world.node(to).state.and_then(|peer| peer.neighbours.get(&from));
    // Only the receiver has to write, so a seed with a stalled disk still uploads.
    let is_open =
        world.are_connected(from, to) && !loses_everything(world.network) && is_responsive(world, to);
    is_uploader(world, from) && is_open && neighbour.is_some_and(|it| !it.banned)
}

pub fn has_one_way_cut(world: &World) -> bool {
    world.network.cuts.iter().any(|cut| cut.one_way)
}

/// Whether a peer can be choked again before its request arrives.
pub fn is_choking_hasty(world: &World) -> bool {
    2 * world.network.config.delay_min >= world.config.period
}

/// Returns the pieces that each node will end up with. It takes a forecast only if requests can get stuck.
pub fn final_pieces(world: &World) -> Vec<Bitfield> {
    let config = world.config;
    let best = within_reach(world);
    if config.again && !is_choking_hasty(world) && !has_one_way_cut(world) {
        return best;
    }
    let snapshot = |world: &World| world.ids().map(|node| stored(world, node)).collect::<Vec<_>>();
    let patience =
        (2 * config.peers + 2) * config.period + config.upload + 6 * world.network.config.delay_max;
    let mut future = world.future();
    let mut pieces = snapshot(world);
    let last_event = future.when().events + FORECAST_EVENTS;
    while pieces != best && eventually(&mut future, patience, |it| snapshot(&it.live_context()) != pieces) {
        if future.when().events > last_event {
            return best;
        }
        pieces = snapshot(&future.live_context());
    }
    pieces
}
