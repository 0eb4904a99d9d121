//! Encodes a scenario as a link of a few dozen characters. The payload is a version byte, a postcard body and
//! a checksum, in base64url. A playground link contains a whole program, so it is compressed.

pub mod older;
mod repeats;

use super::Goal;
use crate::lab::Compression;
use crate::scenario::{EVENTS_MAX, RunCheck, Scenario};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use netsplit_sim::{GivenLine, InitialCondition, Input, Micros, TimedInput, When};
use netsplit_text::t;
use serde::{Deserialize, Serialize};
use std::hash::Hasher;

/// The format version of the links that Netsplit writes. Those before it are read by [`older`].
const VERSION: u8 = 5;
/// The rest of a link with this format version is a link of another version, compressed with
/// DEFLATE (RFC 1951). Only the playground's code can read it.
const COMPRESSED: u8 = 3;
/// The maximum length of a link, in characters.
const LENGTH_MAX: usize = 200_000;

#[derive(Debug, PartialEq, thiserror::Error)]
pub enum LinkError {
    #[error("{}", t!("the link contains no run. Copy the whole link again"))]
    Empty,
    /// The payload is longer than any link that Netsplit writes.
    #[error("{}", t!("the link is too long ({count} characters). Copy only the link itself", count = .0))]
    TooLong(usize),
    /// The payload contains a character that isn't valid base64url.
    #[error(
        "{}",
        t!(
            "`{character}` doesn't belong in a link (character {place} of the encoded part). Copy the link \
             again, without the text around it",
            character = .0,
            place = .1
        )
    )]
    Character(char, usize),
    /// The payload is truncated or corrupt.
    #[error("{}", t!("the link is damaged or incomplete. Copy the whole link again"))]
    Damaged,
    /// The link was made by a newer version of Netsplit.
    #[error(
        "{}",
        t!(
            "the link was made with a newer Netsplit (format {theirs}; this one reads up to {ours}). Reload \
             the page, or update Netsplit",
            theirs = .0,
            ours = VERSION
        )
    )]
    Newer(u8),
}

/// What follows the version. This layout must never change, so any addition needs a new version.
#[derive(Serialize, Deserialize)]
struct Body {
    lab: String,
    /// A `given` line is stored as its text and a 0.
    settings: Vec<(String, i64)>,
    seed: u64,
    scene: Option<String>,
    /// Each item is a [`RelativeInput`].
    inputs: Vec<repeats::Packed>,
    shown: When,
    run_check: Option<RunCheck>,
    caption: String,
    goal: Option<Goal>,
}

/// An input with its time and event count, both relative to the previous input. One is added to the count, so that 0
/// can mean that the input is scheduled by time alone.
type RelativeInput = (Micros, u64, Input);

/// Encodes a scenario as a link payload.
pub fn encode(scenario: &Scenario, compression: Option<Compression>) -> String {
    let inputs: Vec<_> = relative_inputs(&scenario.inputs).iter().map(written).collect();
    let body = Body {
        lab: scenario.lab.clone(),
        settings: scenario.settings.conditions().iter().map(write_condition).collect(),
        seed: scenario.seed,
        scene: scenario.scene.clone(),
        inputs: repeats::pack(&inputs),
        shown: scenario.shown,
        run_check: scenario.run_check,
        caption: scenario.caption.clone(),
        goal: scenario.goal.clone(),
    };
    let mut bytes = written(&(VERSION, body));
    if let Some(compression) = compression {
        bytes = (compression.compress)(&bytes);
        bytes.insert(0, COMPRESSED);
    }
    encode_with_checksum(bytes)
}

fn relative_inputs(inputs: &[TimedInput]) -> Vec<RelativeInput> {
    let mut last = When::default();
    let relative = |stamped: &TimedInput| {
        let at = stamped.when.at.saturating_sub(last.at);
        let by_time = stamped.when.events == u64::MAX;
        let events = if by_time { 0 } else { stamped.when.events.saturating_sub(last.events) + 1 };
        last = When { at: stamped.when.at, events: if by_time { last.events } else { stamped.when.events } };
        (at, events, stamped.input.clone())
    };
    inputs.iter().map(relative).collect()
}

fn timed_inputs(inputs: Vec<RelativeInput>) -> Vec<TimedInput> {
    let mut last = When::default();
    let timed = |(at, events, input): RelativeInput| {
        last.at = last.at.saturating_add(at);
        let by_time = events == 0;
        last.events = if by_time { last.events } else { last.events.saturating_add(events - 1) };
        let when = if by_time { When::after_all_events_at(last.at) } else { last };
        TimedInput { when, input }
    };
    inputs.into_iter().map(timed).collect()
}

