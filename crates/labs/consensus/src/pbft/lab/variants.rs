//! The variants that the exercise *Is this variant safe?* asks about.

use crate::pbft::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::new_primary.off()],
        keeps: "Safety",
        because: msg!(
            "A faulty primary can now stop the service. But any two quorums of 2f + 1 replicas still share an \
             honest replica, which never votes for two requests with the same sequence number in one view."
        ),
    },
    SafeVariant {
        change: &[param::equal_replies.off()],
        keeps: "Safety",
        because: msg!(
            "The rule only affects which reply a client believes. The replicas agree on the order of requests \
             just as before."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::commit_phase,
        behaviour: msg!(
            "Replicas send no COMMITs. A replica executes a request as soon as the request is prepared at \
             that replica and all earlier sequence numbers have been executed."
        ),
    },
    RuleOff {
        rule: param::quorums,
        behaviour: msg!(
            "Wherever a replica normally needs matching messages from 2f + 1 replicas, it settles for f + 1. \
             This applies to preparing, committing, checkpoints and view changes."
        ),
    },
    RuleOff {
        rule: param::new_primary,
        behaviour: msg!(
            "Replicas run no view-change timer. However long a request takes, a backup keeps waiting for the \
             current primary instead of starting a view change."
        ),
    },
    RuleOff {
        rule: param::proofs,
        behaviour: msg!(
            "A replica accepts a VIEW-CHANGE without checking its certificates. It also accepts any NEW-VIEW \
             from the primary of the new view without checking that the contents follow from 2f + 1 \
             VIEW-CHANGEs."
        ),
    },
    RuleOff {
        rule: param::one_pre_prepare,
        behaviour: msg!(
            "If the primary sends a second PRE-PREPARE with the same view and sequence number but a \
             different request, a backup replaces the first one and sends a PREPARE for the second one too."
        ),
    },
    RuleOff {
        rule: param::equal_replies,
        behaviour: msg!(
            "A client accepts the result in the first reply from any replica, instead of waiting for f + 1 \
             matching replies."
        ),
    },
];
