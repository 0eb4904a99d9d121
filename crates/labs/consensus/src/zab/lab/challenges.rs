//! Challenges and side-by-side comparisons.

use super::scenes::{C1, C2, EVEN, N1, N2, N3, QUIET, THREE, write};
use crate::zab::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{delay, kill, restart, run_command};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "old-news",
        title: "Old news",
        caption: "Ann writes x = 1, then x = 2. After both writes have been acknowledged, get Ben to \
            read x = 1.",
        settings: &[QUIET, THREE, EVEN[0], EVEN[1]],
        seed: 1,
        script: || vec![(300 * MS, write(C1, "n2", "1")), (500 * MS, write(C1, "n2", "2"))],
        aim: Aim::Reach("read the past"),
        par: 2,
        solution: || {
            let read = run_command(C2, "read", &[("to", "n1"), ("key", "x")]);
            vec![(545 * MS, delay(N3, N1, 15, 300 * MS)), (625 * MS, read)]
        },
    },
    Challenge {
        id: "undone",
        title: "Undo a commit",
        caption: "x = 1 is committed while Server 3 is down, and the rule “Start from the newest \
            history” is off. Break Primary Integrity: make a leader propose a write without ever having \
            seen x = 1.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::newest.off(), THREE],
        seed: 1,
        script: || vec![(10 * MS, kill(N3)), (600 * MS, write(C1, "n1", "1"))],
        aim: Aim::Violate("Primary Integrity"),
        par: 3,
        solution: || vec![(800 * MS, kill(N2)), (805 * MS, restart(N3)), (1_200 * MS, write(C1, "n1", "2"))],
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "sync",
        title: "Read now, or sync first?",
        about: "Ben reads x from Server 1. On the left, Server 1 answers from its own data, which is \
            stale. On the right, it first catches up with the leader.",
        scene: "past",
        with: None,
        right: &[param::sync.on()],
    },
    Comparison {
        id: "raft",
        title: "A new leader in Zab and Raft",
        about: "A new Raft leader accepts writes as soon as it's elected. In Zab, a majority must first \
            accept a new epoch and copy the new leader's history.",
        scene: "leader-dies",
        with: Some("raft"),
        right: &[],
    },
    Comparison {
        id: "minority",
        title: "An uncommitted write in Zab and Raft",
        about: "A network partition cuts Server 3 and Ann off from the majority. Neither protocol can \
            commit the write that Ann sends next. Watch what becomes of it.",
        scene: "given-up",
        with: Some("raft"),
        right: &[],
    },
    Comparison {
        id: "session",
        title: "Does a client see its own write?",
        about: "Ann writes at Server 3, then reads from Server 1, which has fallen behind. On the left, \
            Server 1 answers immediately with the old value. On the right, Ann's last zxid tells Server 1 \
            to catch up first.",
        scene: "own-write-bug",
        with: None,
        right: &[param::session_zxid.on()],
    },
    Comparison {
        id: "confirm-sync",
        title: "Is the leader still the leader?",
        about: "Ben syncs with Server 3, which has been deposed. On the left, Server 3 answers with \
            stale data. On the right, Server 3 first tries to commit a no-op. That fails, so Ben has to ask \
            another server.",
        scene: "stale-sync-bug",
        with: None,
        right: &[param::confirm_sync.on()],
    },
];
