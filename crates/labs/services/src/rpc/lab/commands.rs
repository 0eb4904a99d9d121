use crate::rpc::{Procedure, Rpc};
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

const fn plain(name: &'static str, label: &'static str, about: &'static str) -> CommandSpec {
    CommandSpec { name, label, about, at: &["customer"], issuer: CommandIssuer::User, arguments: &[] }
}

pub const COMMANDS: &[(CommandSpec, CommandParser<Rpc>)] = &[
    (plain("pay", msg!("Pay for a lamp"), msg!("Calls pay(40) on the payment server.")), |_, _| {
        Ok(Procedure::Pay)
    }),
    (
        plain(
            "paid",
            msg!("Check payments"),
            msg!("Calls paid(), which returns how much this customer has paid."),
        ),
        |_, _| Ok(Procedure::Paid),
    ),
];
