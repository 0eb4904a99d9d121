use crate::snapshots::{Bank, Command};
use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::{msg, t};

/// The amount that is paid if none is given, as when the reader drags from one bank to another.
const USUAL_AMOUNT: &str = "20";

pub const COMMANDS: &[(CommandSpec, CommandParser<Bank>)] = &[
    (
        CommandSpec {
            name: "record",
            label: msg!("Record state"),
            about: msg!(
                "The bank records its balance. This starts a snapshot, unless you're choosing the cut by \
                 hand."
            ),
            at: &["bank"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(Command::Record),
    ),
    (
        CommandSpec {
            name: "pay",
            label: msg!("Pay"),
            about: msg!("The bank sends some of its money to another bank."),
            at: &["bank"],
            issuer: CommandIssuer::User,
            arguments: &[
                ArgumentSpec { name: msg!("to"), default: "b2", kind: ArgumentKind::Node },
                ArgumentSpec { name: msg!("amount"), default: USUAL_AMOUNT, kind: ArgumentKind::Text(3) },
            ],
        },
        |line, names| {
            let a_bank = t!("a bank such as b2");
            let to = line.node_arg("to", "", names, a_bank)?;
            let to = to.ok_or_else(|| line.invalid_argument_error("to", a_bank))?;
            let amount = line.arg("amount").unwrap_or(USUAL_AMOUNT).trim().parse().ok();
            let amount = amount.filter(|amount| (1..=999).contains(amount));
            let wrong = || line.invalid_argument_error("amount", t!("a whole number of euros from 1 to 999"));
            Ok(Command::Pay { to, amount: amount.ok_or_else(wrong)? })
        },
    ),
];
