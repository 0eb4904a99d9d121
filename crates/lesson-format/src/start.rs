//! What a lab's *Start* panel says and does. `netsplit-lab-text` reads it from `start.md`.

use crate::task::{GOAL_FORM, goal};
use crate::{Goal, ProblemKind, ScriptLine};
use serde::{Deserialize, Serialize};

/// All texts are in English.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Start {
    pub title: String,
    /// What the protocol is for, and who uses it.
    pub purpose: String,
    pub invitations: Vec<Invitation>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Invitation {
    /// The text on the button.
    pub label: String,
    /// Where to look while the script plays.
    pub watch: Option<String>,
    /// What happened, and why it matters.
    pub outcome: String,
    /// Without this, the script continues the run that the previous invitation has left.
    pub new_run: Option<NewRun>,
    pub script: Vec<Instruction>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum NewRun {
    Scene(String),
    Settings { settings: Vec<(String, String)>, seed: u64 },
}

/// A line of an invitation's script. Times are in µs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Instruction {
    Do(String),
    Wait(u64),
    Goal { goal: Goal, within: u64 },
}

impl Instruction {
    /// Parses a line without its indentation.
    ///
    /// # Errors
    /// Fails unless it is a valid `do`, `wait` or `goal` line.
    pub fn read(line: &str) -> Result<Self, ProblemKind> {
        let form = |form| ProblemKind::Form(line.to_owned(), form);
        match ScriptLine::read(line)? {
            ScriptLine::Do(action) => Ok(Instruction::Do(action.to_owned())),
            ScriptLine::Wait(time) => Ok(Instruction::Wait(time)),
            ScriptLine::Other { word: "goal", rest } => {
                let (goal, within) = goal(rest).ok_or_else(|| form(GOAL_FORM))?;
                Ok(Instruction::Goal { goal, within })
            }
            _ => Err(form("`do kill {leader}`, `wait 500 ms` or `goal leader elected within 5 s`")),
        }
    }
}
