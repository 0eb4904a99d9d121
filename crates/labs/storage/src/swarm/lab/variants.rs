//! The variants that the exercise *Is this variant safe?* asks about.

use crate::swarm::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::again.off()],
        keeps: "Every Piece Is Whole",
        because: msg!(
            "A peer might now wait for a piece for ever. It still checks the hash of every piece that does \
             arrive, and discards the piece if the hash is wrong."
        ),
    },
    SafeVariant {
        change: &[param::tit_for_tat.off()],
        keeps: "Every Piece Is Whole",
        because: msg!(
            "Tit for tat only decides which peers get to download. Whichever peer a piece comes from, the \
             receiver checks the piece against its hash."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::check,
        behaviour: msg!(
            "A peer stores each new piece that it receives without comparing it with the hash in the \
             torrent. It announces and uploads that piece like any other."
        ),
    },
    RuleOff {
        rule: param::again,
        behaviour: msg!(
            "A peer's request for a piece never times out. Until the peer receives the piece or is choked by \
             the neighbour, it doesn't request that piece again or ask that neighbour for another."
        ),
    },
];
