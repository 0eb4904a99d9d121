//! The variants that the exercise *Is this variant safe?* asks about.

use crate::quorum::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::r.is(1), param::w.is(3)],
        keeps: "Fresh Reads",
        because: msg!(
            "A write is acknowledged only once all three replicas have it. Whichever replica a read asks, that \
             replica has every acknowledged write."
        ),
    },
    SafeVariant {
        change: &[param::r.is(3), param::w.is(1)],
        keeps: "Fresh Reads",
        because: msg!(
            "An acknowledged write is on at least one replica's disk, and a read waits for all three replicas. \
             The read therefore hears of the write, or else it fails."
        ),
    },
    SafeVariant {
        change: &[param::anti_entropy.off()],
        keeps: "Fresh Reads",
        because: msg!(
            "A replica might now stay out of date for ever. But R + W > N, so every read still asks at least one \
             replica that has the latest acknowledged write."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::siblings,
        behaviour: msg!(
            "When a node has several versions of a key, it keeps only the one with the latest timestamp, \
             even if they are concurrent. The timestamp comes from the clock of the node that coordinated \
             the write."
        ),
    },
    RuleOff {
        rule: param::handoff,
        behaviour: msg!(
            "With a sloppy quorum, a node that stands in for a replica still stores and acknowledges the \
             write. But it keeps the hint and never hands the write over to that replica."
        ),
    },
    RuleOff {
        rule: param::anti_entropy,
        behaviour: msg!(
            "Replicas run no background process to compare their Merkle trees and exchange the versions that \
             differ. Read repair and hinted handoff are unchanged."
        ),
    },
    RuleOff {
        rule: param::newest,
        behaviour: msg!(
            "For a read, the coordinator still waits for R replies, but it returns only the versions in the \
             first reply, whatever the others contain."
        ),
    },
    RuleOff {
        rule: param::own_writes,
        behaviour: msg!(
            "With the read-your-writes setting on, the coordinator answers a read as soon as it has R \
             replies. It doesn't check whether they include the client's own earlier writes."
        ),
    },
    RuleOff {
        rule: param::persist,
        behaviour: msg!(
            "After a restart, a node numbers the new versions that it creates for each key from 1 again. It \
             still keeps the versions that it has stored."
        ),
    },
    RuleOff {
        rule: param::keep_tombstones,
        behaviour: msg!(
            "A node purges a deleted key's tombstone from its store and its hints once the grace period has \
             expired. It doesn't check whether every replica has received the delete."
        ),
    },
];
