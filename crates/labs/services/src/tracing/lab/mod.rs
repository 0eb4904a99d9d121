mod calls;
mod commands;
mod fault_model;
mod live;
mod messages;
mod otlp;
mod picture;
mod status;
mod view;
mod waterfall;

use crate::tracing::param;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Tracing;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("few orders"), &[]), (msg!("many orders"), &[param::rate.per_second(20)])],
        sizes: &[(msg!("8 services"), &[]), (msg!("8 services, more orders"), &[param::rate.per_second(5)])],
    },
};
