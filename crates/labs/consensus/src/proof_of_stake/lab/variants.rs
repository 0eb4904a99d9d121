//! The variants that the exercise *Is this variant safe?* asks about.

use crate::proof_of_stake::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::direct.off()],
        keeps: "No Honest Loss",
        because: msg!(
            "The rule decides when a checkpoint counts as finalized. An honest validator still votes only once \
             per height and never surrounds one of its own votes, so it breaks no slashing condition."
        ),
    },
    SafeVariant {
        change: &[param::validators.is(6)],
        keeps: "Accountable Safety",
        because: msg!(
            "Any two supermajorities of two thirds share at least a third of the stake, however many validators \
             there are. If conflicting checkpoints are finalized, those shared validators have broken a slashing \
             condition."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::two_thirds,
        behaviour: msg!(
            "A validator counts a link between two checkpoints as a supermajority link as soon as more than \
             half of the stake has voted for that link. It doesn't require two thirds."
        ),
    },
    RuleOff {
        rule: param::direct,
        behaviour: msg!(
            "A validator finalizes a checkpoint as soon as that checkpoint is justified. It doesn't wait for \
             a supermajority link from the checkpoint to its direct child."
        ),
    },
    RuleOff {
        rule: param::once,
        behaviour: msg!(
            "An honest validator votes for the latest checkpoint on its current chain, even if it has \
             already voted for a checkpoint at the same or a greater height. It still never uses a lower \
             source than in its previous vote."
        ),
    },
];
