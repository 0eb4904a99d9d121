//! How messages are displayed.

use crate::elections::{Message, number};
use netsplit_sim::prelude::*;

messages! {
    for Message;
    Message::Election => request("ELECTION", Tone::Candidate);
    Message::Ok => reply("OK", Tone::Good);
    Message::Coordinator => request("COORDINATOR", Tone::Lead);
    Message::Heartbeat => request(label!("Heartbeat"), Tone::Lead).routine();
    Message::Candidate(process) => request("ELECTION", Tone::Candidate),
        label: format!("ELECTION {}", number(*process)),
        fields: [msg!("process number") => number(*process)];
    Message::Elected(process) => request("ELECTED", Tone::Lead),
        label: format!("ELECTED {}", number(*process)),
        fields: [msg!("process number") => number(*process)];
}
