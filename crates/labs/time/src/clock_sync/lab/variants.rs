//! The variants that the exercise *Is this variant safe?* asks about.

use crate::clock_sync::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::halfway.off()],
        keeps: "Time Goes Forward",
        because: msg!(
            "A computer now aims for a time that is too early. But a clock that is ahead of that time is still \
             slowed down instead of being set back."
        ),
    },
    SafeVariant {
        change: &[param::slew.off()],
        keeps: "No Work After Expiry",
        because: msg!(
            "The wall clock can now be set back. But the job times its lease with the monotonic clock, which is \
             never stepped."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::halfway,
        behaviour: msg!(
            "When a reply arrives, a computer treats the timestamp in the reply as the current time. It adds \
             nothing for the time that the reply spent in transit."
        ),
    },
    RuleOff {
        rule: param::origin,
        behaviour: msg!(
            "A computer treats every reply as the reply to its latest request. It uses the time at which it \
             sent that request as T1, instead of the timestamp echoed in the reply."
        ),
    },
    RuleOff {
        rule: param::slew,
        behaviour: msg!(
            "When a computer finds that its clock is ahead, it applies the whole correction in one step \
             instead of slowing the clock down."
        ),
    },
    RuleOff {
        rule: param::majority,
        behaviour: msg!(
            "A computer that compares several clocks uses the average of all the readings that it has. It \
             doesn't leave out clocks that disagree with the majority."
        ),
    },
    RuleOff {
        rule: param::monotonic,
        behaviour: msg!(
            "A job uses the wall clock instead of the monotonic clock to check whether its lease has \
             expired. Clock synchronisation adjusts the wall clock."
        ),
    },
];
