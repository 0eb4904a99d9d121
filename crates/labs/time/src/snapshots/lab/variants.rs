//! The variants that the exercise *Is this variant safe?* asks about.

use crate::snapshots::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::channels.off()],
        keeps: "Consistent Cut",
        because: msg!(
            "The money in transit is now missing, but the cut depends only on when the banks record their \
             balances. A payment sent after the cut still arrives behind the marker, and so after the receiver \
             has recorded its balance."
        ),
    },
    SafeVariant {
        change: &[param::markers_first.off()],
        keeps: "Termination",
        because: msg!(
            "The markers now leave a little later, but every bank still sends a marker on every channel. The \
             channels are reliable, so all the markers arrive."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::channels,
        behaviour: msg!(
            "A bank records its balance and sends markers as usual, but it records every incoming channel as \
             empty, whatever arrives before that channel's marker."
        ),
    },
    RuleOff {
        rule: param::markers_first,
        behaviour: msg!(
            "A bank sends its markers 30 ms after it records its balance. In the meantime, it can continue \
             to send payments."
        ),
    },
    RuleOff {
        rule: param::fifo,
        behaviour: msg!(
            "The channels carry payments and markers as independent datagrams, which can arrive in any order \
             and can be lost or duplicated. The banks follow the marker rules as usual."
        ),
    },
    RuleOff {
        rule: param::pass_on,
        behaviour: msg!(
            "A bank that receives its first marker records its balance and starts recording its other \
             channels, but sends no markers of its own. Only a bank that initiates the snapshot sends \
             markers."
        ),
    },
];
