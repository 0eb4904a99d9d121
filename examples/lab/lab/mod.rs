//! The lab: the protocol's user-facing presentation. The protocol logic in the parent module never depends on
//! it.

mod challenges;
mod fault_model;
mod glossary;
mod live;
mod messages;
mod scenes;
mod status;
mod variants;
mod view;

pub use glossary::GLOSSARY;
pub use variants::VARIANTS;

use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Station>();

/// The alternating bit protocol as a lab.
pub static ABOUT: About = About {
    id: "alternating-bit",
    standard_name: None,
    title: "Alternating bit",
    group: "Foundations",
    hook: "Is that a new message, or the last one again?",
    also: "arq stop-and-wait retransmission acknowledgement",
    about: "Messages get lost, and so do their acknowledgements. The sender repeats a message until it is \
        acknowledged, and a single bit tells the receiver whether the message is new or a duplicate.",
    source: "Bartlett, Scantlebury and Wilkinson, A Note on Reliable Full-Duplex Transmission over Half-Duplex \
        Links, 1969",
    simplifications: &[msg!("Data flows in one direction only. In the paper, both ends send data.")],
    opening: Opening::plain("bit.delivers"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: &[],
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured { loads: &[], sizes: &[] },
};
