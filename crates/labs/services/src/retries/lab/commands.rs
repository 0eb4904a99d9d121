use crate::retries::{self, Retries};
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

pub const COMMANDS: &[(CommandSpec, CommandParser<Retries>)] = &[
    (
        CommandSpec {
            name: "order",
            label: msg!("Order a lamp"),
            about: "One of these users orders a lamp.",
            at: &["crowd"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(retries::Command::Order),
    ),
    (
        CommandSpec {
            name: "update",
            label: msg!("Update the row"),
            about: "This client starts a new update of the row.",
            at: &["client"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(retries::Command::Update),
    ),
];
