use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Call {
        /// Numbered by the caller.
        call: u32,
        /// From 1.
        attempt: u32,
        /// The reader placed this order, so the page points it out.
        by_hand: bool,
    },
    Answer {
        call: u32,
        /// From 1.
        attempt: u32,
    },
    /// Contention: asks for the row's version. This message and the next three begin with the number of the
    /// client's attempt.
    Read(u32),
    Version(u32, u32),
    /// Compare and set: changes the row if it still has this version.
    Write(u32, u32),
    /// Whether the row was changed.
    Written(u32, bool),
}
