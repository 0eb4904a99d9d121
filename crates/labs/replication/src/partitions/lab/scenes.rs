//! One-click scenarios. Five of them run the same partition, one for each strategy.

use crate::partitions::{Strategy, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, heal, kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const N1: NodeId = NodeId(0);
pub(super) const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
pub(super) const C1: NodeId = NodeId(3);
pub(super) const C2: NodeId = NodeId(4);

/// Clients send only scripted requests, and every message takes 20 ms.
pub(super) const SCRIPTED: [Setting; 3] =
    [param::rate.per_second(0), param::delay_min.ms(20), param::delay_max.ms(20)];

/// A timeout just long enough for both phases of a request, which together take 80 ms.
const QUICK_TIMEOUT: Setting = param::patience.ms(90);

/// Separates n1 and its client from the other nodes.
pub(super) fn isolate_n1() -> Input {
    cut(&[&[N1, C1], &[N2, N3, C2]])
}

/// Returns a command that makes `client` write `value` to x at its own server.
pub(super) fn write(client: NodeId, value: &str) -> Input {
    let to = format!("n{}", client.0 - 2);
    run_command(client, "write", &[("to", &to), ("key", "x"), ("value", value)])
}

/// n1 and c1 are cut off until `healed`, and both clients write in the meantime.
fn split(healed: Micros) -> Vec<(Micros, Input)> {
    vec![(10 * MS, isolate_n1()), (15 * MS, write(C1, "1")), (20 * MS, write(C2, "2")), (healed, heal())]
}

/// The run in the theorem's proof: n1 is cut off and misses a write, and then c1 reads there.
fn missed_write() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, write(C1, "1")),
        (140 * MS, isolate_n1()),
        (145 * MS, write(C2, "2")),
        (195 * MS, run_command(C1, "read", &[("to", "n1"), ("key", "x")])),
    ]
}

