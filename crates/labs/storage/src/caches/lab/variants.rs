//! The variants that the exercise *Is this variant safe?* asks about.

use crate::caches::{Scheme, param};
use netsplit_kit::lab::{RuleOff, SafeVariant, Variants};
use netsplit_text::msg;

pub static VARIANTS: Variants =
    Variants { safe: SAFE, rules_off: RULES_OFF, counterexamples: include_str!("counterexamples.txt") };

const SAFE: &[SafeVariant] = &[
    SafeVariant {
        change: &[param::ration.off()],
        keeps: "No Stale Read",
        because: msg!(
            "Several web servers might now query the database at the same time. A delete still invalidates their \
             tokens, so none of them can put an old value in the cache afterwards."
        ),
    },
    SafeVariant {
        change: &[param::scheme.is(Scheme::Leases), param::term.ms(200)],
        keeps: "No Stale Read",
        because: msg!(
            "A shorter lease only has to be renewed more often. The database still delays a write until every \
             lease has been given up or has expired."
        ),
    },
];

const RULES_OFF: &[RuleOff] = &[
    RuleOff {
        rule: param::tokens,
        behaviour: msg!(
            "With look-aside caching, the cache gives out no token on a miss. It stores any value that a web \
             server sets, even if the key has been deleted since that web server's miss."
        ),
    },
    RuleOff {
        rule: param::ration,
        behaviour: msg!(
            "With look-aside caching, the cache never tells a web server to wait while another web server \
             fetches the value. Each web server that gets a miss receives its own token and queries the \
             database."
        ),
    },
    RuleOff {
        rule: param::wait_out,
        behaviour: msg!(
            "With leases, the database sends each leaseholder one invalidation and commits the write \
             immediately. It doesn't wait for their replies or for their leases to expire."
        ),
    },
];
