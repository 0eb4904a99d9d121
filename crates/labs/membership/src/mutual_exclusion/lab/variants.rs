//! The variants that the exercise *Is this variant safe?* asks about.

use crate::mutual_exclusion::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::relinquish.off()],
        keeps: "Mutual Exclusion",
        because: msg!(
            "The processes can now deadlock. But any two voting sets still share a voter, and that voter gives \
             its vote to only one process at a time."
        ),
    },
    SafeVariant {
        change: &[param::processes.is(5)],
        keeps: "Mutual Exclusion",
        because: msg!(
            "In Ricart-Agrawala, a process needs a reply from every other process, however many there are. Of two \
             competing processes, the one with the earlier request withholds its reply until it has left the \
             critical section."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::tie_break,
        behaviour: msg!(
            "A process gives one request priority over another only if its timestamp is strictly lower. If \
             the timestamps are equal, a waiting process in Lamport's algorithm considers itself first, a \
             waiting process in Ricart–Agrawala replies immediately, and a voter in Maekawa's algorithm \
             doesn't ask for its vote back."
        ),
    },
    RuleOff {
        rule: param::clocks,
        behaviour: msg!(
            "When a process receives a message, it adds 1 to its Lamport clock instead of advancing the \
             clock past the message's timestamp. Requests are still ordered by their timestamps."
        ),
    },
    RuleOff {
        rule: param::fifo,
        behaviour: msg!(
            "The channels carry messages as independent datagrams, which can arrive in any order and can be \
             lost or duplicated. The processes run their algorithm unchanged."
        ),
    },
    RuleOff {
        rule: param::relinquish,
        behaviour: msg!(
            "In Maekawa's algorithm, a voter that has given its vote queues every further request until the \
             holder releases the vote. It never asks for the vote back, even for a request with an earlier \
             timestamp."
        ),
    },
];
