//! In all scenes, a message takes 30 ms unless the script delays it.

use crate::snapshots::{name, param};
use netsplit_kit::lab::{Aim, Comparison, Scene, Settings};
use netsplit_kit::script::{cut, delay, heal, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const A: NodeId = NodeId(0);
pub(super) const B: NodeId = NodeId(1);
pub(super) const C: NodeId = NodeId(2);

const MIN: Setting = param::delay_min.ms(30);
const MAX: Setting = param::delay_max.ms(30);
const NO_PAYMENTS: Setting = param::rate.per_second(0);
const NO_SNAPSHOTS: Setting = param::every.ms(0);

pub(super) const QUIET: Settings = &[MIN, MAX, NO_PAYMENTS, NO_SNAPSHOTS];
pub(super) const TWO_BANKS: Settings = &[MIN, MAX, NO_PAYMENTS, NO_SNAPSHOTS, param::banks.is(2)];
pub(super) const HAND: Settings = &[MIN, MAX, NO_PAYMENTS, param::by_hand.on()];

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "count-the-money",
        title: "Count the money",
        about: "The banks have €300 between them. Bank A starts a snapshot while €30 is on its way from Bank \
            C. No recorded balance includes that payment, so where does the snapshot find it?",
        settings: &[MIN, MAX, param::rate.per_second(5)],
        seed: 1,
        script: one_in_transit,
        until: 95 * MS,
        point: Aim::Reach("snapshot complete"),
        opens: 0,
    },
    Scene {
        id: "figure-8",
        title: "A state that never occurred",
        about: "This scene follows Figure 8 of the paper. The snapshot shows Bank B's payment as in transit \
            and Bank A's payment as not yet sent. But Bank A paid first, so the system was never in that \
            state. The recorded state was possible, but it never occurred.",
        settings: TWO_BANKS,
        seed: 1,
        script: figure_8,
        until: 130 * MS,
        point: Aim::Reach("state never occurred"),
        opens: 0,
    },
    Scene {
        id: "two-initiators",
        title: "Two banks start at the same time",
        about: "Bank A and Bank B both start a snapshot before either has seen a marker. They end up taking \
            one snapshot together, and each channel still carries exactly one marker.",
        settings: QUIET,
        seed: 1,
        script: || vec![(2 * MS, pay(A, B, 20)), (10 * MS, record(A)), (14 * MS, record(B))],
        until: 100 * MS,
        point: Aim::Reach("snapshot complete"),
        opens: 0,
    },
    Scene {
        id: "your-cut",
        title: "Make a cut by hand",
        about: "There are no markers. Bank A has recorded its balance and then paid Bank B. Select the other \
            two banks and tell them to record their balances. When must Bank B record its balance for the \
            cut to be consistent?",
        settings: HAND,
        seed: 1,
        script: || vec![(2 * MS, pay(C, B, 30)), (10 * MS, record(A)), (20 * MS, pay(A, B, 20))],
        until: 28 * MS,
        point: Aim::Reach("snapshots.records"),
        opens: 0,
    },
    Scene {
        id: "consistent-cut",
        title: "A consistent cut",
        about: "Bank A pays before it records its state, and Bank B records its state before the payment \
            arrives. The payment crosses the cut forwards, which is allowed. The money is in transit, so it \
            is part of the channel's state.",
        settings: HAND,
        seed: 1,
        script: || {
            vec![(2 * MS, pay(A, B, 20)), (12 * MS, record(A)), (22 * MS, record(B)), (45 * MS, record(C))]
        },
        until: 70 * MS,
        point: Aim::Reach("consistent cut with money in transit"),
        opens: 0,
    },
    Scene {
        id: "inconsistent-cut",
        title: "An inconsistent cut",
        about: "Bank A records its state and then pays. Bank B receives the payment and then records its \
            state. The payment is an orphan message: it crosses the cut backwards, so both balances include \
            the same €20.",
        settings: HAND,
        seed: 1,
        script: || {
            vec![(2 * MS, record(A)), (10 * MS, pay(A, B, 20)), (48 * MS, record(B)), (56 * MS, record(C))]
        },
        until: 80 * MS,
        point: Aim::Reach("inconsistent cut"),
        opens: 0,
    },
    Scene {
        id: "partition",
        title: "A marker has to wait",
        about: "A network partition cuts off Bank C. That bank's markers and payment wait in the channels, \
            so the snapshot can't finish until the partition heals. The total is still correct.",
        settings: QUIET,
        seed: 1,
        script: partition,
        until: 170 * MS,
        point: Aim::Reach("snapshot complete"),
        opens: 0,
    },
    Scene {
        id: "balances-only-bug",
        title: "Bug: only the balances are recorded",
        about: "The banks don't record their channels. Bank C has already sent €30, but Bank A hasn't \
            received the money yet, so it's missing from the snapshot.",
        settings: &[MIN, MAX, NO_PAYMENTS, NO_SNAPSHOTS, param::channels.off()],
        seed: 1,
        script: one_in_transit,
        until: 95 * MS,
        point: Aim::Violate("Money Adds Up"),
        opens: 0,
    },
    Scene {
        id: "late-marker-bug",
        title: "Bug: the marker is sent too late",
        about: "Bank A records its balance, but pays Bank B before sending the markers. Bank B receives the \
            money before recording its own balance, so the snapshot counts the money twice.",
        settings: &[MIN, MAX, NO_PAYMENTS, NO_SNAPSHOTS, param::markers_first.off()],
        seed: 1,
        script: || vec![(2 * MS, record(A)), (12 * MS, pay(A, B, 20))],
        until: 140 * MS,
        point: Aim::Violate("Consistent Cut"),
        opens: 0,
    },
    Scene {
        id: "overtaken-bug",
        title: "Bug: a payment overtakes the marker",
        about: "The channels aren't FIFO. Bank A pays after sending its marker, but the payment reaches Bank \
            B first. The snapshot counts the payment twice.",
        settings: &[MIN, MAX, NO_PAYMENTS, NO_SNAPSHOTS, param::banks.is(2), param::fifo.off()],
        seed: 1,
        script: || vec![(2 * MS, record(A)), (3 * MS, delay(A, B, 1, 30 * MS)), (12 * MS, pay(A, B, 20))],
        until: 110 * MS,
        point: Aim::Violate("Consistent Cut"),
        opens: 0,
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "channels",
        title: "With or without the channels?",
        about: "A payment of €30 is in transit when the snapshot starts. On the left, the banks record only \
            their balances and count €270. On the right, they also record their channels and count €300.",
        scene: "balances-only-bug",
        with: None,
        right: &[param::channels.on()],
    },
    Comparison {
        id: "fifo",
        title: "Do the channels have to be FIFO?",
        about: "The marker is slow in both runs. On the left, a later payment overtakes the marker and is \
            counted twice. On the right, the payment has to stay behind the marker.",
        scene: "overtaken-bug",
        with: None,
        right: &[param::fifo.on()],
    },
];

pub(super) fn pay(from: NodeId, to: NodeId, amount: u64) -> Input {
    run_command(from, "pay", &[("to", &name(to)), ("amount", &amount.to_string())])
}

pub(super) fn record(bank: NodeId) -> Input {
    run_command(bank, "record", &[])
}

fn one_in_transit() -> Vec<(Micros, Input)> {
    vec![(2 * MS, pay(C, A, 30)), (12 * MS, record(A))]
}

/// The computation of the paper's Figure 7, recorded as in §4. Bank A is p, and Bank B is q. The payments are
/// equal because receiving M′ takes p back to its first state.
fn figure_8() -> Vec<(Micros, Input)> {
    vec![
        (2 * MS, record(A)),
        (3 * MS, delay(A, B, 1, 35 * MS)),
        (14 * MS, pay(A, B, 10)),
        (15 * MS, delay(A, B, 2, 15 * MS)),
        (26 * MS, pay(B, A, 10)),
    ]
}

fn partition() -> Vec<(Micros, Input)> {
    vec![(2 * MS, pay(C, A, 30)), (12 * MS, cut(&[&[A, B], &[C]])), (16 * MS, record(A)), (85 * MS, heal())]
}
