//! The commands that the user can give to nodes.

use crate::gossip::{Command, Gossip};
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

/// The available commands and their parsers.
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
