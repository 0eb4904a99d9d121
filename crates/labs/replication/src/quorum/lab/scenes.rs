//! The scenarios. The replicas of x are n1, n2 and n3, so n4 and n5 are the stand-ins.

use crate::quorum::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, delay, heal, kill, restart, run_command};
use netsplit_sim::{DelayDistribution, DelayRule, Input, MS, Micros, NodeId, Setting};

pub(super) const N1: NodeId = NodeId(0);
pub(super) const N2: NodeId = NodeId(1);
pub(super) const N3: NodeId = NodeId(2);
pub(super) const N4: NodeId = NodeId(3);
pub(super) const N5: NodeId = NodeId(4);
/// The IDs of the first two clients in a cluster of five nodes.
pub(super) const C1: NodeId = NodeId(5);
pub(super) const C2: NodeId = NodeId(6);

/// Clients send only scripted requests.
const QUIET: Setting = param::rate.per_second(0);
/// A coordinator timeout that is longer than any delay in these scenarios.
const PATIENT: Setting = param::patience.ms(1_000);
/// Turns anti-entropy off, so that another mechanism has the chance to repair the replica.
const NO_COMPARING: Setting = param::anti_entropy.off();

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "stale-read",
        title: "R = 1, W = 1: a stale read",
        about: "W is 1, so x = 2 is acknowledged as soon as n1 has stored it. n1's message to n3 is slow. c2 \
            reads from n3 and gets x = 1: a stale read. c2's next read finds x = 2.",
        settings: &[param::r.is(1), param::w.is(1), param::read_repair.off(), PATIENT, QUIET],
        seed: 1,
        script: slow_write,
        until: 1_400 * MS,
        point: Aim::Reach("stale read"),
        opens: 480 * MS,
    },
    Scene {
        id: "overlap",
        title: "R = 2, W = 2: quorums overlap",
        about: "n1's message to n3 is slow. But a write needs two acknowledgements, and a read needs two \
            replies. R + W > N, so at least one replica is in both quorums: c2 reads x = 2, even through \
            n3.",
        settings: &[param::read_repair.off(), PATIENT, QUIET],
        seed: 1,
        script: slow_write,
        until: 1_400 * MS,
        point: Aim::Reach("client answered"),
        opens: 540 * MS,
    },
    Scene {
        id: "sloppy-stale",
        title: "Sloppy quorum: available but stale",
        about: "A network partition separates c1 from n1 and n2, two of the three replicas of x. n4 and n5 \
            stand in for them, so c1 can still write x = 2. On the other side, c2 reads the stale value x = \
            1, although R + W > N. Once the partition has healed, n4 and n5 hand over their hints.",
        settings: &[param::sloppy.on(), QUIET],
        seed: 2,
        script: sloppy,
        until: 3_000 * MS,
        point: Aim::Reach("stale read"),
        opens: 1_100 * MS,
    },
    Scene {
        id: "strict-unavailable",
        title: "Strict quorum: the write fails",
        about: "During a network partition, c1 reaches only n3, one of x's three replicas. In a strict \
            quorum, stand-ins don't count, so c1's write fails. c2 reaches the other two and can still read \
            and write x.",
        settings: &[QUIET],
        seed: 2,
        script: sloppy,
        until: 3_000 * MS,
        point: Aim::Reach("no quorum"),
        opens: 390 * MS,
    },
    Scene {
        id: "hinted-handoff",
        title: "Hinted handoff",
        about: "n3 is down when c1 writes x = 2, so n4 keeps the write as a hint for n3. When n3 is back, n4 \
            hands the write over.",
        settings: &[NO_COMPARING, QUIET],
        seed: 1,
        script: handoff,
        until: 2_000 * MS,
        point: Aim::Reach("hint handed over"),
        opens: 640 * MS,
    },
    Scene {
        id: "read-repair",
        title: "Read repair",
        about: "n3 has missed x = 2, and n1 crashed before it could ask another node to keep a hint. When c2 \
            reads x, the replies show n2 that n3 has an old version, so n2 sends it the new one.",
        settings: &[NO_COMPARING, param::patience.ms(300), QUIET],
        seed: 1,
        script: missed_and_read,
        until: 2_000 * MS,
        point: Aim::Reach("read repair"),
        opens: 690 * MS,
    },
    Scene {
        id: "anti-entropy",
        title: "Anti-entropy with Merkle trees",
        about: "n3 has missed x = 2, and no client reads x. The replicas compare the roots of their Merkle \
            trees. The roots differ, so the replicas follow the differing branches down to the leaf with x \
            and exchange only the data stored there.",
        settings: &[param::patience.ms(300), QUIET],
        seed: 1,
        script: missed,
        until: 4_000 * MS,
        point: Aim::Reach("mended by anti-entropy"),
        opens: 850 * MS,
    },
    Scene {
        id: "partial-write",
        title: "Partial write: new, then old",
        about: "So far, only n1 has stored x = 2. c2 reads it there. c2's next read reaches only n3 and n2 \
            and returns x = 1: its reads aren't monotonic. R + W > N only guarantees that reads see \
            acknowledged writes, and x = 2 isn't acknowledged yet. So overlapping quorums alone don't make a \
            store linearizable.",
        settings: &[param::read_repair.off(), NO_COMPARING, PATIENT, param::client_timeout.ms(2_000), QUIET],
        seed: 1,
        script: partial,
        until: 2_000 * MS,
        point: Aim::Reach("client answered"),
        opens: 690 * MS,
    },
    Scene {
        id: "siblings",
        title: "Concurrent writes: siblings",
        about: "c1 puts milk into a shopping cart while c2 puts eggs in. The writes are concurrent: neither \
            client has seen the other's write. So the store keeps both versions as siblings. c1 reads them, \
            merges them and writes the result back.",
        settings: &[QUIET],
        seed: 1,
        script: carts,
        until: 1_500 * MS,
        point: Aim::Reach("siblings"),
        opens: 210 * MS,
    },
    Scene {
        id: "last-write-wins",
        title: "Last write wins: an item is lost",
        about: "c1 puts milk into a shopping cart while c2 puts eggs in. The store keeps only the version \
            with the later timestamp. Both clients are told that their item is stored, but one of the items \
            is gone: a lost write.",
        settings: &[param::siblings.off(), QUIET],
        seed: 1,
        script: carts,
        until: 1_500 * MS,
        point: Aim::Violate("No Lost Write"),
        opens: 140 * MS,
    },
    Scene {
        id: "slow-clock",
        title: "A slow clock loses a write",
        about: "The last write wins, and n2's clock is a second slow. c2 reads x = 1, then writes x = 2 \
            through n2. By its timestamp, x = 2 is the older version, so the replicas discard it, although \
            c2 is told that it's stored.",
        settings: &[param::siblings.off(), QUIET],
        seed: 1,
        script: slow_clock,
        until: 1_500 * MS,
        point: Aim::Violate("No Lost Write"),
        opens: 530 * MS,
    },
    Scene {
        id: "figure-3",
        title: "Dynamo's Figure 3",
        about: "D2 replaces D1. Then c1 writes D3 while c2 writes D4, each based on D2. Their version \
            vectors, which Dynamo calls vector clocks, show that neither descends from the other: D3 and D4 \
            are siblings. c1 reads both and merges them.",
        settings: &[QUIET],
        seed: 1,
        script: figure_3,
        until: 1_800 * MS,
        point: Aim::Reach("siblings"),
        opens: 720 * MS,
    },
    Scene {
        id: "own-writes",
        title: "R = 1, yet c1 reads its own write",
        about: "c1 has just written x = 2, but n3 doesn't have it yet. c1 reads x through n3 and asks for a \
            result that includes its own write, so n3 waits for a replica that has it. This session \
            guarantee is called read your writes.",
        settings: &[
            param::r.is(1),
            param::w.is(1),
            param::session.on(),
            param::read_repair.off(),
            PATIENT,
            QUIET,
        ],
        seed: 1,
        script: own_writes,
        until: 1_400 * MS,
        point: Aim::Reach("client answered"),
        opens: 520 * MS,
    },
    Scene {
        id: "own-writes-bug",
        title: "c1 misses its own write",
        about: "c1 has just written x = 2, but n3 doesn't have it yet. c1 reads x through n3, which doesn't \
            wait: with R = 1, its own version is enough. So c1 gets x = 1.",
        settings: &[
            param::r.is(1),
            param::w.is(1),
            param::session.on(),
            param::own_writes.off(),
            param::read_repair.off(),
            PATIENT,
            QUIET,
        ],
        seed: 1,
        script: own_writes,
        until: 1_400 * MS,
        point: Aim::Violate("Read Your Writes"),
        opens: 520 * MS,
    },
    Scene {
        id: "tombstone",
        title: "A delete leaves a tombstone",
        about: "n3 is down when c1 deletes x. The other replicas replace x = 1 with a tombstone (†). n3 \
            comes back with x = 1, but the tombstone is the newer version: c2's read finds no value, and n3 \
            gets the tombstone too.",
        settings: &[QUIET],
        seed: 1,
        script: missed_delete,
        until: 1_600 * MS,
        point: Aim::Reach("delete requested"),
        opens: 380 * MS,
    },
    Scene {
        id: "resurrection",
        title: "A deleted value comes back",
        about: "n3 misses the delete of x and stays down for longer than the grace period, so the other \
            nodes purge their tombstones. When n3 returns, its x = 1 looks like a write that they have \
            missed. c2 reads it, and read repair copies it back to them.",
        settings: &[param::keep_tombstones.off(), param::grace.ms(300), param::handoff_every.ms(200), QUIET],
        seed: 1,
        script: missed_delete,
        until: 1_600 * MS,
        point: Aim::Violate("No Resurrection"),
        opens: 780 * MS,
    },
    Scene {
        id: "read-overtakes",
        title: "A read overtakes a write",
        about: "With W = 1, x = 2 is acknowledged while one copy is still on its way to n3. With R = 1, n3 \
            answers c2 on its own, so c2 gets the stale x = 1.",
        settings: &[
            param::r.is(1),
            param::w.is(1),
            param::read_repair.off(),
            QUIET,
            param::delay_min.ms(20),
            param::delay_max.ms(20),
        ],
        seed: 1,
        script: || {
            vec![
                (10 * MS, write(C1, "n1", "x", "1")),
                (150 * MS, write(C1, "n1", "x", "2")),
                (211 * MS, delay(N1, N3, 4, 55 * MS)),
                (235 * MS, read(C2, "n3")),
            ]
        },
        until: 320 * MS,
        point: Aim::Reach("stale read"),
        opens: 190 * MS,
    },
];

