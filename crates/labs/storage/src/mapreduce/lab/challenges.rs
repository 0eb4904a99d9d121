use super::scenes::{EVEN, W1, W2};
use crate::mapreduce::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{kill, set};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "work-for-nothing",
        title: "Completed, but lost",
        caption: "In one action, get the master to schedule a completed map task again.",
        settings: &[EVEN[0], EVEN[1], param::ping.ms(60)],
        seed: 1,
        script: || vec![(50 * MS, set(param::word.ms(40)))],
        aim: Aim::Reach("mapped again"),
        par: 1,
        solution: || vec![(360 * MS, kill(W1))],
    },
    Challenge {
        id: "two-helpers",
        title: "A task changes hands",
        caption: "In one action, make the master reassign a task that is still in progress.",
        settings: &[EVEN[0], EVEN[1], param::ping.ms(60)],
        seed: 1,
        script: || vec![(50 * MS, set(param::word.ms(40)))],
        aim: Aim::Reach("given to another"),
        par: 1,
        solution: || vec![(100 * MS, kill(W2))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "wait-or-help",
        title: "A straggler with and without backup tasks",
        about: "In both runs, Worker 4 takes ten times as long as the others. On the left, the whole job \
            waits for it. On the right, a backup task on another worker finishes first.",
        scene: "straggler",
        with: None,
        right: &[param::backup.on()],
    },
    Comparison {
        id: "pairs-or-sums",
        title: "What the combiner saves",
        about: "On the left, every “la” is sent as a separate pair, (la, 1). On the right, a combiner adds \
            up each split's pairs first, so only (la, 4) is sent.",
        scene: "own-text",
        with: None,
        right: &[param::combine.on()],
    },
];
