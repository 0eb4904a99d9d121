use super::scenes::{SHOP1, SHOP2};
use crate::load_balancing::{Algorithm, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_sim::{Input, MS};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "one-long-queue",
        title: "One long queue",
        caption: "The load is only 50%, and round robin gives every server the same number of requests. Make \
            one server's queue grow to ten requests.",
        settings: &[param::load.percent(50)],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("long queue"),
        par: 1,
        solution: || vec![(500 * MS, Input::Pause(SHOP1))],
    },
    Challenge {
        id: "half-out",
        title: "No server in rotation",
        caption: "The balancer removes servers that fail their health checks, however few are left. Make it \
            remove both servers.",
        settings: &[
            param::servers.is(2),
            param::patience.ms(100),
            param::check.ms(50),
            param::load.percent(10),
            param::half.off(),
        ],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Half Stay In Use"),
        par: 2,
        solution: || vec![(500 * MS, Input::Pause(SHOP1)), (520 * MS, Input::Pause(SHOP2))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "turn-or-two",
        title: "Round robin or the power of two choices?",
        about: "On the left, round robin sends as many requests to Server 1, the slow server, as to the others. \
            On the right, the balancer compares two random servers and picks the less busy one.",
        scene: "slow-server",
        with: None,
        right: &[param::choice.is(Algorithm::BestOfSome)],
    },
    Comparison {
        id: "two-or-all",
        title: "Two choices or least connections?",
        about: "At 90% load, the balancer on the left compares two random servers for each request. The \
            balancer on the right compares all four. Are its queues much shorter?",
        scene: "better-of-two",
        with: None,
        right: &[param::choice.is(Algorithm::FewestOpen)],
    },
    Comparison {
        id: "black-hole-or-turn",
        title: "When round robin does better",
        about: "In both runs, Server 1 starts to fail fast. On the left, least connections sends it most of \
            the requests. On the right, round robin sends it only a quarter.",
        scene: "black-hole",
        with: None,
        right: &[param::choice.is(Algorithm::RoundRobin)],
    },
];
