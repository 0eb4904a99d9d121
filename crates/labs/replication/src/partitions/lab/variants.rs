//! The variants that the exercise *Is this variant safe?* asks about.

use crate::partitions::{Strategy, param};
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::repair.off(), param::strategy.is(Strategy::AskMajority)],
        keeps: "Linearizability",
        because: msg!(
            "Every write and every read goes through a majority, and any two majorities overlap. A read therefore \
             finds the latest value, even if some replicas never catch up."
        ),
    },
    SafeVariant {
        change: &[param::servers.is(4)],
        keeps: "Linearizability",
        because: msg!(
            "A majority of four servers is three, so any two quorums still overlap. If the network splits into \
             two halves, both halves refuse requests."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::ask_first,
        behaviour: msg!(
            "With a consistent (CP) strategy, a server doesn't query the others before a write: it gives the \
             new value a timestamp one higher than that of its own copy. It still waits until a quorum has \
             stored the value."
        ),
    },
    RuleOff {
        rule: param::write_back,
        behaviour: msg!(
            "With a consistent (CP) strategy, a server queries a quorum for a read and immediately returns \
             the newest value that it finds. It doesn't write that value back to any replica first."
        ),
    },
    RuleOff {
        rule: param::repair,
        behaviour: msg!(
            "Servers don't send each other their data in the background (anti-entropy). They exchange values \
             only while they handle a client's request."
        ),
    },
];
