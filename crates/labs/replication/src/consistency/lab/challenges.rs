//! Challenges and side-by-side comparisons.

use super::scenes::{C1, C3, EVEN, N1, N3, read, write};
use crate::consistency::{Promise, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::delay;
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "hold-it-back",
        title: "Out of order",
        caption: "c1 writes x = 1, then x = 2. Make the second write reach a server first, so that the \
            server has to hold it back.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::promise.is(Promise::Sequential)],
        seed: 1,
        script: || vec![(10 * MS, write(C1, "x", "1")), (12 * MS, write(C1, "x", "2"))],
        aim: Aim::Reach("held back"),
        par: 1,
        // Delays the first write on its way to n3.
        solution: || vec![(35 * MS, delay(N1, N3, 1, 100 * MS))],
    },
    Challenge {
        id: "something-old",
        title: "A stale read",
        caption: "c1 writes x = 1. Once this write is acknowledged, c3 reads x. Here, each server answers \
            reads from its own copy without waiting. Break linearizability: make c3's read stale.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::promise.is(Promise::Linearizable),
            param::reads_in_turn.off(),
        ],
        seed: 1,
        // The first read takes as long as the write.
        script: || vec![(10 * MS, write(C1, "x", "1")), (12 * MS, read(C3, "y")), (13 * MS, read(C3, "x"))],
        aim: Aim::Violate("Linearizability"),
        par: 1,
        solution: || vec![(35 * MS, delay(N1, N3, 1, 100 * MS))],
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "old-or-late",
        title: "A stale read or a slow one",
        about: "c1's write has been acknowledged, but reaches n3 late. On the left (sequential), c3 reads at \
            n3 and immediately gets a stale value. On the right (linearizable), the read takes longer, but \
            returns the new value.",
        scene: "old-answer",
        with: None,
        right: &[param::promise.is(Promise::Linearizable)],
    },
    Comparison {
        id: "with-or-without-cause",
        title: "Without and with causal order",
        about: "c2 answers c1's question, but the question reaches n3 late. On the left (eventual), c3 reads \
            the answer at n3 and finds no question. On the right (causal), n3 holds the answer back until it \
            has the question.",
        scene: "any-order",
        with: None,
        right: &[param::promise.is(Promise::Causal)],
    },
    Comparison {
        id: "split-wait-or-go-on",
        title: "A write during a partition",
        about: "c3 writes at n3, which is cut off from the other servers. On the left (sequential), the \
            write waits for the partition to heal. On the right (causal), n3 accepts it immediately.",
        scene: "split-ordered",
        with: None,
        right: &[param::promise.is(Promise::Causal)],
    },
    Comparison {
        id: "without-and-with-token",
        title: "Without and with a causal token",
        about: "c1 writes at n1, then reads at n3, which lags behind. On the left, c1 misses its own write. \
            On the right, its request carries a causal token, so n3 catches up before it replies.",
        scene: "other-server",
        with: None,
        right: &[param::tokens.on()],
    },
];
