//! The lab: the protocol's user-facing presentation. The protocol logic in the parent module never depends on
//! it. Its description, scenes and challenges are text files in the parent folder.

mod fault_model;
mod live;
mod messages;
mod status;
mod view;

use netsplit_kit::lab::{LabCode, Measured};
use netsplit_sim::Factory;

pub type Protocol = super::Station;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY],
    experiments: &[],
    fault_model: fault_model::FAULT_MODEL,
    judged: None,
    measured: Measured { loads: &[], sizes: &[] },
};
