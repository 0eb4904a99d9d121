//! The variants that the exercise *Is this variant safe?* asks about.

use crate::proof_of_work::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::longest.off()],
        keeps: "No Theft",
        because: msg!(
            "Nodes might stay on different branches, but each node still checks every payment against the branch \
             that contains it. No honest node accepts a forged payment or a coin that the same branch has already \
             spent."
        ),
    },
    SafeVariant {
        change: &[param::work.off()],
        keeps: "No Theft",
        because: msg!(
            "A miner can now make blocks without any work, but honest nodes still check the payments in those \
             blocks. They reject a block that lacks a signature or spends a coin twice."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::longest,
        behaviour: msg!(
            "A node moves only to a block that directly extends its current tip. It never switches to \
             another branch, even if that branch has more work behind it."
        ),
    },
    RuleOff {
        rule: param::work,
        behaviour: msg!(
            "A node accepts a block without checking that its hash is below the target or that the target is \
             correct. It still checks the block's payments and timestamp."
        ),
    },
    RuleOff {
        rule: param::check,
        behaviour: msg!(
            "A node accepts a block without checking that each payment is signed by the coin's owner and \
             spends an unspent coin. It still checks the block's proof of work and timestamp."
        ),
    },
    RuleOff {
        rule: param::timestamps,
        behaviour: msg!(
            "A node accepts a block with any timestamp, however far in the past or future. It still \
             calculates the difficulty from the blocks' timestamps."
        ),
    },
];
