//! Addresses of the playground: `#/playground?example=ring-election`, `?exercise=vote-once` or `?code=…`, with settings
//! as for any lab.

use crate::labs;
use netsplit_playground::program_id;
use netsplit_text::t;
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// The parameters that choose the code.
const SOURCE_KEYS: [&str; 3] = ["example", "exercise", "code"];

/// An example or an exercise that doesn't exist.
#[derive(Debug, PartialEq, thiserror::Error)]
#[error("{}", t!("the playground has no example or exercise called `{id}`. Choose one of these: {known}", id, known))]
pub struct UnknownSample {
    id: String,
    known: String,
}

/// The id of the lab that these parameters ask for. Leaves only those that are about its run.
pub(super) fn take_lab_id(pairs: &mut Vec<(&str, &str)>) -> Result<String, UnknownSample> {
    let [example, exercise, code] =
        SOURCE_KEYS.map(|wanted| pairs.iter().find(|(key, _)| *key == wanted).map(|(_, value)| *value));
    pairs.retain(|(key, _)| !SOURCE_KEYS.contains(key));
    let (examples, exercises) =
        labs::playground().map_or((&[][..], &[][..]), |all| (all.examples, all.exercises));
    let samples: Vec<(&str, &str)> = match exercise {
        Some(_) => exercises.iter().map(|one| (one.id, one.start)).collect(),
        None => examples.iter().map(|one| (one.id, one.source)).collect(),
    };
    let wanted = exercise.or(example);
    let Some((_, source)) = samples.iter().find(|(id, _)| wanted.is_none_or(|wanted| wanted == *id)) else {
        let known = samples.iter().map(|(id, _)| *id).collect::<Vec<_>>().join(", ");
        return Err(UnknownSample { id: wanted.unwrap_or_default().chars().take(40).collect(), known });
    };
    let code = code.map(|code| percent_decode_str(code).decode_utf8_lossy());
    Ok(program_id(code.as_deref().unwrap_or(source), exercise))
}

/// The query of an address, if it's the playground's.
pub fn query_of(hash: &str) -> Option<&str> {
    let path = hash.trim_start_matches('#').trim_start_matches('/');
    let (path, query) = path.split_once('?').unwrap_or((path, ""));
    (path.trim_end_matches('/') == labs::PLAYGROUND.id).then_some(query)
}

/// The parameter that opens this code.
pub fn code_parameter(source: &str) -> String {
    format!("code={}", utf8_percent_encode(source, NON_ALPHANUMERIC))
}
