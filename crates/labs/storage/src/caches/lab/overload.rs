//! The status when reads fail although the web servers can reach the cache and the database.

use super::live::{World, change_price};
use crate::caches::{Database, Kind, param};
use crate::coverage::faults;
use netsplit_kit::forecast::eventually;
use netsplit_kit::script::set;
use netsplit_kit::status_words::sentences;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering};
use netsplit_sim::{Input, Status};
use netsplit_text::t;

/// An overload counts as lasting if queries fail in this many rounds of cache misses in a row.
const ROUNDS: usize = 4;

fn database<'a>(world: &World<'a>) -> &'a Database {
    &world.nodes[world.config.database().index()].disk.database
}

pub fn is_price_invalid(world: &World) -> bool {
    world.config.is_invalid(database(world).item.price)
}

fn failing(world: &World, headline: &str, cause: &str, advice: &str, remedy: Option<Input>) -> Status {
    Status {
        evidence: cause.to_owned(),
        unserved: world.running(Kind::WebServer).collect(),
        remedy: remedy.into_iter().collect(),
        ..Status::new(Partial, headline, sentences(&[&faults(world), cause, advice]))
    }
}

pub fn throttled(world: &World) -> Option<Status> {
    let (state, headline) = match world.config.admitted {
        0 => (Blocked, t!("The site is switched off.")),
        1..10_000 if world.config.pause > 0 => (Partial, t!("Partly available.")),
        _ => return None,
    };
    let cause = t!("Users are being turned away.");
    let advice = t!("Raise “Page views admitted” gradually.");
    // A trickle of readers can fill the cache, whereas all of them together would be a herd again.
    let share = if state == Blocked { 1 } else { 100 };
    Some(Status {
        state,
        ..failing(world, headline, cause, advice, Some(set(param::admitted.percent(share))))
    })
}

pub fn invalid_price(world: &World) -> Option<Status> {
    is_price_invalid(world).then(|| {
        let cause = t!("The database holds an invalid price.");
        let write = change_price(world).map(|work| work.input);
        failing(
            world,
            t!("Reads fail."),
            cause,
            t!("Fetching it again can't help, so set a new price."),
            write,
        )
    })
}

pub fn overloaded(world: &World) -> Option<Status> {
    let config = world.config;
    let headline = t!("The database is overloaded.");
    if database(world).failures == 0 && database(world).open.len() < 2 {
        return None;
    }
    Some(match failing_rounds(world) {
        0 => return None,
        ROUNDS if config.delete_on_error && config.cache().is_some() => failing(
            world,
            headline,
            t!("Each failed query deletes the key, causing more queries."),
            t!("Turn off “Treat errors as invalid prices”."),
            Some(set(param::delete_on_error.off())),
        ),
        ROUNDS => {
            failing(world, headline, t!("Too many reads miss the cache, so some queries fail."), "", None)
        }
        _ => Status::new(
            Recovering,
            t!("Recovering."),
            sentences(&[&faults(world), t!("Some queries will fail before the database catches up.")]),
        ),
    })
}

fn failing_rounds(world: &World) -> usize {
    let round = 2 * world.config.query_timeout() + 8 * world.network.config.delay_max;
    let mut future = world.future();
    let has_failures = |_: &usize| {
        let before = database(&future.live_context()).failures;
        eventually(&mut future, round, |_| false);
        database(&future.live_context()).failures > before
    };
    (0..ROUNDS).take_while(has_failures).count()
}
