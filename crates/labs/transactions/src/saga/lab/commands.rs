use crate::saga::{self, Shop};
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

const fn plain(
    name: &'static str,
    label: &'static str,
    about: &'static str,
    at: &'static [&'static str],
) -> CommandSpec {
    CommandSpec { name, label, about, at, issuer: CommandIssuer::User, arguments: &[] }
}

pub const COMMANDS: &[(CommandSpec, CommandParser<Shop>)] = &[
    (plain("buy", msg!("Order a lamp"), msg!("This customer orders a lamp."), &["customer"]), |_, _| {
        Ok(saga::Command::Buy)
    }),
    (
        plain(
            "restock",
            msg!("Restock a lamp"),
            msg!("Starts a saga in which the shop buys a lamp from its supplier."),
            &["order service"],
        ),
        |_, _| Ok(saga::Command::Restock),
    ),
    (
        plain(
            "refuse",
            msg!("Refuse next step"),
            msg!("This service refuses its next step, so the saga is aborted."),
            &["service"],
        ),
        |_, _| Ok(saga::Command::Refuse),
    ),
    (
        plain(
            "refill",
            msg!("Refill"),
            msg!("Tops up any stock or customer accounts that this service keeps."),
            &["service"],
        ),
        |_, _| Ok(saga::Command::Refill),
    ),
];
