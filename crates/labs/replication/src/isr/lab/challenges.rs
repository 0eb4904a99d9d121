//! Challenges and side-by-side comparisons.

use super::scenes::{B1, B2, B3, P1, QUIET, UNCLEAN, produce};
use crate::isr::{Acks, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{cut, kill, run_command};
use netsplit_sim::{Input, MS, NodeId};

/// The controller's id in a cluster with three brokers, one producer and one consumer.
const CONTROLLER: NodeId = NodeId(5);

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "take-back",
        title: "A vanishing record",
        caption: "b1 is the leader. Make a broker delete a record from its log. Kafka allows that only for \
            uncommitted records: with acks=all, their producers haven't had an acknowledgement, and no \
            consumer has read them.",
        settings: &[QUIET[0], QUIET[1]],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("log truncated"),
        par: 2,
        // b2 becomes the leader before it has received x from b1.
        solution: || vec![(300 * MS, produce(P1, "x")), (305 * MS, elect("b2"))],
    },
    Challenge {
        id: "lose-all",
        title: "A committed record is lost",
        caption: "Here, a broker can become the leader even if it isn't in sync (unclean leader election). \
            Make the cluster lose a record that it has committed.",
        settings: &[QUIET[0], QUIET[1], UNCLEAN],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("No Committed Record Lost"),
        par: 3,
        solution: || {
            vec![(200 * MS, cut(&[&[B1], &[B2, B3]])), (250 * MS, produce(P1, "x")), (1_000 * MS, kill(B1))]
        },
    },
    Challenge {
        id: "take-over",
        title: "The leader isn't in the ISR",
        caption: "Fencing is off here: requests from older leader epochs aren't refused. Get the current \
            leader removed from the ISR.",
        settings: &[QUIET[0], QUIET[1], param::fencing.off()],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("LeaderInIsr"),
        par: 3,
        solution: || {
            vec![(200 * MS, Input::Pause(B1)), (210 * MS, produce(P1, "x")), (900 * MS, Input::Resume(B1))]
        },
    },
];

fn elect(broker: &str) -> Input {
    run_command(CONTROLLER, "elect", &[("broker", broker)])
}

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "acks",
        title: "acks=1 and acks=all",
        about: "In both runs, b1 crashes before any follower has fetched y. On the left, b1 has already \
            acknowledged y (acks=1), so p2 doesn't send it again, and y is lost. On the right, p2 is still \
            waiting (acks=all), so it sends y to the new leader.",
        scene: "acks-1",
        with: None,
        right: &[param::acks.is(Acks::All)],
    },
    Comparison {
        id: "truncation",
        title: "Truncation by high watermark or by leader epoch",
        about: "In both runs, b1 crashes, and soon afterwards so does its successor, b2. On the left, b3 \
            truncates its log to its high watermark and loses x, which was committed. On the right, b3 first \
            asks b2 where their logs diverge. It gets no reply, so it keeps x.",
        scene: "kip-101-loss",
        with: None,
        right: &[param::truncate_by_epoch.on()],
    },
    Comparison {
        id: "min-insync",
        title: "min.insync.replicas: 1 and 2",
        about: "In both runs, b1 is the last in-sync replica, and it crashes. On the left, it has already \
            acknowledged y, which is then lost in an unclean leader election. On the right, y is refused \
            until two replicas are in sync.",
        scene: "alone",
        with: None,
        right: &[param::min_insync_replicas.is(2)],
    },
    Comparison {
        id: "kip-966",
        title: "With and without eligible leader replicas",
        about: "In both runs, b1 is the last in-sync replica and loses x in a power cut. On the left, the \
            controller waits for b2, which still has x. On the right, as before KIP-966, it elects b1 again, \
            and b2 has to delete x.",
        scene: "eligible",
        with: None,
        right: &[param::eligible_leaders.off()],
    },
];
