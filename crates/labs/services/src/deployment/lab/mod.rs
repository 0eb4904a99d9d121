mod commands;
mod experiments;
mod fault_model;
mod live;
mod messages;
mod picture;
mod runaway;
mod status;
mod traffic;
mod view;

use crate::deployment::param;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Deployment;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("moderate load"), &[]), (msg!("heavy load"), &[param::rate.per_second(100)])],
        sizes: &[(msg!("4 servers"), &[]), (msg!("12 servers"), &[param::servers.is(12)])],
    },
};