pub(super) fn write(client: NodeId, node: &str, key: &str, value: &str) -> Input {
    run_command(client, "write", &[("to", node), ("key", key), ("value", value)])
}

pub(super) fn read(client: NodeId, node: &str) -> Input {
    run_command(client, "read", &[("to", node), ("key", "x")])
}

pub(super) fn delete(client: NodeId, node: &str) -> Input {
    run_command(client, "delete", &[("to", node), ("key", "x")])
}

/// Sets the delay of one kind of message between these nodes.
fn slow(from: &[NodeId], to: &[NodeId], kind: &str, delay: Micros) -> Input {
    Input::Rule(DelayRule {
        from: from.iter().copied().collect(),
        to: to.iter().copied().collect(),
        kind: Some(kind.to_owned()),
        delay: DelayDistribution::Uniform { min: delay, max: delay },
    })
}

fn slow_write() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, write(C1, "n1", "x", "1")),
        (400 * MS, slow(&[N1], &[N3], "Write", 500 * MS)),
        (450 * MS, write(C1, "n1", "x", "2")),
        (700 * MS, read(C2, "n3")),
        (1_250 * MS, read(C2, "n3")),
    ]
}

fn sloppy() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, write(C1, "n1", "x", "1")),
        (400 * MS, cut(&[&[N1, N2, C2], &[N3, N4, N5, C1]])),
        (450 * MS, write(C1, "n5", "x", "2")),
        (1_200 * MS, read(C2, "n1")),
        (1_600 * MS, heal()),
        (2_700 * MS, read(C2, "n1")),
    ]
}

