//! The variants that the exercise *Is this variant safe?* asks about.

use crate::messaging::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::again.off()],
        keeps: "Once, In Order",
        because: msg!(
            "Redelivery happens between the queue and the packers. The queue still checks the sequence number of \
             each order that it accepts from the shop."
        ),
    },
    SafeVariant {
        change: &[param::owner.off()],
        keeps: "No Order Is Lost",
        because: msg!(
            "A customer's orders might now be packed out of sequence. The queue still keeps each order on disk \
             until a packer has acknowledged it or it has been dead-lettered."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::in_order,
        behaviour: msg!(
            "The queue accepts an order as soon as it arrives and offers it to the packers, even if orders \
             with lower sequence numbers are still missing. It still discards duplicates."
        ),
    },
    RuleOff {
        rule: param::once,
        behaviour: msg!(
            "When the queue receives an order with a sequence number that it has already seen, it accepts \
             the order like a new one instead of discarding it."
        ),
    },
    RuleOff {
        rule: param::stable,
        behaviour: msg!(
            "The queue acknowledges an order to the shop before flushing it to disk. It flushes each order \
             only when it accepts the next one."
        ),
    },
    RuleOff {
        rule: param::again,
        behaviour: msg!(
            "When the visibility timeout expires without an acknowledgement, the queue leaves the order \
             assigned to its packer and doesn't deliver it again. It still requeues an order if the packer \
             reports a failure."
        ),
    },
    RuleOff {
        rule: param::owner,
        behaviour: msg!(
            "When orders are partitioned by customer, the queue nevertheless gives the oldest unassigned \
             order to any idle packer. It does so even while another packer is working on an order from the \
             same customer."
        ),
    },
    RuleOff {
        rule: param::atomic,
        behaviour: msg!(
            "With a shared database of handled orders, the database stores the shipment and replies to the \
             packer first. It stores the order's ID 50 ms later, in a separate write."
        ),
    },
];
