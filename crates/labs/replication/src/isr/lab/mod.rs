//! The in-sync replicas lab.

mod bubbles;
mod commands;
pub mod example;
mod experiments;
mod fault_model;
mod live;
mod messages;
mod picture;
mod product;
mod replicas;
mod status;
mod view;
mod warnings;

use crate::isr::param;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Isr;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("2 records/s per producer"), &[]),
            (msg!("10 records/s per producer"), &[param::rate.per_second(10)]),
        ],
        sizes: &[
            (msg!("3 brokers"), &[]),
            (msg!("5 brokers"), &[param::brokers.is(5), param::consumers.is(3)]),
        ],
    },
};
