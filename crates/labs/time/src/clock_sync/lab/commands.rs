use crate::clock_sync::{Command, Node};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<Node> = commands! {
    "ask" at "computer": "Ask for the time",
        "Asks for the time now instead of waiting until the next request is due."
        => |_, _| Ok(Command::Ask);
    "job" at "computer": "Run a job",
        "Takes a lease of 500 ms and writes a log entry every 100 ms until the lease expires."
        => |_, _| Ok(Command::RunJob);
};
