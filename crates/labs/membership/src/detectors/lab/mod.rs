//! The failure detectors lab.

mod challenges;
mod chart;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod mistakes;
mod picture;
mod plot;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::detectors::{Method, param};
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Member>();

/// The description of the failure detectors lab.
pub static ABOUT: About = About {
    id: "detectors",
    standard_name: Some("failure-detectors"),
    title: "Failure detectors",
    group: "Membership and failures",
    hook: "Has the server crashed, or is it just slow?",
    also: "heartbeat, timeout, phi accrual, completeness, accuracy, group membership, gossip, cassandra, \
        akka, consul, serf, memberlist",
    about: "Members monitor each other with heartbeats or pings. But a slow member looks just like a crashed \
        one, so a failure detector can be wrong.",
    source: "Chandra and Toueg 1996; Hayashibara et al. 2004 (φ); Das, Gupta and Motivala 2002 (SWIM); Lifeguard 2018",
    simplifications: &[
        msg!("The group is fixed: members can crash and restart, but new ones never join."),
        msg!(
            "The φ accrual detector remembers only the last 32 intervals between heartbeats. The paper's \
             experiments use 1,000."
        ),
        msg!(
            "The φ accrual detector has two safeguards that aren't in the paper. It ignores intervals of \
             more than four periods as outages, and it assumes a standard deviation of at least an eighth \
             of a period."
        ),
        msg!(
            "The load balancer and the job scheduler do nothing but decide which members to avoid. No actual \
             requests or jobs are simulated."
        ),
        msg!(
            "Eventual accuracy is checked in a weak form: once no more faults occur, every false suspicion \
             must be withdrawn within 12 s. An eventually perfect detector would also stop making new \
             mistakes, by lengthening its timeout after each one."
        ),
        msg!(
            "Unlike in the SWIM paper, a member that has been declared dead is still pinged now and then, \
             so the group can reunite after a network partition."
        ),
        msg!(
            "Lifeguard's negative acks (nacks) are left out. In the paper, a member that is asked to ping a \
             target sends a nack if the target doesn't reply. This shows the asking member that its own \
             connection works."
        ),
        msg!(
            "Lifeguard's local health score stops at 4, so a member waits at most five times as long as \
             usual. In the paper, it stops at 8."
        ),
        msg!(
            "In this lab's SWIM, an ack from a suspected member doesn't clear the suspicion by itself. The \
             member has to refute it with a higher incarnation number. In the paper, a successful ping also \
             clears it."
        ),
        msg!(
            "With Lifeguard, the suspicion timeout starts at three times the setting. It drops to 1.7 times \
             when a second member suspects the same target, and to the setting itself with a third. In the \
             paper, it starts at six times the minimum."
        ),
    ],
    opening: Opening::scene("returns", "suspected"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("5 members"), &[]), (msg!("5 members, SWIM"), &[param::method.is(Method::Swim)])],
        sizes: &[(msg!("5 members"), &[]), (msg!("50 members"), &[param::members.is(50)])],
    },
};