/// The fields shared by the five scenes that demonstrate the strategies.
const SPLIT: Scene = Scene {
    id: "",
    title: "",
    about: "",
    settings: &[],
    seed: 1,
    script: || split(270 * MS),
    until: 900 * MS,
    point: Aim::Reach("refused"),
    opens: 140 * MS,
};

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "read-refused",
        title: "CP: no answer",
        about: "A network partition cuts off n1, which misses c2's write x = 2. n1 can't reach a majority, so \
            it refuses c1's read. The store stays consistent but gives up availability.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], QUICK_TIMEOUT],
        script: missed_write,
        until: 480 * MS,
        opens: 250 * MS,
        ..SPLIT
    },
    Scene {
        id: "read-stale",
        title: "AP: a stale answer",
        about: "A network partition cuts off n1, which misses c2's write x = 2. n1 still answers c1's read, \
            but with the stale value 1. The store stays available but gives up consistency.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            QUICK_TIMEOUT,
            param::strategy.is(Strategy::LatestWins),
        ],
        script: missed_write,
        until: 400 * MS,
        point: Aim::Violate("Linearizability"),
        ..SPLIT
    },
    Scene {
        id: "split-majority",
        title: "CP: ask a majority",
        about: "A network partition cuts off n1 and its client, c1. n2 can still reach a majority, so c2's \
            write succeeds. n1 can't, so it refuses c1's write. The store stays consistent, but it isn't \
            available to c1.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::strategy.is(Strategy::AskMajority)],
        ..SPLIT
    },
    Scene {
        id: "split-all",
        title: "CP: wait for all",
        about: "Here, a request needs a reply from every server, so both clients' writes are refused during \
            the network partition. The store stays consistent, but it isn't available on either side.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::strategy.is(Strategy::WaitForAll)],
        ..SPLIT
    },
    Scene {
        id: "split-latest",
        title: "AP: last write wins",
        about: "Both sides of a network partition accept a write, so the store stays available. When the \
            partition heals, the write with the later timestamp wins, and c1's write is lost even though it \
            was acknowledged.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            param::strategy.is(Strategy::LatestWins),
            param::spread.ms(100),
        ],
        script: || split(80 * MS),
        point: Aim::Reach("write lost"),
        opens: 0,
        ..SPLIT
    },
    Scene {
        id: "split-both",
        title: "AP: keep both values",
        about: "Both sides of a network partition accept a write. When the partition heals, the servers \
            keep both values as siblings and leave it to a client to resolve the conflict.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            param::strategy.is(Strategy::KeepBoth),
            param::spread.ms(100),
        ],
        script: || split(80 * MS),
        point: Aim::Reach("conflict"),
        opens: 0,
        ..SPLIT
    },
    Scene {
        id: "split-merged",
        title: "AP: merge the values",
        about: "Both sides of a network partition accept a write. When the partition heals, the servers \
            merge the two values into one list. That suits a shopping cart, but not a bank balance.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            param::strategy.is(Strategy::Merge),
            param::spread.ms(100),
        ],
        script: || split(80 * MS),
        point: Aim::Reach("merged"),
        opens: 0,
        ..SPLIT
    },
    Scene {
        id: "minority",
        title: "On the minority side",
        about: "A network partition leaves n1 without a majority, so it refuses all of c1's requests, while c2's \
            succeed. The store has chosen consistency over availability. The partition lasts until you heal it.",
        // The lab opens with this scene, so clients keep generating requests. At the default rate, the first
        // request comes no earlier than 250 ms.
        settings: &[SCRIPTED[1], SCRIPTED[2], QUICK_TIMEOUT],
        script: || vec![(5 * MS, isolate_n1()), (6 * MS, write(C1, "1")), (110 * MS, write(C2, "2"))],
        until: 245 * MS,
        opens: 0,
        ..SPLIT
    },
    Scene {
        id: "per-request",
        title: "Choosing for each request",
        about: "n1 is cut off and has missed c2's write x = 2. It refuses c1's first read, which needs a majority. \
            c1 then lowers the consistency level and asks for a local read, which returns the stale value 1.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], QUICK_TIMEOUT],
        seed: 1,
        script: || {
            let read = |command| run_command(C1, command, &[("to", "n1"), ("key", "x")]);
            vec![
                (10 * MS, write(C1, "1")),
                (140 * MS, isolate_n1()),
                (145 * MS, write(C2, "2")),
                (270 * MS, read("read")),
                (405 * MS, read("read-local")),
            ]
        },
        until: 550 * MS,
        point: Aim::Reach("stale read"),
        opens: 265 * MS,
    },
    Scene {
        id: "without-split",
        title: "PACELC: consistency takes time",
        about: "Consistency has a price even without a partition: n1 needs two round trips to a majority \
            before it can reply. That's the second half of PACELC, the trade-off between latency and \
            consistency.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::strategy.is(Strategy::AskMajority)],
        seed: 1,
        script: || vec![(10 * MS, write(C1, "1"))],
        until: 300 * MS,
        point: Aim::Reach("answered together"),
        opens: 0,
    },
    Scene {
        id: "neither",
        title: "Unavailable without a partition",
        about: "The network is fine, but n3 has crashed. n1 waits for all three servers, so it has to \
            refuse c1's write. With a majority quorum, the write would have succeeded, and the store would \
            be just as consistent.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::strategy.is(Strategy::WaitForAll)],
        seed: 1,
        script: || vec![(5 * MS, kill(N3)), (10 * MS, write(C1, "1")), (400 * MS, restart(N3))],
        until: 700 * MS,
        point: Aim::Reach("refused"),
        opens: 130 * MS,
    },
    Scene {
        id: "older-later-bug",
        title: "Bug: a read without write-back",
        about: "c1's write x = 2 has reached only n1 when c2 reads x there. n1 returns 2 without first \
            storing it on a majority, so c2's next read, at n2, returns the old value 1. That isn't \
            linearizable.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            param::strategy.is(Strategy::AskMajority),
            param::write_back.off(),
            param::patience.ms(400),
            param::spread.ms(1_000),
        ],
        seed: 1,
        script: older_later,
        until: 700 * MS,
        point: Aim::Violate("Linearizability"),
        opens: 300 * MS,
    },
];

/// Only n1 stores c1's second write. c2 reads it there, then reads the older value at n2.
fn older_later() -> Vec<(Micros, Input)> {
    let read = |to: &str| run_command(C2, "read", &[("to", to), ("key", "x")]);
    vec![
        (10 * MS, write(C1, "1")),
        (150 * MS, write(C1, "2")),
        // Phase 1 has just finished, and the messages of phase 2 are in flight.
        (211 * MS, isolate_n1()),
        (235 * MS, heal()),
        (240 * MS, read("n1")),
        (325 * MS, isolate_n1()),
        (330 * MS, read("n2")),
    ]
}
