//! The variants that the exercise *Is this variant safe?* asks about.

use crate::optimistic::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::validate.off()],
        keeps: "No Lost Update",
        because: msg!(
            "Without validation, the store provides snapshot isolation. If two concurrent transactions write the \
             same row, the second prewrite still finds the other transaction's lock or its newer write, and \
             fails."
        ),
    },
    SafeVariant {
        change: &[param::clean_up.off()],
        keeps: "Serializability",
        because: msg!(
            "The rows of a crashed client now stay locked, so other transactions wait or abort. The transactions \
             that do commit have passed the same checks as before."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::write_check,
        behaviour: msg!(
            "A prewrite succeeds even if another transaction has committed a write to the row since this \
             transaction started. It still fails if another transaction holds the row's lock."
        ),
    },
    RuleOff {
        rule: param::validate,
        behaviour: msg!(
            "A client commits without checking whether the rows that it has only read have since been \
             changed or locked. It still checks the rows that it writes for conflicts."
        ),
    },
    RuleOff {
        rule: param::respect_locks,
        behaviour: msg!(
            "A read ignores any lock on the row. It immediately returns the newest version that the row has \
             recorded as committed before the reader's start timestamp."
        ),
    },
    RuleOff {
        rule: param::ask_primary,
        behaviour: msg!(
            "A client that finds an expired lock removes the lock and discards the prewritten value in that \
             row. It doesn't check the primary row to see whether the lock's transaction has committed."
        ),
    },
    RuleOff {
        rule: param::clean_up,
        behaviour: msg!(
            "A reader that finds another transaction's lock backs off and tries again, even if the lock has \
             expired. It never removes the lock itself."
        ),
    },
];
