//! One-click scenarios.

mod kip_101;
mod kip_966;

use crate::isr::{Acks, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, heal, kill, restart, run_command, set};
use netsplit_sim::{DelayDistribution, DelayRule, Input, MS, Micros, NodeId, NodeSet, Setting};

pub(super) const B1: NodeId = NodeId(0);
pub(super) const B2: NodeId = NodeId(1);
pub(super) const B3: NodeId = NodeId(2);
/// The ids of the first two producers in a cluster of three brokers.
pub(super) const P1: NodeId = NodeId(3);
const P2: NodeId = NodeId(4);

/// One producer, which sends records only on command.
pub(super) const QUIET: [Setting; 2] = [param::producers.is(1), param::rate.per_second(0)];
/// Every message takes 15 ms.
pub(super) const EVEN: [Setting; 2] = [param::delay_min.ms(15), param::delay_max.ms(15)];
/// A short session timeout, so that the user doesn't have to wait long after a crash.
pub(super) const SHORT_SESSION: Setting = param::session_timeout.ms(120);
/// `min.insync.replicas=2`.
const TWO_IN_SYNC: Setting = param::min_insync_replicas.is(2);
/// Unclean leader elections are allowed.
pub(super) const UNCLEAN: Setting = param::clean_election.off();

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "record",
        title: "A record is committed",
        about: "p1 sends x to the leader, b1, and the followers fetch it. Their next fetch requests tell b1 \
            that they have stored x. Now every in-sync replica has x, so x is committed: b1 acknowledges it, \
            and k1 can read it.",
        settings: &[QUIET[0], QUIET[1]],
        seed: 1,
        script: three_records,
        until: 900 * MS,
        point: Aim::Reach("acknowledged"),
        opens: 190 * MS,
    },
    Scene {
        id: "follower-cut-off",
        title: "A follower is cut off",
        about: "b3 is cut off, so the high watermark stops and e isn't acknowledged. Once the controller has \
            removed b3 from the ISR, the other two replicas carry on. Later, b3 catches up and rejoins.",
        settings: &[QUIET[0], QUIET[1], EVEN[0], EVEN[1], SHORT_SESSION, TWO_IN_SYNC],
        seed: 1,
        script: follower_cut_off,
        until: 1_300 * MS,
        point: Aim::Reach("in-sync set shrinks"),
        opens: 440 * MS,
    },
    Scene {
        id: "remedy",
        title: "Three replicas, two in sync",
        about: "This is the usual setup: three replicas, acks=all and min.insync.replicas=2. b3 crashes and \
            leaves the ISR, but two replicas are enough to commit the next record. After b3 has caught up, the leader \
            crashes. b2 takes over with every acknowledged record, and writes continue.",
        settings: &[QUIET[0], QUIET[1], EVEN[0], EVEN[1], SHORT_SESSION, TWO_IN_SYNC],
        seed: 1,
        script: one_crash_at_a_time,
        until: 1_400 * MS,
        point: Aim::Reach("in-sync set shrinks"),
        opens: 148 * MS,
    },
    Scene {
        id: "slow-follower",
        title: "A slow follower leaves the ISR",
        about: "Messages from b3 to b1 now take half a second, so b1 doesn't know that b3 has stored y, and \
            y stays uncommitted. When b3 has lagged behind for 500 ms, b1 gets it removed from the ISR and \
            commits y without it. Later, b3 catches up and rejoins the ISR.",
        settings: &[QUIET[0], QUIET[1], param::request_timeout.ms(800)],
        seed: 1,
        script: slow_follower,
        until: 1_600 * MS,
        point: Aim::Reach("in-sync set shrinks"),
        opens: 400 * MS,
    },
    Scene {
        id: "acks-1",
        title: "acks=1: acknowledged, then lost",
        about: "With acks=1, the leader acknowledges a record without waiting for its followers, so p2 gets \
            its acknowledgement for y. Then the leader, b1, crashes before any follower has fetched y. The \
            new leader doesn't have y, and p2 never finds out.",
        settings: &[
            param::producers.is(2),
            param::rate.per_second(0),
            param::acks.is(Acks::One),
            EVEN[0],
            EVEN[1],
        ],
        seed: 1,
        script: leader_dies,
        until: 1_300 * MS,
        point: Aim::Reach("acknowledged record lost"),
        opens: 190 * MS,
    },
    Scene {
        id: "alone",
        title: "acks=all with one replica left",
        about: "b2 and b3 are down, so b1 is the only in-sync replica. Even with acks=all, its own copy is \
            enough: it acknowledges y. Then b1 crashes. b2 returns without y, and an unclean leader election \
            makes it the leader. y is lost.",
        settings: &[QUIET[0], QUIET[1], SHORT_SESSION, UNCLEAN],
        seed: 1,
        script: write_without_followers,
        until: 1_200 * MS,
        point: Aim::Violate("No Committed Record Lost"),
        opens: 410 * MS,
    },
    Scene {
        id: "min-insync",
        title: "Refused rather than lost",
        about: "b2 and b3 are down, so only b1 is in sync. With min.insync.replicas=2, b1 refuses y, and p1 \
            keeps retrying. Then b1 crashes. Once b2 and b3 are both in sync, y is stored. No acknowledged \
            record is lost.",
        settings: &[QUIET[0], QUIET[1], SHORT_SESSION, UNCLEAN, TWO_IN_SYNC],
        seed: 1,
        script: write_without_followers,
        until: 1_600 * MS,
        point: Aim::Reach("write refused"),
        opens: 395 * MS,
    },
    Scene {
        id: "last-replica",
        title: "Waiting for the last replica",
        about: "b1 commits y on its own, then crashes. b2 and b3 return without y, so the controller elects \
            neither of them. The partition is unavailable until b1 is back, but y survives.",
        settings: &[QUIET[0], QUIET[1], SHORT_SESSION],
        seed: 1,
        script: alone_and_back,
        until: 1_600 * MS,
        point: Aim::Reach("no leader"),
        opens: 395 * MS,
    },
    Scene {
        id: "unclean",
        title: "After an unclean leader election",
        about: "b1 committed y and crashed. An unclean leader election made b2 the leader. It didn't have y \
            and stored z at the same offset. Now b1 restarts. Its log has to match the new leader's, so it \
            deletes y.",
        settings: &[QUIET[0], QUIET[1], SHORT_SESSION, UNCLEAN],
        seed: 1,
        script: unclean,
        until: 2_000 * MS,
        point: Aim::Reach("log truncated"),
        opens: 1_480 * MS,
    },
    kip_101::LOSS,
    kip_101::LOSS_EPOCHS,
    kip_101::DIVERGE,
    kip_101::DIVERGE_EPOCHS,
    Scene {
        id: "zombie",
        title: "A former leader is fenced",
        about: "b1 freezes for half a second, as it might during garbage collection, and b2 is elected. When \
            b1 resumes, it still believes that it's the leader and tries to change the ISR. The controller \
            fences it: b1's leader epoch is over. p1 sends y again, this time to b2.",
        settings: &[QUIET[0], QUIET[1]],
        seed: 1,
        script: zombie,
        until: 1_500 * MS,
        point: Aim::Reach("fenced"),
        opens: 290 * MS,
    },
    Scene {
        id: "zombie-acks-1",
        title: "acks=1: an isolated leader",
        about: "A network partition cuts b1 and p1 off, and b2 is elected. b1 doesn't know that. With acks=1, \
            it needs no follower, so it still acknowledges y. When the network heals, b1 truncates its log to \
            match b2's, and y is gone.",
        settings: &[
            param::producers.is(2),
            param::rate.per_second(0),
            param::acks.is(Acks::One),
            EVEN[0],
            EVEN[1],
            SHORT_SESSION,
        ],
        seed: 1,
        script: isolated_leader,
        until: 1_100 * MS,
        point: Aim::Violate("No Acknowledged Record Lost"),
        opens: 240 * MS,
    },
    kip_966::WATERMARK_STOPS,
    kip_966::ELIGIBLE,
    Scene {
        id: "follower-restarts",
        title: "A follower crashes and catches up",
        about: "b3 crashes, so e can't be committed until the controller has removed b3 from the ISR. After \
            its restart, b3 fetches what it has missed and rejoins.",
        settings: &[QUIET[0], QUIET[1], EVEN[0], EVEN[1], SHORT_SESSION, TWO_IN_SYNC],
        seed: 1,
        script: follower_restarts,
        until: 780 * MS,
        point: Aim::Reach("in-sync set shrinks"),
        opens: 440 * MS,
    },
];