fn unpack_inputs(packed: Vec<repeats::Packed>) -> Result<Vec<RelativeInput>, LinkError> {
    repeats::unpack(packed).ok_or(LinkError::Damaged)?.iter().map(|input| read(input)).collect()
}

fn write_condition(condition: &InitialCondition) -> (String, i64) {
    match condition {
        InitialCondition::Value(pair) => pair.clone(),
        InitialCondition::Given(line) => (line.to_string(), 0),
    }
}

fn read_condition((text, value): (String, i64)) -> InitialCondition {
    match GivenLine::parse(&text) {
        Some(line) => InitialCondition::Given(line),
        None => InitialCondition::Value((text, value)),
    }
}

fn written(data: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(data).expect("a scenario is plain data, which postcard can always write")
}

/// Appends a checksum to `content` and encodes the result as base64url.
pub fn encode_with_checksum(mut content: Vec<u8>) -> String {
    content.extend(checksum(&content));
    URL_SAFE_NO_PAD.encode(content)
}

fn read<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, LinkError> {
    postcard::from_bytes(bytes).map_err(|_| LinkError::Damaged)
}

/// Decodes a payload to bytes, verifying its checksum and version.
///
/// # Errors
/// Fails if the payload is empty, too long, corrupt or from a newer version.
pub fn decode_checked(payload: &str) -> Result<Vec<u8>, LinkError> {
    if payload.is_empty() {
        return Err(LinkError::Empty);
    }
    if payload.len() > LENGTH_MAX {
        return Err(LinkError::TooLong(payload.len()));
    }
    let foreign = |&(_, c): &(usize, char)| !(c.is_ascii_alphanumeric() || c == '-' || c == '_');
    if let Some((place, character)) = payload.chars().enumerate().find(foreign) {
        return Err(LinkError::Character(character, place + 1));
    }
    let bytes = URL_SAFE_NO_PAD.decode(payload).map_err(|_| LinkError::Damaged)?;
    let (content, sum) = bytes.split_last_chunk::<2>().ok_or(LinkError::Damaged)?;
    let version = *content.first().ok_or(LinkError::Damaged)?;
    if *sum != checksum(content) {
        return Err(LinkError::Damaged);
    }
    if !(1..=VERSION).contains(&version) {
        return Err(LinkError::Newer(version));
    }
    Ok(content.to_vec())
}

/// Decodes a link payload. Use [`Scenario::check`] to validate the resulting scenario.
///
/// # Errors
/// Fails if the payload is empty, too long, corrupt or from a newer version.
pub fn decode(payload: &str, compression: Option<Compression>) -> Result<Scenario, LinkError> {
    let mut content = decode_checked(payload)?;
    if content[0] == COMPRESSED {
        content = (compression.ok_or(LinkError::Damaged)?.decompress)(&content[1..]);
    }
    let body: Body = match content.split_first() {
        Some((&VERSION, body)) => read(body)?,
        _ => return older::decode(&content),
    };
    Ok(Scenario {
        lab: body.lab,
        settings: body.settings.into_iter().map(read_condition).collect(),
        seed: body.seed,
        scene: body.scene,
        inputs: timed_inputs(unpack_inputs(body.inputs)?),
        shown: body.shown,
        run_check: body.run_check,
        caption: body.caption,
        goal: body.goal,
        is_opening: false,
    })
}

/// Returns whether a payload is intact and can only be decoded with a [`Compression`].
pub fn is_compressed(payload: &str) -> bool {
    decode_checked(payload).is_ok_and(|content| content[0] == COMPRESSED)
}

/// Returns the URL of the moment that a scenario shows.
pub fn address(scenario: &Scenario, compression: Option<Compression>) -> String {
    moment_address(&opening(scenario, compression))
}

/// Returns the URL that shows two scenarios side by side.
pub fn comparison_address([left, right]: &[Scenario; 2], compression: Option<Compression>) -> String {
    format!("#/compare/{}/{}", opening(left, compression), opening(right, compression))
}

/// Returns the URL for a link payload.
pub fn moment_address(payload: &str) -> String {
    format!("#/m/{payload}")
}

/// Encodes a scenario as a link payload. If too many events precede the moment shown, the link points to the
/// latest moment that can still be opened.
fn opening(scenario: &Scenario, compression: Option<Compression>) -> String {
    if !scenario.is_too_long() {
        return encode(scenario, compression);
    }
    let shown = When { events: EVENTS_MAX, ..scenario.shown };
    encode(&Scenario { shown, run_check: None, ..scenario.clone() }, compression)
}

/// Computes a 16-bit checksum to detect mistyped or truncated links.
fn checksum(bytes: &[u8]) -> [u8; 2] {
    let mut hash = twox_hash::XxHash64::with_seed(0);
    hash.write(bytes);
    (hash.finish() as u16).to_le_bytes()
}
