//! The variants that the exercise *Is this variant safe?* asks about.

use crate::raft::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::vote_log_check.off()],
        keeps: "Leader Append-Only",
        because: msg!(
            "A server deletes entries only when it follows another leader. The voting rule affects which server \
             becomes the leader, but a leader still does nothing to its log except append to it."
        ),
    },
    SafeVariant {
        change: &[param::lease_drift.off()],
        keeps: "State Machine Safety",
        because: msg!(
            "A lease only lets the leader answer reads without asking the other servers. Elections and commits \
             don't depend on any clock, so all servers still apply the same entries."
        ),
    },
    SafeVariant {
        change: &[param::timeout_max.ms(150)],
        keeps: "Election Safety",
        because: msg!(
            "Equal timeouts make split votes likely, so a term might have no leader. But each server still votes \
             only once per term, and any two majorities overlap, so no term has two leaders."
        ),
    },
    SafeVariant {
        change: &[param::servers.is(4), param::noop.off()],
        keeps: "Leader Completeness",
        because: msg!(
            "A committed entry is on three of the four servers, and a candidate needs three votes. At least one \
             voter has the entry and refuses a candidate that lacks it. Without the no-op, old entries are merely \
             committed later."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::vote_once,
        behaviour: msg!(
            "A server grants its vote even if it has already voted for another candidate in the same term. \
             It still checks that the candidate's log is at least as up to date as its own."
        ),
    },
    RuleOff {
        rule: param::vote_log_check,
        behaviour: msg!(
            "A server grants its vote without comparing the candidate's log with its own. It still votes at \
             most once per term."
        ),
    },
    RuleOff {
        rule: param::commit_own_term,
        behaviour: msg!(
            "A leader commits an entry as soon as a majority has stored it, even if the entry is from an \
             earlier term."
        ),
    },
    RuleOff {
        rule: param::persist,
        behaviour: msg!(
            "A server restarts with currentTerm set to 0 and votedFor empty. It still keeps its log on disk."
        ),
    },
    RuleOff {
        rule: param::append_check,
        behaviour: msg!(
            "A follower accepts AppendEntries without checking that its log has an entry at prevLogIndex \
             with the term prevLogTerm. It still rejects requests from earlier terms."
        ),
    },
    RuleOff {
        rule: param::truncate_conflicts,
        behaviour: msg!(
            "If a follower already has an entry from a different term at the index of a new entry, it keeps \
             its own entry and skips the leader's. It still appends the entries beyond the end of its log \
             and reports success."
        ),
    },
    RuleOff {
        rule: param::change_in_own_term,
        behaviour: msg!(
            "A leader appends a new configuration even if it hasn't yet committed an entry from its own \
             term. It still waits until the latest configuration in its own log is committed."
        ),
    },
    RuleOff {
        rule: param::joint_consensus,
        behaviour: msg!(
            "To add or remove several members, the leader appends the new configuration directly, without a \
             joint configuration in between. Each server uses the latest configuration in its own log."
        ),
    },
    RuleOff {
        rule: param::lease_drift,
        behaviour: msg!(
            "When reads use leases, the leader's lease lasts for the full minimum election timeout, measured \
             on the leader's own clock. The leader subtracts no margin for clock drift."
        ),
    },
];
