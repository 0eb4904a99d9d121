//! The variants that the exercise *Is this variant safe?* asks about.

use crate::consistency::{Promise, param};
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::repair.off(), param::promise.is(Promise::Sequential)],
        keeps: "One Order",
        because: msg!(
            "A server that misses an update now waits for it for ever. The server never skips the gap, so it has \
             applied a prefix of the same order as all the others."
        ),
    },
    SafeVariant {
        change: &[param::wait_for_turn.off(), param::promise.is(Promise::Sequential)],
        keeps: "Convergence",
        because: msg!(
            "The rule only decides when a client gets its acknowledgement. Every server still applies the writes \
             in the order of their numbers, so the same writes give the same data."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::reads_in_turn,
        behaviour: msg!(
            "In linearizable mode, a server answers a read immediately from its own copy instead of sending \
             it to the sequencer. The sequencer still orders all writes."
        ),
    },
    RuleOff {
        rule: param::wait_for_turn,
        behaviour: msg!(
            "In linearizable and sequential mode, a server acknowledges a write as soon as it arrives and \
             only then passes it to the sequencer. It still applies the write only when its turn comes."
        ),
    },
    RuleOff {
        rule: param::in_order,
        behaviour: msg!(
            "In linearizable and sequential mode, a server applies each update from the sequencer as soon as \
             it arrives, even if updates with lower numbers are still missing."
        ),
    },
    RuleOff {
        rule: param::causes_first,
        behaviour: msg!(
            "In causal mode, a server applies another server's write as soon as it arrives. It doesn't wait \
             for the writes that the other server had applied before."
        ),
    },
    RuleOff {
        rule: param::latest_stays,
        behaviour: msg!(
            "In causal and eventual mode, every write that a server applies replaces the stored value of its \
             key. The server doesn't compare the write's timestamp with that of the stored value."
        ),
    },
    RuleOff {
        rule: param::repair,
        behaviour: msg!(
            "A server sends each new update to the other servers once. Servers never ask each other for \
             updates that they have missed."
        ),
    },
    RuleOff {
        rule: param::sticky,
        behaviour: msg!(
            "A client sends each new request to a server that is picked at random, instead of always using \
             the same one. A retry still goes to the same server as the first attempt."
        ),
    },
];
