//! The variants that the exercise *Is this variant safe?* asks about.

use crate::broadcast::{Order, param};
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::relay.off(), param::order.is(Order::Causal)],
        keeps: "Causal Order",
        because: msg!(
            "A member might now never receive a message. It then holds back every message that depends on the \
             missing one, so it never delivers an answer before its question."
        ),
    },
    SafeVariant {
        change: &[param::vector.off()],
        keeps: "FIFO Order",
        because: msg!(
            "A member no longer waits for the messages of other senders. It still delivers each sender's own \
             messages in the order of their sequence numbers."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::relay,
        behaviour: msg!(
            "A node doesn't pass on the messages that it receives. Only the original sender sends a \
             message to the other members."
        ),
    },
    RuleOff {
        rule: param::vector,
        behaviour: msg!(
            "In causal broadcast, a member waits only for earlier messages from the same sender before it \
             delivers a message. It ignores the other entries of the vector timestamp."
        ),
    },
    RuleOff {
        rule: param::sequence,
        behaviour: msg!(
            "In FIFO and causal broadcast, a member delivers a message without waiting for earlier messages \
             from the same sender. In causal broadcast, it still waits for the other members' messages that \
             the vector timestamp refers to."
        ),
    },
    RuleOff {
        rule: param::wait,
        behaviour: msg!(
            "In total order broadcast, a member delivers each message as soon as it has the message, without \
             waiting for a sequence number or an agreed priority."
        ),
    },
    RuleOff {
        rule: param::discard,
        behaviour: msg!(
            "When a member receives a duplicate of a message that it has already delivered, it delivers the \
             duplicate instead of discarding it. It still relays only the first copy."
        ),
    },
    RuleOff {
        rule: param::resend,
        behaviour: msg!(
            "A node sends each message over a link only once, and doesn't resend it if no acknowledgement \
             arrives."
        ),
    },
];
