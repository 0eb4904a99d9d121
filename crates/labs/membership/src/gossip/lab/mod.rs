//! The gossip lab.

mod challenges;
mod commands;
mod experiments;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod picture;
mod reach;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use crate::gossip::param;
use crate::gossip::parameters::{Mode, Spread};
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Gossip>();

/// The description of the gossip lab.
pub static ABOUT: About = About {
    id: "gossip",
    standard_name: None,
    title: "Gossip",
    group: "Membership and failures",
    hook: "One node has news. How do 10,000 others hear it?",
    also: "epidemic, rumor, rumour mongering, anti-entropy, sir model, cassandra, consul, serf, demers, \
        death certificate, tombstone",
    about: "Each node keeps contacting random partners, so an update spreads like an epidemic. Rumour \
        mongering is cheap, but it can miss a few nodes. With anti-entropy, nodes keep comparing their \
        databases until they agree (eventual consistency). Neither needs a leader.",
    source: "Demers and others, Epidemic Algorithms for Replicated Database Maintenance, 1987; Pittel, On Spreading a \
        Rumor, 1987",
    simplifications: &[
        msg!("The database holds a single item, so anti-entropy only has to compare two timestamps."),
        msg!(
            "Every node knows all the others and picks its partners regardless of distance. The paper \
             also studies a preference for nearby nodes."
        ),
        msg!(
            "All nodes keep a death certificate for the same length of time. In the paper, a few nodes keep \
             a dormant copy for much longer and spread it again if the deleted item reappears."
        ),
    ],
    opening: Opening::scene("spreads", "gossip.hears"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("rumours, push"), &[]),
            (
                msg!("anti-entropy, push-pull"),
                &[param::spread.is(Spread::AntiEntropy), param::mode.is(Mode::PushPull)],
            ),
        ],
        sizes: &[
            (msg!("50 nodes"), &[]),
            (msg!("1,000 nodes"), &[param::nodes.is(1_000), param::mode.is(Mode::PushPull)]),
        ],
    },
};
