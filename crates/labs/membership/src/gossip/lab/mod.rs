//! The gossip lab.

mod commands;
mod experiments;
mod fault_model;
mod live;
mod messages;
mod picture;
mod reach;
mod status;
mod view;

use crate::gossip::param;
use crate::gossip::parameters::{Mode, Spread};
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Gossip;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[
            (msg!("rumours, push"), &[]),
            (
                msg!("anti-entropy, push-pull"),
                &[param::spread.is(Spread::AntiEntropy), param::mode.is(Mode::PushPull)],
            ),
        ],
        sizes: &[
            (msg!("50 nodes"), &[]),
            (msg!("1,000 nodes"), &[param::nodes.is(1_000), param::mode.is(Mode::PushPull)]),
        ],
    },
};
