use crate::forms::{ROW_NAME_MAX, commands_with};
use crate::optimistic::{Command, Config, Job, Node, ROWS, account, account_id, letter};
use netsplit_sim::prelude::*;
use std::sync::LazyLock;

const ACCOUNT: ArgumentSpec =
    ArgumentSpec { label: msg!("row"), ..ArgumentSpec::item("account", "Bob", ROW_NAME_MAX) };
const AMOUNT: ArgumentSpec = ArgumentSpec::text(msg!("amount"), "1", 5);

pub const COMMANDS: Commands<Node> = commands! {
    "transfer"(ACCOUNT, AMOUNT) at "client": "Transfer",
        "The client moves an amount from the chosen row to the other row."
        => |line, _| Ok(Command::Begin(Job::Transfer { from: row(line)?, amount: amount(line)? }));
    "withdraw"(ACCOUNT, AMOUNT) at "client": "Subtract",
        "The client takes an amount from this row, provided that the two rows together hold at least that \
         much."
        => |line, _| Ok(Command::Begin(Job::Withdraw { from: row(line)?, amount: amount(line)? }));
    "deposit"(ACCOUNT, AMOUNT) at "client": "Add",
        "The client adds an amount to this row."
        => |line, _| Ok(Command::Begin(Job::Deposit { into: row(line)?, amount: amount(line)? }));
    "read" at "client": "Read both rows",
        "The client reads a snapshot of both rows."
        => |_, _| Ok(Command::Begin(Job::Read));
    "queue-transfer"(ACCOUNT, AMOUNT) at "client": "Queue a transfer",
        "If the client is busy, it starts this transfer as soon as its current transaction has finished."
        => |line, _| Ok(Command::Queue(Job::Transfer { from: row(line)?, amount: amount(line)? }));
};

/// Returns the commands as their forms show them.
pub fn offered(config: &Config) -> Vec<&'static CommandSpec> {
    static PLAIN: LazyLock<&[CommandSpec]> = LazyLock::new(|| commands_with::<Node>(ACCOUNT.name, "x"));
    if config.euros { COMMANDS.iter().map(|(spec, _)| spec).collect() } else { PLAIN.iter().collect() }
}

fn row(line: &CommandCall) -> Result<NodeId, CommandError> {
    let name = line.arg(ACCOUNT.name).unwrap_or(ACCOUNT.default).trim();
    let row = ROWS
        .into_iter()
        .find(|row| account_id(*row).eq_ignore_ascii_case(name))
        .or_else(|| ROWS.into_iter().find(|row| account(*row) == name))
        .or_else(|| ROWS.into_iter().find(|row| letter(*row) == name));
    let [one, other] = ROWS.map(account);
    row.ok_or_else(|| line.invalid_argument_error(ACCOUNT.name, &t!("{one} or {other}", one, other)))
}

fn amount(line: &CommandCall) -> Result<i64, CommandError> {
    let amount = line.arg(AMOUNT.name).unwrap_or(AMOUNT.default).trim().parse().ok();
    let wrong =
        || line.invalid_argument_error(AMOUNT.name, &t!("a whole number from 1 to {max}", max = 99_999));
    amount.filter(|amount| (1..=99_999).contains(amount)).ok_or_else(wrong)
}
