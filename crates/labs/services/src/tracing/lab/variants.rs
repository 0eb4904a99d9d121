//! The variants that the exercise *Is this variant safe?* asks about.

use crate::tracing::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::wait.off()],
        keeps: "One Order, One Trace",
        because: msg!(
            "A child span might now end after its parent. Every call still carries the trace ID, so all spans of \
             an order share that ID."
        ),
    },
    SafeVariant {
        change: &[param::decision.off()],
        keeps: "One Order, One Trace",
        because: msg!(
            "Some spans of an order might now go unrecorded. The trace ID still travels with every call, whether \
             or not the call is sampled."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::context,
        behaviour: msg!(
            "A service doesn't pass its trace context on when it calls another service. Each call gets a new \
             trace ID, no parent span and a sampling decision of its own."
        ),
    },
    RuleOff {
        rule: param::decision,
        behaviour: msg!(
            "With head sampling, a service decides anew at random for each call whether its span is \
             recorded, instead of passing on the decision that it received. Calls still carry the trace ID \
             and the parent span's ID."
        ),
    },
    RuleOff {
        rule: param::wait,
        behaviour: msg!(
            "A service replies and ends its span as soon as it has sent its last call. It doesn't wait for \
             the replies that are still outstanding."
        ),
    },
];
