//! The variants that the exercise *Is this variant safe?* asks about.

use crate::rpc::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::propagate.off()],
        keeps: "At Most Once",
        because: msg!(
            "The server might now execute a call after its caller has given up. It still recognises duplicates, \
             so it executes that call only once."
        ),
    },
    SafeVariant {
        change: &[param::remember.off()],
        keeps: "Returned Means Done",
        because: msg!(
            "The server might now execute a call several times. But it sends a result only after executing the \
             call, so a call that returns has been executed at least once."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::unique,
        behaviour: msg!(
            "After a restart, a caller numbers its calls from 1 again. Its call identifiers contain nothing \
             that changes from one restart to the next."
        ),
    },
    RuleOff {
        rule: param::remember,
        behaviour: msg!(
            "With at-most-once semantics, the server treats each call that arrives as new, without comparing \
             its identifier with that of the caller's last call. It still refuses calls from callers that \
             bound to it before it crashed."
        ),
    },
    RuleOff {
        rule: param::epoch,
        behaviour: msg!(
            "With at-most-once semantics, a restarted server accepts calls from callers that bound to it \
             before the crash. It still keeps its table of each caller's last call only in memory."
        ),
    },
    RuleOff {
        rule: param::together,
        behaviour: msg!(
            "With idempotency keys, the server writes the payment to disk when the procedure starts. It \
             stores the key in a separate write when the procedure ends, just before it replies."
        ),
    },
    RuleOff {
        rule: param::propagate,
        behaviour: msg!(
            "If calls have a deadline, the caller still gives up when the deadline expires, but doesn't tell \
             the server how much time is left. The server executes a queued call however long it has waited."
        ),
    },
];
