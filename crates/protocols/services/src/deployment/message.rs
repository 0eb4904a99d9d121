use super::{Revision, Version};
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Job {
    /// Numbered from 1.
    pub serial: u32,
    /// The customer whose record it concerns.
    pub customer: u8,
    /// Whether the new feature is on for this request.
    pub feature: bool,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Ask {
        /// Numbered from 1.
        serial: u32,
    },
    Answer {
        serial: u32,
        done: bool,
    },
    Work(Job),
    /// The server has finished the request.
    Result {
        serial: u32,
        done: bool,
        by: Version,
    },
    /// Recreate: shut down, and stay down until this revision is installed.
    Stop {
        revision: Revision,
        /// Whether the command has been sent before.
        repeated: bool,
    },
    /// The server has shut down to make way for this revision.
    Stopped(Revision),
    Install {
        revision: Revision,
        /// Whether the command has been sent before.
        repeated: bool,
    },
    /// The server runs this revision and accepts requests.
    Ready(Revision),
    Read(Job),
    Record {
        job: Job,
        /// The version whose format it is in.
        format: Version,
    },
    Write {
        customer: u8,
        /// The version whose format it is in.
        format: Version,
    },
}
