//! The variants that the exercise *Is this variant safe?* asks about.

use crate::load_balancing::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::half.off()],
        keeps: "Answered Once",
        because: msg!(
            "The balancer might now have no server left, so a request might get no reply. It still forwards only \
             the first reply to each request."
        ),
    },
    SafeVariant {
        change: &[param::resend.off()],
        keeps: "Half Stay In Use",
        because: msg!(
            "The rule only affects requests that were sent to an unreachable server. The balancer still uses all \
             servers whenever fewer than half of them are healthy."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::first,
        behaviour: msg!(
            "The balancer forwards every reply that it receives from a server to the client. It doesn't \
             check whether it has already forwarded a reply to the same request."
        ),
    },
    RuleOff {
        rule: param::half,
        behaviour: msg!(
            "The balancer sends requests only to servers that it considers healthy, however few they are. It \
             doesn't fall back on all servers when fewer than half are healthy."
        ),
    },
    RuleOff {
        rule: param::resend,
        behaviour: msg!(
            "When the connection to a server breaks, the balancer takes that server out of rotation. It \
             doesn't send the server's open requests to another server."
        ),
    },
];
