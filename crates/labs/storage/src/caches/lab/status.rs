//! The status of caching: which web servers can read and write the price, and whether their reads are fresh.

use super::live::{World, is_idle};
use super::overload::{invalid_price, is_price_invalid, overloaded, throttled};
use crate::caches::calls::RESEND_AFTER;
use crate::caches::{Kind, Node, Scheme};
use crate::coverage::{Coverage, catching_up, faults, settled};
use netsplit_kit::reach::can_talk;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, NodeId, Status};
use netsplit_text::{t, tn};

/// The service has two parts: reads and writes.
const BOTH: usize = 2;

pub fn status(world: &World) -> Status {
    let coverage = coverage(world);
    let status = match coverage.worst() {
        _ if coverage.clients.is_empty() => {
            coverage.impaired(world, t!("No web server is running."), self::coverage)
        }
        Some(worst) => impaired(world, &coverage, worst),
        None => [throttled, stale, invalid_price, overloaded, recovering]
            .iter()
            .find_map(|trouble| trouble(world))
            .unwrap_or_else(|| available(world)),
    };
    let describe = |parts| match parts {
        BOTH if is_price_invalid(world) => t!("writes only"),
        BOTH => t!("can read and write"),
        0 => t!("requests get stuck"),
        _ if world.config.scheme == Scheme::Expiry => t!("writes only"),
        _ => t!("cache hits only"),
    };
    let sides = coverage
        .side_notes(world.sides(), &|_, parts| describe(parts).to_owned(), &|_| t!("gets no requests"));
    Status { sides, ..status }
}

pub fn reaches_cache(world: &World, web: NodeId) -> bool {
    can_talk(world, web, world.config.cache().unwrap_or(web))
}

pub fn is_connected(world: &World, web: NodeId) -> bool {
    reaches_cache(world, web) && can_talk(world, web, world.config.database())
}

fn would_hit(world: &World, web: NodeId) -> bool {
    reaches_cache(world, web)
        && world
            .node(world.config.cache().unwrap_or(web))
            .state
            .and_then(Node::copy)
            .is_some_and(|copy| !world.config.is_invalid(copy.price))
}

/// Counts only service that lasts, so a copy that is going to expire doesn't count.
fn coverage(world: &World) -> Coverage {
    let future = settled(world, 2 * RESEND_AFTER + 8 * world.network.config.delay_max, |world| {
        let webs = || world.running(Kind::WebServer);
        webs().all(|web| is_connected(world, web)) || webs().all(|web| is_idle(world, web))
    });
    let then = future.live_context();
    let parts = |web| match world.config.scheme {
        _ if is_connected(world, web) => BOTH,
        // A web server handles one request at a time, and random requests soon include one that gets stuck.
        _ if world.config.pause > 0 || !is_idle(&then, web) => 0,
        Scheme::LookAside | Scheme::Callbacks => would_hit(&then, web).into(),
        Scheme::Expiry => can_talk(world, web, world.config.database()).into(),
        Scheme::Leases => 0,
    };
    Coverage { all: BOTH, clients: world.running(Kind::WebServer).map(|web| (web, parts(web))).collect() }
}

fn impaired(world: &World, coverage: &Coverage, (worst, parts): (NodeId, usize)) -> Status {
    let has_cache = reaches_cache(world, worst);
    let scheme = world.config.scheme;
    let alike = coverage.those(|count| count == parts);
    let servers = names(world, alike.iter().filter(|web| reaches_cache(world, *web) == has_cache));
    let evidence = if has_cache {
        t!("{servers} can't reach the database.", servers)
    } else {
        t!("{servers} can't reach the cache.", servers)
    };
    let is_fading = parts == 0
        && would_hit(world, worst)
        && (world.config.pause > 0 || matches!(scheme, Scheme::Expiry | Scheme::Leases));
    let is_another_hitting =
        scheme == Scheme::LookAside && coverage.clients.iter().map(|(_, count)| *count).max() == Some(1);
    let others = |parts| names(world, coverage.those(|count| count == parts).iter());
    let effect = match scheme {
        _ if is_price_invalid(world) => t!("The database holds an invalid price."),
        _ if parts == 0 && is_another_hitting => {
            &t!("{servers} can serve only cache hits.", servers = others(1))
        }
        _ if parts == 0 && !coverage.those(|count| count == BOTH).is_empty() => {
            &t!("{servers} can read and write.", servers = others(BOTH))
        }
        _ if !has_cache => t!("With no fallback, reads wait for the cache."),
        Scheme::Expiry | Scheme::Leases if is_fading => t!("Reads work until the cached copy expires."),
        _ if parts == 0 && would_hit(world, worst) => {
            t!("One stuck request holds up the rest.")
        }
        _ if parts == 0 => t!("Reads miss the cache and get stuck."),
        Scheme::Callbacks => t!("Hits still work, but might be stale."),
        _ => t!("Cache hits still work, but writes don't."),
    };
    let down = outages(world, world.ids());
    let is_server_down =
        !world.is_up(world.config.cache().filter(|_| !has_cache).unwrap_or(world.config.database()));
    let cause = if is_server_down { down } else { sentences(&[&down, &evidence]) };
    let mut status = coverage.impaired(world, &sentences(&[&cause, effect]), self::coverage);
    if is_fading && status.state == Blocked {
        t!("Becoming unavailable.").clone_into(&mut status.headline);
    }
    Status { evidence, ..status }
}

