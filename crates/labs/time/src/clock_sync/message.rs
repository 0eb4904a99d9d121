use netsplit_sim::{Label, label};
use serde::Serialize;

/// The message kind for time replies, whose delay can be set separately.
pub const TIME: Label = label!("Time");

/// A clock synchronisation message. Timestamps are named as in NTP (RFC 5905, §8).
#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Ask {
        /// The time the request was sent, on the requester's hardware clock, in µs.
        t1: u64,
    },
    Time {
        /// Copied from the request.
        t1: u64,
        /// The time the request arrived, on the responder's clock, in µs.
        t2: i64,
        /// The time the reply was sent, on the responder's clock, in µs.
        t3: i64,
    },
    /// Berkeley: the master corrects a clock.
    Adjust {
        /// The master's round.
        round: u32,
        /// The amount to add to the clock, in µs.
        by: i64,
    },
}
