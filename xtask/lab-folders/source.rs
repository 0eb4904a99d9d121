//! Reads a lab's rules from its source text. A test in `crates/catalogue` compares them with the compiled labs.

use crate::{LabFolder, read};
use std::path::PathBuf;

impl LabFolder {
    /// Returns the path of the file that declares the protocol's settings and rules.
    pub fn parameters(&self) -> PathBuf {
        self.path.join("parameters.rs")
    }

    /// Returns the key, label and explanation of each of the protocol's rules.
    pub fn rules(&self) -> Vec<[String; 3]> {
        let source = read(self.parameters());
        let rule = |(at, _)| {
            let (before, after) = source.split_at(at);
            let (key, _) = before.lines().last()?.split_once(':')?;
            let mut after = after.chars();
            Some([key.trim().to_owned(), next_string(&mut after)?, next_string(&mut after)?])
        };
        source.match_indices(", rule,").filter_map(rule).collect()
    }
}

/// Returns the value of the next string literal.
fn next_string(source: &mut std::str::Chars) -> Option<String> {
    source.find(|letter| *letter == '"')?;
    let mut text = String::new();
    loop {
        match source.next()? {
            '"' => return Some(text),
            '\\' if source.as_str().starts_with(['\r', '\n']) => {
                *source = source.as_str().trim_start().chars();
            }
            '\\' => text.push(source.next()?),
            letter => text.push(letter),
        }
    }
}
