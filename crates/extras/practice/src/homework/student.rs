//! Student IDs.

use crate::words::is_invisible;
use netsplit_text::t;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The maximum length of an ID in characters, which is also the limit in SCORM 1.2.
const LENGTH_MAX: usize = 255;

/// A student's ID, in lower case and without spaces, so that the way it was typed doesn't affect the variant.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct StudentId(String);

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IdError {
    /// The text is blank.
    #[error("{}", t!("Enter your student ID first."))]
    Empty,
    #[error("{}", t!("A student ID can have at most {most} characters.", most = LENGTH_MAX))]
    TooLong,
}

impl StudentId {
    /// Normalises an ID as the student typed it.
    ///
    /// # Errors
    /// Fails if the ID is blank or too long.
    pub fn parse(typed: &str) -> Result<Self, IdError> {
        let mut id = typed.to_owned();
        id.retain(|c| !(c.is_whitespace() || c.is_control() || is_invisible(c)));
        let id = id.to_lowercase();
        match id.chars().count() {
            0 => Err(IdError::Empty),
            1..=LENGTH_MAX => Ok(StudentId(id)),
            _ => Err(IdError::TooLong),
        }
    }

    /// Returns the normalised ID.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl TryFrom<String> for StudentId {
    type Error = IdError;

    fn try_from(text: String) -> Result<Self, IdError> {
        StudentId::parse(&text)
    }
}

impl fmt::Display for StudentId {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        out.write_str(&self.0)
    }
}
