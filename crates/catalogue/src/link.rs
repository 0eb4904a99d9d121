//! Encodes and decodes the link [`payload`] of any lab. Only the playground's links are compressed.

use crate::{corrections, labs};
use netsplit_engine::extras::PLAYGROUND_PREFIX;
use netsplit_engine::lab::Compression;
use netsplit_engine::scenario::payload::{self, LinkError};
use netsplit_engine::scenario::{RunCheck, Scenario};

/// Encodes a scenario as a link payload.
pub fn encode(scenario: &Scenario) -> String {
    payload::encode(scenario, compression_for(scenario))
}

/// Decodes a link payload without validating its scenario. Until the playground is loaded, a compressed link
/// yields only a lab id that is enough to [load](labs::load) the playground.
///
/// # Errors
/// Fails if the payload is empty, too long, corrupt or from a newer version.
pub fn decode(text: &str) -> Result<Scenario, LinkError> {
    let compression = labs::playground().map(|playground| playground.compression);
    if compression.is_none() && payload::is_compressed(text) {
        return Ok(Scenario { lab: PLAYGROUND_PREFIX.to_owned(), ..Scenario::default() });
    }
    let mut scenario = payload::decode(text, compression)?;
    if scenario.run_check == Some(RunCheck::EventCount) && corrections::affect(&scenario) {
        scenario.run_check = Some(RunCheck::Outdated);
    }
    Ok(scenario)
}

pub(crate) fn compression_for(scenario: &Scenario) -> Option<Compression> {
    scenario.lab.starts_with(PLAYGROUND_PREFIX).then_some(labs::playground()?.compression)
}
