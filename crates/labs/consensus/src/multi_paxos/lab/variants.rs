//! The variants that the exercise *Is this variant safe?* asks about.

use crate::multi_paxos::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::once.off()],
        keeps: "Same State",
        because: msg!(
            "A request might be in the log twice, but every server executes the same log in the same order. All \
             servers then execute the request twice and end up with the same data."
        ),
    },
    SafeVariant {
        change: &[param::servers.is(4), param::fill.off()],
        keeps: "Agreement",
        because: msg!(
            "Each slot is still decided by Paxos, and any two majorities of four servers overlap. A gap in the \
             log can delay later commands, but it can't give a slot a second command."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::adopt,
        behaviour: msg!(
            "A new leader ignores the accepted commands that the promises report, and proposes no-ops or new \
             requests for those slots. It still keeps every command that it knows to be chosen."
        ),
    },
    RuleOff {
        rule: param::promise,
        behaviour: msg!(
            "A server accepts a proposal even if it has promised a higher number. It still refuses prepare \
             requests with a lower number than its promise."
        ),
    },
    RuleOff {
        rule: param::stable,
        behaviour: msg!(
            "A server restarts without its promise and without the proposals that it has accepted. It keeps \
             only the commands that it knows to be chosen."
        ),
    },
    RuleOff {
        rule: param::in_order,
        behaviour: msg!(
            "A server executes a command as soon as it learns that the command is chosen, even if it doesn't \
             yet know the commands of earlier slots."
        ),
    },
    RuleOff {
        rule: param::once,
        behaviour: msg!(
            "A server executes the request in each slot without checking whether it has already executed the \
             same client request in an earlier slot."
        ),
    },
    RuleOff {
        rule: param::staged,
        behaviour: msg!(
            "A reconfiguration takes effect in the very next slot instead of α slots later. A leader can \
             still propose commands up to α slots beyond the end of its gap-free log."
        ),
    },
];
