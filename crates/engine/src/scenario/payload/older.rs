//! Reads the links of versions 1, 2 and 4, which share one body.

use super::{LinkError, RelativeInput, encode_with_checksum, read, read_condition, relative_inputs};
use super::{timed_inputs, unpack_inputs, write_condition, written};
use crate::scenario::{RunCheck, Scenario};
use netsplit_sim::When;
use serde::{Deserialize, Serialize};

const PLAIN: u8 = 1;
/// A goal follows the body.
const WITH_GOAL: u8 = 2;
/// The body has no inputs. An optional goal follows it, and then the packed inputs.
const WITH_WORK: u8 = 4;

#[derive(Serialize, Deserialize)]
struct Body {
    lab: String,
    settings: Vec<(String, i64)>,
    seed: u64,
    scene: Option<String>,
    inputs: Vec<RelativeInput>,
    shown: When,
    /// A hash of the state as it was laid out then, which can't be computed any more.
    digest: Option<u32>,
    caption: String,
}

pub(super) fn decode(content: &[u8]) -> Result<Scenario, LinkError> {
    let ((version, body), rest): ((u8, Body), _) =
        postcard::take_from_bytes(content).map_err(|_| LinkError::Damaged)?;
    let (goal, inputs) = match version {
        PLAIN => (None, body.inputs),
        WITH_GOAL => (Some(read(rest)?), body.inputs),
        WITH_WORK => {
            let (goal, packed) = read(rest)?;
            (goal, unpack_inputs(packed)?)
        }
        _ => return Err(LinkError::Damaged),
    };
    Ok(Scenario {
        lab: body.lab,
        settings: body.settings.into_iter().map(read_condition).collect(),
        seed: body.seed,
        scene: body.scene,
        inputs: timed_inputs(inputs),
        shown: body.shown,
        run_check: body.digest.map(|_| RunCheck::EventCount),
        caption: body.caption,
        goal,
        is_opening: false,
    })
}

/// Returns the text that stands for a task's start in the fingerprints of stored hand-ins. It has the layout of
/// version 1, but is only ever hashed.
pub fn fingerprint_text(start: &Scenario, digest: Option<u32>) -> String {
    let body = Body {
        lab: start.lab.clone(),
        settings: start.settings.conditions().iter().map(write_condition).collect(),
        seed: start.seed,
        scene: start.scene.clone(),
        inputs: relative_inputs(&start.inputs),
        shown: start.shown,
        digest,
        caption: start.caption.clone(),
    };
    encode_with_checksum(written(&(PLAIN, body)))
}
