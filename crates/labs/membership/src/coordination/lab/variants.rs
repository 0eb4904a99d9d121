//! The variants that the exercise *Is this variant safe?* asks about.

use crate::coordination::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::ephemeral.off()],
        keeps: "One Live Holder",
        because: msg!(
            "The znode of a crashed client now blocks the queue for ever. A client still takes the lock only if \
             its znode has the lowest number, and only one znode can have that number."
        ),
    },
    SafeVariant {
        change: &[param::predecessor.off()],
        keeps: "Request Order",
        because: msg!(
            "Every release now wakes all waiting clients. Each of them lists the children again, and only the \
             client with the lowest number takes the lock."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::ephemeral,
        behaviour: msg!(
            "Clients create their lock znodes as persistent znodes. ZooKeeper doesn't delete them when their \
             owner's session ends."
        ),
    },
    RuleOff {
        rule: param::predecessor,
        behaviour: msg!(
            "With the queued lock, a waiting client watches the znode with the lowest number instead of the \
             one directly before its own. When it's notified, it still lists the children again."
        ),
    },
    RuleOff {
        rule: param::recheck,
        behaviour: msg!(
            "With the queued lock, a waiting client takes the lock as soon as it's notified that the znode \
             before its own has been deleted. It doesn't list the children again."
        ),
    },
    RuleOff {
        rule: param::notify_first,
        behaviour: msg!(
            "ZooKeeper holds watch notifications back for up to 100 ms. In the meantime, it continues to \
             answer reads with the latest data."
        ),
    },
];
