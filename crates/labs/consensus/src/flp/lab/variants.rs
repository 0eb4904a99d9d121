//! The variants that the exercise *Is this variant safe?* asks about.

use crate::flp::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::coin.on()],
        keeps: "Agreement",
        because: msg!(
            "A process decides a value only after t + 1 proposals, so every other process hears at least one of \
             them and adopts that value. No process flips its coin in that round, and the next round can only \
             confirm the value."
        ),
    },
    SafeVariant {
        change: &[param::certain.off(), param::processes.is(3), param::ones.is(3)],
        keeps: "Agreement",
        because: msg!(
            "All three processes start with the same value, so every report and every proposal carries that \
             value. No process can decide anything else."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::majority,
        behaviour: msg!(
            "A process proposes a value if more than half of the N − t reports that it has received carry \
             that value. It doesn't require more than half of all N processes."
        ),
    },
    RuleOff {
        rule: param::certain,
        behaviour: msg!(
            "A process decides a value if even one of the N − t messages that it collects in phase 2 \
             proposes that value. It doesn't require t + 1 proposals."
        ),
    },
    RuleOff {
        rule: param::adopt,
        behaviour: msg!(
            "A process that receives too few proposals to decide acts as if it had received none. For the \
             next round, it flips a coin or, with the coin off, takes the value that another process \
             reported."
        ),
    },
];
