//! One-click scenarios.

mod incidents;

use crate::primary_backup::param;
use crate::primary_backup::parameters::{Readers, Synchrony};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, delay, heal, kill, restart, run_command, set};
use netsplit_sim::{DelayDistribution, DelayRule, Input, MS, Micros, NodeId, Setting};

pub(super) const N1: NodeId = NodeId(0);
pub(super) const N2: NodeId = NodeId(1);
pub(super) const N3: NodeId = NodeId(2);
/// The IDs of the first two clients in a cluster of three servers.
pub(super) const C1: NodeId = NodeId(3);
pub(super) const C2: NodeId = NodeId(4);

/// Every message takes 20 ms.
const EVEN: [Setting; 2] = [param::delay_min.ms(20), param::delay_max.ms(20)];

/// Clients send only the requests in the script.
pub(super) const QUIET: Setting = param::rate.per_second(0);

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "slow-backup",
        title: "A backup falls behind",
        about: "The primary, n1, sends each write to both backups, but only waits for one. The link to n3 is \
            slow, so n3's replication lag grows, and c2 reads a stale value there.",
        settings: &[
            QUIET,
            EVEN[0],
            EVEN[1],
            param::reads.is(Readers::AnyServer),
            param::heartbeat.ms(350),
            param::patience.ms(400),
        ],
        seed: 1,
        script: slow_backup,
        until: 640 * MS,
        point: Aim::Reach("read from a copy"),
        opens: 175 * MS,
    },
    Scene {
        id: "copied",
        title: "Copy first, then reply",
        about: "n1 is the primary and sends each update to both backups. As soon as one of them has it, n1 \
            acknowledges the write.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: || vec![(30 * MS, write(C1, "n1", "1")), (150 * MS, write(C2, "n1", "2"))],
        until: 400 * MS,
        point: Aim::Reach("answered"),
        opens: 0,
    },
    Scene {
        id: "failover",
        title: "Failover",
        about: "n1 acknowledges c1's write once a backup has it, and then crashes. n2 misses its heartbeats, \
            collects n3's log and takes over, so the write survives. Later, n1 rejoins as a backup.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::patience.ms(140)],
        seed: 1,
        script: || {
            vec![
                (5 * MS, write(C1, "n1", "1")),
                (90 * MS, kill(N1)),
                (340 * MS, read(C2, "n2")),
                (450 * MS, restart(N1)),
                (600 * MS, set(param::patience.ms(300))),
                (600 * MS, set(param::rate.per_second(2))),
            ]
        },
        until: 650 * MS,
        point: Aim::Reach("taken over"),
        opens: 40 * MS,
    },
    Scene {
        id: "lost-bug",
        title: "Lost in failover",
        about: "Replication is asynchronous, so n1 acknowledges c1's write although no backup has it. Then \
            n1 crashes, and n2 takes over without the write. c2 reads the old value. When n1 returns, it \
            discards the write.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::copies_first.off()],
        seed: 1,
        script: write_then_crash,
        until: 1_500 * MS,
        point: Aim::Violate("No Acknowledged Write Lost"),
        opens: 180 * MS,
    },
    Scene {
        id: "primary-dies",
        title: "The primary crashes",
        about: "n1 can't reach any backup, so it doesn't acknowledge c1's write. Then n1 crashes, n2 takes \
            over, and c1 sends its write again.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: write_then_crash,
        until: 1_500 * MS,
        point: Aim::Reach("taken over"),
        opens: 180 * MS,
    },
    Scene {
        id: "all-wait",
        title: "A dead backup blocks all writes",
        about: "With synchronous replication, every backup must have the write. n3 is down, so c1 waits \
            until it's back.",
        settings: &[
            QUIET,
            EVEN[0],
            EVEN[1],
            param::copies.is(Synchrony::AllBackups),
            param::client_timeout.ms(2_000),
        ],
        seed: 1,
        script: || {
            vec![
                (30 * MS, write(C1, "n1", "1")),
                (110 * MS, kill(N3)),
                (120 * MS, write(C1, "n1", "2")),
                (295 * MS, restart(N3)),
            ]
        },
        until: 500 * MS,
        point: Aim::Reach("answered"),
        opens: 105 * MS,
    },
    Scene {
        id: "deleted",
        title: "Replication isn't a backup",
        about: "c2 empties the shopping list by mistake, and the primary replicates this write like any \
            other. Replication protects you from crashes, not from mistakes. For those, you need the other \
            kind of backup: a copy of yesterday's data.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: || {
            let list = |client, text| {
                run_command(client, "write", &[("to", "n1"), ("key", "list"), ("value", text)])
            };
            vec![(30 * MS, list(C1, "milk, eggs")), (200 * MS, list(C2, "(empty)"))]
        },
        until: 500 * MS,
        point: Aim::Reach("answered"),
        opens: 130 * MS,
    },
    Scene {
        id: "copy-lags",
        title: "Replication lag",
        about: "Backups answer reads here, too. c1's write is acknowledged before it reaches n3, so c2 reads \
            a stale value from n3.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::reads.is(Readers::AnyServer)],
        seed: 1,
        script: || {
            vec![
                (30 * MS, write(C1, "n1", "1")),
                (101 * MS, write(C1, "n1", "2")),
                (130 * MS, delay(N1, N3, 3, 300 * MS)),
                (185 * MS, read(C2, "n3")),
            ]
        },
        until: 700 * MS,
        point: Aim::Reach("read from a copy"),
        opens: 95 * MS,
    },
    Scene {
        id: "old-primary",
        title: "Stale reads from an old primary",
        about: "A network partition separates n1 from its backups, and n2 takes over. n1 doesn't know that \
            it has been replaced. Without a backup, it can't acknowledge any writes, but it still answers \
            c1's read with a stale value.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: || {
            vec![
                (30 * MS, write(C1, "n1", "1")),
                (190 * MS, cut(&[&[N1, C1], &[N2, N3, C2]])),
                (700 * MS, write(C2, "n2", "2")),
                (850 * MS, read(C1, "n1")),
                (1_200 * MS, heal()),
            ]
        },
        until: 1_500 * MS,
        point: Aim::Reach("taken over"),
        opens: 480 * MS,
    },
    Scene {
        id: "cut-off",
        title: "Alone, n3 can't take over",
        about: "n3 can't hear the primary and starts a view change. Without a second server's log, it might \
            lack an acknowledged write, so it must not take over.",
        settings: &[QUIET, EVEN[0], EVEN[1]],
        seed: 1,
        script: cut_off,
        until: 2_000 * MS,
        point: Aim::Reach("asks"),
        opens: 480 * MS,
    },
    Scene {
        id: "two-primaries-bug",
        title: "Two primaries",
        about: "n3 is cut off and makes itself the primary without waiting for the others' logs: split \
            brain. When the network heals, n3's newer view wins, and c1's acknowledged write is lost.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::overlap.off()],
        seed: 1,
        script: cut_off,
        until: 2_000 * MS,
        point: Aim::Violate("No Acknowledged Write Lost"),
        opens: 900 * MS,
    },
    Scene {
        id: "dirty-read-bug",
        title: "A dirty read",
        about: "n1 is cut off from its backups, so c1's write of 5 has to wait. But n1 already lets c2 read \
            the 5. Then n1 crashes, and n2 takes over without that write. When c2 reads again, x is back to 1.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::committed_reads.off(), param::client_timeout.ms(2_000)],
        seed: 1,
        script: || {
            vec![
                (30 * MS, write(C1, "n1", "1")),
                (190 * MS, cut(&[&[N1, C1, C2], &[N2, N3]])),
                (200 * MS, write(C1, "n1", "5")),
                (240 * MS, read(C2, "n1")),
                (290 * MS, kill(N1)),
                (300 * MS, heal()),
                (700 * MS, read(C2, "n2")),
            ]
        },
        until: 900 * MS,
        point: Aim::Reach("dirty read"),
        opens: 180 * MS,
    },
    Scene {
        id: "fallback",
        title: "Semi-synchronous, until it times out",
        about: "n1 is cut off from its backups. After 150 ms, it stops waiting for them and acknowledges \
            c1's write anyway, as MySQL does after 10 s. c1 can't tell the difference. Then n1 crashes, and \
            the write is lost.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::fallback.ms(150)],
        seed: 1,
        script: || {
            vec![
                (30 * MS, write(C1, "n1", "1")),
                (190 * MS, cut(&[&[N1, C1], &[N2, N3, C2]])),
                (200 * MS, write(C1, "n1", "5")),
                (420 * MS, kill(N1)),
                (430 * MS, heal()),
                (900 * MS, read(C2, "n2")),
            ]
        },
        until: 1_200 * MS,
        point: Aim::Reach("fallback"),
        opens: 180 * MS,
    },
    incidents::GITHUB,
    incidents::GITHUB_REMEDY,
];

