//! The variants that the exercise *Is this variant safe?* asks about.

use crate::isr::{Acks, param};
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::acks.is(Acks::One)],
        keeps: "No Committed Record Lost",
        because: msg!(
            "With acks=1, a record can be acknowledged before it's committed. But it's still committed only once \
             every in-sync replica has it, and only those replicas can be elected."
        ),
    },
    SafeVariant {
        change: &[param::wait_for_isr.off()],
        keeps: "LeaderInIsr",
        because: msg!(
            "The rule only decides when the high watermark advances. The controller still puts every leader that \
             it elects into the ISR, and a leader never removes itself."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::truncate_by_epoch,
        behaviour: msg!(
            "When a broker starts following a leader, it truncates its log to its own high watermark and \
             fetches from there. It doesn't ask the leader where their logs diverge."
        ),
    },
    RuleOff {
        rule: param::fencing,
        behaviour: msg!(
            "The controller accepts a change to the ISR without checking the request's epochs or whether its \
             sender is the current leader. A leader serves fetch requests whatever leader epoch they carry."
        ),
    },
    RuleOff {
        rule: param::clean_election,
        behaviour: msg!(
            "If none of the in-sync or otherwise eligible replicas is available, the controller elects any \
             running broker, whose log the others then follow. An operator can also make a broker outside \
             the ISR the leader."
        ),
    },
    RuleOff {
        rule: param::wait_for_isr,
        behaviour: msg!(
            "The leader advances the high watermark to the end of its own log, without waiting for the \
             in-sync followers to fetch the records. It acknowledges records up to that point, even with \
             acks=all."
        ),
    },
    RuleOff {
        rule: param::eligible_leaders,
        behaviour: msg!(
            "The leader advances the high watermark even while the ISR is smaller than min.insync.replicas, \
             though it still refuses new records with acks=all. The controller tracks no eligible replicas \
             outside the ISR: it keeps the last member in the ISR and elects that broker when it returns, \
             even after a crash."
        ),
    },
];
