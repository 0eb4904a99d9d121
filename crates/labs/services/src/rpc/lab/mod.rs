mod commands;
mod fault_model;
mod live;
mod messages;
mod picture;
mod status;
mod view;

use crate::rpc::param;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Rpc;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY, netsplit_kit::durability::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("1 payment/s per customer"), &[]),
            (msg!("20 payments/s per customer"), &[param::rate.per_second(20)]),
        ],
        sizes: &[
            (msg!("2 customers"), &[param::rate.per_second(10)]),
            (msg!("3 customers"), &[param::rate.per_second(10), param::customers.is(3)]),
        ],
    },
};
