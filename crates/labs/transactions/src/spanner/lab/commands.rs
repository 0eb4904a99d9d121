use crate::spanner::{Job, Node, SHARDS, account};
use netsplit_sim::{
    ArgumentKind, ArgumentSpec, CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec, NodeId,
};
use netsplit_text::{msg, t};

const ACCOUNT: ArgumentSpec =
    ArgumentSpec { name: msg!("account"), default: "x", kind: ArgumentKind::Text(1) };
const AMOUNT: ArgumentSpec =
    ArgumentSpec { name: msg!("amount"), default: "10", kind: ArgumentKind::Text(3) };

pub const COMMANDS: &[(CommandSpec, CommandParser<Node>)] = &[
    (
        CommandSpec {
            name: "transfer",
            label: msg!("Transfer"),
            about: msg!(
                "The client moves money from the chosen account, x or y, to the other account. The client \
                 never moves more than the account holds."
            ),
            at: &["client"],
            issuer: CommandIssuer::User,
            arguments: &[ACCOUNT, AMOUNT],
        },
        |line, _| Ok(Job::Transfer { from: shard(line)?, amount: amount(line)? }),
    ),
    (
        CommandSpec {
            name: "deposit",
            label: msg!("Deposit"),
            about: msg!("The client pays money into account x or y. Only one shard is involved."),
            at: &["client"],
            issuer: CommandIssuer::User,
            arguments: &[ACCOUNT, AMOUNT],
        },
        |line, _| Ok(Job::Deposit { into: shard(line)?, amount: amount(line)? }),
    ),
    (
        CommandSpec {
            name: "read",
            label: msg!("Read both accounts"),
            about: msg!(
                "The client reads accounts x and y in a read-only transaction, which takes no locks."
            ),
            at: &["client"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(Job::ReadOnly),
    ),
];

fn shard(line: &CommandCall) -> Result<NodeId, CommandError> {
    let name = line.arg(ACCOUNT.name).unwrap_or(ACCOUNT.default).trim();
    let shard = SHARDS.into_iter().find(|shard| account(*shard).eq_ignore_ascii_case(name));
    shard.ok_or_else(|| line.invalid_argument_error(ACCOUNT.name, t!("x or y")))
}

fn amount(line: &CommandCall) -> Result<u64, CommandError> {
    let amount = line.arg(AMOUNT.name).unwrap_or(AMOUNT.default).trim().parse().ok();
    let wrong = || line.invalid_argument_error(AMOUNT.name, t!("a whole number of euros from 1 to 999"));
    amount.filter(|amount| (1..=999).contains(amount)).ok_or_else(wrong)
}
