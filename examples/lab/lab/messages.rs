//! How messages look: their kinds, labels and fields.

use crate::alternating_bit::Message;
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Data { bit, number } => request("DATA", Tone::Lead),
        label: format!("DATA {bit}"),
        fields: [msg!("bit") => bit, msg!("message") => number];
    Message::Ack { bit } => reply("ACK", Tone::Good),
        label: format!("ACK {bit}"),
        fields: [msg!("bit") => bit];
}
