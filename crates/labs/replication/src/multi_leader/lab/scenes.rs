//! One-click scenarios.

use crate::multi_leader::{Topology, param};
use netsplit_kit::conflicts::Conflicts;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, delay, heal, kill, restart, run_command};
use netsplit_sim::{DelayDistribution, DelayRule, Input, MS, Micros, NodeId, Setting};

pub(super) const N1: NodeId = NodeId(0);
pub(super) const N2: NodeId = NodeId(1);
pub(super) const N3: NodeId = NodeId(2);
const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);

/// Clients send only scripted requests, and every message takes 20 ms.
pub(super) const SCRIPTED: [Setting; 3] =
    [param::rate.per_second(0), param::delay_min.ms(20), param::delay_max.ms(20)];

/// Returns a command that makes `client` write at its nearest leader.
fn write(client: NodeId, key: &str, value: &str) -> Input {
    let near = format!("n{}", client.0 - 2);
    run_command(client, "write", &[("to", &near), ("key", key), ("value", value)])
}

/// Concurrent writes: n2 accepts x←2 before it has received x←1.
fn both_write() -> Vec<(Micros, Input)> {
    vec![(30 * MS, write(C1, "x", "1")), (35 * MS, write(C2, "x", "2"))]
}

/// Ordered writes: n2 accepts x←2 after it has received x←1.
pub(super) fn one_after_the_other() -> Vec<(Micros, Input)> {
    vec![(30 * MS, write(C1, "x", "1")), (60 * MS, write(C2, "x", "2"))]
}

/// c1 writes a question and c2 writes the answer. The question is delayed on its way to n3, so the answer
/// arrives there first.
fn answer_first() -> Vec<(Micros, Input)> {
    vec![
        (30 * MS, write(C1, "ann", "lunch?")),
        (60 * MS, delay(N1, N3, 1, 150 * MS)),
        (80 * MS, write(C2, "ben", "yes!")),
    ]
}

