//! Tests the status of mutual exclusion.

use super::print;
use crate::status::{Experience, StatusTrial, after_scene, apply, assert_status, run_for, running};
use netsplit_membership::mutual_exclusion::{Algorithm, param};
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{Input, MS, NodeId, Sim, Tone};

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[param::algorithm.is(Algorithm::Coordinator), param::pause.ms(0)],
        &[param::algorithm.is(Algorithm::TokenRing), param::processes.is(5)],
        &[param::algorithm.is(Algorithm::Lamport)],
        &[param::algorithm.is(Algorithm::Maekawa), param::processes.is(7)],
        &[param::tie_break.off(), param::fifo.off()],
    ],
    gap: 400 * MS,
    judge,
    states: &[Working, Partial, Blocked],
    can_depend_on_luck: |world| {
        param::algorithm.is(Algorithm::Lamport).holds_in(world) && !world.broken_assumptions().is_empty()
    },
};

/// Hands out jobs for a long time, and sees which processes are still seen printing in the second half.
fn judge(world: &mut dyn Sim) -> Experience {
    let processes = running(world, "process");
    let mut seen = Vec::new();
    for (step, process) in (0..160).zip(processes.iter().rev().cycle()) {
        apply(world, &print(process.0));
        run_for(world, 50 * MS);
        if step >= 80 {
            let nodes = world.frame().nodes.into_iter();
            seen.extend(nodes.filter(|node| node.glyph.tone == Tone::Good).map(|node| node.id));
        }
    }
    Experience::of(processes, |node| seen.contains(node))
}

#[test]
fn a_coordinator_survives_an_idle_crash_but_not_that_of_the_holder() {
    let world = &mut *after_scene("mutual-exclusion", "coordinator");
    apply(world, &Input::Crash(NodeId(1)));
    assert_status(world, Working, "P2 is down.");
    apply(world, &print(2));
    run_for(world, 60 * MS);
    apply(world, &Input::Crash(NodeId(2)));
    assert_status(world, Blocked, "waits for P3's release");
}

#[test]
fn damage_that_no_repair_undoes_is_named() {
    assert_status(&*after_scene("mutual-exclusion", "deadlock-bug"), Blocked, "deadlocked");
    let world = &mut *after_scene("mutual-exclusion", "token-ring");
    apply(world, &Input::Crash(NodeId(1)));
    run_for(world, 500 * MS);
    assert_status(world, Blocked, "A lost token is never replaced. Start a new run.");
}

#[test]
fn a_restart_does_not_bring_back_a_lost_request() {
    let world = &mut *after_scene("mutual-exclusion", "deferred-reply");
    for input in [Input::Crash(NodeId(2)), print(0), print(1), Input::Restart(NodeId(2))] {
        run_for(world, 500 * MS);
        apply(world, &input);
    }
    assert_status(world, Blocked, "P3 will never answer the lost requests from P1 and P2.");
}
