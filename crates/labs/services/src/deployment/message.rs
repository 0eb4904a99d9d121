use super::{Revision, Version};
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Job {
    /// The request's serial number, starting at 1.
    pub serial: u32,
    /// The customer whose record the request reads and writes.
    pub customer: u8,
    /// Whether the new feature is on for this request.
    pub feature: bool,
    /// Whether the request carries the flag that means different things to the two versions.
    pub is_flagged: bool,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Ask {
        /// The request's serial number, starting at 1.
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
    /// With the recreate strategy, tells a server to shut down and stay down until this revision is
    /// installed.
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
    /// The server is running this revision and accepting requests.
    Ready(Revision),
    Read(Job),
    Record {
        job: Job,
        /// The version whose format the record uses.
        format: Version,
    },
    Write {
        customer: u8,
        /// The version whose format the record uses.
        format: Version,
    },
    /// Retired code places this many orders that have already been filled.
    RepeatOrders(u32),
}
