mod challenges;
mod commands;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod progress;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::saga::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Shop>();

pub static ABOUT: About = About {
    id: "saga",
    standard_name: None,
    title: "Sagas",
    group: "Transactions",
    hook: "You can't roll back a payment. You can refund it.",
    also: "compensation, compensating transaction, orchestration, choreography, outbox, pivot transaction, microservices, \
        temporal, camunda, step functions, long-lived transaction, garcia-molina",
    about: "A saga splits a long-lived transaction into steps, each a local transaction in one service. If a \
        step fails, compensating transactions undo the earlier ones. No locks are held between steps, so \
        sagas aren't isolated: they can see each other's intermediate states.",
    source: "Garcia-Molina and Salem, Sagas, SIGMOD 1987",
    simplifications: &[
        msg!(
            "The paper runs a saga inside one database. Here, as is usual today, each step runs in a \
             service with its own database."
        ),
        msg!("A saga's steps always run one after another. The paper also allows parallel steps."),
        msg!(
            "Services send their messages directly to each other. Real systems often use a message \
             broker."
        ),
        msg!(
            "A compensation that fails is retried for ever. Real systems alert an operator, who repairs the \
             order by hand."
        ),
        msg!(
            "In two-phase commit mode, the lab marks a parcel as shipped before the decision and assumes \
             that it can always be recalled."
        ),
    ],
    opening: Opening::scene("parcel-fails", "money back"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("1 order/s per customer"), &[]),
            (
                msg!("10 orders/s per customer"),
                &[param::rate.per_second(10), param::money.is(1_000_000), param::lamps.is(1_000_000)],
            ),
        ],
        sizes: &[
            (
                msg!("2 customers"),
                &[param::rate.per_second(10), param::money.is(1_000_000), param::lamps.is(1_000_000)],
            ),
            (
                msg!("3 customers"),
                &[
                    param::rate.per_second(10),
                    param::customers.is(3),
                    param::money.is(1_000_000),
                    param::lamps.is(1_000_000),
                ],
            ),
        ],
    },
};
