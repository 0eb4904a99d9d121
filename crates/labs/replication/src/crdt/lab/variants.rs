//! The variants that the exercise *Is this variant safe?* asks about.

use crate::crdt::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::repair.off()],
        keeps: "Strong Convergence",
        because: msg!(
            "Some changes might never arrive, but the property compares only devices that have received the same \
             changes. Concurrent operations still commute, so those devices show the same note."
        ),
    },
    SafeVariant {
        change: &[param::escrow.off()],
        keeps: "Strong Convergence",
        because: msg!(
            "The devices might now give away too many seats. But increments still commute, so devices that have \
             received the same increments show the same count."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::by_stamp,
        behaviour: msg!(
            "A device orders concurrent insertions at the same position by when they reach it, not by their \
             timestamps. Every title that it receives replaces its current title."
        ),
    },
    RuleOff {
        rule: param::marked,
        behaviour: msg!(
            "A device removes a deleted letter completely instead of keeping a tombstone. If it receives an \
             insertion that belongs after a letter that it no longer has, it puts the new letters at the end \
             of the text."
        ),
    },
    RuleOff {
        rule: param::by_tag,
        behaviour: msg!(
            "When a device applies a removal, it cancels every addition of that item, including those that \
             the removing device hadn't seen. With state-based replication, it merges two lists by taking \
             their union."
        ),
    },
    RuleOff {
        rule: param::once,
        behaviour: msg!(
            "All devices count guests in one shared entry of the counter instead of one entry each. A device \
             applies a counter operation every time it arrives, and merges two states by taking the larger \
             total of increments and the larger total of decrements."
        ),
    },
    RuleOff {
        rule: param::causal,
        behaviour: msg!(
            "With operation-based replication, a device applies each new operation as soon as it arrives. It \
             doesn't wait for the operations that the author had already seen."
        ),
    },
    RuleOff {
        rule: param::repair,
        behaviour: msg!(
            "A device sends an operation, or its whole state, only once, when it makes an edit. Devices \
             don't exchange missed updates in the background (anti-entropy)."
        ),
    },
    RuleOff {
        rule: param::escrow,
        behaviour: msg!(
            "If the seats are limited, a device admits new guests whenever the total on its own replica \
             stays within the limit. It isn't restricted to its own share of the seats."
        ),
    },
];
