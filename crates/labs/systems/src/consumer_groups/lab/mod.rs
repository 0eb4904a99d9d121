mod picture;
mod status;
mod view;

use super::{Rebalancing, param};
use netsplit_kit::lab::{FaultModel, LabCode};
use netsplit_sim::{Factory, MS};

pub type Protocol = super::ConsumerGroups;

pub static FACTORY: Factory = Factory::of::<Protocol>();

pub static CODE: LabCode = LabCode {
    story: &[super::story::STORY],
    fault_model: FaultModel {
        targets: &["consumer", "broker", "coordinator"],
        clusters: &[
            &[param::session.ms(300), param::commit.ms(200), param::work.ms(200)],
            &[param::rebalancing.is(Rebalancing::Cooperative), param::session.ms(300), param::commit.ms(200)],
            &[param::static_membership.on(), param::commit.ms(200)],
            &[],
        ],
        length: 4_000 * MS,
        gap: 200 * MS,
        ..FaultModel::DEFAULT
    },
    ..LabCode::DEFAULT
};
