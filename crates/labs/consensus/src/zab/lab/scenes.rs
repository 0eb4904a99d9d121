//! One-click scenarios.

use crate::zab::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, heal, kill, restart, run_command};
use netsplit_sim::{DelayDistribution, DelayRule, Input, MS, Micros, NodeId, NodeSet, Setting};

pub(super) const N1: NodeId = NodeId(0);
pub(super) const N2: NodeId = NodeId(1);
pub(super) const N3: NodeId = NodeId(2);
/// The first client's id in a cluster of three servers.
pub(super) const C1: NodeId = NodeId(3);
pub(super) const C2: NodeId = NodeId(4);

/// Three servers. The first leader is n3, because all histories are equal and it has the highest id.
pub(super) const THREE: Setting = param::servers.is(3);

/// Every message takes 20 ms.
pub(super) const EVEN: [Setting; 2] = [param::delay_min.ms(20), param::delay_max.ms(20)];

/// Timeouts long enough that delayed messages don't trigger an election.
const PATIENT: [Setting; 2] = [param::timeout_min.ms(500), param::timeout_max.ms(900)];

/// Clients send requests only on command.
pub(super) const QUIET: Setting = param::rate.per_second(0);

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "new-epoch",
        title: "A new epoch",
        about: "n2 led epoch 1 until it crashed. n3 has taken over through discovery and synchronization, and \
            now broadcasts. Its zxids start again at ⟨2, 1⟩, so they come after all of n2's.",
        settings: &[QUIET, THREE, EVEN[0], EVEN[1]],
        seed: 1,
        script: new_epoch,
        until: 1_850 * MS,
        point: Aim::Reach("committed"),
        opens: 1_425 * MS,
    },
    Scene {
        id: "leader-dies",
        title: "The leader crashes",
        about: "n3 is the leader until it crashes. Watch the others elect the server with the newest history \
            and begin a new epoch. When n3 restarts, it becomes a follower.",
        settings: &[QUIET, THREE],
        seed: 1,
        script: leader_dies,
        until: 2_200 * MS,
        point: Aim::Reach("looks for a leader"),
        opens: 540 * MS,
    },
    Scene {
        id: "past",
        title: "A stale read from a follower",
        about: "Messages from n3, the leader, reach n1 late. c1's write of x = 2 has been acknowledged, but \
            c2 still reads x = 1 from n1. ZooKeeper allows that: writes are linearizable, but plain reads \
            aren't.",
        settings: &[QUIET, THREE, EVEN[0], EVEN[1], PATIENT[0], PATIENT[1]],
        seed: 1,
        script: || past(C2),
        until: 1_000 * MS,
        point: Aim::Reach("read the past"),
        opens: 505 * MS,
    },
    Scene {
        id: "sync",
        title: "Sync, then read",
        about: "n1 has fallen behind, but it syncs with the leader before it answers c2. The read takes \
            longer, but returns the latest value, x = 2.",
        settings: &[QUIET, THREE, EVEN[0], EVEN[1], PATIENT[0], PATIENT[1], param::sync.on()],
        seed: 1,
        script: || past(C2),
        until: 1_000 * MS,
        point: Aim::Reach("in sync"),
        opens: 615 * MS,
    },
    Scene {
        id: "given-up",
        title: "An uncommitted write is discarded",
        about: "A network partition cuts n3, the leader, off from the majority. n3 still accepts the write x \
            = 2, but can't commit it. When the partition heals, n3 discards this write and follows n2, the \
            new leader.",
        settings: &[QUIET, THREE],
        seed: 1,
        script: given_up,
        until: 2_000 * MS,
        point: Aim::Reach("given up"),
        opens: 1290 * MS,
    },
    Scene {
        id: "own-write-bug",
        title: "A client misses its own write",
        about: "Here, servers ignore the last zxid in a client's session. c1 writes x = 2 at n3, then moves to \
            n1, which has fallen behind, and reads x = 1. That violates FIFO client order.",
        settings: &[QUIET, THREE, EVEN[0], EVEN[1], PATIENT[0], PATIENT[1], param::session_zxid.off()],
        seed: 1,
        script: || past(C1),
        until: 1_000 * MS,
        point: Aim::Violate("FIFO Client Order"),
        opens: 505 * MS,
    },
    Scene {
        id: "stale-sync-bug",
        title: "A sync with a deposed leader",
        about: "Here, a leader answers a sync without checking that it still leads. n3 is cut off and hasn't \
            noticed that n2 has taken over and committed x = 2. So c2 reads x = 1, despite its sync.",
        settings: &[
            QUIET,
            THREE,
            EVEN[0],
            EVEN[1],
            param::timeout_max.ms(900),
            param::sync.on(),
            param::confirm_sync.off(),
        ],
        seed: 3,
        script: stale_sync,
        until: 2_200 * MS,
        point: Aim::Violate("Linearizability"),
        opens: 1_175 * MS,
    },
];

pub(super) fn write(client: NodeId, server: &str, value: &str) -> Input {
    run_command(client, "write", &[("to", server), ("key", "x"), ("value", value)])
}

fn read(client: NodeId, server: &str) -> Input {
    run_command(client, "read", &[("to", server), ("key", "x")])
}

/// n3 starts late, so that n2 leads first and the new leader is the one at the top of the picture.
fn new_epoch() -> Vec<(Micros, Input)> {
    vec![
        (0, kill(N3)),
        (600 * MS, restart(N3)),
        (800 * MS, write(C2, "n2", "1")),
        (900 * MS, write(C1, "n1", "2")),
        (1_100 * MS, kill(N2)),
        (1_410 * MS, write(C1, "n1", "3")),
        (1_540 * MS, write(C1, "n1", "4")),
        (1_670 * MS, restart(N2)),
    ]
}

fn leader_dies() -> Vec<(Micros, Input)> {
    vec![
        (350 * MS, write(C1, "n1", "1")),
        (550 * MS, kill(N3)),
        (1_150 * MS, write(C2, "n1", "2")),
        (1_500 * MS, restart(N3)),
    ]
}

/// A script that delays the leader's messages to n1, then has `reader` read from n1.
fn past(reader: NodeId) -> Vec<(Micros, Input)> {
    let only = |node: NodeId| [node].into_iter().collect::<NodeSet>();
    let slow = DelayDistribution::Uniform { min: 150 * MS, max: 150 * MS };
    let rule = DelayRule { from: only(N3), to: only(N1), kind: None, delay: slow };
    vec![
        (300 * MS, write(C1, "n3", "1")),
        (450 * MS, Input::Rule(rule)),
        (500 * MS, write(C1, "n3", "2")),
        (581 * MS, read(reader, "n1")),
    ]
}

fn given_up() -> Vec<(Micros, Input)> {
    vec![
        (350 * MS, write(C1, "n3", "1")),
        (500 * MS, cut(&[&[N3, C1], &[N1, N2, C2]])),
        (505 * MS, write(C1, "n3", "2")),
        (560 * MS, kill(C1)),
        (1_000 * MS, write(C2, "n2", "3")),
        (1_300 * MS, heal()),
    ]
}

fn stale_sync() -> Vec<(Micros, Input)> {
    vec![
        (300 * MS, write(C1, "n3", "1")),
        (500 * MS, cut(&[&[N3, C2], &[N1, N2, C1]])),
        (1_150 * MS, write(C1, "n2", "2")),
        (1_231 * MS, read(C2, "n3")),
        (1_500 * MS, heal()),
    ]
}
