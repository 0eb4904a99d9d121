//! The lab's challenges and side-by-side comparisons.

use super::scenes::{M1, M2, M3, M4, M5};
use crate::proof_of_work::byzantine::{BYZANTINE_FAULTS, TWICE};
use crate::proof_of_work::{SHOP, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{byzantine, cut, run_command};
use netsplit_sim::{MS, Setting};

/// Settings that make blocks ten times as frequent, so that the effects of an action appear quickly.
const FAST: [Setting; 3] = [param::interval.ms(100), param::delay_min.ms(2), param::delay_max.ms(2)];

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "have-it-back",
        title: "Free shopping",
        caption: "m1 has 60% of the hash rate. Make it double-spend a coin, so that it gets the goods and \
            keeps the coin.",
        settings: &[FAST[0], FAST[1], FAST[2], param::share.percent(60)],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("coin spent twice"),
        par: 1,
        solution: || vec![(10 * MS, byzantine(M1, &TWICE, BYZANTINE_FAULTS))],
    },
    Challenge {
        id: "two-histories",
        title: "A deep fork",
        caption: "Break the common prefix property: make two miners' chains differ by more than their last \
            six blocks.",
        settings: &FAST,
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Common Prefix"),
        par: 1,
        solution: || vec![(10 * MS, cut(&[&[M1, M2, SHOP], &[M3, M4, M5]]))],
    },
    Challenge {
        id: "undo-a-payment",
        title: "Make a payment disappear",
        caption: "A network partition separates the shop, m1 and m2 from the other miners. Get the shop to \
            deliver the goods, then make the payment disappear from the shop's chain.",
        settings: &FAST,
        seed: 1,
        script: || vec![(0, cut(&[&[M1, M2, SHOP], &[M3, M4, M5]]))],
        aim: Aim::Reach("payment gone"),
        par: 2,
        solution: || {
            vec![
                (10 * MS, run_command(M2, "pay", &[("to", "shop")])),
                (900 * MS, netsplit_kit::script::heal()),
            ]
        },
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "patience",
        title: "One confirmation or six?",
        about: "On the left, the shop delivers after one confirmation, and m1's double spend succeeds. On \
            the right, the shop waits for six confirmations, so m1 needs a longer secret chain and is less \
            likely to succeed.",
        scene: "double-spend",
        with: None,
        right: &[param::confirmations.is(6)],
    },
    Comparison {
        id: "latency",
        title: "Fast and slow block propagation",
        about: "On the right, a block takes half the block interval to reach the other miners. Until it \
            arrives, they keep building on the previous block, so forks are more common.",
        scene: "chain",
        with: None,
        right: &[param::delay_min.ms(500), param::delay_max.ms(500)],
    },
];
