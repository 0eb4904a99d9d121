//! Helpers for testing a lab's status.

mod inputs;
mod trial;

pub use inputs::{Dice, random_fault};
pub use trial::{Experience, StatusTrial, assert_a_minutes_delay_is_noticed};

use crate::inspect::has_succeeded;
use crate::runs::scene_world;
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::preset;
use netsplit_sim::{
    Health, Input, MS, Micros, NodeId, RunOutcome, ServiceState, Sim, Status, Trace, When, sentences,
};

/// A judge looks at the world at least this often while it waits.
const LOOKS_PER_WAIT: u64 = 40;

pub fn apply(world: &mut dyn Sim, input: &Input) {
    world.apply_input(input, None).expect("the input is valid");
}

pub fn run_for(world: &mut dyn Sim, time: Micros) {
    let until = When::after_all_events_at(world.when().at + time);
    while world.run(until, None) == RunOutcome::Violated {}
}

/// Returns the world at the end of a scene.
pub fn after_scene(lab: &'static Lab, id: &str) -> Box<dyn Sim> {
    let scene = lab.scene(id).expect("the scene exists");
    let mut world = scene_world(lab, scene);
    let mut now = 0;
    for (at, input) in preset::inputs(lab, scene.script) {
        run_for(&mut *world, at - now);
        apply(&mut *world, &input);
        now = at;
    }
    run_for(&mut *world, scene.until - now);
    world
}

/// Returns all that a reader can see of a status: its text, followed by the instruction on its button.
pub fn with_instruction(status: &Status) -> String {
    sentences(&[&status.text(), &status.instruction])
}

#[track_caller]
pub fn assert_status(world: &dyn Sim, state: ServiceState, words: &str) {
    let status = world.status().expect("the lab has its own status");
    assert!(status.state == state && with_instruction(&status).contains(words), "{status:?}");
}

/// Runs the world with the lab's ongoing work, as the player does.
pub fn work_for(world: &mut dyn Sim, time: Micros) {
    traced_work_for(world, time, None);
}

pub fn traced_work_for(world: &mut dyn Sim, time: Micros, mut trace: Option<&mut Trace>) {
    let end = world.when().at + time;
    while let Some(every) = world.work_interval()
        && (world.when().at / every + 1) * every <= end
    {
        let next = When::after_all_events_at((world.when().at / every + 1) * every);
        while world.run(next, trace.as_deref_mut()) == RunOutcome::Violated {}
        for work in world.ongoing_work() {
            world.apply_input(&work, trace.as_deref_mut()).expect("the input is valid");
        }
    }
    while world.run(When::after_all_events_at(end), trace.as_deref_mut()) == RunOutcome::Violated {}
}

/// Lets the ongoing work go on for `looks` intervals, and asserts the status after each.
#[track_caller]
pub fn assert_status_lasts(
    world: &mut dyn Sim,
    state: ServiceState,
    words: &str,
    looks: u32,
    interval: Micros,
) {
    for _ in 0..looks {
        work_for(world, interval);
        assert_status(world, state, words);
    }
}

/// Asserts that the status reports diverging replicas during `cut`, and their convergence once it has healed.
pub fn assert_diverges_and_converges(world: &mut dyn Sim, cut: &Input) {
    apply(world, cut);
    work_for(world, 1_500 * MS);
    assert_status(world, ServiceState::Partial, "diverging");

    apply(world, &Input::HealAll);
    assert_status(world, ServiceState::Recovering, "Converging");
    work_for(world, 1_500 * MS);
    assert_status(world, ServiceState::Working, "Available");
}

/// Returns the nodes of one kind that are neither crashed nor paused.
pub fn running(world: &dyn Sim, kind: &str) -> Vec<NodeId> {
    let nodes = world.frame().nodes.into_iter();
    nodes.filter(|node| node.kind == kind && node.health == Health::Up).map(|node| node.id).collect()
}

/// Like [`running`], for nodes of any kind.
pub fn all_running(world: &dyn Sim) -> Vec<NodeId> {
    let nodes = world.frame().nodes.into_iter();
    nodes.filter(|node| node.health == Health::Up).map(|node| node.id).collect()
}

/// Runs the world for up to `time` µs, and returns whether `is_done` came true. That can also give inputs.
pub fn wait_until(world: &mut dyn Sim, time: Micros, mut is_done: impl FnMut(&mut dyn Sim) -> bool) -> bool {
    let end = world.when().at + time;
    let mut step = 10 * MS;
    while !is_done(world) {
        let left = end.saturating_sub(world.when().at);
        if left == 0 || world.is_stuck() {
            return false;
        }
        run_for(world, step.min(left));
        step = (2 * step).min(time / LOOKS_PER_WAIT + 1);
    }
    true
}

/// Has each of the `clients` make its request, and again whenever it has nothing pending, for up to `time` µs.
pub fn ask(
    world: &mut dyn Sim,
    clients: &[NodeId],
    request: impl Fn(NodeId) -> Input,
    time: Micros,
) -> Experience {
    let first = world.client_operations().len();
    let is_served = |world: &dyn Sim, client: NodeId| {
        world.client_operations().iter_from(first).any(|it| it.client == client && has_succeeded(it))
    };
    let mut is_first_look = true;
    wait_until(world, time, |world| {
        let waiting: Vec<NodeId> = clients.iter().copied().filter(|it| !is_served(world, *it)).collect();
        for client in &waiting {
            let latest = world.client_operations().iter().rev().find(|it| it.client == *client);
            if is_first_look || latest.is_none_or(|latest| latest.ended.is_some()) {
                apply(world, &request(*client));
            }
        }
        is_first_look = false;
        waiting.is_empty()
    });
    Experience::of(clients.iter().copied(), |client| is_served(world, *client))
}

/// Like [`ask`], for all running nodes of the kind `client`.
pub fn ask_every_client(world: &mut dyn Sim, request: impl Fn(NodeId) -> Input, time: Micros) -> Experience {
    let clients = running(world, "client");
    ask(world, &clients, request, time)
}
