mod commands;
mod contention;
mod experiments;
mod fault_model;
mod live;
mod load_chart;
mod messages;
mod overload;
mod picture;
mod status;
mod view;

use crate::retries::param;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Retries;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY, netsplit_kit::durability::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("25 requests/s"), &[]), (msg!("500 requests/s"), &[param::work.ms(1)])],
        sizes: &[
            (msg!("1 service"), &[param::work.ms(2)]),
            (msg!("4 services"), &[param::work.ms(2), param::layers.is(4)]),
        ],
    },
};
