//! The commands that the user can give a server or a client.

use crate::multi_paxos::{MultiPaxos, UserCommand};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_kit::quorum::{MEMBERS, members};
use netsplit_sim::{CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

/// Each command's specification and parser.
pub const COMMANDS: &[(CommandSpec, CommandParser<MultiPaxos>)] = &[
    (WRITE, order),
    (READ, order),
    (
        CommandSpec {
            name: "timeout-now",
            label: msg!("Time out now"),
            about: "The server acts as if its timeout had elapsed: it tries to become leader.",
            at: &["server"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(UserCommand::TimeOutNow),
    ),
    (
        CommandSpec {
            name: "reconfigure",
            label: msg!("Change the members"),
            about: "The leader proposes a reconfiguration: a command that names the new members.",
            at: &["server"],
            issuer: CommandIssuer::User,
            arguments: &[MEMBERS],
        },
        |line, names| Ok(UserCommand::Reconfigure(members(line, names)?)),
    ),
];

fn order(line: &CommandCall, names: &[String]) -> Result<UserCommand, CommandError> {
    parse_request(line, names).map(|(to, op)| UserCommand::Request { to, op })
}
