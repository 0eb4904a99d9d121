use crate::load_balancing::{self, Balancing};
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

pub const COMMANDS: &[(CommandSpec, CommandParser<Balancing>)] = &[(
    CommandSpec {
        name: "ask",
        label: msg!("Send a request"),
        about: "This client sends one more request.",
        at: &["client"],
        issuer: CommandIssuer::User,
        arguments: &[],
    },
    |_, _| Ok(load_balancing::Command::Ask),
)];
