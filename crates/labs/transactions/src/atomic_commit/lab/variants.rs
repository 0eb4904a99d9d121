//! The variants that the exercise *Is this variant safe?* asks about.

use crate::atomic_commit::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static TWO_PHASE_VARIANTS: Variants = Variants {
    safe: TWO_PHASE_SAFE,
    rules_off: RULES_OFF,
    counterexamples: include_str!("counterexamples.txt"),
};

pub static THREE_PHASE_VARIANTS: Variants = Variants {
    safe: THREE_PHASE_SAFE,
    rules_off: RULES_OFF,
    counterexamples: include_str!("counterexamples.txt"),
};

const TWO_PHASE_SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::cooperative.off()],
        keeps: "AC1 Agreement",
        because: msg!(
            "A bank in doubt can now ask only the coordinator, so it might be blocked for longer. It still never \
             decides on its own, and the coordinator makes only one decision."
        ),
    },
    SafeVariant {
        change: &[param::presumed_abort.on()],
        keeps: "AC1 Agreement",
        because: msg!(
            "The coordinator remembers a commit until every bank has acknowledged it. If a bank in doubt asks \
             about a transaction that the coordinator doesn't know, that transaction can't have committed."
        ),
    },
    SafeVariant {
        change: &[param::wait_in_doubt.off()],
        keeps: "AC2 Commit Needs All Yes",
        because: msg!(
            "A bank that stops waiting aborts; it never commits on its own. Every commit still goes back to the \
             coordinator, which commits only if all votes are Yes."
        ),
    },
];

const THREE_PHASE_SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::hold_locks.off()],
        keeps: "AC1 Agreement",
        because: msg!(
            "The locks protect the balances against other transfers. They play no part in how the votes and the \
             decision of one transfer are exchanged, so all processes still decide alike."
        ),
    },
    SafeVariant {
        change: &[param::quorum.on()],
        keeps: "AC1 Agreement",
        because: msg!(
            "A commit needs a quorum of banks that are prepared to commit, and an abort after the votes needs a quorum \
             that is prepared to abort. The two quorums would overlap, but each bank logs its choice and never joins \
             both."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::force_vote,
        behaviour: msg!(
            "A bank sends its Yes vote without first forcing the vote's log record to disk. If it restarts \
             without that record, it acts as if it had never voted."
        ),
    },
    RuleOff {
        rule: param::force_decision,
        behaviour: msg!(
            "The coordinator and the banks act on a decision and announce it without first forcing its log \
             record to disk. After a restart, they go only by the records that reached the disk."
        ),
    },
    RuleOff {
        rule: param::all_yes,
        behaviour: msg!(
            "When the vote timeout expires, the coordinator counts every missing vote as Yes. It still \
             aborts if it receives a No before then."
        ),
    },
    RuleOff {
        rule: param::hold_locks,
        behaviour: msg!(
            "A bank releases the lock on its account as soon as it has voted Yes. On commit, it writes the \
             new balance that it calculated when it voted."
        ),
    },
    RuleOff {
        rule: param::wait_in_doubt,
        behaviour: msg!(
            "A bank that has voted Yes aborts on its own when its decision timeout expires, instead of \
             starting the termination protocol."
        ),
    },
    RuleOff {
        rule: param::decide_once,
        behaviour: msg!(
            "If a bank has already decided and then receives the opposite decision, it obeys the new decision \
             and adjusts its balance to match."
        ),
    },
    RuleOff {
        rule: param::precommit,
        behaviour: msg!(
            "Once every vote is Yes, the coordinator commits and sends COMMIT without a PRE-COMMIT round. \
             Banks that time out still elect a new coordinator and follow the termination rules of \
             three-phase commit."
        ),
    },
    RuleOff {
        rule: param::elect,
        behaviour: msg!(
            "A bank that times out while waiting for the coordinator doesn't start an election. It keeps \
             asking the coordinator and the other banks whether they know the decision."
        ),
    },
    RuleOff {
        rule: param::recovered_silent,
        behaviour: msg!(
            "A bank that crashed while in doubt takes part in the termination protocol after its restart, as \
             if it had been up all along. It reports the state in its log and can become the new \
             coordinator."
        ),
    },
];
