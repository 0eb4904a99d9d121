//! The next rollout, and the partitions that are worth trying on it.

use super::scenes::release;
use super::status::status;
use super::traffic::{can_serve, rollout};
use crate::deployment::{BALANCER, DATABASE, Deployment, FIRST_SERVER, PEOPLE, Stage};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, Live, LiveContext, MS, Micros, Resizing, Split, Work};
use netsplit_text::t;

pub type World<'a> = LiveContext<'a, Deployment>;

/// The time between a fault and the next rollout, in µs. Users' requests time out well before then.
const CALM: Micros = 6_000 * MS;

pub const LIVE: Live<Deployment> = Live {
    status: |world| Some(status(world)),
    work,
    work_interval: |_| Some(500 * MS),
    ongoing_work,
    times_each_request: true,
    splits: |world| {
        let front = Split::new(t!("Cut off all the servers"), [PEOPLE, BALANCER]);
        vec![world.isolation_of(FIRST_SERVER), world.isolation_of(DATABASE), front]
    },
    resizing: |_| Some(Resizing::by_new_run("servers")),
};

fn work(world: &World) -> Option<Work> {
    let rollout = rollout(world);
    let is_switched_off = world.config.has_flag() && rollout.stage == Stage::Idle && !rollout.feature;
    let (label, input) = if rollout.target == 2 && !is_switched_off {
        (t!("Roll back"), run_command(BALANCER, "back", &[]))
    } else {
        (t!("Release version 2"), release())
    };
    world.is_up(BALANCER).then(|| Work { label: label.to_owned(), input })
}

/// Changes the version once more after a server has failed, to show what that does to a rollout.
fn ongoing_work(world: &World) -> Vec<Input> {
    let rollout = rollout(world);
    let usable = rollout.servers.iter().filter(|(server, _)| can_serve(world, *server)).count();
    let is_due = world.config.by_itself && rollout.stage == Stage::Idle && world.is_rerun_due(CALM);
    let work = work(world).filter(|_| is_due && (1..rollout.servers.len()).contains(&usable));
    work.map(|work| work.input).into_iter().collect()
}
