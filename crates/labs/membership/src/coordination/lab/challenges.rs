//! Challenges and side-by-side comparisons.

use super::scenes::{BY_HAND, C1, C2, CONFIGURATION, MAX_10, QUEUED_LOCK, publish, queue, read};
use crate::coordination::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::kill;
use netsplit_sim::{Input, MS};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "two-believers",
        title: "Two clients, one lock",
        caption: "C1 is first in the queue, and all the rules are switched on. In one action, make two \
            clients each believe that they hold the lock.",
        settings: &[BY_HAND, MAX_10],
        seed: 1,
        script: || queue(5_000, &[]),
        aim: Aim::Reach("two clients believe they hold the lock"),
        par: 1,
        solution: || vec![(80 * MS, Input::Pause(C1))],
    },
    Challenge {
        id: "false-alarm",
        title: "A false alarm",
        caption: "In this run, a client takes the lock as soon as its watch fires. In one action, make two \
            clients hold the lock while both their sessions are alive.",
        settings: &[BY_HAND, MAX_10, param::recheck.off()],
        seed: 1,
        script: || queue(5_000, &[]),
        aim: Aim::Violate("One Live Holder"),
        par: 1,
        solution: || vec![(80 * MS, kill(C2))],
    },
    Challenge {
        id: "mix-two-configurations",
        title: "Mix two configurations",
        caption: "Watch notifications arrive later than the new data. Make C2 combine the host from one \
            configuration with the port from another.",
        settings: &[CONFIGURATION, BY_HAND, MAX_10, param::notify_first.off()],
        seed: 1,
        script: || vec![(70 * MS, read(C2))],
        aim: Aim::Violate("Whole Configuration"),
        par: 1,
        solution: || vec![(75 * MS, publish(2))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "herd-or-queue",
        title: "Wake all or wake one",
        about: "C1 releases the lock. On the left, both waiting clients are woken up, because they watch the \
            same znode. On the right, only the next client in the queue is notified.",
        scene: "herd",
        with: None,
        right: &[QUEUED_LOCK],
    },
    Comparison {
        id: "regular-or-ephemeral",
        title: "What ephemeral znodes are for",
        about: "The lock holder crashes. On the left, the holder's znode remains and blocks the queue. On \
            the right, the znode is deleted when the session expires.",
        scene: "regular-znode-bug",
        with: None,
        right: &[param::ephemeral.on()],
    },
];
