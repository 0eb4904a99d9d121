//! The commands that the user can give a proposer.

use crate::paxos::{self, Paxos};
use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

/// The maximum length of a value, in characters, so that it fits on the stage.
const VALUE_MAX: usize = 16;

/// Each command's specification and parser.
pub const COMMANDS: &[(CommandSpec, CommandParser<Paxos>)] = &[
    (
        CommandSpec {
            name: "propose",
            label: msg!("Propose"),
            about: "The proposer tries to get this value chosen. If another value has already been chosen, \
                the proposer adopts it, and learners that missed it will learn it now.",
            at: &["proposer"],
            issuer: CommandIssuer::User,
            arguments: &[ArgumentSpec {
                name: msg!("value"),
                default: "debit 9",
                kind: ArgumentKind::Text(VALUE_MAX),
            }],
        },
        |line, _| Ok(paxos::Command::Propose(line.text_arg("value", VALUE_MAX)?.into())),
    ),
    (
        CommandSpec {
            name: "give-way",
            label: msg!("Give way"),
            about: "The proposer stops proposing, so that another proposer can get a value chosen.",
            at: &["proposer"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(paxos::Command::GiveWay),
    ),
];
