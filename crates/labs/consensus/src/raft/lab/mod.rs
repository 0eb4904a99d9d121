//! The Raft lab.

mod commands;
pub mod example;
pub mod experiments;
mod fault_model;
mod live;
mod messages;
mod picture;
mod status;
pub mod tour;
mod view;
mod warnings;

use super::properties::MODEL;
use crate::raft::param;
use netsplit_kit::client;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Raft;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY, client::STORY, crate::committed::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: Some(MODEL),
    measured: Measured {
        loads: &[(msg!("idle"), &[]), (msg!("under load"), &[param::rate.per_second(5)])],
        sizes: &[
            (msg!("5 servers"), &[param::rate.per_second(2)]),
            (msg!("31 servers"), &[param::servers.is(31), param::rate.per_second(2)]),
        ],
    },
};
