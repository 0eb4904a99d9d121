//! One-click scenarios.

use crate::chain::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, delay, heal, kill, restart, run_command, set};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const N1: NodeId = NodeId(0);
pub(super) const N2: NodeId = NodeId(1);
pub(super) const N3: NodeId = NodeId(2);
/// The ids of the clients and the master in a cluster of three servers.
pub(super) const C1: NodeId = NodeId(3);
pub(super) const C2: NodeId = NodeId(4);
pub(super) const M: NodeId = NodeId(5);

/// Every message takes 20 ms.
const EVEN: [Setting; 2] = [param::delay_min.ms(20), param::delay_max.ms(20)];

/// Clients send only the requests in the script.
pub(super) const QUIET: Setting = param::rate.per_second(0);

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "writes-and-reads",
        title: "Write at the head, read at the tail",
        about: "c1's updates enter at the head and travel down the chain. c2 reads at the tail, so it only sees \
            updates that every server has.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: || {
            vec![
                (5 * MS, write("1")),
                (90 * MS, write("2")),
                (130 * MS, read(C2)),
                (180 * MS, write("3")),
                (255 * MS, read(C2)),
                (300 * MS, write("4")),
                (410 * MS, set(param::rate.per_second(2))),
            ]
        },
        until: 420 * MS,
        point: Aim::Reach("answered"),
        opens: 175 * MS,
    },
    Scene {
        id: "down-the-chain",
        title: "Down the chain",
        about: "c1's update enters at the head and passes through every server. The tail acknowledges it, \
            and c2 then reads the new value from the tail.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: || {
            vec![(30 * MS, write("1")), (150 * MS, read(C2)), (380 * MS, set(param::rate.per_second(2)))]
        },
        until: 400 * MS,
        point: Aim::Reach("answered"),
        opens: 0,
    },
    Scene {
        id: "head-fails",
        title: "The head fails",
        about: "n1 crashes before c1's second write reaches it. The master declares n1 dead and makes n2 the \
            head, so c1 sends the write again, to n2.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: || vec![(30 * MS, write("1")), (200 * MS, write("2")), (210 * MS, kill(N1))],
        until: 1_000 * MS,
        point: Aim::Reach("new head"),
        opens: 500 * MS,
    },
    Scene {
        id: "middle-fails",
        title: "A middle server fails",
        about: "n2 crashes before c1's second write reaches it. The master makes n3 the successor of n1. n1 \
            still has the write and sends it to n3.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: || vec![(30 * MS, write("1")), (200 * MS, write("2")), (230 * MS, kill(N2))],
        until: 1_000 * MS,
        point: Aim::Reach("linked again"),
        opens: 580 * MS,
    },
    Scene {
        id: "tail-fails",
        title: "The tail fails",
        about: "The tail, n3, crashes before c1's second write reaches it. n2 already has the write, so it \
            acknowledges it as soon as the master makes n2 the new tail.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: || vec![(30 * MS, write("1")), (200 * MS, write("2")), (250 * MS, kill(N3))],
        until: 1_000 * MS,
        point: Aim::Reach("new tail"),
        opens: 580 * MS,
    },
    Scene {
        id: "comes-back",
        title: "A server rejoins as the tail",
        about: "n1 was the head before it crashed. Now it rejoins at the end of the chain: it starts empty, \
            gets every update from n3 and becomes the tail.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: || vec![(30 * MS, write("1")), (150 * MS, kill(N1)), (800 * MS, restart(N1))],
        until: 1_200 * MS,
        point: Aim::Reach("let in"),
        opens: 795 * MS,
    },
    Scene {
        id: "taken-for-dead",
        title: "Cut off, not dead",
        about: "A network partition cuts off the tail, n3. The master declares it dead and makes n2 the \
            tail. By then, n3's lease has expired, so n3 doesn't answer c2's read with data that might be \
            stale.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: cut_off,
        until: 1_500 * MS,
        point: Aim::Reach("not sure"),
        opens: 640 * MS,
    },
    Scene {
        id: "stale-tail-bug",
        title: "Two tails",
        about: "n3 has been cut off, and n2 has replaced it as the tail. Leases are switched off, so n3 \
            still answers reads. It gives c2 the old value, 1, even though c1's write of 2 has been \
            acknowledged.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::leased.off()],
        seed: 1,
        script: cut_off,
        until: 1_500 * MS,
        point: Aim::Violate("Strong Consistency"),
        opens: 640 * MS,
    },
    Scene {
        id: "no-master-bug",
        title: "No master: who is the tail?",
        about: "n3 is cut off. With no master, n2 decides on its own that n3 is dead, becomes the tail and \
            acknowledges c1's write. But n3 still acts as the tail, too (split brain), and gives c2 stale \
            data.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::master.off()],
        seed: 1,
        script: || {
            vec![
                (30 * MS, write("1")),
                (150 * MS, cut(&[&[N1, N2, C1, M], &[N3, C2]])),
                (155 * MS, write("2")),
                (640 * MS, read(C2)),
                (900 * MS, heal()),
            ]
        },
        until: 1_000 * MS,
        point: Aim::Violate("Strong Consistency"),
        opens: 570 * MS,
    },
    Scene {
        id: "head-answers-bug",
        title: "The head replies too soon",
        about: "The head acknowledges c1's write immediately. The update is still on its way to the tail, so \
            c2 reads a stale value there.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::tail_answers.off()],
        seed: 1,
        script: || {
            vec![
                (30 * MS, write("1")),
                (160 * MS, write("2")),
                (185 * MS, delay(N1, N2, 2, 200 * MS)),
                (205 * MS, read(C2)),
            ]
        },
        until: 600 * MS,
        point: Aim::Violate("Strong Consistency"),
        opens: 150 * MS,
    },
    Scene {
        id: "shared-work",
        title: "Head and tail share the work",
        about: "c1's update keeps the head busy for 50 ms, but the tail still answers c2's reads within 7 \
            ms. Sharing the work raises throughput. The price is latency: the update visits every server and \
            takes 94 ms.",
        settings: &[
            QUIET,
            param::delay_min.ms(1),
            param::delay_max.ms(1),
            param::query_time.ms(5),
            param::update_time.ms(50),
            param::apply_time.ms(20),
        ],
        seed: 1,
        script: || {
            // The command doesn't name a server, so that the clients on each side of a comparison choose one
            // for themselves.
            let read = |ms| (ms * MS, run_command(C2, "read", &[("key", "x")]));
            vec![(2 * MS, write("1")), (112 * MS, write("2")), read(115), read(130), read(145), read(210)]
        },
        until: 240 * MS,
        point: Aim::Reach("read"),
        opens: 111 * MS,
    },
    Scene {
        id: "two-writers",
        title: "Two writers, one order",
        about: "c1 and c2 both write x. The head puts their updates in order, and every server applies them \
            in that order. A read at the tail returns the latest update that all servers have.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: || {
            let rival = run_command(C2, "write", &[("key", "x"), ("value", "2")]);
            vec![(5 * MS, write("1")), (15 * MS, rival), (130 * MS, write("3")), (205 * MS, read(C2))]
        },
        until: 280 * MS,
        point: Aim::Reach("answered"),
        opens: 125 * MS,
    },
];

/// Returns a command that makes c1 write x at n1.
pub(super) fn write(value: &str) -> Input {
    run_command(C1, "write", &[("to", "n1"), ("key", "x"), ("value", value)])
}

/// Returns a command that makes `client` read x at n3.
pub(super) fn read(client: NodeId) -> Input {
    run_command(client, "read", &[("to", "n3"), ("key", "x")])
}

/// A script that cuts off n3 and c2, then has c1 write and c2 read during the partition.
fn cut_off() -> Vec<(Micros, Input)> {
    vec![
        (30 * MS, write("1")),
        (190 * MS, cut(&[&[N1, N2, C1, M], &[N3, C2]])),
        (645 * MS, write("2")),
        (710 * MS, read(C2)),
        (1_000 * MS, heal()),
    ]
}
