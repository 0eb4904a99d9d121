//! Says who is served, and how much load the remaining servers carry.

use super::live::World;
use super::pool::{Pool, Trouble};
use crate::disruption::describe_faults;
use crate::load_balancing::{BALANCER, FIRST_SERVER, Kind};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::can_talk;
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::sentences;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Unknown, Working};
use netsplit_sim::{NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

/// A queue counts as a backlog at this multiple of a long queue. Chance alone rarely builds one.
const BACKLOG: u64 = 4;

pub fn status(world: &World) -> Status {
    let (pool, outlook) = (Pool::of(world), outlook(world));
    let links: Vec<_> = world.ids().skip(1).map(|node| (node, BALANCER)).collect();
    let faults = describe_faults(world, &links);
    let status = match (outlook.state(), pool.trouble(world)) {
        (Blocked, _) => unavailable(world, &pool, &faults),
        (Partial, _) => Status::new(Partial, t!("Partly available."), faults),
        (_, Some(trouble)) => degraded(world, &pool, trouble, &faults),
        (_, None) => available(world, &pool, &faults),
    };
    let evidence = if world.is_up(BALANCER) {
        t!("The balancer can reach {count} of {all} servers.", count = pool.reachable.len(), all = pool.size)
    } else {
        t!("Every request has to pass through the balancer.").to_owned()
    };
    let sides = world.sides().into_iter().map(|side| side_note(side, &pool, &outlook)).collect();
    outlook.complete(Status { evidence, sides, ..status }, world, world.ids(), &self::outlook)
}

fn outlook(world: &World) -> Outlook {
    let pool = Pool::of(world);
    let has_server = pool.capacity(world.config) > 0 && !pool.is_starved(world);
    Outlook::new(world.running(Kind::Client), |client| has_server && can_talk(world, client, BALANCER))
}

fn unavailable(world: &World, pool: &Pool, faults: &str) -> Status {
    if world.running(Kind::Client).next().is_none() {
        return Status::new(Blocked, t!("No client is running."), faults);
    }
    let has_demand = world.running(Kind::Client).any(|client| can_talk(world, client, BALANCER));
    if has_demand && !pool.spares.is_empty() {
        return Status::new(Unknown, t!("Unavailable until the load starts a standby server."), faults);
    }
    let reason = match () {
        () if !world.is_up(BALANCER) => t!("The balancer is a single point of failure.").to_owned(),
        () if has_demand && pool.is_starved(world) => t!("Panic mode wastes every try on them.").to_owned(),
        () if has_demand && !pool.reachable.is_empty() => {
            t!("{server} only returns errors.", server = world.title(FIRST_SERVER))
        }
        () => String::new(),
    };
    Status::new(Blocked, t!("Unavailable."), sentences(&[faults, &reason]))
}

fn degraded(world: &World, pool: &Pool, trouble: Trouble, faults: &str) -> Status {
    let server = world.title(FIRST_SERVER);
    let (headline, advice) = match trouble {
        Trouble::Panic => (t!("Degraded: panic mode uses failed servers too.").to_owned(), ""),
        Trouble::FailsFast if world.config.eject > 0 => (
            t!("{server} only returns errors.", server),
            t!("Outlier detection ejects it, but only for a while each time."),
        ),
        Trouble::FailsFast => (
            t!("{server} only returns errors.", server),
            t!("Health checks don't show that. Turn on outlier detection."),
        ),
        Trouble::Overload => (
            t!("Overloaded: at {load}% load, queues keep growing.", load = pool.load(world.config)),
            t!("Lower the load."),
        ),
        Trouble::SlowServer => (
            t!("{server} is too slow for its share of the requests.", server),
            t!("Switch to least connections."),
        ),
        Trouble::Loss => (t!("Requests can be late or fail.").to_owned(), ""),
    };
    let servers = world.ids().filter(|node| world.node(*node).kind == Kind::Server);
    let remedy = find_remedy(world, servers, &|after| {
        Pool::of(after).trouble(after).is_none_or(|left| trouble == Trouble::Panic && left != trouble)
    });
    let advice = if remedy.inputs.is_empty() { advice } else { "" };
    let mut status = Status::new(Partial, headline, sentences(&[faults, advice]));
    remedy.add_to(&mut status);
    status
}

fn available(world: &World, pool: &Pool, faults: &str) -> Status {
    let (load, count) = (pool.load(world.config), pool.reachable.len() as u64);
    let has_backlog = world.monitors.queues.iter().any(|(server, queue)| {
        pool.reachable.contains(server) && queue.len() as u64 >= BACKLOG * world.config.long
    });
    let (state, headline) = match () {
        () if pool.has_undetected_failure => (Recovering, t!("The balancer has yet to notice a failure.")),
        () if load >= 100 => (Recovering, t!("Overloaded until standby servers have started.")),
        () if has_backlog => (Recovering, t!("The servers are working off a backlog.")),
        () if pool.has_returning_server => (Recovering, t!("A server has yet to pass its health check.")),
        () => (Working, t!("Available.")),
    };
    let load = tn!(
        count,
        "{n} server runs at {load}% load.",
        "{n} servers share the requests, at {load}% load.",
        load
    );
    let is_settled = !pool.has_undetected_failure && !pool.has_returning_server;
    Status::new(state, headline, sentences(&[faults, if is_settled { &load } else { "" }]))
}

fn side_note(side: NodeSet, pool: &Pool, outlook: &Outlook) -> SideNote {
    match () {
        () if !side.contains(BALANCER) => SideNote::new(side, false, t!("cut off from the balancer")),
        () if outlook.served.is_empty() => SideNote::new(side, false, t!("serves no requests")),
        () => SideNote::new(
            side,
            true,
            t!("{count} of {all} servers reachable", count = pool.reachable.len(), all = pool.size),
        ),
    }
}
