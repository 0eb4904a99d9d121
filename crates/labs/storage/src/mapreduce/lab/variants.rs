//! The variants that the exercise *Is this variant safe?* asks about.

use crate::mapreduce::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::again.off()],
        keeps: "Same as One Machine",
        because: msg!(
            "A reduce task finishes only after it has fetched the output of every map task. If some of that \
             output is lost, the job gets stuck instead of producing a wrong result."
        ),
    },
    SafeVariant {
        change: &[param::combine.on()],
        keeps: "Same as One Machine",
        because: msg!(
            "Addition is associative and commutative. Adding up some of the counts on the map workers first \
             therefore gives the same totals."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::again,
        behaviour: msg!(
            "When a worker fails, the master reassigns only the task that the worker was running. Map tasks \
             that the worker had completed, whose output is on its local disk, still count as completed."
        ),
    },
    RuleOff {
        rule: param::once,
        behaviour: msg!(
            "When the master receives another result for a reduce task that is already completed, it adds \
             the counts to that task's output. It doesn't cancel tasks that are still running when the job \
             finishes."
        ),
    },
];
