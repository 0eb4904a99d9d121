//! The variants that the exercise *Is this variant safe?* asks about.

use crate::detectors::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::trust.off()],
        keeps: "Strong Completeness",
        because: msg!(
            "A crashed member sends no heartbeats, so every running member's timeout for it expires. Never \
             withdrawing a suspicion harms only accuracy."
        ),
    },
    SafeVariant {
        change: &[param::timeout.ms(600)],
        keeps: "Strong Completeness",
        because: msg!(
            "A shorter timeout can cause more false suspicions. A crashed member still sends no heartbeats, so \
             every running member suspects it, only sooner."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::trust,
        behaviour: msg!(
            "With heartbeats, a member that suspects another member doesn't withdraw the suspicion when a \
             heartbeat from that member arrives."
        ),
    },
    RuleOff {
        rule: param::refute,
        behaviour: msg!(
            "In SWIM, a member ignores the news that it's suspected or has been declared dead. It doesn't \
             raise its incarnation number or announce that it's alive, but it still answers pings."
        ),
    },
    RuleOff {
        rule: param::turns,
        behaviour: msg!(
            "In SWIM, a member picks each ping target at random from all the other members, independently of \
             its earlier picks, instead of going through a shuffled list."
        ),
    },
];
