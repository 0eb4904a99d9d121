use super::scenes::{EVEN, N1, TIME, make_falseticker};
use crate::clock_sync::{Adjustment, Method, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::delay;
use netsplit_sim::{MS, NodeId};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "one-late-answer",
        title: "One late reply",
        caption: "Messages take 20 ms each way, so Computer 1 can set its clock exactly. Make the clock end \
            up more than 5 ms off anyway.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(60 * MS, netsplit_kit::script::set(param::every.ms(1_000)))],
        aim: Aim::Reach("off after all"),
        par: 1,
        solution: || vec![(90 * MS, delay(TIME, N1, 1, 40 * MS))],
    },
    Challenge {
        id: "three-of-four",
        title: "A false majority",
        caption: "Computer 1 asks four time servers and trusts the majority. Get Computer 1 to set its \
            clock to a time that is off by more than its error bound.",
        settings: &[param::method.is(Method::Ntp), param::computers.is(1)],
        seed: 1,
        script: || vec![(10 * MS, netsplit_kit::script::set(param::every.ms(1_000)))],
        aim: Aim::Violate("Within Its Bound"),
        par: 3,
        solution: || {
            vec![
                (20 * MS, make_falseticker(TIME)),
                (20 * MS, make_falseticker(NodeId(1))),
                (20 * MS, make_falseticker(NodeId(2))),
            ]
        },
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "one-or-four",
        title: "One time server or four",
        about: "One time server is 400 ms ahead. On the left, it is the only one. On the right, three \
            correct servers outvote it.",
        scene: "wrong-server",
        with: None,
        right: &[param::method.is(Method::Ntp)],
    },
    Comparison {
        id: "last-or-best",
        title: "Best of eight or latest reply",
        about: "On the left, Computer 1's clock filter picks the best of the last eight replies. On the \
            right, Computer 1 always uses the latest reply.",
        scene: "best-of-eight",
        with: None,
        right: &[param::samples.is(1)],
    },
    Comparison {
        id: "step-or-slew",
        title: "Step or slew",
        about: "Computer 2's clock is 160 ms ahead. On the left, it is stepped back, and the timestamps in \
            Computer 2's log are out of order. On the right, it is slewed: that takes longer, but keeps \
            them in order.",
        scene: "step",
        with: None,
        right: &[param::adjust.is(Adjustment::NeverBack)],
    },
];
