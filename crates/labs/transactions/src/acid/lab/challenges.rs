use super::scenes::{C1, C2, DOCTORS, EVEN, READ_COMMITTED, transfer, type_line};
use crate::acid::DATABASE as DB;
use crate::acid::{Level, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{kill, restart};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "half-a-transfer",
        title: "Half a transfer",
        caption: "Here, recovery doesn't undo changes. Make half of a transfer permanent, so that €50 leaves \
            alice's account but never reaches bob's.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::undo.off(), param::write_after.ms(10)],
        seed: 1,
        script: || transfer().into_iter().take(1).collect(),
        aim: Aim::Violate("Atomic"),
        par: 2,
        // alice's row is on disk at 40 ms.
        solution: || vec![(50 * MS, kill(DB)), (150 * MS, restart(DB))],
    },
    Challenge {
        id: "both-off-call",
        title: "Both doctors off call",
        caption: "The database uses snapshot isolation and checks at every commit that at least one doctor \
            is on call. Get both doctors off call anyway.",
        settings: &DOCTORS,
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Consistent"),
        par: 4,
        solution: || {
            vec![
                type_line(50, C1, "write alice off"),
                type_line(60, C2, "write bob off"),
                type_line(120, C1, "commit"),
                type_line(130, C2, "commit"),
            ]
        },
    },
    Challenge {
        id: "lose-an-update",
        title: "Lose an update",
        caption: "The isolation level is read committed. Make both clients change alice's balance and commit \
            in such a way that one of the changes is lost.",
        settings: &READ_COMMITTED,
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Total Money"),
        par: 5,
        // c2 writes a value based on what it read before c1's change.
        solution: || {
            vec![
                type_line(50, C2, "read alice"),
                type_line(110, C1, "add alice 30"),
                type_line(170, C1, "commit"),
                type_line(230, C2, "write alice 120"),
                type_line(290, C2, "commit"),
            ]
        },
    },
];

/// The lab's comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "doctors",
        title: "Doctors on call: snapshot or serializable",
        about: "On the left, both transactions commit and no doctor is on call. On the right, locks make \
            them wait for each other. One is rolled back, so a doctor stays on call.",
        scene: "write-skew",
        with: None,
        right: &[param::isolation.is(Level::Serializable)],
    },
    Comparison {
        id: "lost-update",
        title: "Lost update: read committed or repeatable read",
        about: "Both clients read alice's balance and overwrite it. On the left, one update is lost. On the \
            right, both transactions keep their read locks, so neither can write: a deadlock. One is rolled \
            back, and no update is lost.",
        scene: "lost-update",
        with: None,
        right: &[param::isolation.is(Level::RepeatableRead)],
    },
];
