//! The lab's challenges and side-by-side comparisons.

use super::scenes::{C, EVEN, L2, L3};
use crate::generals::byzantine::{AS_TOLD, BYZANTINE_FAULTS, OPPOSITE, TWO_FACED};
use crate::generals::{Traitor, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{byzantine, run_command};
use netsplit_sim::{MS, Setting};

/// A setting that makes every general start out loyal.
const LOYAL: Setting = param::liar.is(Traitor::Nobody);

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "disobedience",
        title: "Loyal but disobedient",
        caption: "There are three generals, and all of them are loyal. Turn one into a traitor so that a \
            loyal lieutenant disobeys a loyal commander.",
        settings: &[EVEN[0], EVEN[1], LOYAL, param::generals.is(3)],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("IC2"),
        par: 1,
        solution: || vec![(10 * MS, byzantine(L2, &OPPOSITE, BYZANTINE_FAULTS))],
    },
    Challenge {
        id: "be-the-traitor",
        title: "Be the traitor",
        caption: "C is a traitor and lies to the generals that you choose. The lieutenants don't compare \
            what they have heard. Make two loyal ones disagree.",
        settings: &[EVEN[0], EVEN[1], LOYAL, param::compare.off()],
        seed: 1,
        script: || vec![(0, byzantine(C, &AS_TOLD, BYZANTINE_FAULTS))],
        aim: Aim::Violate("IC1"),
        par: 1,
        solution: || vec![(10 * MS, run_command(C, "lie-to", &[("to", "L2")]))],
    },
    Challenge {
        id: "accomplice",
        title: "An accomplice",
        caption: "Four generals can tolerate one traitor, but not two. Make two loyal lieutenants disagree \
            about whether to attack.",
        settings: &[EVEN[0], EVEN[1], LOYAL],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("IC1"),
        par: 2,
        solution: || {
            vec![
                (10 * MS, byzantine(C, &TWO_FACED, BYZANTINE_FAULTS)),
                (10 * MS, byzantine(L3, &TWO_FACED, BYZANTINE_FAULTS)),
            ]
        },
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "signatures",
        title: "Three generals: oral or signed messages?",
        about: "The commander is loyal, but L2 is a traitor. With oral messages, L2 can misreport the order. \
            With signed messages, L2 can't change the order: all L2 can do is withhold it.",
        scene: "three",
        with: None,
        right: &[param::signed.on()],
    },
    Comparison {
        id: "compare",
        title: "Compare the orders, or just obey?",
        about: "C is a traitor and sends different orders. On the left, the lieutenants compare them and \
            agree. On the right, each one obeys the order it received, so they disagree.",
        scene: "traitor-commander",
        with: None,
        right: &[param::compare.off()],
    },
    Comparison {
        id: "rounds",
        title: "Two rounds or three?",
        about: "C and L3 are traitors, and L1 sees C's second order only in round 2. On the left, SM(1) ends \
            there, and L1 and L2 disagree. On the right, SM(2) has a third round, in which L1 relays the \
            order to L2, so both retreat.",
        scene: "one-round-short",
        with: None,
        right: &[param::traitors.is(2)],
    },
];
