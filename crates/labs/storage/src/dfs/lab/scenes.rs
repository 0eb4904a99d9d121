use crate::dfs::parameters::System;
use crate::dfs::{MASTER, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, kill, lose, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const ANN: NodeId = NodeId(1);
pub(super) const BEN: NodeId = NodeId(2);
const U1: NodeId = NodeId(3);
const U2: NodeId = NodeId(4);
pub(super) const V1: NodeId = NodeId(5);
const V2: NodeId = NodeId(6);

/// Settings with no random requests and a fixed message delay of 10 ms.
pub(super) const EVEN: [Setting; 3] =
    [param::rate.per_second(0), param::delay_min.ms(10), param::delay_max.ms(10)];

pub(super) fn append(client: NodeId) -> Input {
    run_command(client, "append", &[])
}

pub(super) fn read(client: NodeId) -> Input {
    run_command(client, "read", &[])
}

/// Ann appends one line, which is on u1, v1 and v2 by 300 ms.
fn one_line() -> Vec<(Micros, Input)> {
    vec![(60 * MS, append(ANN))]
}

fn five_lines() -> Vec<(Micros, Input)> {
    (0..5).map(|nth| ((60 + 260 * nth) * MS, append(ANN))).collect()
}

/// The primary's request to write ann's second line never reaches v2. Her retry has succeeded by 900 ms.
fn missed_write() -> Vec<(Micros, Input)> {
    [one_line(), vec![(300 * MS, append(ANN)), (375 * MS, lose(U1, V2, 3))]].concat()
}

/// Runs `missed_write`, then has both clients read, each from a random replica.
fn missed_write_and_reads() -> Vec<(Micros, Input)> {
    [missed_write(), vec![(1_000 * MS, read(ANN)), (1_000 * MS, read(BEN))]].concat()
}

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "chunks",
        title: "A file in three chunks",
        about: "A chunk holds two lines here, so Ann's fifth line needs a third chunk. The master gives each \
            chunk three replicas on two racks.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::size.is(2)],
        seed: 1,
        script: five_lines,
        until: 1_500 * MS,
        point: Aim::Reach("new chunk"),
        opens: 1_165 * MS,
    },
    Scene {
        id: "append",
        title: "A record append",
        about: "Ann pushes her line to all replicas of the chunk. Then the primary, Server 1, picks an \
            offset and tells the secondaries to write the line there.",
        settings: &EVEN,
        seed: 1,
        script: one_line,
        until: 600 * MS,
        point: Aim::Reach("appended"),
        opens: 100 * MS,
    },
    Scene {
        id: "server-dies",
        title: "A server crashes",
        about: "Server 3 crashes. After three missed heartbeats, the master declares it dead and has a \
            new replica made on Server 5. This is re-replication.",
        settings: &EVEN,
        seed: 1,
        script: || [one_line(), vec![(400 * MS, kill(V1))]].concat(),
        until: 2_500 * MS,
        point: Aim::Reach("copied anew"),
        opens: 380 * MS,
    },
    Scene {
        id: "three-chunks",
        title: "Three chunks, and a rack fails",
        about: "Ann's file has three chunks, each with three replicas on two racks. Then Rack 2 loses power. \
            The master notices the missing heartbeats, and has the surviving replicas copied.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::size.is(2)],
        seed: 1,
        script: || {
            let outage = [(1_500 * MS, kill(V1)), (1_500 * MS, kill(V2)), (3_100 * MS, read(BEN))];
            five_lines().into_iter().chain(outage).collect()
        },
        until: 3_300 * MS,
        point: Aim::Reach("copied anew"),
        opens: 1_250 * MS,
    },
    Scene {
        id: "rack-burns",
        title: "A rack loses power",
        about: "Rack 2 loses power, so two of the three replicas are unavailable. The third is on another \
            rack, so the master has it copied to other servers, and Ben can still read the file.",
        settings: &EVEN,
        seed: 1,
        script: || {
            let outage = vec![(400 * MS, kill(V1)), (400 * MS, kill(V2))];
            let afterwards = vec![(2_000 * MS, read(BEN))];
            [one_line(), outage, afterwards].concat()
        },
        until: 2_200 * MS,
        point: Aim::Reach("copied anew"),
        opens: 145 * MS,
    },
    Scene {
        id: "twice",
        title: "At least once, maybe twice",
        about: "The message that tells Server 4 to write Ann's second line is lost, so the append fails \
            and Ann retries. Now the replicas differ: Server 1 and Server 3 have the line twice, while \
            Server 4 has padding and then the line.",
        settings: &EVEN,
        seed: 1,
        script: missed_write,
        until: 1_000 * MS,
        point: Aim::Reach("not everywhere"),
        opens: 365 * MS,
    },
    Scene {
        id: "reader-filters",
        title: "Different replicas, same result",
        about: "After a retried append, two replicas contain a duplicate and the third contains padding. \
            Ann's read drops the duplicate and Ben's skips the padding, so both return the same lines.",
        settings: &EVEN,
        seed: 1,
        script: missed_write_and_reads,
        until: 1_250 * MS,
        point: Aim::Reach("duplicate dropped"),
        opens: 990 * MS,
    },
    Scene {
        id: "lease-wait",
        title: "Waiting for a lease to expire",
        about: "The master loses contact with the primary, Server 1, and declares it dead. But Server 1 \
            might still be serving clients, so the master waits until Server 1's lease has expired before it \
            makes Server 3 the primary.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::lease.ms(1_700)],
        seed: 1,
        script: || [one_line(), vec![(400 * MS, cut(&[&[U1], &[MASTER]]))]].concat(),
        until: 2_400 * MS,
        point: Aim::Reach("waiting for the lease"),
        opens: 1_400 * MS,
    },
    Scene {
        id: "comes-back",
        title: "A stale replica comes back",
        about: "While Server 3 was down, Ann added a line. When Server 3 returns, its replica still has \
            the old version number, so the master knows that it is stale and has it deleted.",
        settings: &EVEN,
        seed: 1,
        script: || {
            [one_line(), vec![(400 * MS, kill(V1)), (1_800 * MS, append(ANN)), (2_300 * MS, restart(V1))]]
                .concat()
        },
        until: 3_200 * MS,
        point: Aim::Reach("old copy"),
        opens: 2_200 * MS,
    },
    Scene {
        id: "one-server",
        title: "Two clients append with NFS",
        about: "Ann and Ben both ask where the file ends, and both write there. The second write replaces \
            the first, so Ann's line is lost.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::system.is(System::OneServer)],
        seed: 1,
        script: || vec![(60 * MS, append(ANN)), (62 * MS, append(BEN))],
        until: 400 * MS,
        point: Aim::Reach("overwritten"),
        opens: 55 * MS,
    },
    Scene {
        id: "remembers",
        title: "A stale cache",
        about: "Ben caches the file and doesn't check for changes for 3 s. Meanwhile, Ann adds a line, so \
            his second read returns stale data.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::system.is(System::OneServer)],
        seed: 1,
        script: || {
            vec![
                (60 * MS, append(ANN)),
                (150 * MS, read(BEN)),
                (220 * MS, append(ANN)),
                (320 * MS, read(BEN)),
            ]
        },
        until: 500 * MS,
        point: Aim::Reach("remembered"),
        opens: 250 * MS,
    },
    Scene {
        id: "only-primary-bug",
        title: "Acknowledged too early",
        about: "Server 1 can't reach the other replicas, but acknowledges Ann's second line anyway. \
            After a new primary has taken over, the line is missing.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::all.off()],
        seed: 1,
        script: || {
            let others = [MASTER, ANN, BEN, U2, V1, V2, NodeId(7), NodeId(8)];
            vec![
                (60 * MS, append(ANN)),
                (300 * MS, append(ANN)),
                (355 * MS, cut(&[&[U1], &[V1, V2]])),
                (380 * MS, cut(&[&[U1], &others])),
                (1_900 * MS, read(BEN)),
            ]
        },
        until: 2_600 * MS,
        point: Aim::Violate("No Acknowledged Append Is Lost"),
        opens: 1_880 * MS,
    },
    Scene {
        id: "old-copy-bug",
        title: "No version numbers",
        about: "Server 3 returns without Ann's second line. Without version numbers, the master can't \
            tell that Server 3's replica is stale, and Ben reads it.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::versions.off(), param::copies.is(2)],
        seed: 3,
        script: || {
            let away = vec![(400 * MS, kill(V1)), (1_800 * MS, append(ANN)), (2_300 * MS, restart(V1))];
            let reads = (0..6).map(|nth| (2_400 * MS + nth * 60 * MS, read(BEN))).collect();
            [one_line(), away, reads].concat()
        },
        until: 3_200 * MS,
        point: Aim::Violate("No Acknowledged Append Is Lost"),
        opens: 2_380 * MS,
    },
    Scene {
        id: "never-again-bug",
        title: "No re-replication",
        about: "Server 3 crashes, and its replica isn't replaced. When Server 3 returns, the replica is \
            stale and gets deleted, leaving the chunk with only two replicas.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::repair.off()],
        seed: 1,
        script: || [one_line(), vec![(400 * MS, kill(V1)), (2_000 * MS, restart(V1))]].concat(),
        until: 12_500 * MS,
        point: Aim::Violate("Enough Copies"),
        opens: 11_500 * MS,
    },
    Scene {
        id: "unfiltered-bug",
        title: "A reader keeps the duplicate",
        about: "A retried append has left a duplicate in two of the replicas. Here, readers don't drop \
            duplicates, so Ann gets her second line twice.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::filter.off()],
        seed: 1,
        script: missed_write_and_reads,
        until: 1_250 * MS,
        point: Aim::Violate("No Line Is Read Twice"),
        opens: 990 * MS,
    },
];
