//! The variants that the exercise *Is this variant safe?* asks about.

use crate::spanner::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::wound_wait.off()],
        keeps: "External Consistency",
        because: msg!(
            "Transactions can now deadlock and never commit. A transaction that does commit still waits until its \
             timestamp has passed, so any transaction that starts afterwards gets a later timestamp."
        ),
    },
    SafeVariant {
        change: &[param::epsilon.ms(20)],
        keeps: "External Consistency",
        because: msg!(
            "TrueTime's interval is wider, but it still contains the true time. Commit wait lasts longer and \
             still ends only after the timestamp has passed."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::commit_wait,
        behaviour: msg!(
            "The coordinator picks the commit timestamp as usual, but then announces the commit and releases \
             the locks immediately. It doesn't wait until TrueTime shows that the timestamp has passed."
        ),
    },
    RuleOff {
        rule: param::uncertainty,
        behaviour: msg!(
            "TrueTime returns the node's own clock reading as an interval of width 0, although the clocks \
             are as inaccurate as before. Nodes use that interval for timestamps and for the commit wait."
        ),
    },
    RuleOff {
        rule: param::safe_time,
        behaviour: msg!(
            "A shard answers a snapshot read immediately from its committed versions. It doesn't wait for \
             transactions that are prepared or in commit wait, even if their timestamps are at or before the \
             read's timestamp."
        ),
    },
    RuleOff {
        rule: param::wound_wait,
        behaviour: msg!(
            "A transaction that needs a lock always waits for the holder to release it, even if the holder \
             is younger. It never wounds (aborts) the holder."
        ),
    },
];
