use crate::clock_sync::{self, Node};
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

pub const COMMANDS: &[(CommandSpec, CommandParser<Node>)] = &[
    (
        CommandSpec {
            name: "ask",
            label: msg!("Ask for the time"),
            about: "Asks for the time now instead of waiting until the next request is due.",
            at: &["computer"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(clock_sync::Command::Ask),
    ),
    (
        CommandSpec {
            name: "job",
            label: msg!("Run a job"),
            about: "Takes a lease of 500 ms and writes a log entry every 100 ms until the lease expires.",
            at: &["computer"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(clock_sync::Command::RunJob),
    ),
];
