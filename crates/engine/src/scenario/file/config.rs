//! Reads the `config` of a scenario file.

use serde::Deserializer;
use serde::de::{Error, MapAccess, Visitor};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// Returns each setting's value as text. Unlike a derived reader, this doesn't let a repeated key win in silence.
pub fn read<'de, D: Deserializer<'de>>(config: D) -> Result<BTreeMap<String, String>, D::Error> {
    config.deserialize_map(Config)
}

struct Config;

impl<'de> Visitor<'de> for Config {
    type Value = BTreeMap<String, String>;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(r#"settings such as { "servers": 3 }"#)
    }

    fn visit_map<M: MapAccess<'de>>(self, mut entries: M) -> Result<Self::Value, M::Error> {
        let mut config = Self::Value::new();
        let mut keys = BTreeSet::new();
        while let Some((key, value)) = entries.next_entry::<String, Value>()? {
            if !keys.insert(key.to_lowercase()) {
                return Err(M::Error::custom(format!("`{key}` is given twice")));
            }
            let text = match value {
                Value::String(text) => text,
                // Many programs write a whole number as `3.0`.
                other => other.to_string().trim_end_matches(".0").to_owned(),
            };
            config.insert(key, text);
        }
        Ok(config)
    }
}
