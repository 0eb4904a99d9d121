//! The variants that the exercise *Is this variant safe?* asks about.

use crate::deployment::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::careful.off()],
        keeps: "Enough Servers",
        because: msg!(
            "The record format has no effect on when servers restart. The next server is still replaced only when \
             the previous one is ready."
        ),
    },
    SafeVariant {
        change: &[param::ready.off()],
        keeps: "Old Reads New",
        because: msg!(
            "Too many servers might now restart at the same time. But the new version still writes the old \
             format, so the old version can read every record."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::ready,
        behaviour: msg!(
            "While it replaces servers, the balancer tells one more server to restart at each of its regular \
             checks, without waiting until the previous ones are ready. It still sends requests only to \
             servers that are ready."
        ),
    },
    RuleOff {
        rule: param::drain,
        behaviour: msg!(
            "A server that is told to restart does so as soon as the shutdown delay is over. It doesn't wait \
             until it has finished the requests that it is working on."
        ),
    },
    RuleOff {
        rule: param::careful,
        behaviour: msg!(
            "A server with the new version writes records to the shared database in the new format from the \
             start. The new version reads both formats, and the old version reads only the old one."
        ),
    },
    RuleOff {
        rule: param::judge,
        behaviour: msg!(
            "With a canary release or a feature flag, the balancer promotes the new version as soon as the \
             bake time is over, without looking at its error rate."
        ),
    },
    RuleOff {
        rule: param::linger,
        behaviour: msg!(
            "A server that is told to restart does so as soon as it has no request in progress, with no \
             shutdown delay. It ignores requests that arrive while it is restarting."
        ),
    },
];
