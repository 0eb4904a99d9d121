use super::scenes::release;
use crate::deployment::{FIRST_SERVER, Strategy, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{kill, set};
use netsplit_sim::{MS, NodeId};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "closed-door",
        title: "Closed for updates",
        caption: "Here, a release restarts all servers at the same time. Make a request fail because no \
            server is ready. One action is enough.",
        settings: &[param::strategy.is(Strategy::AllAtOnce), param::by_itself.off()],
        seed: 1,
        script: || vec![(400 * MS, set(param::rate.per_second(10)))],
        aim: Aim::Reach("nobody there"),
        par: 1,
        solution: || vec![(500 * MS, release())],
    },
    Challenge {
        id: "wrong-moment",
        title: "Bad timing",
        caption: "Two servers are being updated, one after the other. In one action, make a request time \
            out.",
        settings: &[param::servers.is(2), param::by_itself.off()],
        seed: 1,
        script: || vec![(500 * MS, release())],
        aim: Aim::Reach("no answer"),
        par: 1,
        solution: || vec![(700 * MS, kill(NodeId(FIRST_SERVER.0 + 1)))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "one-or-all",
        title: "Rolling update or recreate?",
        about: "On the left, a rolling update keeps two of the three servers available. On the right, the \
            recreate strategy restarts all three together, so requests fail.",
        scene: "one-by-one",
        with: None,
        right: &[param::strategy.is(Strategy::AllAtOnce)],
    },
    Comparison {
        id: "canary-or-not",
        title: "With and without a canary",
        about: "Half of the requests to the new version fail. On the left, a single canary reveals the \
            problem, and the new version is withdrawn. On the right, every server gets the new version.",
        scene: "canary",
        with: None,
        right: &[param::strategy.is(Strategy::Rolling)],
    },
    Comparison {
        id: "control-or-not",
        title: "With and without a control group",
        about: "The new version is fine, but a fifth of all requests fail for other reasons. On the left, \
            the control group fails about as often, so the canary is promoted. On the right, the canary gets \
            the blame.",
        scene: "control-group",
        with: None,
        right: &[param::control.off()],
    },
];
