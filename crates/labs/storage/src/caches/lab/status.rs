//! The status of caching: which web servers can read and write the price, and whether their reads are fresh.

use super::inputs::{queue_write, read};
use super::live::{World, change_price, is_connected, next_price, reaches_cache};
use super::picture::web_server;
use crate::caches::calls::RESEND_AFTER;
use crate::caches::{Config, Database, Job, Kind, Node, Scheme, WebServer};
use crate::coverage::{Coverage, has_faults, needs_of, parts_of};
use netsplit_kit::reach::is_responsive;
use netsplit_sim::ServiceState::{Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, MS, Need, NodeId, Observation, Progress, Repair, Request, Service,
    Timing, story_or_plain,
};
use netsplit_text::t;

/// Reads come first. The first copy of the world shows whether stale reads last, and a write would end them.
const READ: u32 = 0;
const WRITE: u32 = 1;
const PARTS: [u32; 2] = [READ, WRITE];
/// The value of “Page views admitted” that turns no user away.
const ALL_ADMITTED: u64 = 10_000;

pub const SERVICE: Service<Node> = Service {
    progress,
    are_parts_exclusive: true,
    condition,
    repairs,
    reliance,
    describe,
    ..Service::new(needs, request, timing)
};

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    (kind == Kind::Database).then(|| t!("Writes and cache misses need the database."))
}

fn needs(world: &World) -> Vec<Need> {
    needs_of(world.running(Kind::WebServer).filter(|web| is_responsive(world, *web)), &PARTS)
}

/// The mark is the number of the first request that counts, which can be the one in progress.
fn request(world: &World, Need { user, part }: Need) -> Request {
    let inputs = match part {
        _ if world.config.admitted == 0 => Vec::new(),
        READ => vec![read(user)],
        _ => vec![queue_write(user, next_price(world))],
    };
    let mark = web_server(world, user)
        .map_or(1, |web| web.jobs + u64::from(!matches!(web.job, Job::Reading | Job::Writing(_))));
    Request { inputs, mark }
}

/// A busy server refuses a read, so its current request stands in for one.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    let latest = world.monitors.steps.outcomes(attempt.need.user);
    match attempt.need.part {
        READ if latest.failed >= attempt.mark => Progress::Failed,
        READ => Progress::served_if(latest.read.max(latest.written) >= attempt.mark),
        _ if latest.written >= attempt.mark => Progress::Served,
        _ if latest.not_written >= attempt.mark => Progress::Failed,
        _ => Progress::Waiting,
    }
}

/// A write can follow a miss, which can be told to wait or run into a query that times out.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let lifetime = match config.scheme {
        Scheme::Expiry => config.ttl,
        Scheme::Leases => config.term,
        // A forecast lasts for many timeouts, so it outlasts a lease token with a fraction of its interval.
        Scheme::LookAside => config.token_interval / 8,
        Scheme::Callbacks => 0,
    };
    let silence = if config.cache().is_some() { config.timeout } else { RESEND_AFTER };
    Timing { hops: 12, work: 80 * MS + 2 * config.query_timeout(), timeout: lifetime.max(silence) }
}

fn condition(world: &World) -> Condition {
    let has_open_breaker = world
        .running(Kind::WebServer)
        .filter(|web| is_responsive(world, *web))
        .any(|web| web_server(world, web).is_some_and(|it| !it.breakers.are_closed()));
    let is_impaired = has_open_breaker || is_throttled(world) || staleness(world).is_some();
    if is_impaired { Condition::Impaired } else { Condition::Normal }
}

fn repairs(world: &World) -> Vec<Repair> {
    let write = change_price(world).filter(|_| is_price_invalid(world) || staleness(world).is_some());
    Vec::from_iter(write.map(|work| Repair {
        text: story_or_plain(t!("Set a new price."), t!("Set a new value.")).to_owned(),
        inputs: vec![work.input],
    }))
}

fn database<'a>(world: &World<'a>) -> &'a Database {
    &world.nodes[world.config.database().index()].disk.database
}

fn is_price_invalid(world: &World) -> bool {
    world.config.is_invalid(database(world).item.price)
}

fn is_throttled(world: &World) -> bool {
    world.config.admitted < ALL_ADMITTED && world.config.pause > 0
}

fn describe(world: &World, observation: &Observation) -> Description {
    let turned_away = t!("Users are being turned away.");
    let description = match observation.state {
        Working => Description::new("", availability(world)),
        _ if world.config.admitted == 0 => Description::new(t!("The site is switched off."), turned_away),
        _ if world.running(Kind::WebServer).next().is_none() => {
            Description::new(t!("No web server is running."), "")
        }
        _ if is_price_invalid(world) => Description::new(
            t!("Reads fail."),
            story_or_plain(
                t!("The database holds an invalid price."),
                t!("The database holds an invalid value."),
            ),
        ),
        _ if let Some(why) = overload(world, observation) => {
            Description::new(t!("The database is overloaded."), why)
        }
        _ if observation.met.is_empty() && is_cache_cold(world) => {
            Description::new(t!("Unavailable, with an empty cache."), "")
        }
        _ if observation.met.is_empty() => Description::default(),
        _ if observation.met.iter().all(|need| need.part == READ) => {
            Description::new(t!("Only cache hits work."), "")
        }
        _ if !observation.unmet.is_empty() => Description::default(),
        _ if let Some(why) = staleness(world) => Description::new(t!("Reads are stale."), why),
        Partial if let Some(headline) = fallback(world, observation) => Description::new(headline, ""),
        _ if is_throttled(world) => Description::new("", turned_away),
        Recovering => Description::new("", holdup(world).unwrap_or_default()),
        _ => Description::default(),
    };
    let abilities = |web, _| match parts_of(&observation.met, web)[..] {
        [] => t!("can't read or write").to_owned(),
        [READ] => t!("cache hits only").to_owned(),
        [_] => t!("writes only").to_owned(),
        _ => t!("can read and write").to_owned(),
    };
    let coverage = Coverage::new(observation, PARTS.len(), &|_| 1);
    let sides = coverage.side_notes(world.sides(), &abilities, |_| t!("gets no requests"));
    Description { sides, ..description }
}