/// Describes a stale copy that no node is going to remove.
fn stale(world: &World) -> Option<Status> {
    let price = world.node(world.config.database()).disk.database.item.price;
    let mut copies = world.ids().filter_map(|node| Some((node, world.node(node).state?.copy()?.price)));
    let (holder, old) = copies.find(|(_, copy)| *copy != price)?;
    let detail = match world.config.scheme {
        Scheme::LookAside if world.monitors.is_stuck => t!(
            "The cache holds {old}, but the price is {price}. The next write will delete the copy.",
            old,
            price
        ),
        Scheme::Callbacks => t!(
            "{server} missed a callback and serves {old} until it writes or restarts.",
            server = world.title(holder),
            old
        ),
        _ => return None,
    };
    Some(Status::new(Partial, t!("Reads are stale."), sentences(&[&faults(world), &detail])))
}

fn recovering(world: &World) -> Option<Status> {
    let database = &world.node(world.config.database()).disk.database;
    let mut holders = database.holders.iter().map(|(holder, _)| *holder);
    let silent = holders.find(|holder| !database.writes.is_empty() && !is_connected(world, *holder));
    let detail = if let Some(server) = lost_filler(world) {
        t!(
            "{server} hasn't filled the cache, so reads wait for its lease token to expire or for a write.",
            server = world.title(server)
        )
    } else if let Some(server) = silent {
        t!("A write is waiting for {server}'s lease or callback to time out.", server = world.title(server))
    } else {
        return catching_up(world, |world, web| {
            world.monitors.steps.began(web).filter(|_| !is_idle(world, web))
        });
    };
    Some(Status::new(Recovering, t!("Recovering."), sentences(&[&faults(world), &detail])))
}

/// Returns the web server that the cache is waiting for in vain.
fn lost_filler(world: &World) -> Option<NodeId> {
    let config = world.config;
    let id = world.config.cache()?;
    let Node::Cache(cache) = world.node(id).state? else { return None };
    let (filler, since) = cache.filler.filter(|_| config.scheme == Scheme::LookAside && config.ration)?;
    let has_forgotten =
        is_idle(world, filler) || world.monitors.steps.began(filler) > Some(world.true_time(id, since));
    let is_valid = world.now < world.true_time(id, since + config.token_interval);
    (is_valid && (has_forgotten || !world.is_up(filler))).then_some(filler)
}

fn available(world: &World) -> Status {
    let config = world.config;
    let faults = faults(world);
    let count = world.running(Kind::WebServer).count() as u64;
    let detail = match config.scheme {
        _ if !faults.is_empty() => &tn!(
            count,
            "{n} web server can still read and change the price.",
            "{n} web servers can still read and change the price."
        ),
        Scheme::Expiry => &t!(
            "Writes leave the cache alone, so reads can be stale for about {ttl} ms.",
            ttl = config.ttl / MS
        ),
        Scheme::LookAside if config.tokens => {
            t!("Cache hits reduce database load. A write deletes the stale copy before it completes.")
        }
        Scheme::LookAside => {
            t!("Without lease tokens, a slow reader can put an old price back in the cache.")
        }
        Scheme::Callbacks => t!("Reads are fresh as long as every callback arrives."),
        Scheme::Leases if config.wait_out => {
            t!("A write waits until every read lease is given up or expires, so reads are fresh.")
        }
        Scheme::Leases => t!("Writes don't wait for leaseholders, so reads can be stale."),
    };
    Status::new(Working, t!("Available."), sentences(&[&faults, detail]))
}
