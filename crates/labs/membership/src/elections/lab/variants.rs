//! The variants that the exercise *Is this variant safe?* asks about.

use crate::elections::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::retry.off()],
        keeps: "Highest Number Wins",
        because: msg!(
            "A process might now wait for a winner for ever. It still declares itself the leader only if no \
             higher process has replied within a full round trip, which means that they have all crashed."
        ),
    },
    SafeVariant {
        change: &[param::timeout.ms(100)],
        keeps: "Highest Number Wins",
        because: msg!(
            "A longer timeout only makes elections slower. Every higher process that is running still replies \
             before the timeout expires."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::full_wait,
        behaviour: msg!(
            "In the Bully algorithm, a candidate waits for only half of the timeout. That half is the time \
             allowed for a message to travel one way. If no OK has arrived by then, the candidate declares \
             itself the leader."
        ),
    },
    RuleOff {
        rule: param::retry,
        behaviour: msg!(
            "In the Bully algorithm, a process that has received an OK waits for the winner's announcement \
             without a timeout, instead of starting a new election after a while."
        ),
    },
    RuleOff {
        rule: param::discard,
        behaviour: msg!(
            "In a ring election, when a process receives a number that is lower than its own, it forwards \
             the number unchanged instead of discarding or replacing it. A process still declares itself the \
             leader when its own number comes back."
        ),
    },
];
