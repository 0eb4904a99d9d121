//! The commands that make a client send a request.

use crate::quorum::tombstones::TOMBSTONE;
use crate::quorum::{self, Quorum};
use netsplit_kit::kv::{KEY, Op, VALUE};
use netsplit_sim::{CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::{msg, t};

/// The lab's commands: write, read and delete.
pub const COMMANDS: &[(CommandSpec, CommandParser<Quorum>)] = &[
    (
        CommandSpec {
            name: "write",
            label: msg!("Write"),
            about: "A client asks this node to store a value under a key.",
            at: &["node"],
            issuer: CommandIssuer::Client,
            arguments: &[KEY, VALUE],
        },
        request,
    ),
    (
        CommandSpec {
            name: "read",
            label: msg!("Read"),
            about: "A client asks this node for the value of a key.",
            at: &["node"],
            issuer: CommandIssuer::Client,
            arguments: &[KEY],
        },
        request,
    ),
    (
        CommandSpec {
            name: "delete",
            label: msg!("Delete"),
            about: "A client asks this node to delete a key by writing a tombstone.",
            at: &["node"],
            issuer: CommandIssuer::Client,
            arguments: &[KEY],
        },
        delete,
    ),
];

fn request(line: &CommandCall, names: &[String]) -> Result<quorum::Command, CommandError> {
    Ok(quorum::Command {
        op: Op::of(line)?,
        to: line.node_arg("to", "n", names, t!("a node, for example n2"))?,
    })
}

/// Parses a delete as a write whose value is a tombstone.
fn delete(line: &CommandCall, names: &[String]) -> Result<quorum::Command, CommandError> {
    let mut args = vec![(VALUE.name.to_owned(), TOMBSTONE.to_owned())];
    args.extend(line.args.iter().filter(|(name, _)| name != VALUE.name).cloned());
    request(&CommandCall { name: "write".to_owned(), args }, names)
}
