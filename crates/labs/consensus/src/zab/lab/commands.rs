//! The commands that the user can give to nodes.

use crate::zab::{Command, Zab};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<Zab> = commands! {
    WRITE => order;
    READ => order;
    "timeout-now" at "server": "Time out now",
        "The server acts as if its timeout had expired: it starts an election."
        => |_, _| Ok(Command::TimeOutNow);
};

fn order(line: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    parse_request(line, names).map(|(to, op)| Command::Request { to, op })
}
