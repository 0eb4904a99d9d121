//! The commands that the user can give to clients and servers.

use crate::primary_backup::{self, PrimaryBackup};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::{CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

pub const COMMANDS: &[(CommandSpec, CommandParser<PrimaryBackup>)] = &[
    (WRITE, request),
    (READ, request),
    (
        CommandSpec {
            name: "take-over",
            label: msg!("Take over"),
            about: "Switchover: this server tries to become the primary of a new view.",
            at: &["server"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(primary_backup::Command::TakeOver),
    ),
];

fn request(line: &CommandCall, names: &[String]) -> Result<primary_backup::Command, CommandError> {
    parse_request(line, names).map(|(to, op)| primary_backup::Command::Request { to, op })
}
