//! Tests the status of an election.

use crate::status::{Experience, StatusTrial, after_scene, all_running, apply, assert_status, work_for};
use netsplit_kit::script::{cut, heal, kill};
use netsplit_membership::elections::{Algorithm, param};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering};
use netsplit_sim::{MS, NodeId, Part, Setting, Sim};

const RING: Setting = param::algorithm.is(Algorithm::Ring);

/// Divides the running processes by whether their cards name the highest one as the leader.
fn followers(world: &dyn Sim) -> (Vec<NodeId>, Vec<NodeId>) {
    let frame = world.frame();
    let picture = world.picture().expect("an election has a picture");
    let running = all_running(world);
    running.iter().partition(|node| {
        let top = running[running.len() - 1];
        let Part::Note(note) = &picture.cards[node.index()].parts[0] else { panic!("a card has a note") };
        if **node == top {
            return note.text == "leader" || note.text == "I'm the highest";
        }
        note.text == format!("follows P{}", top.0 + 1)
            && (RING.holds_in(world) || !frame.cuts.iter().any(|cut| cut.blocks(top, **node)))
    })
}

fn judge(world: &mut dyn Sim) -> Experience {
    let was_agreed = followers(world).1.is_empty();
    work_for(world, 3_000 * MS);
    let (mut served, mut unserved) = followers(world);
    if RING.holds_in(world) && !unserved.is_empty() {
        unserved.append(&mut served);
    }
    Experience {
        was_finished: was_agreed && unserved.is_empty(),
        served: served.into(),
        unserved: unserved.into(),
    }
}

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[
        &[],
        &[RING],
        &[param::automatic.off(), param::retry.off()],
        &[param::processes.is(7), param::full_wait.off()],
        &[RING, param::automatic.off(), param::processes.is(3)],
        &[param::automatic.off(), param::processes.is(3)],
        &[RING, param::discard.off()],
    ],
    gap: 400 * MS,
    judge,
    states: &[Finished, Recovering, Partial, Blocked],
    can_depend_on_luck: |_| false,
};

#[test]
fn split_brain_is_foreseen_and_ends_with_the_partition() {
    let world = &mut *after_scene("elections", "next-in-line");
    apply(world, &cut(&[&[0, 1].map(NodeId), &[2, 3, 4].map(NodeId)]));
    assert_status(world, Partial, "P2 and P4 will both lead");
    work_for(world, 1_000 * MS);
    assert_status(world, Partial, "P2 and P4 both lead");
    apply(world, &heal());
    assert_status(world, Recovering, "Not every process follows");
}

#[test]
fn a_followers_crash_blocks_the_ring_but_not_the_bully_algorithm() {
    for (scene, state, words) in [("ring", Blocked, "P2 is down"), ("next-in-line", Finished, "3 of 5")] {
        let world = &mut *after_scene("elections", scene);
        apply(world, &kill(NodeId(1)));
        assert_status(world, state, words);
    }
}
