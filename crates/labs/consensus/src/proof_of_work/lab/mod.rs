//! The proof-of-work lab.

mod commands;
mod experiments;
mod fault_model;
mod live;
mod messages;
mod mining;
mod panels;
mod picture;
mod status;
mod version_split;
mod view;

use crate::proof_of_work::param;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Node;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("5 miners"), &[]), (msg!("100 miners"), &[param::miners.is(100)])],
        sizes: &[
            (msg!("5 miners"), &[]),
            (
                msg!("100 miners"),
                &[param::miners.is(100), param::delay_min.ms(100), param::delay_max.ms(100)],
            ),
        ],
    },
};
