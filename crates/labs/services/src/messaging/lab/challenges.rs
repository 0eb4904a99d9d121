use super::scenes::{EVEN, PACK1, cut_one_way, orders};
use crate::messaging::{QUEUE, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::kill;
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "two-lamps",
        title: "One order, two lamps",
        caption: "Ann orders one lamp. Get her order packed twice.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::patience.ms(600)],
        seed: 1,
        script: || vec![(60 * MS, orders("ann"))],
        aim: Aim::Reach("packed twice"),
        par: 1,
        solution: || vec![(490 * MS, cut_one_way(PACK1, QUEUE))],
    },
    Challenge {
        id: "no-lamp",
        title: "An order vanishes",
        caption: "Here, an order counts as acknowledged as soon as the queue has sent it to a packer. Ann \
            orders a lamp. Make her order vanish.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::before.on()],
        seed: 1,
        script: || vec![(60 * MS, orders("ann"))],
        aim: Aim::Reach("lost"),
        par: 1,
        solution: || vec![(300 * MS, kill(PACK1))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "before-or-after",
        title: "At most once or at least once?",
        about: "In both runs, Packer 1 crashes while it's packing Ann's order. On the left, the order has \
            already been acknowledged, so it's lost. On the right, the queue delivers it again.",
        scene: "acknowledged-before",
        with: None,
        right: &[param::before.off()],
    },
    Comparison {
        id: "one-or-four",
        title: "Window size: 4 or 1?",
        about: "Ann's order is lost. On the left, the next two are already in flight, so the queue holds \
            them back. On the right, the shop sends each order only after the previous one is acknowledged \
            (stop-and-wait).",
        scene: "lost-order",
        with: None,
        right: &[param::window.is(1)],
    },
];
