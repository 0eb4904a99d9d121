//! The lab's commands: reading, writing and destroying a data centre.

use crate::multi_leader::{Command, MultiLeader};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::{CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

const DESTROY: CommandSpec = CommandSpec {
    name: "destroy",
    label: msg!("Burn down"),
    about: msg!(
        "Destroys this data centre for good, if it's running. Unlike a crash, a fire also erases the disk."
    ),
    at: &["server"],
    issuer: CommandIssuer::User,
    arguments: &[],
};

pub const COMMANDS: &[(CommandSpec, CommandParser<MultiLeader>)] =
    &[(WRITE, request), (READ, request), (DESTROY, |_, _| Ok(Command::Destroy))];

fn request(call: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    parse_request(call, names).map(|(to, op)| Command::Request(to, op))
}
