//! Says whether queries get results, and whether those are complete.

use crate::web_search::front_end::check_interval;
use crate::web_search::index::WORDS;
use crate::web_search::replica::LOAD;
use crate::web_search::user::User;
use crate::web_search::{Config, FRONT_END, Kind, USER, WebSearch};
use netsplit_kit::script::run_command;
use netsplit_kit::users::{has_rested, join_or_ask, progress_of_joined};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Input, Live, LiveContext, MS, Micros, Need, NodeId, Observation,
    Progress, Request, Resizing, Service, Split, Timing, Work,
};
use netsplit_text::{t, tn};

type World<'a> = LiveContext<'a, WebSearch>;

/// The time between two searches, in µs.
const PAUSE: Micros = 500 * MS;

/// The two parts of what the user needs.
const SOME_RESULTS: u32 = 0;
const ALL_RESULTS: u32 = 1;

pub const LIVE: Live<WebSearch> = Live {
    service: Some(Service {
        progress,
        are_parts_exclusive: true,
        condition,
        reliance,
        describe,
        ..Service::new(needs, request, timing)
    }),
    work: |world| {
        let label = t!("Search for “{word}”", word = word(world.commands_given));
        world.is_up(USER).then(|| Work { label, input: search(world.commands_given) })
    },
    work_interval: |_| Some(PAUSE / 2),
    ongoing_work: |world| {
        let is_due = user(world).is_some_and(|user| !user.is_waiting()) && has_rested(world, USER, PAUSE);
        Vec::from_iter(is_due.then(|| search(world.commands_given)))
    },
    splits: |world| {
        let last = world.config.replicas_of(world.config.shards - 1);
        let first = world.config.all_replicas().take(1).map(|replica| world.isolation_of(replica));
        [Split::new(t!("Cut off a whole shard"), last)].into_iter().chain(first).collect()
    },
    resizing: |_| Some(Resizing::by_new_run("shards")),
    ..Live::NONE
};

fn word(number: u64) -> &'static str {
    WORDS[(number % WORDS.len() as u64) as usize]
}

/// Consecutive numbers give different words.
pub fn search(number: u64) -> Input {
    run_command(USER, "search", &[("word", word(number))])
}

fn user<'a>(world: &World<'a>) -> Option<&'a User> {
    if let Some(WebSearch::User(user)) = world.node(USER).state { Some(user) } else { None }
}

fn needs(world: &World) -> Vec<Need> {
    world
        .running(Kind::User)
        .flat_map(|user| [SOME_RESULTS, ALL_RESULTS].map(|part| Need { user, part }))
        .collect()
}

fn request(world: &World, _: Need) -> Request {
    let open = user(world).filter(|user| user.is_waiting()).and_then(|user| user.search.as_ref());
    join_or_ask(world, open.map(|search| search.id), search(0))
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let results = user(world).and_then(|user| user.search.as_ref()?.results.as_ref());
    match progress_of_joined(world, attempt) {
        Progress::Served if attempt.need.part == ALL_RESULTS && results.is_none_or(|it| it.missing > 0) => {
            Progress::Failed
        }
        progress => progress,
    }
}

fn timing(world: &World) -> Timing {
    let config = world.config;
    let is_loading = config.all_replicas().any(|replica| world.node(replica).disk.is_empty);
    let timeout = 4 * check_interval(config) + if is_loading { LOAD } else { 0 };
    Timing { hops: 4, work: (config.delay + 2 * config.retry_after).min(config.deadline), timeout }
}

fn answers(world: &World, replica: NodeId) -> bool {
    world.are_connected(FRONT_END, replica) && !world.node(replica).disk.is_empty
}

/// Only some queries show that the front end misjudges a replica, or that slow replies miss the deadline.
fn condition(world: &World) -> Condition {
    let Some(WebSearch::FrontEnd(front)) = world.node(FRONT_END).state else { return Condition::Normal };
    let is_misjudged = |replica| !front.is_down(replica) && !answers(world, replica);
    let config = world.config;
    let is_hedge_in_time = config.hedge && config.hedge_after < config.deadline / 2;
    let is_masked = is_hedge_in_time || 2 * config.retry_after < config.deadline / 2;
    if !is_masked && world.config.all_replicas().any(is_misjudged) || do_slow_replies_miss_deadline(world) {
        Condition::Impaired
    } else {
        Condition::Normal
    }
}

fn do_slow_replies_miss_deadline(world: &World) -> bool {
    world.config.slow > 0 && world.config.delay >= world.config.deadline
}

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    (kind == Kind::FrontEnd).then(|| t!("Every query goes through it."))
}

fn describe(world: &World, observation: &Observation) -> Description {
    let config = world.config;
    let is_lost = |shard: &u64| !config.replicas_of(*shard).any(|replica| answers(world, replica));
    let lost: Vec<u64> = (0..config.shards).filter(is_lost).collect();
    let unanswered = match lost[..] {
        [] => String::new(),
        _ if !world.are_connected(USER, FRONT_END) => String::new(),
        [shard] => t!("No replica of shard {number} answers.", number = shard + 1),
        _ => tn!(lost.len() as u64, "{n} shard doesn't answer.", "{n} shards don't answer."),
    };
    match observation.state {
        Blocked if !observation.unmet.is_empty() => Description::new(t!("Queries fail."), unanswered),
        Partial if !lost.is_empty() => Description::new(t!("Results are incomplete."), unanswered),
        Partial if do_slow_replies_miss_deadline(world) => {
            Description::new(t!("Some results are incomplete."), t!("Slow replies miss the deadline."))
        }
        Recovering if condition(world) == Condition::Impaired => {
            Description::new(t!("Recovering."), t!("The front end's health checks haven't caught up yet."))
        }
        Working => Description::new(t!("Results are complete."), ""),
        _ => Description::default(),
    }
}
