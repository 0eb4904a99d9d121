//! The variants that the exercise *Is this variant safe?* asks about.

use crate::split_brain::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::stonith.off(), param::fencing.on()],
        keeps: "One Effective Writer",
        because: msg!(
            "A former leader now keeps running, but its requests carry an old fencing token. Once the storage has \
             seen a newer token, it rejects those requests."
        ),
    },
    SafeVariant {
        change: &[param::fencing.off()],
        keeps: "One Holder",
        because: msg!(
            "Fencing protects the storage against a worker whose lease has expired. The lease itself is still \
             granted by a majority, and a replica grants no new lease until the old one has expired."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::majority,
        behaviour: msg!(
            "A worker waits until all replicas have replied to its lease request or the request times out. \
             It takes the lease if at least one replica has granted it and none has refused."
        ),
    },
    RuleOff {
        rule: param::fencing,
        behaviour: msg!(
            "The storage doesn't check fencing tokens. It doesn't reject a read or write for carrying an \
             older token than one that it has already seen."
        ),
    },
    RuleOff {
        rule: param::stonith,
        behaviour: msg!(
            "A worker that acquires the lease starts work immediately. It doesn't power off the previous \
             leader first, even if that leader never released its lease."
        ),
    },
];
