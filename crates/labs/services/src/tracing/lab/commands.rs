use crate::tracing::{self, Tracing};
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

pub const COMMANDS: &[(CommandSpec, CommandParser<Tracing>)] = &[(
    CommandSpec {
        name: "order",
        label: msg!("Order a lamp"),
        about: "This customer orders a lamp from the shop.",
        at: &["customer"],
        issuer: CommandIssuer::User,
        arguments: &[],
    },
    |_, _| Ok(tracing::Command::Order),
)];
