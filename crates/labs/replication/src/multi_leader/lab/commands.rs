//! The lab's commands: reading, writing and destroying a data centre.

use crate::multi_leader::{Command, MultiLeader};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<MultiLeader> = commands! {
    WRITE => request;
    READ => request;
    "destroy" at "server": "Burn down",
        "Destroys this data centre for good, if it's running. Unlike a crash, a fire also erases the disk."
        => |_, _| Ok(Command::Destroy);
};

fn request(call: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    parse_request(call, names).map(|(to, op)| Command::Request(to, op))
}
