use super::scenes::{A, ALICE, BOB, POOR_CLOCKS_NO_WAIT, QUIET, deposit, read, transfer};
use netsplit_kit::lab::{Aim, Challenge};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "hold-up-a-read",
        title: "Make a lock-free read wait",
        caption: "A read-only transaction takes no locks, but it sometimes has to wait anyway. Start a read \
            at a moment when a shard can't answer it yet.",
        settings: QUIET,
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("read waits for safe time"),
        par: 2,
        solution: || vec![(20 * MS, transfer(ALICE, A)), (30 * MS, read(BOB))],
    },
    Challenge {
        id: "miss-a-commit",
        title: "Miss a finished commit",
        caption: "Commit wait is off, and the clock uncertainty ε is 20 ms. Let one transaction finish, and \
            then make a later transaction get an earlier timestamp. Which clocks are fast, and which are \
            slow?",
        settings: POOR_CLOCKS_NO_WAIT,
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("External Consistency"),
        par: 2,
        solution: || vec![(20 * MS, deposit(ALICE, A)), (36 * MS, read(BOB))],
    },
];
