//! Says whether the site loads, and for how much longer.

use crate::dns::browser::Phase;
use crate::dns::name_server::REFRESH_INTERVAL;
use crate::dns::resolver::{ATTEMPTS_MAX, Record};
use crate::dns::{BROWSER, Config, Dns, Kind, Name, PRIMARY, RESOLVER, ROOT, SECONDARY, TLD, Zone};
use netsplit_kit::script::run_command;
use netsplit_kit::users::{has_rested, join_or_ask, notes_on_users, progress_of_joined};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Condition, Description, Input, Live, LiveContext, MS, Micros, Need, NodeId, Observation, Request,
    Service, Split, Timing, Work,
};
use netsplit_text::t;

type World<'a> = LiveContext<'a, Dns>;

/// The time between two visits, in µs.
const PAUSE: Micros = 800 * MS;

pub const LIVE: Live<Dns> = Live {
    service: Some(Service {
        progress: progress_of_joined,
        condition,
        reliance,
        describe,
        ..Service::new(needs, request, timing)
    }),
    work: |world| {
        world.is_up(BROWSER).then(|| Work { label: t!("Visit the site").to_owned(), input: visit() })
    },
    work_interval: |_| Some(PAUSE / 2),
    ongoing_work: |world| {
        Vec::from_iter((open_visit(world).is_none() && has_rested(world, BROWSER, PAUSE)).then(visit))
    },
    splits: |_| {
        vec![
            Split::new(t!("Cut off the authoritative servers"), [PRIMARY, SECONDARY]),
            Split::new(t!("Cut off the root and the TLD"), [ROOT, TLD]),
        ]
    },
    ..Live::NONE
};

pub fn visit() -> Input {
    run_command(BROWSER, "visit", &[])
}

fn open_visit(world: &World) -> Option<u32> {
    let Some(Dns::Browser(browser)) = world.node(BROWSER).state else { return None };
    browser.open_visit().map(|visit| visit.id)
}

fn needs(world: &World) -> Vec<Need> {
    world.running(Kind::Browser).map(Need::of).collect()
}

fn request(world: &World, _: Need) -> Request {
    let is_for_site =
        |id: &u32| world.operations().get(*id as usize).is_some_and(|it| it.key == Name::Www.full());
    join_or_ask(world, open_visit(world).filter(is_for_site), visit())
}

fn timing(world: &World) -> Timing {
    let config = world.config;
    let expiry = Name::ALL.into_iter().filter_map(|name| cached(world, name)).map(|it| it.expires).max();
    let left = expiry.map_or(0, |at| world.true_time(RESOLVER, at).saturating_sub(world.now));
    // A visit that finds no server takes longer than one that waits for a TTL of 0.
    let timeout = config.ttl.max(left).max(REFRESH_INTERVAL).max(2 * ATTEMPTS_MAX * config.timeout);
    Timing { hops: 10, work: 0, timeout }
}

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    match kind {
        Kind::Resolver => Some(t!("Every lookup goes through it.")),
        Kind::Root | Kind::TopLevel => Some(t!("The resolver hasn't cached its referral.")),
        Kind::WebServer => Some(t!("DNS doesn't check that a server works.")),
        Kind::Browser | Kind::Authoritative => None,
    }
}

fn cached(world: &World, name: Name) -> Option<Record> {
    let Some(Dns::Resolver(resolver)) = world.node(RESOLVER).state else { return None };
    resolver.cache.get(&name).copied()
}

/// Whether the shop exists, but the resolver still says that it doesn't.
fn is_shop_hidden(world: &World) -> bool {
    let is_refused = cached(world, Name::Shop).is_some_and(|it| !it.has_expired && it.address.is_none());
    is_refused && world.node(PRIMARY).disk.is_some_and(|zone| zone.has_shop)
}

/// The status only visits the site, so no request shows that the shop fails.
fn condition(world: &World) -> Condition {
    if is_shop_hidden(world) { Condition::Impaired } else { Condition::Normal }
}

/// Whether Ann has just been told, rightly, that there is no shop.
fn was_shop_refused(world: &World) -> bool {
    let Some(Dns::Browser(browser)) = world.node(BROWSER).state else { return false };
    browser.visit.is_some_and(|visit| visit.phase == Phase::NoSuchName)
        && world.node(PRIMARY).disk.is_some_and(|zone| !zone.has_shop)
}

fn describe(world: &World, observation: &Observation) -> Description {
    let valid =
        cached(world, Name::Www).filter(|record| !record.has_expired).and_then(|record| record.address);
    let is_old = valid.zip(*world.node(PRIMARY).disk).is_some_and(|(address, zone)| address != zone.site);
    let loads_now =
        world.are_connected(BROWSER, RESOLVER) && valid.is_some_and(|it| world.are_connected(BROWSER, it.0));
    let reaches = |zone: Zone| zone.servers().iter().any(|server| world.are_connected(RESOLVER, *server));
    let can_answer =
        |server: &NodeId| world.are_connected(RESOLVER, *server) && world.node(*server).disk.is_some();
    let is_cut_off =
        world.are_connected(BROWSER, RESOLVER) && !Zone::Example.servers().iter().any(can_answer);
    let unanswered = if is_cut_off { t!("No authoritative server answers.") } else { "" };
    let (headline, reason) = match observation.state {
        _ if observation.met.is_empty() && observation.unmet.is_empty() => ("", ""),
        Blocked if loads_now && !observation.is_network_to_blame() => {
            (t!("The site loads only until the TTL ends."), unanswered)
        }
        Blocked => (t!("The site doesn't load."), unanswered),
        Recovering if is_old && !loads_now => (t!("The site will load once the old address expires."), ""),
        Recovering if is_shop_hidden(world) => (t!("The shop fails until the cached refusal expires."), ""),
        Partial if is_shop_hidden(world) && observation.poorly_served.is_empty() => {
            (t!("The shop fails."), t!("The resolver has cached a refusal."))
        }
        Working if is_cut_off && world.config.serve_stale => {
            (t!("The site loads, thanks to stale answers."), unanswered)
        }
        Working if is_old => (t!("The site loads."), t!("The resolver still has the old address.")),
        Working if !reaches(Zone::Root) || !reaches(Zone::Com) => {
            (t!("The site loads."), t!("The resolver has cached the referrals, whose TTL is two days."))
        }
        Working if was_shop_refused(world) => (t!("The site loads."), t!("The shop's name doesn't exist.")),
        Working => (t!("The site loads."), ""),
        _ => ("", ""),
    };
    let sides = notes_on_users(world, observation, t!("the site loads"), t!("the site fails"));
    Description { sides: if loads_now { Vec::new() } else { sides }, ..Description::new(headline, reason) }
}
