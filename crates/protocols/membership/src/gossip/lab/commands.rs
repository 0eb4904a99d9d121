//! What people can tell a node to do.

use crate::gossip::{Command, Gossip};
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

/// What people can tell nodes to do.
pub const COMMANDS: &[(CommandSpec, CommandParser<Gossip>)] = &[
    (
        CommandSpec {
            name: "tell",
            label: msg!("Make an update"),
            about: "Changes the item in this node's database, as a client would.",
            at: &["node"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(Command::Update),
    ),
    (
        CommandSpec {
            name: "delete",
            label: msg!("Delete the item"),
            about: "Deletes the item from this node's database, as a client would.",
            at: &["node"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(Command::Delete),
    ),
];
