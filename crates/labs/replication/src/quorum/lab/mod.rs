//! The lab for the replicated store.

mod commands;
pub mod example;
pub mod experiments;
mod fault_model;
mod keys;
mod live;
mod messages;
mod picture;
mod product;
mod reach;
mod status;
mod view;

use super::properties::MODEL;
use crate::quorum::param;
use netsplit_kit::client;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Quorum;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY, client::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: Some(MODEL),
    measured: Measured {
        loads: &[
            (msg!("idle"), &[param::rate.per_second(0)]),
            (msg!("moderate load"), &[param::rate.per_second(5)]),
        ],
        sizes: &[(msg!("5 nodes"), &[]), (msg!("12 nodes"), &[param::nodes.is(12)])],
    },
};
