//! The commands that the user can give a general.

use crate::generals::{self, General};
use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::{msg, t};

/// Each command's specification and parser.
pub const COMMANDS: &[(CommandSpec, CommandParser<General>)] = &[
    (
        CommandSpec {
            name: "lie-to",
            label: msg!("Choose a victim"),
            about: "Makes this traitor start or stop lying to the general that you choose.",
            at: &["commander", "lieutenant"],
            issuer: CommandIssuer::User,
            arguments: &[ArgumentSpec { name: msg!("to"), default: "L1", kind: ArgumentKind::Node }],
        },
        |line, names| {
            let a_general = t!("a general, such as L1");
            let to = line.node_arg("to", "", names, a_general)?;
            to.map(generals::Command::LieTo).ok_or_else(|| line.invalid_argument_error("to", a_general))
        },
    ),
    (
        CommandSpec {
            name: "regroup",
            label: msg!("Regroup"),
            about: "The general starts again from the first day. All generals must regroup together.",
            at: &["commander", "lieutenant"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(generals::Command::Regroup),
    ),
];
