//! The lab's challenges and side-by-side comparisons.

use super::scenes::{V1, V2};
use crate::proof_of_stake::byzantine::{BYZANTINE_FAULTS, TWO_FACED};
use crate::proof_of_stake::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison, Settings};
use netsplit_kit::script::byzantine;
use netsplit_sim::MS;

/// Short slots and delays, so that the effects of an action appear quickly.
const FAST: Settings = &[param::slot.ms(50), param::delay_min.ms(5), param::delay_max.ms(5)];

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "caught",
        title: "Slashed",
        caption: "Get a validator slashed: make it sign two votes that together break a slashing condition.",
        settings: FAST,
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("stake lost"),
        par: 1,
        solution: || vec![(10 * MS, byzantine(V1, &TWO_FACED, BYZANTINE_FAULTS))],
    },
    Challenge {
        id: "undo-what-is-final",
        title: "Break finality",
        caption: "Get conflicting checkpoints finalized on two branches. Accountable safety makes that \
            expensive: at least a third of the stake can be slashed.",
        settings: FAST,
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("two histories final"),
        par: 2,
        solution: || {
            vec![
                (10 * MS, byzantine(V1, &TWO_FACED, BYZANTINE_FAULTS)),
                (10 * MS, byzantine(V2, &TWO_FACED, BYZANTINE_FAULTS)),
            ]
        },
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "half-or-two-thirds",
        title: "Majority or supermajority?",
        about: "v1 equivocates during a network partition. On the left, the votes of more than half of the \
            stake are enough to finalize a checkpoint, so each side of the partition finalizes its own. On \
            the right, two thirds are needed, so neither side can finalize anything.",
        scene: "half-bug",
        with: None,
        right: &[param::two_thirds.on()],
    },
    Comparison {
        id: "leak-or-wait",
        title: "Leak or wait?",
        about: "Both runs have the same long network partition. On the left, the inactivity leak lets each \
            side finalize its own branch, and the two never agree again. On the right, there is no leak: \
            finality stops, and resumes on a single chain once the partition heals.",
        scene: "leak-split",
        with: None,
        right: &[param::leak.off()],
    },
];
