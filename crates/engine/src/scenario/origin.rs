//! Tells the reader's inputs from those of a script and from ongoing work.

use netsplit_sim::{Input, TimedInput};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The script of a scene or a challenge.
    Script,
    /// The lab's ongoing work.
    Work,
    /// The reader, or whoever made the link.
    Reader,
}

impl Origin {
    /// Returns the origin of an input in a run that began with `script`.
    pub fn of(timed: &TimedInput, script: &[TimedInput]) -> Self {
        let is_same =
            |scripted: &TimedInput| scripted.when.at == timed.when.at && scripted.input == timed.input;
        match timed.input {
            Input::Work { .. } => Origin::Work,
            _ if script.iter().any(is_same) => Origin::Script,
            _ => Origin::Reader,
        }
    }
}
