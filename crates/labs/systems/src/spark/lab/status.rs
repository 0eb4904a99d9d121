//! Says whether jobs finish, and how much the next one has to compute again.

use crate::spark::driver::Driver;
use crate::spark::executor::SCAN;
use crate::spark::lineage::{map_tasks, result_tasks};
use crate::spark::{Config, DRIVER, Kind, Spark, executors};
use netsplit_kit::script::run_command;
use netsplit_kit::users::has_rested;
use netsplit_sim::ServiceState::{Blocked, Working};
use netsplit_sim::{
    Description, Input, Live, LiveContext, MS, Micros, Need, Observation, Request, Resizing, Service, Timing,
    Work,
};
use netsplit_text::{t, tn};

type World<'a> = LiveContext<'a, Spark>;

/// The time between two jobs, in µs.
const PAUSE: Micros = 600 * MS;

pub const LIVE: Live<Spark> = Live {
    service: Some(Service { reliance, describe, ..Service::new(needs, request, timing) }),
    work: |world| {
        world.is_up(DRIVER).then(|| Work { label: t!("Count the errors").to_owned(), input: count() })
    },
    work_interval: |_| Some(PAUSE / 2),
    ongoing_work: |world| {
        let is_idle = driver(world).is_some_and(|driver| driver.job.is_none());
        Vec::from_iter((is_idle && has_rested(world, DRIVER, PAUSE)).then(count))
    },
    splits: |world| {
        executors(world.config).last().into_iter().chain([DRIVER]).map(|it| world.isolation_of(it)).collect()
    },
    resizing: |_| Some(Resizing::by_new_run("executors")),
    ..Live::NONE
};

pub fn count() -> Input {
    run_command(DRIVER, "count", &[])
}

fn driver<'a>(world: &World<'a>) -> Option<&'a Driver> {
    if let Some(Spark::Driver(driver)) = world.node(DRIVER).state { Some(driver) } else { None }
}

fn needs(world: &World) -> Vec<Need> {
    world.running(Kind::Driver).map(Need::of).collect()
}

fn request(_: &World, _: Need) -> Request {
    count().into()
}

/// At worst, one executor computes everything, for this job and for one before it.
fn timing(world: &World) -> Timing {
    let tasks = 2 * map_tasks(world.config).chain(result_tasks(world.config)).count() as u64;
    Timing { hops: 2 * tasks, work: tasks * SCAN, timeout: world.config.timeout }
}

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    (kind == Kind::Driver).then(|| t!("Only the driver knows the lineage."))
}

fn describe(world: &World, observation: &Observation) -> Description {
    let config = world.config;
    let is_reachable = |executor| world.are_connected(DRIVER, executor);
    let is_lost = |driver: &Driver, task| {
        driver.lost.contains(&task)
            || driver.locations.get(&task).is_some_and(|executor| !is_reachable(*executor))
    };
    let lost = result_tasks(config)
        .filter(|task| driver(world).is_some_and(|driver| is_lost(driver, *task)))
        .count();
    match observation.state {
        Blocked if !world.is_up(DRIVER) => Description::new(t!("No job can run."), ""),
        Blocked if !executors(config).any(is_reachable) => {
            Description::new(t!("Jobs wait."), t!("The driver can't reach any executor."))
        }
        Working if lost > 0 => Description::new(
            t!("Jobs finish."),
            tn!(
                lost as u64,
                "{n} lost partition will be computed again.",
                "{n} lost partitions will be computed again."
            ),
        ),
        Working => Description::new(t!("Jobs finish."), ""),
        _ => Description::default(),
    }
}
