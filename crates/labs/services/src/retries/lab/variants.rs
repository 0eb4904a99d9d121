//! The variants that the exercise *Is this variant safe?* asks about.

use crate::retries::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::budget.off(), param::breaker.is(5)],
        keeps: "One Probe",
        because: msg!(
            "Callers now retry more often, but every retry has to pass the circuit breaker. A half-open breaker \
             still refuses all other calls while its probe is in flight."
        ),
    },
    SafeVariant {
        change: &[param::budget.off(), param::tries.is(1)],
        keeps: "Load Comes Down",
        because: msg!(
            "With only one attempt per call, there are no retries for a budget to limit. Calls arrive more slowly \
             than the service can handle them, so its queue shrinks after the last fault."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::budget,
        behaviour: msg!(
            "A caller retries each failed call until it reaches the maximum number of attempts, however few \
             of its calls have succeeded lately. Backoff and the circuit breaker still apply."
        ),
    },
    RuleOff {
        rule: param::probe,
        behaviour: msg!(
            "While a circuit breaker is half-open, it lets every call through instead of a single probe. It \
             still blocks all calls while it is open."
        ),
    },
];
