//! The proof-of-stake lab: its description, scenes, challenges and views.

mod challenges;
mod electorate;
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

use crate::proof_of_stake::param;
use netsplit_kit::lab::{About, Measured, Opening};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub static FACTORY: Factory = Factory::of::<super::Validator>();

/// The description of the proof-of-stake lab.
pub static ABOUT: About = About {
    id: "proof-of-stake",
    standard_name: None,
    title: "Proof of stake",
    group: "Consensus",
    hook: "Vote for both sides, and you lose your stake.",
    also: "ethereum, casper ffg, buterin, validator, staking, finality, finality gadget, checkpoint, \
        slashing, nothing at stake",
    about: "Validators deposit a stake, take turns proposing blocks and vote on checkpoints. With the votes \
        of two thirds of the stake, a checkpoint is first justified, then finalized. Undoing a finalized \
        checkpoint would cost at least a third of the stake.",
    source: "Buterin and Griffith, Casper the Friendly Finality Gadget, 2017",
    simplifications: &[
        msg!("Validators can't join or withdraw their stake, so the lab doesn't show long-range attacks."),
        msg!(
            "Of the chains with the highest justified checkpoint, validators follow the longest. Ethereum \
             weighs the validators' latest votes instead (LMD-GHOST)."
        ),
        msg!(
            "The proposer of every slot is known from the start. Ethereum draws proposers using \
             randomness that the validators contribute (RANDAO)."
        ),
    ],
    opening: Opening::scene("both-sides", "stake lost"),
    scenes: scenes::SCENES,
    family: None,
    comparisons: challenges::COMPARISONS,
    challenges: challenges::CHALLENGES,
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("4 validators"), &[])],
        sizes: &[(msg!("4 validators"), &[]), (msg!("20 validators"), &[param::validators.is(20)])],
    },
};
