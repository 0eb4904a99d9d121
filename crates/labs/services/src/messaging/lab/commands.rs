use crate::messaging::{self, Messaging};
use netsplit_kit::shop::CUSTOMERS;
use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandCall, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::{msg, t};

pub const COMMANDS: &[(CommandSpec, CommandParser<Messaging>)] = &[(
    CommandSpec {
        name: "order",
        label: msg!("Order a lamp"),
        about: "A customer orders a lamp.",
        at: &["shop"],
        issuer: CommandIssuer::User,
        arguments: &[ArgumentSpec { name: "customer", default: "ann", kind: ArgumentKind::Text(8) }],
    },
    |line: &CommandCall, _| {
        let name = line.arg("customer").unwrap_or("ann").trim();
        let place = CUSTOMERS.iter().position(|known| *known == name);
        place.map(|place| messaging::Command::Order(place as u8)).ok_or_else(|| {
            line.invalid_argument_error("customer", &t!("one of {names}", names = CUSTOMERS.join(", ")))
        })
    },
)];
