//! The variants that the exercise *Is this variant safe?* asks about.

use crate::dfs::param;
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::all.off()],
        keeps: "No Line Is Read Twice",
        because: msg!(
            "A replica might now lack an acknowledged line. Whatever the replica contains, the reader still drops \
             every line whose identifier it has already seen."
        ),
    },
    SafeVariant {
        change: &[param::filter.off()],
        keeps: "No Acknowledged Append Is Lost",
        because: msg!(
            "A reader that keeps duplicates returns more lines, never fewer. An acknowledged line is still on \
             every up-to-date replica."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::all,
        behaviour: msg!(
            "In GFS mode, the primary acknowledges an append as soon as it has written the line to its own \
             replica. It sends the append to the secondaries, but doesn't wait for their replies."
        ),
    },
    RuleOff {
        rule: param::versions,
        behaviour: msg!(
            "In GFS mode, the master accepts a returning chunkserver's replica as up to date, whatever its \
             version number. A chunkserver answers reads without checking its replica's version, and never \
             discards a replica on the master's orders."
        ),
    },
    RuleOff {
        rule: param::repair,
        behaviour: msg!(
            "In GFS mode, the master removes a dead chunkserver from a chunk's replicas and carries on with \
             the remaining ones. It doesn't have the chunk copied to another server."
        ),
    },
    RuleOff {
        rule: param::filter,
        behaviour: msg!(
            "In GFS mode, a reader skips padding but returns every line that it finds in a replica, without \
             comparing the lines' identifiers. Clients still retry an append that fails or times out."
        ),
    },
];
