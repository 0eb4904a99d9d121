//! Scenes about membership changes.

use super::{C1, C2, N1, N2, N3, N4, N5, PATIENT, client_write_input, election_timeout_input};
use crate::raft::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, heal, kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId};

pub(super) const ADD_SERVER: Scene = Scene {
    id: "add-server",
    title: "Add a server",
    about: "n4 joins the cluster. The leader first brings n4's log up to date, and only then makes n4 a \
        member. Next, the leader tries to add n5, which is down. After an election timeout without a reply, \
        the leader aborts the change.",
    settings: &[param::servers.is(3), param::spares.is(2), PATIENT[0], param::timeout_max.ms(4_100)],
    seed: 1,
    script: add_server,
    until: 6_000 * MS,
    point: Aim::Reach("members changed"),
    opens: 360 * MS,
};

pub(super) const REMOVE_LEADER: Scene = Scene {
    id: "remove-leader",
    title: "The leader removes itself",
    about: "n1, the leader, replicates a configuration that no longer includes it. Until that configuration \
        is committed, n1 still leads but doesn't count towards the majority. Then n1 steps down, and the \
        others elect a new leader.",
    settings: &[param::heed_leader.on()],
    seed: 14,
    script: remove_leader,
    until: 1_600 * MS,
    point: Aim::Reach("leader leaves"),
    opens: 440 * MS,
};

pub(super) const JOINT: Scene = Scene {
    id: "joint",
    title: "Joint consensus",
    about: "The membership changes from n1, n2 and n3 to n3, n4 and n5. During the change, every decision \
        needs a majority in each of the two groups. n2 is cut off and starts an election, but it can't win \
        with its own vote alone.",
    settings: &[param::servers.is(3), param::spares.is(2), PATIENT[0], PATIENT[1]],
    seed: 1,
    script: joint,
    until: 1_600 * MS,
    point: Aim::Reach("members changed"),
    opens: 425 * MS,
};

pub(super) const NAIVE_SWAP_BUG: Scene = Scene {
    id: "naive-swap-bug",
    title: "No joint consensus, two leaders",
    about: "A cluster grows from three members to five in one step, during a network partition. n1 and n2 \
        still think that two votes are a majority. n3, n4 and n5 know that it takes three. Each side has \
        enough votes by its own count, so two leaders are elected for the same term.",
    settings: &[
        param::servers.is(3),
        param::spares.is(2),
        param::joint_consensus.off(),
        PATIENT[0],
        PATIENT[1],
    ],
    seed: 1,
    script: naive_swap,
    until: 1_000 * MS,
    point: Aim::Violate("Election Safety"),
    opens: 375 * MS,
};

pub(super) const SINGLE_SERVER_BUG: Scene = Scene {
    id: "single-server-bug",
    title: "The bug in single-server changes",
    about: "n1 adds n5 but is cut off before that change is committed. n2 is elected and removes n1. The two \
        new configurations have majorities that don't overlap, so n1 can win an election without knowing \
        what n2 has committed. Had n2 first committed an entry from its own term, n1 couldn't have won.",
    settings: &[
        param::servers.is(4),
        param::spares.is(1),
        param::noop.off(),
        param::change_in_own_term.off(),
        PATIENT[0],
        PATIENT[1],
    ],
    seed: 1,
    script: single_server,
    until: 1_000 * MS,
    point: Aim::Violate("Leader Completeness"),
    opens: 400 * MS,
};

fn add(leader: NodeId, server: &str) -> Input {
    run_command(leader, "add-server", &[("server", server)])
}

fn remove(leader: NodeId, server: &str) -> Input {
    run_command(leader, "remove-server", &[("server", server)])
}

fn reconfigure(leader: NodeId, members: &str) -> Input {
    run_command(leader, "reconfigure", &[("members", members)])
}

fn add_server() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, election_timeout_input(N1)),
        (200 * MS, client_write_input(C1, "n1", "1")),
        (300 * MS, client_write_input(C1, "n1", "2")),
        (400 * MS, add(N1, "n4")),
        (600 * MS, client_write_input(C1, "n1", "3")),
        (800 * MS, kill(N5)),
        (850 * MS, add(N1, "n5")),
        (900 * MS, client_write_input(C2, "n1", "4")),
        (5_500 * MS, restart(N5)),
    ]
}

fn remove_leader() -> Vec<(Micros, Input)> {
    vec![
        (350 * MS, client_write_input(C1, "n1", "1")),
        (500 * MS, remove(N1, "n1")),
        (1_000 * MS, client_write_input(C1, "n1", "2")),
    ]
}

fn joint() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, election_timeout_input(N1)),
        (200 * MS, client_write_input(C1, "n1", "1")),
        (400 * MS, reconfigure(N1, "n3,n4,n5")),
        (430 * MS, cut(&[&[N2], &[N1, N3, N4, N5, C1, C2]])),
        (600 * MS, election_timeout_input(N2)),
        (800 * MS, heal()),
        (900 * MS, election_timeout_input(N4)),
        (1_050 * MS, client_write_input(C1, "n4", "2")),
    ]
}

fn naive_swap() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, election_timeout_input(N3)),
        (200 * MS, client_write_input(C1, "n3", "1")),
        (300 * MS, cut(&[&[N1, N2, C1], &[N3, N4, N5, C2]])),
        (310 * MS, reconfigure(N3, "n1,n2,n3,n4,n5")),
        (600 * MS, election_timeout_input(N1)),
        (600 * MS, election_timeout_input(N4)),
        (700 * MS, client_write_input(C1, "n1", "2")),
        (700 * MS, client_write_input(C2, "n4", "3")),
    ]
}

fn single_server() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, election_timeout_input(N1)),
        (180 * MS, cut(&[&[N1, N5], &[N2, N3, N4]])),
        (200 * MS, add(N1, "n5")),
        (300 * MS, election_timeout_input(N2)),
        (350 * MS, heal()),
        (350 * MS, cut(&[&[N2, N3], &[N1, N4, N5]])),
        (400 * MS, remove(N2, "n1")),
        (600 * MS, election_timeout_input(N1)),
        (700 * MS, client_write_input(C1, "n1", "1")),
    ]
}