/// Whether a web server could have cache hits, if only the shared cache had a copy.
fn is_cache_cold(world: &World) -> bool {
    let cache = world.config.cache().and_then(|cache| world.node(cache).state);
    cache.is_some_and(|it| it.copy().is_none())
        && world.running(Kind::WebServer).any(|web| reaches_cache(world, web))
}

/// Says so if web servers are served without the cache.
fn fallback(world: &World, observation: &Observation) -> Option<&'static str> {
    let served = observation.served();
    match served.iter().filter(|web| !reaches_cache(world, *web)).count() {
        0 => None,
        count if count == served.len() => Some(t!("Reads fall back on the database.")),
        _ => Some(t!("Some reads fall back on the database.")),
    }
}

/// Says why reads keep failing, unless an outage or a partition might be to blame.
fn overload(world: &World, observation: &Observation) -> Option<&'static str> {
    let do_reads_fail = !observation.poorly_served.is_empty() || !observation.unmet.is_empty();
    let has_other_cause = world.network.config.loss > 0 || has_faults(world);
    if !do_reads_fail || database(world).failures == 0 || has_other_cause {
        None
    } else if world.config.delete_on_error && world.config.cache().is_some() {
        Some(t!("Each failed query deletes the key, causing more queries."))
    } else {
        Some(t!("Too many reads miss the cache, so some queries fail."))
    }
}

/// Whether a delete can't get to the cache, although some web server still reads from it.
fn is_delete_held_up(world: &World) -> bool {
    let (near, far): (Vec<_>, Vec<_>) =
        world.config.all_web_servers().partition(|web| reaches_cache(world, *web));
    let owes_delete = |web: &NodeId| web_server(world, *web).is_some_and(WebServer::owes_delete);
    !near.is_empty() && far.iter().any(owes_delete)
}

/// Describes a stale copy that no node is going to remove.
fn staleness(world: &World) -> Option<String> {
    let price = database(world).item.price;
    let mut copies = world.ids().filter_map(|node| Some((node, world.node(node).state?.copy()?.price)));
    let (holder, old) = copies.find(|(_, copy)| *copy != price)?;
    match world.config.scheme {
        Scheme::LookAside if world.monitors.is_stuck || is_delete_held_up(world) => Some(story_or_plain(
            t!("The cache holds {old}, but the price is {price}.", old, price),
            t!("The cache holds {old}, but the value is {price}.", old, price),
        )),
        Scheme::Callbacks => Some(t!(
            "{server} missed a callback and serves {old} until it writes or restarts.",
            server = world.title(holder),
            old
        )),
        _ => None,
    }
}

/// Names the silent web server that the others are waiting for.
fn holdup(world: &World) -> Option<String> {
    let config = world.config;
    let database = database(world);
    let mut holders = database.holders.iter().map(|(holder, _)| *holder);
    if let Some(holder) = holders.find(|holder| !database.writes.is_empty() && !is_connected(world, *holder))
    {
        let server = world.title(holder);
        return Some(t!("A write is waiting for {server}'s lease or callback to time out.", server));
    }
    let Node::Cache(cache) = world.node(config.cache()?).state? else { return None };
    let (filler, _) = cache.filler.filter(|_| config.scheme == Scheme::LookAside && config.ration)?;
    let is_filling = is_connected(world, filler) && web_server(world, filler)?.job == Job::Reading;
    (!is_filling).then(|| {
        t!(
            "{server} hasn't filled the cache, so reads wait for its lease token to expire.",
            server = world.title(filler)
        )
    })
}

fn availability(world: &World) -> String {
    let config = world.config;
    let guarantee = match config.scheme {
        Scheme::Expiry => {
            return t!(
                "Writes leave the cache alone, so reads can be stale for about {ttl} ms.",
                ttl = config.ttl / MS
            );
        }
        Scheme::LookAside if config.tokens => {
            t!("Cache hits spare the database, and each write deletes the stale copy.")
        }
        Scheme::LookAside => story_or_plain(
            t!("Without lease tokens, a slow reader can put an old price back in the cache."),
            t!("Without lease tokens, a slow reader can put an old value back in the cache."),
        ),
        Scheme::Callbacks => t!("Reads are fresh as long as every callback arrives."),
        Scheme::Leases if config.wait_out => {
            t!("Reads are fresh, because a write waits for every read lease to end.")
        }
        Scheme::Leases => t!("Writes don't wait for leaseholders, so reads can be stale."),
    };
    guarantee.to_owned()
}