/// Clients write on both sides of a partition. The partition starts late enough for Raft to elect a leader in
/// the side-by-side comparison.
fn split() -> Vec<(Micros, Input)> {
    vec![
        (500 * MS, cut(&[&[N1, C1], &[N2, N3, C2]])),
        (510 * MS, write(C1, "x", "1")),
        (515 * MS, write(C2, "x", "2")),
        (640 * MS, heal()),
    ]
}

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "near",
        title: "Writing to the nearest leader",
        about: "n1 acknowledges c1's write without waiting for the distant leaders, which receive it later. \
            That's asynchronous replication. Once the write has reached n2, c2 can read it there.",
        settings: &SCRIPTED,
        seed: 1,
        script: || {
            let far = DelayDistribution::Uniform { min: 60 * MS, max: 60 * MS };
            vec![
                (0, Input::Rule(DelayRule::for_message_kind("Writes", far))),
                (10 * MS, write(C1, "x", "1")),
                (130 * MS, run_command(C2, "read", &[("to", "n2"), ("key", "x")])),
            ]
        },
        until: 300 * MS,
        point: Aim::Reach("copied"),
        opens: 0,
    },
    Scene {
        id: "writes-cross",
        title: "Two writes cross the ocean",
        about: "c1 and c2 change the same price, each at the nearest leader. Both writes are acknowledged, \
            and then they cross on their way to the other data centre. The later timestamp wins, so c1's \
            write is lost.",
        settings: &[param::servers.is(2), SCRIPTED[0], SCRIPTED[1], SCRIPTED[2]],
        seed: 1,
        script: || {
            let far = DelayDistribution::Uniform { min: 60 * MS, max: 60 * MS };
            let price = |client, leader, value| {
                run_command(NodeId(client), "write", &[("to", leader), ("key", "price"), ("value", value)])
            };
            vec![
                (0, Input::Rule(DelayRule::for_message_kind("Writes", far))),
                (5 * MS, price(2, "n1", "8")),
                (25 * MS, price(3, "n2", "9")),
            ]
        },
        until: 160 * MS,
        point: Aim::Reach("write lost"),
        opens: 0,
    },
    Scene {
        id: "latest-wins",
        title: "Last write wins",
        about: "c1 and c2 write x at almost the same time, each at its own leader. Both writes are \
            acknowledged, but every leader keeps only the one with the later timestamp, so c1's write is \
            lost.",
        // At this rate, the first random request comes no earlier than 125 ms.
        settings: &[param::rate.per_second(4), SCRIPTED[1], SCRIPTED[2]],
        seed: 1,
        script: both_write,
        until: 120 * MS,
        point: Aim::Reach("write lost"),
        opens: 0,
    },
    Scene {
        id: "both-kept",
        title: "Siblings: both values kept",
        about: "c1 and c2 write x concurrently, and the leaders keep both values as siblings. c1 then reads \
            both and resolves the conflict by writing x = 3.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::conflicts.is(Conflicts::KeepBoth)],
        seed: 1,
        script: || {
            let mut script = both_write();
            script.push((90 * MS, run_command(C1, "read", &[("to", "n1"), ("key", "x")])));
            script.push((140 * MS, write(C1, "x", "3")));
            script
        },
        until: 350 * MS,
        point: Aim::Reach("conflict"),
        opens: 0,
    },
    Scene {
        id: "lists-merged",
        title: "Merging two shopping lists",
        about: "c1 puts “milk” on a shopping list while c2 puts “eggs” on it at another leader. The leaders \
            merge the two versions, so neither item is lost.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::conflicts.is(Conflicts::Merge)],
        seed: 1,
        script: || vec![(30 * MS, write(C1, "list", "milk")), (35 * MS, write(C2, "list", "eggs"))],
        until: 300 * MS,
        point: Aim::Reach("merged"),
        opens: 0,
    },
    Scene {
        id: "clock-ahead",
        title: "Clock skew: the earlier write wins",
        about: "n1's clock is a second ahead. c1 writes x = 1 at n1, and c2 later writes x = 2 at n2, which \
            hasn't received the first write yet. The clock skew gives the earlier write the later \
            timestamp, so x = 2 is lost.",
        settings: &SCRIPTED,
        seed: 1,
        script: || {
            vec![
                (0, Input::Skew { node: N1, offset: 1_000_000, drift: 0 }),
                (30 * MS, write(C1, "x", "1")),
                (55 * MS, delay(N1, N2, 1, 100 * MS)),
                (80 * MS, write(C2, "x", "2")),
            ]
        },
        until: 400 * MS,
        point: Aim::Reach("write lost"),
        opens: 25 * MS,
    },
    Scene {
        id: "answer-first",
        title: "Causal order",
        about: "c1 posts “lunch?” at n1. Once that has reached n2, c2 answers “yes!” there. The answer \
            reaches n3 before the question, so n3 holds it back until the question arrives.",
        settings: &SCRIPTED,
        seed: 1,
        script: answer_first,
        until: 400 * MS,
        point: Aim::Reach("held back"),
        opens: 25 * MS,
    },
    Scene {
        id: "ring-breaks",
        title: "A gap in the ring",
        about: "In a ring, each leader forwards writes only to the next one. While n2 is down, c1's write \
            can't reach n3 either. When n2 restarts, it fetches the write from n1 and forwards it.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            param::links.is(Topology::Ring),
            param::catch_up.ms(100),
        ],
        seed: 1,
        script: || vec![(5 * MS, kill(N2)), (10 * MS, write(C1, "x", "1")), (120 * MS, restart(N2))],
        until: 500 * MS,
        point: Aim::Reach("copied"),
        opens: 90 * MS,
    },
    Scene {
        id: "both-sides-write",
        title: "Writing during a partition",
        about: "A network partition separates n1 from n2, and each accepts a write to x. They only detect \
            the conflict when the partition has healed and they exchange their writes.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            param::conflicts.is(Conflicts::KeepBoth),
            param::catch_up.ms(150),
        ],
        seed: 1,
        script: split,
        until: 1_200 * MS,
        point: Aim::Reach("conflict"),
        opens: 590 * MS,
    },
    Scene {
        id: "fire",
        title: "A data centre burns down",
        about: "n1 loses its links to the other data centres, but it still acknowledges c1's write. Then it \
            burns down with the only copy. When c1 reads x at n2, the acknowledged write is gone.",
        settings: &SCRIPTED,
        seed: 1,
        script: || {
            vec![
                (10 * MS, cut(&[&[N1], &[N2, N3]])),
                (15 * MS, write(C1, "x", "1")),
                (65 * MS, run_command(N1, "destroy", &[])),
                (75 * MS, run_command(C1, "read", &[("to", "n2"), ("key", "x")])),
            ]
        },
        until: 200 * MS,
        point: Aim::Reach("acknowledged write missing"),
        opens: 0,
    },
    Scene {
        id: "by-arrival-bug",
        title: "Bug: the last write to arrive wins",
        about: "Here, leaders ignore timestamps. n1 and n2 receive the writes x = 1 and x = 2 in opposite \
            orders, and each keeps the one that arrives last. n1 ends up with x = 2, n2 with x = 1.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::by_stamp.off()],
        seed: 1,
        script: both_write,
        until: 300 * MS,
        point: Aim::Violate("Convergence"),
        opens: 0,
    },
    Scene {
        id: "answer-first-bug",
        title: "Bug: answer before question",
        about: "c2 answers c1's question, but the answer reaches n3 first. Causal order is off, so for a \
            while, n3 has the answer without the question.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::causal.off()],
        seed: 1,
        script: answer_first,
        until: 400 * MS,
        point: Aim::Violate("Cause Before Effect"),
        opens: 25 * MS,
    },
];