fn handoff() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, write(C1, "n1", "x", "1")),
        (400 * MS, kill(N3)),
        (450 * MS, write(C1, "n1", "x", "2")),
        (1_000 * MS, restart(N3)),
    ]
}

/// A script in which n3 misses x = 2, and the coordinator, n1, crashes before it can notice.
fn x_is_missed(from: Micros) -> Vec<(Micros, Input)> {
    vec![
        (from, cut(&[&[N1], &[N3]])),
        (from + 20 * MS, write(C1, "n1", "x", "2")),
        (from + 200 * MS, kill(N1)),
        (from + 250 * MS, heal()),
        (from + 300 * MS, restart(N1)),
    ]
}

fn missed_and_read() -> Vec<(Micros, Input)> {
    let first = vec![(100 * MS, write(C1, "n1", "x", "1"))];
    let read = vec![(1_000 * MS, read(C2, "n2"))];
    [first, x_is_missed(400 * MS), read].concat()
}

/// Writes five keys in n1's range; then n3 misses a write to one of them.
fn missed() -> Vec<(Micros, Input)> {
    let keys = ["d", "i", "n", "s", "x"].into_iter().zip(0..);
    let first = keys.map(|(key, nth)| ((50 + 100 * nth) * MS, write(C1, "n1", key, "1")));
    [first.collect(), x_is_missed(700 * MS)].concat()
}

