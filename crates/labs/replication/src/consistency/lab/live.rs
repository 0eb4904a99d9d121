//! The requests that keep the store busy, and the partitions that are worth trying on it.

use super::access::{can_read, can_write};
use super::status::status;
use crate::consistency::ordered::SEQUENCER;
use crate::consistency::{Config, Disk, SharedMemory, param};
use crate::convergence::{LOOK_BACK, Replicated, versions_missing};
use crate::local_clients::{
    Store, idle_client, main_write, next_request, read, request_interval, site_split,
};
use netsplit_sim::{Input, Live, LiveContext, Micros, NodeId, Resizing, Split};

pub type World<'a> = LiveContext<'a, SharedMemory>;

pub const LIVE: Live<SharedMemory> = Live {
    status: |world| Some(status(world)),
    work: main_write,
    work_interval: |world| (world.config.rate == 0).then(|| request_interval(world)),
    ongoing_work: |world| idle_client(world).map(|client| request(world, client)).into_iter().collect(),
    splits,
    resizing: |_| Some(Resizing::by_new_run(param::servers.key)),
    ..Live::NONE
};

/// A client that can only read keeps reading, because a write would hold up all its later requests.
fn request(world: &World, client: NodeId) -> Input {
    if can_read(world, client) && !can_write(world, client) {
        read(world, client)
    } else {
        next_request(world, client)
    }
}

fn splits(world: &World) -> Vec<Split> {
    let mut splits = vec![site_split(world, NodeId(world.config.servers as u16 - 1))];
    splits.extend((world.config.servers > 2).then(|| site_split(world, SEQUENCER)));
    splits
}

impl Replicated for SharedMemory {
    fn replica_count(config: &Config) -> u64 {
        config.servers
    }

    fn has_anti_entropy(config: &Config) -> bool {
        config.repair
    }

    fn lag(own: &Disk, theirs: &Disk) -> u64 {
        versions_missing(&own.known, &theirs.known)
    }

    fn lags_since(own: &Disk, theirs: &Disk, time: Micros) -> bool {
        theirs.log.iter().rev().take(LOOK_BACK).any(|it| it.made < time && !own.known.contains(it.dot))
    }
}

impl Store for SharedMemory {
    fn awaited(&self) -> Option<NodeId> {
        let SharedMemory::Client(client) = self else { return None };
        client.requests.outstanding().and(client.asked)
    }
}
