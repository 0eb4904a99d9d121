//! The variants that the exercise *Is this variant safe?* asks about.

use crate::streams::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::late.off()],
        keeps: "No Sum Is Too Large",
        because: msg!(
            "Dropping a late event can only make a sum too low. Every other event is still counted once, in its \
             own window."
        ),
    },
    SafeVariant {
        change: &[param::transactional.off()],
        keeps: "No Sum Is Too Large",
        because: msg!(
            "After a crash, the sink might publish a sum again. But the job restarts from a consistent \
             checkpoint, so each published sum still counts every event at most once."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::event_time,
        behaviour: msg!(
            "Each time a source reads an event, it replaces the event's time with the current time on its \
             own clock. Windows and watermarks use that processing time."
        ),
    },
    RuleOff {
        rule: param::late,
        behaviour: msg!(
            "If an event arrives after the watermark has reached the end of its window, the operator drops \
             the event and sends no new sum for that window."
        ),
    },
    RuleOff {
        rule: param::align,
        behaviour: msg!(
            "After a barrier arrives on one input, the operator keeps processing that input's events instead \
             of holding them back. It saves its state when the other input's barrier arrives."
        ),
    },
    RuleOff {
        rule: param::transactional,
        behaviour: msg!(
            "The sink publishes each result as soon as it arrives, without waiting for the checkpoint that \
             covers it. After a crash, the job still restarts from the last complete checkpoint."
        ),
    },
];
