use super::scenes::{EVEN, PAYMENT, order};
use crate::tracing::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::kill;
use netsplit_sim::{Input, MS, NodeId};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "make-it-fail",
        title: "A failed order",
        caption: "Ann orders a lamp. Make her order fail, then see what the trace tells you about the \
            failure.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], EVEN[3], param::patience.ms(300)],
        seed: 1,
        script: || vec![(60 * MS, order())],
        aim: Aim::Reach("failed"),
        par: 1,
        solution: || vec![(200 * MS, kill(PAYMENT))],
    },
    Challenge {
        id: "turn-back-time",
        title: "An effect before its cause",
        caption: "Make the timestamps show a child span starting before its parent.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(60 * MS, order())],
        aim: Aim::Reach("before its cause"),
        par: 1,
        // Set the order service's clock ahead of the clocks of the services it calls.
        solution: || vec![(70 * MS, Input::Skew { node: NodeId(3), offset: 500_000, drift: 0 })],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "head-or-tail",
        title: "Head or tail sampling?",
        about: "On the left, head sampling picks a random quarter of the orders as they begin. On the right, \
            tail sampling waits for the whole trace and keeps it if the order was slow or failed.",
        scene: "head",
        with: None,
        right: &[param::tail.on()],
    },
    Comparison {
        id: "in-turn-or-at-once",
        title: "Sequential or parallel calls?",
        about: "On the left, each service makes its calls one after the other. On the right, it makes them \
            in parallel, so the spans overlap in the waterfall. The order then takes only as long as its \
            slowest chain of calls, the critical path.",
        scene: "order",
        with: None,
        right: &[param::at_once.on()],
    },
];
