//! Scenes about disks that fail.

use super::{N1, N2, N3, PATIENT, client_write_input, election_timeout_input};
use crate::raft::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, heal, kill, restart};
use netsplit_sim::{Input, MS, Micros, NodeId};

pub(super) const STALLED_DISK: Scene = Scene {
    id: "stalled-disk",
    title: "The leader's disk stalls",
    about: "The disk of n1, the leader, stalls. Heartbeats need no disk, so n1 looks healthy until a client \
        writes. Then n1 has to wait, its heartbeats stop, and the others elect a new leader. Raft loses time \
        here, but no data.",
    settings: &[],
    seed: 14,
    script: stalled_disk,
    until: 2_200 * MS,
    point: Aim::Reach("world.blocked"),
    opens: 450 * MS,
};

pub(super) const WIPED_DISK: Scene = Scene {
    id: "wiped-disk",
    title: "A wiped disk loses a committed write",
    about: "n1 and n2 commit a write while n3 is cut off. Then n1 crashes, and n2 returns with a wiped disk. n2 \
        has forgotten the write, so it helps to elect n3, which never had it. Raft assumes that disks survive: \
        a server that has lost its disk must be removed and added again as a new member.",
    settings: &[param::servers.is(3), param::clients.is(1), PATIENT[0], PATIENT[1]],
    seed: 1,
    script: wiped_disk,
    until: 1_000 * MS,
    point: Aim::Reach("world.wiped"),
    opens: 230 * MS,
};

fn stalled_disk() -> Vec<(Micros, Input)> {
    vec![
        (350 * MS, client_write_input(super::C1, "n1", "1")),
        (500 * MS, Input::Stall(N1)),
        (800 * MS, client_write_input(super::C2, "n1", "2")),
        (1_600 * MS, Input::Unstall(N1)),
    ]
}

fn wiped_disk() -> Vec<(Micros, Input)> {
    let client = NodeId(3);
    vec![
        (100 * MS, election_timeout_input(N1)),
        (250 * MS, cut(&[&[N3], &[N1, N2, client]])),
        (300 * MS, client_write_input(client, "n1", "1")),
        (500 * MS, kill(N1)),
        (560 * MS, Input::Wipe(N2)),
        (660 * MS, restart(N2)),
        (720 * MS, heal()),
        (780 * MS, election_timeout_input(N3)),
    ]
}
