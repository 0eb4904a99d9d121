//! The variants that the exercise *Is this variant safe?* asks about.

use crate::zab::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::session_zxid.off()],
        keeps: "Prefix Consistency",
        because: msg!(
            "The rule only affects when a server answers a client. The servers still deliver the leader's \
             transactions in the same order, even if a client reads from a server that is behind."
        ),
    },
    SafeVariant {
        change: &[param::newest.off()],
        keeps: "Integrity",
        because: msg!(
            "A new leader might lose transactions, but it can't invent any. Every transaction in any history was \
             broadcast by a primary."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::newest,
        behaviour: msg!(
            "Servers elect a leader by server ID alone, without comparing epochs or zxids. The new leader \
             starts its epoch from its own history and ignores its followers' histories."
        ),
    },
    RuleOff {
        rule: param::synchronize,
        behaviour: msg!(
            "A new leader sends its history to its followers, but doesn't wait for a majority to acknowledge \
             it. It immediately treats that history as committed and accepts writes."
        ),
    },
    RuleOff {
        rule: param::quorum,
        behaviour: msg!(
            "The leader commits a new transaction as soon as it's in the leader's own history, without \
             waiting for any follower to accept it."
        ),
    },
    RuleOff {
        rule: param::persist,
        behaviour: msg!(
            "A server restarts with both its accepted epoch and its current epoch set to 0. It still keeps \
             its history on disk."
        ),
    },
    RuleOff {
        rule: param::session_zxid,
        behaviour: msg!(
            "A server answers a read immediately from its own state, even if the client has already seen a \
             later zxid than the server has delivered."
        ),
    },
    RuleOff {
        rule: param::confirm_sync,
        behaviour: msg!(
            "A server that considers itself the leader answers a sync as soon as it has committed the \
             transactions already in its history. It doesn't commit a no-op with a majority first."
        ),
    },
];
