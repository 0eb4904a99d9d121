//! The commands that the user can give to clients and servers.

use crate::primary_backup::{Command, PrimaryBackup};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<PrimaryBackup> = commands! {
    WRITE => request;
    READ => request;
    "take-over" at "server": "Take over",
        "Switchover: this server tries to become the primary of a new view."
        => |_, _| Ok(Command::TakeOver);
};

fn request(line: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    parse_request(line, names).map(|(to, op)| Command::Request { to, op })
}
