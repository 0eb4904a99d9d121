//! The variants that the exercise *Is this variant safe?* asks about.

use crate::placement::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::wait.off()],
        keeps: "Every Key In Its Place",
        because: msg!(
            "The rule only affects what a client is told while a key is moving. The old node still keeps the key \
             and sends it again until the new node has acknowledged it."
        ),
    },
    SafeVariant {
        change: &[param::points.is(1)],
        keeps: "Found Where It Is",
        because: msg!(
            "With one point per node, the keys are spread less evenly. A node that should have a key still waits \
             for that key to arrive before it replies."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::hand_over,
        behaviour: msg!(
            "A node that is no longer responsible for a key sends it to the key's new nodes once and deletes \
             its own copy immediately, without waiting for an acknowledgement."
        ),
    },
    RuleOff {
        rule: param::same_map,
        behaviour: msg!(
            "A node accepts and acknowledges a key even if its map is older than the sender's, and passes \
             the key on if its own map places it elsewhere. A sender counts an acknowledgement from any \
             epoch when it decides whether to delete its copy."
        ),
    },
    RuleOff {
        rule: param::wait,
        behaviour: msg!(
            "If a client asks a node for a key that the node is responsible for but hasn't received yet, the \
             node immediately replies that it has no such key, instead of waiting for it."
        ),
    },
];
