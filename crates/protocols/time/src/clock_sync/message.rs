use netsplit_sim::{Label, label};
use serde::Serialize;

/// The kind of replies, whose delay can be set separately.
pub const TIME: Label = label!("Time");

/// The timestamps have NTP's names (RFC 5905, §8).
#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Ask {
        /// When the request left, by the quartz of the computer that asks, µs.
        t1: u64,
    },
    Time {
        /// Copied from the request.
        t1: u64,
        /// When the request arrived, by the clock of the node that answers, µs.
        t2: i64,
        /// When the reply left, by the same clock, µs.
        t3: i64,
    },
    /// Berkeley: the master corrects a clock.
    Adjust {
        /// The master's round.
        round: u32,
        /// µs.
        by: i64,
    },
}
