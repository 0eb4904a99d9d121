//! The check that tells a whole link from one that was cut off.
//!
//! A link starts with a hash of its seed and ends with the seed itself, so any cut removes or shortens the seed.
//! The settings in between aren't hashed, which leaves a teacher free to edit them.

use crate::plan::PlanError;
use netsplit_engine::scenario::query;
use twox_hash::XxHash64;

pub const NAME: &str = "check";

/// Returns the query for a link with these settings. Those without a value are left out.
pub fn query(settings: &[(&str, String)], seed: u64) -> String {
    let given = settings.iter().filter(|(_, value)| !value.is_empty());
    let given: Vec<String> = given.map(|(name, value)| format!("{name}={value}&")).collect();
    format!("{NAME}={}&{}seed={seed}", of(&seed.to_string()), given.concat())
}

/// Returns the query without the punctuation of a sentence that it ends. A query without a check always passes.
///
/// # Errors
/// Fails if the link has been cut off.
pub fn verified(text: &str) -> Result<&str, PlanError> {
    let Some(check) = query::value(text, NAME) else {
        let is_cut = !text.is_empty() && NAME.starts_with(text);
        return if is_cut { Err(PlanError::Incomplete) } else { Ok(text) };
    };
    let is_whole = |text: &&str| query::value(text, "seed").is_some_and(|seed| of(seed) == check);
    let bare = text.trim_end_matches(['.', ',', ';', ':', '!', ')', '>']);
    [text, bare].into_iter().find(is_whole).ok_or(PlanError::Incomplete)
}

fn of(seed: &str) -> String {
    format!("{:06x}", XxHash64::oneshot(0, seed.as_bytes()) >> 40)
}
