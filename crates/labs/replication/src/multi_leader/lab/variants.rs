//! The variants that the exercise *Is this variant safe?* asks about.

use crate::multi_leader::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::repair.off()],
        keeps: "Cause Before Effect",
        because: msg!(
            "A leader might now miss a write for ever. It then holds back every write that depends on the missing \
             one, so it never applies an effect before its cause."
        ),
    },
    SafeVariant {
        change: &[param::after_seen.off()],
        keeps: "Convergence",
        because: msg!(
            "A new write might get too low a timestamp and lose. But every leader compares the same timestamps in \
             the same way, so all leaders pick the same winner."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::by_stamp,
        behaviour: msg!(
            "Every write that a leader applies replaces whatever the leader has stored for that key. The \
             leader doesn't compare timestamps, keep siblings or merge values."
        ),
    },
    RuleOff {
        rule: param::causal,
        behaviour: msg!(
            "A leader applies another leader's write as soon as it arrives, without waiting for the writes \
             that happened before it. Conflicts are resolved as usual."
        ),
    },
    RuleOff {
        rule: param::after_seen,
        behaviour: msg!(
            "A leader stamps each new write with the time on its own clock, even if it has already seen a \
             write with a later timestamp."
        ),
    },
    RuleOff {
        rule: param::repair,
        behaviour: msg!(
            "A write is sent to each of the other leaders only once. Leaders never ask each other for writes \
             that they have missed."
        ),
    },
];
