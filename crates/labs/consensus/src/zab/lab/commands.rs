//! The commands that the user can give to nodes.

use crate::zab::{self, Zab};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::{CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

/// The available commands and their parsers.
pub const COMMANDS: &[(CommandSpec, CommandParser<Zab>)] = &[
    (WRITE, order),
    (READ, order),
    (
        CommandSpec {
            name: "timeout-now",
            label: msg!("Time out now"),
            about: "The server acts as if its timeout had expired: it starts an election.",
            at: &["server"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(zab::Command::TimeOutNow),
    ),
];

fn order(line: &CommandCall, names: &[String]) -> Result<zab::Command, CommandError> {
    parse_request(line, names).map(|(to, op)| zab::Command::Request { to, op })
}
