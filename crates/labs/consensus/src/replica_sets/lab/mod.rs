//! The lab on replica sets.

pub mod example;
mod experiments;
mod fault_model;
mod live;
mod messages;
mod picture;
mod product;
mod status;
mod view;

use super::param;
use super::properties::MODEL;
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_kit::{client, durability};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::ReplicaSet;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY, client::STORY, durability::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: Some(MODEL),
    measured: Measured {
        loads: &[(msg!("idle"), &[]), (msg!("under load"), &[param::rate.per_second(5)])],
        sizes: &[
            (msg!("3 servers"), &[param::rate.per_second(2)]),
            (msg!("5 servers"), &[param::servers.is(5), param::rate.per_second(2)]),
        ],
    },
};