fn read(client: NodeId, server: &str) -> Input {
    run_command(client, "read", &[("to", server), ("key", "x")])
}

pub(super) fn write(client: NodeId, server: &str, value: &str) -> Input {
    run_command(client, "write", &[("to", server), ("key", "x"), ("value", value)])
}

fn slow_backup() -> Vec<(Micros, Input)> {
    let from = [N1].into_iter().collect();
    let to = [N3].into_iter().collect();
    let delay = DelayDistribution::Uniform { min: 300 * MS, max: 300 * MS };
    vec![
        (5 * MS, write(C1, "n1", "1")),
        (80 * MS, Input::Rule(DelayRule { from, to, kind: None, delay })),
        (90 * MS, write(C1, "n1", "2")),
        (180 * MS, write(C1, "n1", "3")),
        (200 * MS, read(C2, "n3")),
        (270 * MS, write(C1, "n1", "4")),
        (490 * MS, Input::ClearRules),
        (630 * MS, set(param::rate.per_second(2))),
    ]
}

/// n1 and c1 are cut off, c1 writes, and n1 crashes.
fn write_then_crash() -> Vec<(Micros, Input)> {
    vec![
        (30 * MS, write(C1, "n1", "1")),
        (190 * MS, cut(&[&[N1, C1], &[N2, N3, C2]])),
        (200 * MS, write(C1, "n1", "5")),
        (260 * MS, kill(N1)),
        (270 * MS, heal()),
        (900 * MS, read(C2, "n2")),
        (1_100 * MS, restart(N1)),
    ]
}

/// A script in which c1 writes while n3 is temporarily cut off.
fn cut_off() -> Vec<(Micros, Input)> {
    vec![
        (30 * MS, write(C1, "n1", "1")),
        (100 * MS, cut(&[&[N1, N2, C1, C2], &[N3]])),
        (1_000 * MS, write(C1, "n1", "2")),
        (1_400 * MS, heal()),
    ]
}
