use super::scenes::{FIRST, NO_VALIDATION, QUIET, SECOND, order, read, transfer};
use crate::optimistic::{BOB, JOE};
use netsplit_kit::lab::{Aim, Challenge};
use netsplit_kit::script::kill;
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "skew-the-writes",
        title: "Cause write skew",
        caption: "In this run, only writes are checked for conflicts. Get two transactions to commit with a \
            result that no serial order could produce. Which command reads a row without writing it?",
        settings: NO_VALIDATION,
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Serializability"),
        par: 2,
        solution: || {
            vec![(20 * MS, order(FIRST, "withdraw", BOB, 10)), (25 * MS, order(SECOND, "withdraw", JOE, 10))]
        },
    },
    Challenge {
        id: "finish-for-another",
        title: "Make a reader finish a transfer",
        caption: "Start a transfer, and interrupt it so that the other client has to finish it (roll it \
            forward). At what point has a transfer committed even though one of its rows is still locked?",
        settings: QUIET,
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("rolled forward"),
        par: 3,
        solution: || vec![(20 * MS, transfer()), (155 * MS, kill(FIRST)), (170 * MS, read(SECOND))],
    },
];
