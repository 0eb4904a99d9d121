//! The variants that the exercise *Is this variant safe?* asks about.

use crate::chord::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::merge.off()],
        keeps: "One Live Successor",
        because: msg!(
            "A network partition might now leave two separate rings for ever. On either ring, a node still \
             switches to a new successor only after that successor has replied."
        ),
    },
    SafeVariant {
        change: &[param::between.off()],
        keeps: "One Live Successor",
        because: msg!(
            "A node now ignores newcomers between itself and its successor. It keeps the successors that it \
             already has, so it never trades a live successor for a crashed node."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::between,
        behaviour: msg!(
            "During stabilization, a node ignores the predecessor that its successor reports, even if that \
             predecessor lies between the node and its successor. It still copies its successor's successor \
             list and notifies its successor."
        ),
    },
    RuleOff {
        rule: param::merge,
        behaviour: msg!(
            "A node on a ring never looks up its own successor through a former contact. It only stabilizes \
             with its current successor and updates its finger table."
        ),
    },
    RuleOff {
        rule: param::verify,
        behaviour: msg!(
            "When a node's successor reports a predecessor that lies between the node and the successor, the \
             node immediately replaces the successor with that predecessor in its successor list. It doesn't \
             wait for a reply from the new successor first."
        ),
    },
    RuleOff {
        rule: param::join_with_list,
        behaviour: msg!(
            "A new node joins as soon as a lookup names its successor, with that one node as its whole \
             successor list. It doesn't contact the successor or copy that node's list first."
        ),
    },
];
