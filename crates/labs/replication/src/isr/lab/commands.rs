//! The commands that the user can give to nodes.

use crate::isr::{self, Isr};
use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::{msg, t};

/// The maximum length of a record's value, in characters.
const VALUE_MAX: usize = 12;

/// The available commands and their parsers.
pub const COMMANDS: &[(CommandSpec, CommandParser<Isr>)] = &[
    (
        CommandSpec {
            name: "produce",
            label: msg!("Produce"),
            about: "The producer sends a record to the leader. Unless acks is 0, it retries until the record \
                is acknowledged.",
            at: &["producer"],
            issuer: CommandIssuer::User,
            arguments: &[ArgumentSpec {
                name: msg!("value"),
                default: "x",
                kind: ArgumentKind::Text(VALUE_MAX),
            }],
        },
        |line, _| Ok(isr::Command::Produce(line.text_arg("value", VALUE_MAX)?.into())),
    ),
    (
        CommandSpec {
            name: "seek",
            label: msg!("Seek to offset"),
            about: "The consumer goes back to this offset and reads everything from there again.",
            at: &["consumer"],
            issuer: CommandIssuer::User,
            arguments: &[ArgumentSpec {
                name: msg!("offset"),
                default: "0",
                kind: ArgumentKind::Text(VALUE_MAX),
            }],
        },
        |line, _| {
            let offset = line.text_arg("offset", VALUE_MAX)?.parse();
            offset
                .map(isr::Command::Seek)
                .map_err(|_| line.invalid_argument_error("offset", t!("a whole number")))
        },
    ),
    (
        CommandSpec {
            name: "elect",
            label: msg!("Elect a leader"),
            about: "The controller makes this broker the leader if the rules allow it.",
            at: &["controller"],
            issuer: CommandIssuer::User,
            arguments: &[ArgumentSpec {
                name: msg!("broker"),
                default: "b2",
                kind: ArgumentKind::NodeOfRole("broker"),
            }],
        },
        |line, names| {
            let wanted = t!("a broker, for example b2");
            let broker = line.node_arg("broker", "b", names, wanted)?;
            broker.map(isr::Command::Elect).ok_or_else(|| line.invalid_argument_error("broker", wanted))
        },
    ),
];
