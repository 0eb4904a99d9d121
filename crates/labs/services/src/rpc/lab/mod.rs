mod challenges;
mod commands;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::rpc::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Rpc>();

pub static ABOUT: About = About {
    id: "rpc",
    standard_name: None,
    title: "Remote procedure calls",
    group: "Microservices",
    hook: "No reply. Have I paid, or not?",
    also: "rpc, grpc, thrift, java rmi, stub, marshalling, idempotency key, at least once, at most once, \
        exactly once, retry, deadline, duplicate payment, stripe",
    about: "A remote procedure call (RPC) should feel like a local call, but messages get lost and servers \
        crash. Compare at-least-once semantics, at-most-once semantics and idempotency keys.",
    source: "Birrell and Nelson, Implementing Remote Procedure Calls, ACM TOCS 1984",
    simplifications: &[
        msg!(
            "Only the paper's simple calls are included: the arguments and the result each fit into one \
             packet."
        ),
        msg!(
            "The server doesn't acknowledge repeated calls, and callers send no probes. So, unlike in the \
             paper, a caller can give up on a server that is just slow."
        ),
        msg!(
            "Callers bind directly to the only server. In the paper, they first look it up in a name \
             service. Attempts to bind don't count as retries, so only a deadline limits them."
        ),
        msg!(
            "Deadlines come from gRPC, not from the paper. The server checks a deadline only before it \
             starts the procedure, and it calls no other service that it could pass the deadline on to. As \
             in gRPC, it can't tell how long a call was in transit, so a call that expires on the way can \
             still run."
        ),
        msg!("The queueing delay is a setting. In a real server, it depends on the load."),
    ],
    opening: Opening::scene("pays-once", "known call"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY, netsplit_kit::durability::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("1 payment/s per customer"), &[]),
            (msg!("20 payments/s per customer"), &[param::rate.per_second(20)]),
        ],
        sizes: &[
            (msg!("2 customers"), &[param::rate.per_second(10)]),
            (msg!("3 customers"), &[param::rate.per_second(10), param::customers.is(3)]),
        ],
    },
};
