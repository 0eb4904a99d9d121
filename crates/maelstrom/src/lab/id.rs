//! The id of a module's lab. A module is too large for a link, so the id has only its hash.

use super::ModuleHash;
use crate::{CHALLENGES, Options};
use netsplit_engine::lab::MODULE_PREFIX;
use std::fmt;

/// A module, and the options of the cluster that runs it.
#[derive(Clone, Debug, PartialEq)]
pub struct LabId {
    pub module: ModuleHash,
    pub options: Options,
}

impl LabId {
    /// Reads an id such as `wasm:00c0ffee00c0ffee:3c`.
    pub fn parse(id: &str) -> Option<Self> {
        let (hash, options) = id.strip_prefix(MODULE_PREFIX)?.split_once(':')?;
        let options = Options::for_challenge(options).or_else(|| serde_json::from_str(options).ok())?;
        options.validate().ok()?;
        Some(LabId { module: ModuleHash(u64::from_str_radix(hash, 16).ok()?), options })
    }

    /// Returns the challenge that has exactly these options.
    pub fn challenge(&self) -> Option<&'static str> {
        CHALLENGES.into_iter().find(|id| Options::for_challenge(id).as_ref() == Some(&self.options))
    }
}

impl fmt::Display for LabId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let in_full = || serde_json::to_string(&self.options).expect("options are plain data");
        write!(f, "{MODULE_PREFIX}{}:{}", self.module, self.challenge().map_or_else(in_full, str::to_owned))
    }
}
