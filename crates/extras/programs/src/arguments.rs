//! Writes options as the arguments of `netsplit test`.

use crate::{CHALLENGES, Options, SECOND};
use netsplit_sim::{MS, Micros};
use serde::Serialize;
use serde_json::json;

impl Options {
    /// Returns the shortest arguments that give these options, such as `--challenge 3c --nemesis kill`.
    pub fn arguments(&self) -> Option<String> {
        let challenge = |id| Some((format!("--challenge {id}"), Options::for_challenge(id)?));
        let bare = (format!("-w {}", self.workload), Options::new(self.workload));
        let presets = std::iter::once(bare).chain(CHALLENGES.into_iter().filter_map(challenge));
        let candidates =
            presets.filter_map(|(name, preset)| Some([vec![name], self.overrides(&preset)?].concat()));
        Some(candidates.min_by_key(Vec::len)?.join(" "))
    }

    /// Returns `None` if no arguments lead here from `preset`. They can change a value, but not remove it.
    fn overrides(&self, preset: &Options) -> Option<Vec<String>> {
        if (preset.workload, preset.targets) != (self.workload, self.targets) {
            return None;
        }
        let concurrency = preset.concurrency / preset.node_count * self.node_count;
        let pairs = self.values().into_iter().zip(Options { concurrency, ..preset.clone() }.values());
        pairs
            .filter(|(own, default)| own != default)
            .map(|((name, value), _)| (!value.is_empty()).then(|| format!("--{name} {value}")))
            .collect()
    }

    fn values(&self) -> [(&'static str, String); 14] {
        let time = |time: Micros, unit: Micros| (time as f64 / unit as f64).to_string();
        [
            ("node-count", self.node_count.to_string()),
            ("concurrency", self.concurrency.to_string()),
            ("rate", self.rate.to_string()),
            ("time-limit", time(self.time_limit_us, SECOND)),
            ("latency", time(self.latency_us, MS)),
            ("latency-dist", names(&self.latency_distribution)),
            ("topology", names(&self.topology)),
            ("nemesis", names(&self.nemeses)),
            ("nemesis-interval", time(self.nemesis_interval_us, SECOND)),
            ("availability", self.availability.map_or_default(|share| share.to_string())),
            ("consistency-models", names(&self.consistency_models)),
            ("key-count", self.key_count.to_string()),
            ("max-txn-length", self.max_txn_length.to_string()),
            ("max-writes-per-key", self.max_writes_per_key.to_string()),
        ]
    }
}

/// Quotes a word for a Unix shell, if it needs that.
pub fn shell_word(word: &str) -> String {
    let is_plain = word.chars().all(|letter| letter.is_alphanumeric() || "._-/=,:".contains(letter));
    if is_plain && !word.is_empty() { word.to_owned() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}

/// Writes a choice, or several with commas between them.
fn names(choices: &impl Serialize) -> String {
    json!(choices).to_string().replace(['[', '"', ']'], "")
}
