use super::scenes::{A, B, C, HAND, QUIET, TWO_BANKS, pay, record};
use crate::snapshots::param;
use netsplit_kit::lab::{Aim, Challenge};
use netsplit_sim::{MS, Setting};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "catch-a-payment",
        title: "Catch a payment in a channel",
        caption: "Make a payment and start a snapshot in such a way that a bank records the payment as in \
            transit. Which bank should start the snapshot?",
        settings: QUIET,
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("payment in transit"),
        par: 2,
        solution: || vec![(20 * MS, pay(C, A, 20)), (25 * MS, record(A))],
    },
    Challenge {
        id: "count-twice",
        title: "Count money twice",
        caption: "There are no markers, so you decide when each bank records its state. Make an inconsistent \
            cut, in which the same money appears in two recorded balances.",
        settings: HAND_WITH_TWO,
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("inconsistent cut"),
        par: 3,
        solution: || vec![(20 * MS, record(A)), (30 * MS, pay(A, B, 20)), (80 * MS, record(B))],
    },
    Challenge {
        id: "invent-a-moment",
        title: "Record a state that never occurred",
        caption: "Take a snapshot that adds up correctly but shows a state that the system was never \
            actually in during the snapshot. What could the banks do before the first marker arrives?",
        settings: TWO_BANKS,
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("state never occurred"),
        par: 3,
        solution: || vec![(20 * MS, record(A)), (25 * MS, pay(A, B, 20)), (30 * MS, pay(B, A, 30))],
    },
];

const HAND_WITH_TWO: &[Setting] = &[HAND[0], HAND[1], HAND[2], HAND[3], param::banks.is(2)];
