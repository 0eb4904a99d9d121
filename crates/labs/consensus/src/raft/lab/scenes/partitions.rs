//! Scenes about partial partitions.

use super::{C1, N1, N2, N3, N4, N5, client_write_input};
use crate::raft::param;
use crate::raft::parameters::CheckQuorum;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, set};
use netsplit_sim::{Input, MS, Micros};

pub(super) const ONE_LINK: Scene = Scene {
    id: "one-link",
    title: "One failed link",
    about: "Only the link between n1, the leader, and n2 fails: a partial partition. n2 misses the heartbeats \
        and starts an election, so n1 has to step down, although it still has a majority. The elections go on \
        until a server wins that can reach all the others.",
    settings: &[],
    seed: 14,
    script: one_link,
    until: 2_400 * MS,
    point: Aim::Reach("leader elected"),
    opens: 480 * MS,
};

pub(super) const QUORUM_LOSS: Scene = Scene {
    id: "quorum-loss",
    title: "The leader loses its quorum",
    about: "All links between servers fail, except those of n3. Only n3 could lead now, but it still hears \
        n1's heartbeats, and with pre-vote no other server can depose n1. CheckQuorum ends that: n1 steps \
        down, and n3 is elected.",
    settings: &[param::prevote.on()],
    seed: 14,
    script: quorum_loss,
    until: 2_400 * MS,
    point: Aim::Reach("leader steps down"),
    opens: 830 * MS,
};

pub(super) const DEAF_LEADER: Scene = Scene {
    id: "deaf-leader",
    title: "A leader that hears nobody",
    about: "n1's heartbeats still arrive, but the replies don't. n1 can't commit anything, and no follower has \
        a reason to start an election. The cluster is unavailable until CheckQuorum is switched on. Pre-vote \
        then keeps n1 from disrupting the new leader.",
    settings: &[param::prevote.on(), param::check_quorum.is(CheckQuorum::Off)],
    seed: 14,
    script: deaf_leader,
    until: 2_600 * MS,
    point: Aim::Reach("leader steps down"),
    opens: 490 * MS,
};

fn one_link() -> Vec<(Micros, Input)> {
    vec![(350 * MS, client_write_input(C1, "n1", "1")), (500 * MS, cut(&[&[N1], &[N2]]))]
}

fn quorum_loss() -> Vec<(Micros, Input)> {
    vec![
        (350 * MS, client_write_input(C1, "n1", "1")),
        (600 * MS, cut(&[&[N1], &[N2], &[N4], &[N5]])),
        (1_000 * MS, client_write_input(C1, "n1", "2")),
    ]
}

fn deaf_leader() -> Vec<(Micros, Input)> {
    let sides = vec![vec![N2, N3, N4, N5].into(), vec![N1].into()];
    vec![
        (350 * MS, client_write_input(C1, "n1", "1")),
        (500 * MS, Input::Cut { sides, one_way: true }),
        (1_100 * MS, client_write_input(C1, "n1", "2")),
        (1_150 * MS, set(param::check_quorum.is(CheckQuorum::On))),
    ]
}
