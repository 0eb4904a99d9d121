//! The variants that the exercise *Is this variant safe?* asks about.

use crate::clocks::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::merge.off()],
        keeps: "Clock Condition",
        because: msg!(
            "The Clock Condition is about Lamport timestamps, which don't depend on the vectors. A Lamport clock \
             still ticks at every event and jumps past the timestamp of every message that arrives."
        ),
    },
    SafeVariant {
        change: &[param::take_max.off()],
        keeps: "Strong Clock Condition",
        because: msg!(
            "The rule only affects the Lamport clocks. The vector clocks still tick at every event and are merged \
             whenever a message arrives."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::tick,
        behaviour: msg!(
            "A process doesn't increment its Lamport clock or its own vector entry at its events. On \
             receipt, it still sets its Lamport clock C to max(C, Tm + 1) and merges the vectors, and its \
             hybrid clock works as usual."
        ),
    },
    RuleOff {
        rule: param::take_max,
        behaviour: msg!(
            "When a process receives a message, it adds 1 to its Lamport clock and ignores the message's \
             Lamport timestamp. Its vector and hybrid clocks work as usual."
        ),
    },
    RuleOff {
        rule: param::merge,
        behaviour: msg!(
            "When a process receives a message, it increments its own entry of its vector clock and ignores \
             the message's vector. Its Lamport and hybrid clocks work as usual."
        ),
    },
    RuleOff {
        rule: param::persist,
        behaviour: msg!(
            "A process keeps its Lamport, vector and hybrid clocks only in memory. After a crash, it \
             restarts with all of them set to 0."
        ),
    },
    RuleOff {
        rule: param::siblings,
        behaviour: msg!(
            "When a process has concurrent versions of the cart, it keeps only the version with the latest \
             physical timestamp."
        ),
    },
    RuleOff {
        rule: param::hybrid_max,
        behaviour: msg!(
            "When a process receives a message, it advances its hybrid clock as for a local event and \
             ignores the message's hybrid timestamp. Its Lamport and vector clocks work as usual."
        ),
    },
];
