//! The variants that the exercise *Is this variant safe?* asks about.

use crate::shards::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::resend.off()],
        keeps: "Linearizability",
        because: msg!(
            "If a shard's copy is lost, the shard stays frozen and requests for it are never answered. No group \
             serves the shard in the meantime, so no client gets a wrong answer."
        ),
    },
    SafeVariant {
        change: &[param::table.off()],
        keeps: "One Owner per Shard",
        because: msg!(
            "A retry might now be executed twice. But the old owner still stops serving a shard before it sends \
             the data, and the new owner starts only after receiving the data."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::freeze,
        behaviour: msg!(
            "The old owner sends a copy of a shard to the new owner and keeps executing reads and writes on \
             the shard until the copy is acknowledged. It doesn't update the copy after making it."
        ),
    },
    RuleOff {
        rule: param::table,
        behaviour: msg!(
            "The old owner sends only a shard's keys and values to the new owner. It doesn't send its table \
             of the client requests that it has already executed."
        ),
    },
    RuleOff {
        rule: param::check_number,
        behaviour: msg!(
            "A group installs every copy that arrives for a shard that it owns, in place of its current \
             data. It does so even if it has already installed the shard or the copy was sent for an earlier \
             configuration."
        ),
    },
    RuleOff {
        rule: param::resend,
        behaviour: msg!(
            "The old owner freezes a shard and sends it to the new owner only once. If no acknowledgement \
             arrives, it keeps the shard frozen and doesn't send it again."
        ),
    },
];
