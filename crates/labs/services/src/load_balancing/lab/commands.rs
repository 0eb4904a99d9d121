use crate::load_balancing::{Balancing, Command};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<Balancing> = commands! {
    "ask" at "client": "Send a request",
        "This client sends one more request."
        => |_, _| Ok(Command::Ask);
};
