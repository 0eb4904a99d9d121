//! Reads and writes the [scenario files](netsplit_engine::scenario::file) of any lab, and says what any file holds.

mod kind;
pub mod problems;
pub mod text;

pub use kind::FileKind;

use crate::labs::find_lab;
use netsplit_engine::scenario::file::{self, File, FileError};
use netsplit_engine::scenario::{Scenario, ScenarioError};
use netsplit_lesson_format::{lab_id, tidy, tidy_given};
use netsplit_sim::GivenLine;

/// Parses and validates a scenario file.
///
/// # Errors
/// Fails if the file is malformed or not valid for its lab. The error gives the location and suggests a fix.
pub fn read(text: &str) -> Result<Scenario, FileError> {
    let parsed = parse(text)?;
    file::read(find_lab(&parsed.lab)?, parsed)
}

/// Parses a file's structure, and reads its lab and its actions as those of an example are read.
///
/// # Errors
/// Fails if the structure or the version is wrong.
pub fn parse(text: &str) -> Result<File, FileError> {
    let mut file = file::parse(text)?;
    file.lab = lab_id(file.lab.trim());
    for input in &mut file.inputs {
        let plain = tidy_given(&input.what).unwrap_or_else(|| tidy(&input.what));
        // A link holds a `given` line as it is spelt, and the same file must go on giving the same link.
        let lines = GivenLine::parse(&input.what).zip(GivenLine::parse(&plain));
        if lines.is_none_or(|(typed, plain)| (typed.node(), typed.fields()) != (plain.node(), plain.fields()))
        {
            input.what = plain;
        }
    }
    Ok(file)
}

/// Serialises a scenario in the file format.
///
/// # Errors
/// Fails if the lab doesn't exist or the scenario is invalid for it.
pub fn write(scenario: &Scenario) -> Result<String, ScenarioError> {
    file::write(find_lab(&scenario.lab)?, scenario)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scenario_survives_writing_and_reading() {
        let lab = crate::labs::all()[0].about.id;
        let text = format!(
            r#"{{ "version": 1, "lab": "{lab}", "config": {{ "servers": "3", "loss": "2.5" }}, "seed": 7,
            "inputs": [ {{ "at_ms": 1200, "do": "kill n1" }}, {{ "at_ms": 1900.5, "after": 412, "do": "restart n1" }} ],
            "show": {{ "at_ms": 3000.125 }}, "caption": "say \"hi\" \\ there" }}"#
        );
        let scenario = read(&text).expect("it is a scenario");
        let written = write(&scenario).expect("it fits its lab");
        assert_eq!(read(&written).expect("what is written can be read"), scenario, "{written}");
        assert!(
            written.contains(r#"    { "at_ms": 1900.5, "after": 412, "do": "restart n1" }"#),
            "{written}"
        );
    }
}
