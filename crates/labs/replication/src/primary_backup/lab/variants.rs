//! The variants that the exercise *Is this variant safe?* asks about.

use crate::primary_backup::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::committed_reads.off()],
        keeps: "No Acknowledged Write Lost",
        because: msg!(
            "A read can now see a write too early. But the write is still acknowledged only once enough backups \
             have it, and a new primary still collects enough logs to find it."
        ),
    },
    SafeVariant {
        change: &[param::copies_first.off()],
        keeps: "Same Order",
        because: msg!(
            "The primary now replies before the backups have a write, so a failover can lose that write. Within a \
             view, there is still only one primary, and the backups apply its updates in its order."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::copies_first,
        behaviour: msg!(
            "The primary commits and acknowledges a write as soon as it has appended the write to its own \
             log. It still sends the write to the backups, but doesn't wait for any of them."
        ),
    },
    RuleOff {
        rule: param::overlap,
        behaviour: msg!(
            "A backup that takes over becomes the primary of a new view immediately, without waiting for any \
             other server's log. The other servers then replace their logs with its log."
        ),
    },
    RuleOff {
        rule: param::fence,
        behaviour: msg!(
            "A server follows any primary that sends it a heartbeat, an update or a log, even if that \
             primary's view is older than its own. It copies and confirms that primary's data instead of \
             refusing it."
        ),
    },
    RuleOff {
        rule: param::in_order,
        behaviour: msg!(
            "If a backup receives an update while earlier ones are missing, it doesn't fetch them. It \
             appends the update to the end of its log, applies it and confirms it under the index that the \
             primary gave it."
        ),
    },
    RuleOff {
        rule: param::stable,
        behaviour: msg!(
            "A server keeps its log and view only in memory. After a crash, it starts with an empty log in \
             view 1, in which n1 is the primary."
        ),
    },
    RuleOff {
        rule: param::committed_reads,
        behaviour: msg!(
            "The primary answers reads from its whole log, including writes that are still waiting for the \
             backups. It still acknowledges a write only once enough backups have it."
        ),
    },
];
