//! The variants that the exercise *Is this variant safe?* asks about.

use crate::gossip::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::choose_all.off()],
        keeps: "Newest Wins",
        because: msg!(
            "One node might never hear of an update. But every node that receives two updates still compares \
             their timestamps and keeps the later one."
        ),
    },
    SafeVariant {
        change: &[param::removed_is_final.off()],
        keeps: "Newest Wins",
        because: msg!(
            "A rumour might now circulate for ever. A node that already has a newer update still ignores the \
             older one, however often it hears it."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::newest_wins,
        behaviour: msg!(
            "When a node receives an update that differs from the one that it holds, it adopts the incoming \
             update without comparing the two timestamps."
        ),
    },
    RuleOff {
        rule: param::removed_is_final,
        behaviour: msg!(
            "In rumour mongering, a node that has lost interest in a rumour starts spreading it again \
             whenever it hears that rumour from another node."
        ),
    },
    RuleOff {
        rule: param::choose_all,
        behaviour: msg!(
            "When a node picks a partner at random, it never picks the node with the highest number. That \
             node still picks partners of its own."
        ),
    },
    RuleOff {
        rule: param::certificates,
        behaviour: msg!(
            "A node that deletes the item erases its own copy and keeps no record of the deletion. It then \
             gossips like a node that has never had the item."
        ),
    },
];
