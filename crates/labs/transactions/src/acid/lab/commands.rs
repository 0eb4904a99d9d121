use crate::acid::{Acid, Command, Datum, Row, Statement};
use netsplit_sim::{
    ArgumentKind, ArgumentSpec, CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec,
};
use netsplit_text::{msg, t};

/// The maximum length of a row name or a number, in characters.
const TEXT_MAX: usize = 7;

const ROW: ArgumentSpec =
    ArgumentSpec { name: msg!("row"), default: "alice", kind: ArgumentKind::Text(TEXT_MAX) };
const VALUE: ArgumentSpec =
    ArgumentSpec { name: msg!("value"), default: "50", kind: ArgumentKind::Text(TEXT_MAX) };
const MORE: ArgumentSpec =
    ArgumentSpec { name: msg!("more"), default: "-50", kind: ArgumentKind::Text(TEXT_MAX) };
const AMOUNT: ArgumentSpec =
    ArgumentSpec { name: msg!("amount"), default: "10", kind: ArgumentKind::Text(TEXT_MAX) };

const fn typed(
    name: &'static str,
    label: &'static str,
    about: &'static str,
    arguments: &'static [ArgumentSpec],
) -> CommandSpec {
    CommandSpec { name, label, about, at: &["client"], issuer: CommandIssuer::User, arguments }
}

pub const COMMANDS: &[(CommandSpec, CommandParser<Acid>)] = &[
    (
        typed(
            "begin",
            msg!("Begin"),
            msg!("Starts a transaction. If the client already has one open, that one is rolled back."),
            &[],
        ),
        |_, _| Ok(Command::Type(Statement::Begin)),
    ),
    (
        typed("read", msg!("Read"), msg!("Reads a row. If no transaction is open, this starts one."), &[ROW]),
        |line, _| Ok(Command::Type(Statement::Read(row(line)?))),
    ),
    (
        typed(
            "write",
            msg!("Write"),
            msg!(
                "Sets an account's balance, or sets a doctor to “on” or “off”. If the row doesn't exist, \
                it's created."
            ),
            &[ROW, VALUE],
        ),
        |line, _| Ok(Command::Type(Statement::Write(row(line)?, value(line)?))),
    ),
    (
        typed(
            "add",
            msg!("Add"),
            msg!(
                "Adds an amount, positive or negative, to a row. The database reads and writes the row in \
                 one step."
            ),
            &[ROW, MORE],
        ),
        |line, _| Ok(Command::Type(Statement::Add(row(line)?, number(line, "more")?))),
    ),
    (
        typed("sum", msg!("Sum"), msg!("Adds up all balances, or counts the doctors who are on call."), &[]),
        |_, _| Ok(Command::Type(Statement::Sum)),
    ),
    (
        typed(
            "fetch",
            msg!("Fetch"),
            msg!("Reads a row through a cursor, which stays on that row until the next fetch."),
            &[ROW],
        ),
        |line, _| Ok(Command::Type(Statement::Fetch(row(line)?))),
    ),
    (
        typed("commit", msg!("Commit"), msg!("Ends the transaction and makes its changes permanent."), &[]),
        |_, _| Ok(Command::Type(Statement::Commit)),
    ),
    (typed("abort", msg!("Abort"), msg!("Ends the transaction and rolls back its changes."), &[]), |_, _| {
        Ok(Command::Type(Statement::Abort))
    }),
    (
        typed(
            "lock",
            msg!("Select for update"),
            msg!(
                "Reads a row and locks it exclusively until the transaction ends, like SELECT … FOR UPDATE \
                 in SQL."
            ),
            &[ROW],
        ),
        |line, _| Ok(Command::Type(Statement::ReadForUpdate(row(line)?))),
    ),
    (
        typed(
            "transfer",
            msg!("Transfer"),
            msg!("Runs a whole transaction that moves money, or a doctor's shift, from this row to another."),
            &[ROW, AMOUNT],
        ),
        |line, _| Ok(Command::Transfer { from: row(line)?, amount: number(line, "amount")? }),
    ),
];

fn row(line: &CommandCall) -> Result<Row, CommandError> {
    let named = line.arg("row").and_then(|name| Row::named(name.trim()));
    named.ok_or_else(|| line.invalid_argument_error("row", t!("alice, bob, carol or dave")))
}

fn number(line: &CommandCall, argument: &'static str) -> Result<i64, CommandError> {
    // Accept values as they are displayed, such as `€50`.
    let text = line.arg(argument).map(|text| text.replace('€', ""));
    let text = text.as_deref().map(str::trim).filter(|text| text.len() <= TEXT_MAX);
    text.and_then(|text| text.parse().ok())
        .ok_or_else(|| line.invalid_argument_error(argument, t!("a whole number of up to 7 characters")))
}

/// Parses the `value` argument: `on`, `off` or a number.
fn value(line: &CommandCall) -> Result<Datum, CommandError> {
    match line.arg("value").map(str::trim) {
        Some("on" | "on call") => Ok(Datum::OnCall(true)),
        Some("off" | "off call") => Ok(Datum::OnCall(false)),
        _ => Ok(Datum::Euros(number(line, "value")?)),
    }
}
