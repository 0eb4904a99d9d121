//! Challenges and side-by-side comparisons.

use super::scenes::{BY_HAND, DATABASE, LEASES, MAX_15, MIN_15, W1, W2, read, write};
use crate::caches::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::kill;
use netsplit_sim::{Input, MS};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "forgotten-delete",
        title: "The forgotten delete",
        caption: "The cache holds a price of €10, and W2 has just begun to write €12. All the rules are \
            switched on. In one action, make the old price stay in the cache.",
        settings: &[BY_HAND, MIN_15, MAX_15],
        seed: 1,
        script: || vec![(2 * MS, read(W1)), (95 * MS, write(W2, 12))],
        aim: Aim::Reach("cache stays stale"),
        par: 1,
        solution: || vec![(100 * MS, kill(W2))],
    },
    Challenge {
        id: "outlive-the-lease",
        title: "Outlive the lease",
        caption: "W1 holds a long read lease, and all the rules are switched on. But leases rely on clocks. \
            Make W1 serve a stale price.",
        settings: &[LEASES, BY_HAND, MIN_15, MAX_15, param::term.ms(1_500)],
        seed: 1,
        script: || vec![(2 * MS, read(W1)), (40 * MS, read(W1))],
        aim: Aim::Violate("No Stale Read"),
        par: 3,
        solution: || {
            let jump = Input::Skew { node: DATABASE, offset: 2_000_000, drift: 0 };
            vec![(45 * MS, jump), (50 * MS, write(W2, 12)), (90 * MS, read(W1))]
        },
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "with-or-without-tokens",
        title: "Is deleting the key enough?",
        about: "On both sides, W1's request to cache the price arrives after W2 has deleted the key. On the \
            left, the old price returns to the cache. On the right, the request fails because W1's lease \
            token is invalid.",
        scene: "stale-set-bug",
        with: None,
        right: &[param::tokens.on()],
    },
    Comparison {
        id: "herd-or-one",
        title: "Three queries or one",
        about: "Three web servers get a cache miss at the same time. On the left, they all query the \
            database. On the right, only one server queries the database, while the others wait and then get \
            a cache hit.",
        scene: "herd-bug",
        with: None,
        right: &[param::ration.on()],
    },
    Comparison {
        id: "callback-or-lease",
        title: "Callback or lease",
        about: "W1 is cut off during a write. On the left, W1 relies on a callback that never arrives, and \
            serves a stale price. On the right, W1's lease expires, so W1 can't answer until the partition \
            heals.",
        scene: "lost-callback",
        with: None,
        right: &[LEASES],
    },
];
