use crate::forms::ROW_NAME_MAX;
use crate::spanner::{Command, Job, Node, SHARDS, account, account_id};
use netsplit_sim::prelude::*;

const ACCOUNT: ArgumentSpec =
    ArgumentSpec { label: msg!("row"), ..ArgumentSpec::item("account", "x", ROW_NAME_MAX) };
const AMOUNT: ArgumentSpec = ArgumentSpec::text(msg!("amount"), "10", 5);

pub const COMMANDS: Commands<Node> = commands! {
    "transfer"(ACCOUNT, AMOUNT) at "client": "Transfer",
        "The client moves an amount from the chosen row to the other row, but never more than the row \
         holds."
        => |line, _| Ok(Command::Begin(Job::Transfer { from: shard(line)?, amount: amount(line)? }));
    "deposit"(ACCOUNT, AMOUNT) at "client": "Add",
        "The client adds an amount to this row. Only one shard is involved."
        => |line, _| Ok(Command::Begin(Job::Deposit { into: shard(line)?, amount: amount(line)? }));
    "read" at "client": "Read both rows",
        "The client reads both rows in a read-only transaction, which takes no locks."
        => |_, _| Ok(Command::Begin(Job::ReadOnly));
    "queue-transfer"(ACCOUNT, AMOUNT) at "client": "Queue a transfer",
        "If the client is busy, it starts this transfer as soon as its current transaction has finished."
        => |line, _| Ok(Command::Queue(Job::Transfer { from: shard(line)?, amount: amount(line)? }));
};

fn shard(line: &CommandCall) -> Result<NodeId, CommandError> {
    let name = line.arg(ACCOUNT.name).unwrap_or(ACCOUNT.default).trim();
    let shard = SHARDS
        .into_iter()
        .find(|shard| account_id(*shard).eq_ignore_ascii_case(name))
        .or_else(|| SHARDS.into_iter().find(|shard| account(*shard) == name));
    let [one, other] = SHARDS.map(account);
    shard.ok_or_else(|| line.invalid_argument_error(ACCOUNT.name, &t!("{one} or {other}", one, other)))
}

fn amount(line: &CommandCall) -> Result<u64, CommandError> {
    let amount = line.arg(AMOUNT.name).unwrap_or(AMOUNT.default).trim().parse().ok();
    let wrong =
        || line.invalid_argument_error(AMOUNT.name, &t!("a whole number from 1 to {max}", max = 99_999));
    amount.filter(|amount| (1..=99_999).contains(amount)).ok_or_else(wrong)
}
