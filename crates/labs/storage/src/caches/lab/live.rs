//! The page views that keep the cache busy, and the partitions that are worth trying on it.

use super::inputs::{W1, queue_write, read, write};
use super::messages::item_name;
use super::picture::web_server;
use super::status::SERVICE;
use crate::caches::{Job, Kind, Node, Price, param};
use netsplit_kit::reach::can_talk;
use netsplit_sim::{Ending, Input, Live, LiveContext, MS, NodeId, Resizing, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Node>;

const REQUESTS_PER_WRITE: u64 = 7;
/// The first write follows this many requests.
const FIRST_WRITE: u64 = 2;

pub const LIVE: Live<Node> = Live {
    service: Some(SERVICE),
    work: change_price,
    endings: &[
        Ending::at_requester(&["caches.writes"], &["write finished", "write failed"]),
        Ending::at_requester(&["write queued"], &["caches.writes", "caches.write-fails"]),
    ],
    // A miss takes six message delays.
    work_interval: |world| Some((8 * world.network.config.delay_max).max(100 * MS)),
    ongoing_work: |world| next_request(world).into_iter().collect(),
    splits,
    resizing: |_| Some(Resizing::by_new_run(param::web_servers.key)),
    ..Live::NONE
};

fn is_idle(world: &World, web: NodeId) -> bool {
    web_server(world, web)
        .is_some_and(|web| web.queued.is_none() && !matches!(web.job, Job::Reading | Job::Writing(_)))
}

pub fn reaches_cache(world: &World, web: NodeId) -> bool {
    can_talk(world, web, world.config.cache().unwrap_or(web))
}

fn reaches_database(world: &World, web: NodeId) -> bool {
    can_talk(world, web, world.config.database())
}

pub fn is_connected(world: &World, web: NodeId) -> bool {
    reaches_cache(world, web) && reaches_database(world, web)
}

fn next_server(world: &World) -> Option<NodeId> {
    world
        .running(Kind::WebServer)
        .filter(|web| is_idle(world, *web))
        .min_by_key(|web| world.monitors.steps.began(*web))
}

/// Prices keep to two digits.
pub fn next_price(world: &World) -> u64 {
    11 + world.commands_given % 89
}

/// Picks the web server that will get furthest with the write, even if it is busy.
pub fn change_price(world: &World) -> Option<Work> {
    let prospects =
        |web: &NodeId| (reaches_database(world, *web), reaches_cache(world, *web), is_idle(world, *web));
    let web = world.running(Kind::WebServer).max_by_key(prospects)?;
    let price = next_price(world);
    let key = item_name();
    let value = Price(price);
    let label = if key == "price" {
        t!("Set price to {price}", price = value)
    } else {
        t!("Set {key} to {value}", key, value)
    };
    Some(Work { label, input: queue_write(web, price) })
}

/// A server that has lost a connection only reads, so that the stage shows what still works.
fn next_request(world: &World) -> Option<Input> {
    let web = next_server(world).filter(|_| world.config.pause == 0 && world.config.admitted > 0)?;
    let writes = world.commands_given % REQUESTS_PER_WRITE == FIRST_WRITE && is_connected(world, web);
    Some(if writes { write(web, next_price(world)) } else { read(web) })
}

fn splits(world: &World) -> Vec<Split> {
    let mut splits =
        vec![Split::new(t!("Isolate the database"), [world.config.database()]), world.isolation_of(W1)];
    let label = t!("Cut off {server} and the cache", server = world.title(W1));
    splits.extend(world.config.cache().map(|cache| Split::new(label, [W1, cache])));
    splits
}
