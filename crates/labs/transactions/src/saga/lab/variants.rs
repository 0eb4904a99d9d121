//! The variants that the exercise *Is this variant safe?* asks about.

use crate::saga::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::reverse.off()],
        keeps: "Done Once",
        because: msg!(
            "Compensations might now run in a different order, but each service still recognises a request that \
             it has already executed."
        ),
    },
    SafeVariant {
        change: &[param::outbox.off()],
        keeps: "Done Once",
        because: msg!(
            "A crash can now lose an outgoing message, so a saga might never end. But a lost message can't make a \
             step run twice, and the services still recognise repeated requests."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::outbox,
        behaviour: msg!(
            "A service saves its changes on disk, but keeps its outgoing messages only in memory. After a \
             restart, it doesn't resend the messages that were still unanswered."
        ),
    },
    RuleOff {
        rule: param::once,
        behaviour: msg!(
            "A service treats a repeated request for a step that it has already completed as a new request, \
             and executes the step."
        ),
    },
    RuleOff {
        rule: param::remember,
        behaviour: msg!(
            "With orchestration, if a service is told to compensate a step that it hasn't executed, it sends \
             a confirmation but records nothing. If a request for a step arrives after its cancellation or \
             compensation, the service executes the step."
        ),
    },
    RuleOff {
        rule: param::reverse,
        behaviour: msg!(
            "With orchestration, the orchestrator compensates the steps of an aborted saga one at a time in \
             their original order, starting with the first step."
        ),
    },
    RuleOff {
        rule: param::earned,
        behaviour: msg!(
            "The shop buys new lamps with any money in its account, including payments for orders whose \
             sagas haven't ended yet."
        ),
    },
    RuleOff {
        rule: param::pivot_last,
        behaviour: msg!("A saga reserves the lamp, then ships it, and takes the payment last."),
    },
];
