mod commands;
mod experiments;
mod fault_model;
mod live;
mod messages;
mod picture;
mod pool;
mod status;
mod view;

use crate::load_balancing::param;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Balancing;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("112 requests/s"), &[]), (msg!("2,800 requests/s"), &[param::work.ms(1)])],
        sizes: &[
            (msg!("4 servers"), &[param::work.ms(5)]),
            (msg!("12 servers"), &[param::work.ms(5), param::servers.is(12)]),
        ],
    },
};