/// Makes a producer send a record.
pub(super) fn produce(producer: NodeId, value: &str) -> Input {
    run_command(producer, "produce", &[("value", value)])
}

fn three_records() -> Vec<(Micros, Input)> {
    vec![(200 * MS, produce(P1, "x")), (400 * MS, produce(P1, "y")), (600 * MS, produce(P1, "z"))]
}

fn follower_cut_off() -> Vec<(Micros, Input)> {
    let record = |(ms, value): (u64, &str)| (ms * MS, produce(P1, value));
    let consumer = NodeId(4);
    let controller = NodeId(5);
    [
        &[(60, "a"), (150, "b"), (240, "c"), (330, "d")].map(record)[..],
        &[(450 * MS, cut(&[&[B3], &[B1, B2, P1, consumer, controller]]))],
        &[(455, "e"), (640, "f"), (740, "g")].map(record),
        &[(900 * MS, heal()), (1_300 * MS, set(param::rate.per_second(2)))],
    ]
    .concat()
}

fn follower_restarts() -> Vec<(Micros, Input)> {
    let earlier =
        [(60, "a"), (150, "b"), (240, "c"), (330, "d")].map(|(ms, value)| (ms * MS, produce(P1, value)));
    [&earlier[..], &[(450 * MS, kill(B3)), (455 * MS, produce(P1, "e")), (590 * MS, restart(B3))]].concat()
}

