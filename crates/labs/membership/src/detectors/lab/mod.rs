//! The failure detectors lab.

mod chart;
mod experiments;
mod fault_model;
mod live;
mod messages;
mod mistakes;
mod picture;
mod plot;
mod status;
mod view;

use crate::detectors::{Method, param};
use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;
use netsplit_text::msg;

pub type Protocol = super::Member;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY],
    experiments: experiments::EXPERIMENTS,
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured {
        loads: &[(msg!("5 members"), &[]), (msg!("5 members, SWIM"), &[param::method.is(Method::Swim)])],
        sizes: &[(msg!("5 members"), &[]), (msg!("50 members"), &[param::members.is(50)])],
    },
};
