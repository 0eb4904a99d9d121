//! The variants that the exercise *Is this variant safe?* asks about.

use crate::generals::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::compare.off()],
        keeps: "IC2",
        because: msg!(
            "A loyal commander sends the same order to every lieutenant, and each loyal lieutenant obeys the \
             order that it has received. The traitors' reports are ignored."
        ),
    },
    SafeVariant {
        change: &[param::generals.is(3), param::signed.on()],
        keeps: "IC2",
        because: msg!(
            "A traitor can't forge the signature of a loyal commander. The loyal lieutenant therefore sees only \
             one valid order and obeys it. The bound of 3m + 1 generals applies only to oral messages."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::compare,
        behaviour: msg!(
            "A lieutenant obeys the order that it received directly from the commander, and ignores what the \
             other lieutenants report. If no order has arrived, it retreats."
        ),
    },
    RuleOff {
        rule: param::signatures,
        behaviour: msg!(
            "With signed messages, a traitor can forge signatures and change an order when relaying it. \
             Loyal lieutenants treat the changed order as validly signed."
        ),
    },
];