fn partial() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, write(C1, "n1", "x", "1")),
        (400 * MS, slow(&[N1], &[N2, N3], "Write", 800 * MS)),
        (400 * MS, slow(&[N1], &[N3], "Response", 800 * MS)),
        (450 * MS, write(C1, "n1", "x", "2")),
        (700 * MS, read(C2, "n1")),
        (850 * MS, read(C2, "n3")),
    ]
}

fn missed_delete() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, write(C1, "n1", "x", "1")),
        (400 * MS, kill(N3)),
        (450 * MS, delete(C1, "n1")),
        (1_050 * MS, restart(N3)),
        (1_060 * MS, read(C2, "n3")),
    ]
}

fn carts() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, write(C1, "n1", "x", "milk")),
        (100 * MS, write(C2, "n3", "x", "eggs")),
        (500 * MS, read(C1, "n2")),
        (1_000 * MS, read(C2, "n3")),
    ]
}

fn slow_clock() -> Vec<(Micros, Input)> {
    vec![
        (0, Input::Skew { node: N2, offset: -1_000_000, drift: 0 }),
        (100 * MS, write(C1, "n1", "x", "1")),
        (500 * MS, write(C2, "n2", "x", "2")),
        (900 * MS, read(C2, "n3")),
    ]
}

fn figure_3() -> Vec<(Micros, Input)> {
    vec![
        (50 * MS, write(C1, "n1", "x", "D1")),
        (300 * MS, write(C1, "n1", "x", "D2")),
        (600 * MS, write(C1, "n2", "x", "D3")),
        (600 * MS, write(C2, "n3", "x", "D4")),
        (1_000 * MS, read(C1, "n1")),
        (1_500 * MS, read(C2, "n2")),
    ]
}

fn own_writes() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, write(C1, "n1", "x", "1")),
        (400 * MS, slow(&[N1], &[N3], "Write", 500 * MS)),
        (450 * MS, write(C1, "n1", "x", "2")),
        (700 * MS, read(C1, "n3")),
    ]
}
