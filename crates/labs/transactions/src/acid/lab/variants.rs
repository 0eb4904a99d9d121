//! The variants that the exercise *Is this variant safe?* asks about.

use crate::acid::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::deadlocks.off()],
        keeps: "Isolated",
        because: msg!(
            "Deadlocked transactions now wait for ever, but they keep their locks. No transaction gets to read or \
             write anything that the locks would otherwise have prevented."
        ),
    },
    SafeVariant {
        change: &[param::constraint.off()],
        keeps: "Durable",
        because: msg!(
            "A transaction might now commit an overdrawn account. But its log records are still forced to disk \
             before it commits, and recovery redoes them after a crash."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::undo,
        behaviour: msg!(
            "After a crash, the database redoes the changes in its log, but skips the undo pass for \
             transactions that hadn't ended."
        ),
    },
    RuleOff {
        rule: param::write_ahead,
        behaviour: msg!(
            "The database writes changed rows to disk, including uncommitted ones, without first forcing \
             their log records to disk. It still forces the log at commit."
        ),
    },
    RuleOff {
        rule: param::constraint,
        behaviour: msg!(
            "The database commits a transaction without checking the constraints on balances or on the \
             number of doctors on call."
        ),
    },
    RuleOff {
        rule: param::two_phase,
        behaviour: msg!(
            "A transaction still takes its locks, but it releases each one, shared or exclusive, at the end \
             of the statement instead of at the end of the transaction."
        ),
    },
    RuleOff {
        rule: param::first_committer,
        behaviour: msg!(
            "With snapshot isolation, the database lets a transaction commit even if another transaction has \
             changed the same row and committed since the snapshot was taken. A read FOR UPDATE doesn't \
             check for such a change either."
        ),
    },
    RuleOff {
        rule: param::deadlocks,
        behaviour: msg!(
            "The database doesn't look for cycles among the transactions that are waiting for locks, and it \
             rolls none of them back to break a cycle. A waiting transaction keeps the locks that it holds."
        ),
    },
    RuleOff {
        rule: param::force_log,
        behaviour: msg!(
            "The database acknowledges a commit while the commit record is still only in memory. The log \
             reaches the disk later, before the changed rows are written."
        ),
    },
    RuleOff {
        rule: param::redo,
        behaviour: msg!(
            "After a crash, the database starts from the rows on disk and doesn't reapply any changes from \
             the log. It still rolls back the transactions that hadn't ended."
        ),
    },
];
