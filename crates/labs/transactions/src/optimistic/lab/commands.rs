use crate::optimistic::{Job, Node, ROWS, account};
use netsplit_sim::{
    ArgumentKind, ArgumentSpec, CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec, NodeId,
};
use netsplit_text::{msg, t};

const ACCOUNT: ArgumentSpec =
    ArgumentSpec { name: msg!("account"), default: "Bob", kind: ArgumentKind::Text(3) };
const AMOUNT: ArgumentSpec = ArgumentSpec { name: msg!("amount"), default: "1", kind: ArgumentKind::Text(3) };

const fn by_a_client(name: &'static str, label: &'static str, about: &'static str) -> CommandSpec {
    CommandSpec {
        name,
        label,
        about,
        at: &["client"],
        issuer: CommandIssuer::User,
        arguments: &[ACCOUNT, AMOUNT],
    }
}

pub const COMMANDS: &[(CommandSpec, CommandParser<Node>)] = &[
    (
        by_a_client(
            "transfer",
            msg!("Transfer"),
            msg!("The client moves money from the chosen account (Bob's or Joe's) to the other account."),
        ),
        |line, _| Ok(Job::Transfer { from: row(line)?, amount: amount(line)? }),
    ),
    (
        by_a_client(
            "withdraw",
            msg!("Withdraw"),
            msg!(
                "The client withdraws money from this account, provided that the two accounts together hold \
                 enough money."
            ),
        ),
        |line, _| Ok(Job::Withdraw { from: row(line)?, amount: amount(line)? }),
    ),
    (
        by_a_client("deposit", msg!("Deposit"), msg!("The client pays money into Bob's or Joe's account.")),
        |line, _| Ok(Job::Deposit { into: row(line)?, amount: amount(line)? }),
    ),
    (
        CommandSpec {
            arguments: &[],
            ..by_a_client(
                "read",
                msg!("Read both accounts"),
                msg!("The client reads a snapshot of both accounts."),
            )
        },
        |_, _| Ok(Job::Read),
    ),
];

fn row(line: &CommandCall) -> Result<NodeId, CommandError> {
    let name = line.arg(ACCOUNT.name).unwrap_or(ACCOUNT.default).trim();
    let row = ROWS.into_iter().find(|row| account(*row).eq_ignore_ascii_case(name));
    row.ok_or_else(|| line.invalid_argument_error(ACCOUNT.name, t!("Bob or Joe")))
}

fn amount(line: &CommandCall) -> Result<i64, CommandError> {
    let amount = line.arg(AMOUNT.name).unwrap_or(AMOUNT.default).trim().parse().ok();
    let wrong = || line.invalid_argument_error(AMOUNT.name, t!("a whole number of euros from 1 to 999"));
    amount.filter(|amount| (1..=999).contains(amount)).ok_or_else(wrong)
}
