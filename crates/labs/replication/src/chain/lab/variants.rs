//! The variants that the exercise *Is this variant safe?* asks about.

use crate::chain::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::tail_answers.off()],
        keeps: "Update Propagation",
        because: msg!(
            "The rule only decides which server replies to the client. Updates still travel from the head to the \
             tail in order, so no server has an update that its predecessor lacks."
        ),
    },
    SafeVariant {
        change: &[param::leased.off()],
        keeps: "Update Propagation",
        because: msg!(
            "The lease only decides whether the tail answers reads. A replaced tail might return stale data, but \
             updates pass through the chain just as before."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::tail_answers,
        behaviour: msg!(
            "The head acknowledges an update as soon as it has stored it, and then passes it down the chain. \
             Reads are still answered by the tail."
        ),
    },
    RuleOff {
        rule: param::in_order,
        behaviour: msg!(
            "A server appends an update from its predecessor to the end of its history even if earlier \
             updates are missing. It still ignores updates for positions that its history has already \
             filled."
        ),
    },
    RuleOff {
        rule: param::master,
        behaviour: msg!(
            "There is no master, and a tail answers reads without a lease. If a server's successor doesn't \
             confirm updates within the timeout, the server drops it and acts as the tail itself, without \
             telling the other servers."
        ),
    },
    RuleOff {
        rule: param::leased,
        behaviour: msg!(
            "A server that considers itself the tail answers reads even after its lease from the master has \
             expired. The master still removes servers whose heartbeats stop arriving."
        ),
    },
    RuleOff {
        rule: param::anew,
        behaviour: msg!(
            "A server that rejoins the chain keeps its old history instead of discarding it. From its new \
             predecessor, it copies only the updates at positions beyond the end of that history."
        ),
    },
];
