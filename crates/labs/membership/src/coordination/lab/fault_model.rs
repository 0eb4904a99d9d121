use super::inputs::{lock, publish, read};
use crate::coordination::{Recipe, param};
use netsplit_kit::lab::{FaultModel, Faults, Participants};
use netsplit_sim::{Input, MS, RandomStream, Setting};

const QUEUED_LOCK: Setting = param::recipe.is(Recipe::QueuedLock);
const SIMPLE_LOCK: Setting = param::recipe.is(Recipe::SimpleLock);
const CONFIGURATION: Setting = param::recipe.is(Recipe::Configuration);

pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["client", "service"],
    tolerated: |_| Faults::ALL,
    required_settings: &[
        (param::ephemeral.key, &[QUEUED_LOCK]),
        (param::predecessor.key, &[QUEUED_LOCK]),
        (param::recheck.key, &[QUEUED_LOCK, param::work.ms(600)]),
        (param::notify_first.key, &[CONFIGURATION]),
    ],
    prologues: &[],
    clusters: &[
        &[],
        &[SIMPLE_LOCK],
        &[CONFIGURATION],
        &[param::clients.is(5), param::work.ms(20), param::timeout.ms(100)],
    ],
    command,
    length: 1_500 * MS,
    gap: 60 * MS,
};

fn command(participants: &Participants, rng: &mut RandomStream) -> Option<Input> {
    let client = participants.random_with_role("client", rng)?;
    Some(if participants.with("publisher").is_empty() {
        lock(client, rng.random_in_range(1, 600))
    } else if rng.random_in_range(0, 1) == 0 {
        publish(rng.random_in_range(1, 9))
    } else {
        read(client)
    })
}