fn one_crash_at_a_time() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, produce(P1, "u")),
        (170 * MS, kill(B3)),
        (180 * MS, produce(P1, "v")),
        (400 * MS, restart(B3)),
        (650 * MS, kill(B1)),
        (700 * MS, produce(P1, "w")),
        (900 * MS, restart(B1)),
        (1_350 * MS, set(param::rate.per_second(2))),
    ]
}

fn isolated_leader() -> Vec<(Micros, Input)> {
    let consumer = NodeId(5);
    let controller = NodeId(6);
    vec![
        (100 * MS, produce(P1, "x")),
        (250 * MS, cut(&[&[B1, P1], &[B2, B3, P2, consumer, controller]])),
        (430 * MS, produce(P1, "y")),
        (650 * MS, heal()),
    ]
}

fn slow_follower() -> Vec<(Micros, Input)> {
    let late = DelayDistribution::Uniform { min: 500 * MS, max: 500 * MS };
    let one = |node| NodeSet::from(vec![node]);
    let slow = DelayRule { from: one(B3), to: one(B1), kind: None, delay: late };
    vec![
        (200 * MS, produce(P1, "x")),
        (400 * MS, Input::Rule(slow)),
        (420 * MS, produce(P1, "y")),
        (900 * MS, Input::ClearRules),
        (1_300 * MS, produce(P1, "z")),
    ]
}

/// A script in which y arrives while the followers are still replicating x, and the leader then crashes.
fn leader_dies() -> Vec<(Micros, Input)> {
    vec![(200 * MS, produce(P1, "x")), (207 * MS, produce(P2, "y")), (240 * MS, kill(B1))]
}

/// The followers crash, a record is written, and the leader crashes. Then the followers restart.
pub(super) fn write_without_followers() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, produce(P1, "x")),
        (200 * MS, kill(B2)),
        (200 * MS, kill(B3)),
        (400 * MS, produce(P1, "y")),
        (440 * MS, kill(B1)),
        (535 * MS, restart(B2)),
        (850 * MS, restart(B3)),
    ]
}

fn alone_and_back() -> Vec<(Micros, Input)> {
    [write_without_followers(), vec![(1_000 * MS, restart(B1)), (1_200 * MS, produce(P1, "z"))]].concat()
}

fn unclean() -> Vec<(Micros, Input)> {
    [write_without_followers(), vec![(900 * MS, produce(P1, "z")), (1_500 * MS, restart(B1))]].concat()
}

fn zombie() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, produce(P1, "x")),
        (300 * MS, Input::Pause(B1)),
        (310 * MS, produce(P1, "y")),
        (800 * MS, Input::Resume(B1)),
    ]
}
