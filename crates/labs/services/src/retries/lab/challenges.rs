use super::scenes::{CHAIN_CROWD, LEDGER, PAYMENT, orders};
use crate::retries::{Backoff, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::kill;
use netsplit_sim::{Input, MS};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "open-the-breaker",
        title: "Trip the breaker",
        caption: "Each of the two groups of users has a circuit breaker that opens after five failed calls \
            in a row. Make one of the breakers open.",
        settings: &[param::breaker.is(5)],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("breaker opens"),
        par: 1,
        solution: || vec![(500 * MS, Input::Pause(PAYMENT))],
    },
    Challenge {
        id: "one-becomes-many",
        title: "Retries multiply",
        caption: "An order passes through four services, and each caller makes up to three attempts. No \
            orders arrive until you place one. Make a single order cause at least ten calls to the ledger \
            service.",
        settings: &[
            param::load.percent(0),
            param::layers.is(4),
            param::budget.off(),
            param::wait.is(Backoff::None),
            param::patience.ms(250),
        ],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("ten for one"),
        par: 2,
        solution: || vec![(100 * MS, kill(LEDGER)), (110 * MS, orders(CHAIN_CROWD))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "with-a-budget",
        title: "Retries with and without a budget",
        about: "The payment service stalls for 0.4 seconds in both runs. On the left, retries keep it \
            overloaded long after that. On the right, callers have a retry budget, so the queue drains \
            and goodput recovers.",
        scene: "slow-moment-bug",
        with: None,
        right: &[param::budget.on()],
    },
    Comparison {
        id: "jitter",
        title: "Backoff with and without jitter",
        about: "Twenty clients compete to update one row. On the left, they back off in step and keep \
            colliding. On the right, jitter spreads their retries out.",
        scene: "all-at-once",
        with: None,
        right: &[param::wait.is(Backoff::FullJitter)],
    },
];
