mod commands;
mod fault_model;
mod live;
mod messages;
mod picture;
mod progress;
mod status;
mod view;

use crate::saga::param;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Shop;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("1 order/s per customer"), &[]),
            (
                msg!("10 orders/s per customer"),
                &[param::rate.per_second(10), param::money.is(1_000_000), param::lamps.is(1_000_000)],
            ),
        ],
        sizes: &[
            (
                msg!("2 customers"),
                &[param::rate.per_second(10), param::money.is(1_000_000), param::lamps.is(1_000_000)],
            ),
            (
                msg!("3 customers"),
                &[
                    param::rate.per_second(10),
                    param::customers.is(3),
                    param::money.is(1_000_000),
                    param::lamps.is(1_000_000),
                ],
            ),
        ],
    },
};
