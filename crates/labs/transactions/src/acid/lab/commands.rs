use crate::acid::{Acid, Command, Config, Datum, Row, Statement};
use crate::forms::{ROW_NAME_MAX, commands_with};
use netsplit_sim::prelude::*;
use std::sync::LazyLock;

/// The maximum length of a number, in characters.
const TEXT_MAX: usize = 7;

const ROW: ArgumentSpec = ArgumentSpec::item(msg!("row"), "alice", ROW_NAME_MAX);
const VALUE: ArgumentSpec = ArgumentSpec::text(msg!("value"), "50", TEXT_MAX);
const MORE: ArgumentSpec = ArgumentSpec::text(msg!("more"), "-50", TEXT_MAX);
const AMOUNT: ArgumentSpec = ArgumentSpec::text(msg!("amount"), "10", TEXT_MAX);

pub const COMMANDS: Commands<Acid> = commands! {
    "begin" at "client": "Begin",
        "Starts a transaction. If the client already has one open, that one is rolled back."
        => |_, _| Ok(Command::Type(Statement::Begin));
    "read"(ROW) at "client": "Read",
        "Reads a row. If no transaction is open, this starts one."
        => |line, _| Ok(Command::Type(Statement::Read(row(line)?)));
    "write"(ROW, VALUE) at "client": "Write",
        "Sets a row to a number, or to “on” or “off”. If the row doesn't exist, it's created."
        => |line, _| Ok(Command::Type(Statement::Write(row(line)?, value(line)?)));
    "add"(ROW, MORE) at "client": "Add",
        "Adds an amount, positive or negative, to a row. The database reads and writes the row in one \
         step."
        => |line, _| Ok(Command::Type(Statement::Add(row(line)?, number(line, "more")?)));
    "sum" at "client": "Sum",
        "Adds up all rows, or counts those that are “on”."
        => |_, _| Ok(Command::Type(Statement::Sum));
    "fetch"(ROW) at "client": "Fetch",
        "Reads a row through a cursor, which stays on that row until the next fetch."
        => |line, _| Ok(Command::Type(Statement::Fetch(row(line)?)));
    "commit" at "client": "Commit",
        "Ends the transaction and makes its changes permanent."
        => |_, _| Ok(Command::Type(Statement::Commit));
    "abort" at "client": "Abort",
        "Ends the transaction and rolls back its changes."
        => |_, _| Ok(Command::Type(Statement::Abort));
    "lock"(ROW) at "client": "Select for update",
        "Reads a row and locks it exclusively until the transaction ends, like SELECT … FOR UPDATE in SQL."
        => |line, _| Ok(Command::Type(Statement::ReadForUpdate(row(line)?)));
    "transfer"(ROW, AMOUNT) at "client": "Transfer",
        "Runs a whole transaction that moves an amount from this row to another. If the rows are “on” or \
         “off”, it hands over the “on”."
        => |line, _| Ok(Command::Transfer { from: row(line)?, amount: number(line, "amount")? });
};

/// Returns the commands as their forms show them.
pub fn offered(config: &Config) -> Vec<&'static CommandSpec> {
    static PLAIN: LazyLock<&[CommandSpec]> = LazyLock::new(|| commands_with::<Acid>(ROW.name, "A"));
    if config.euros { COMMANDS.iter().map(|(spec, _)| spec).collect() } else { PLAIN.iter().collect() }
}

fn row(line: &CommandCall) -> Result<Row, CommandError> {
    let named = line.arg("row").and_then(|name| Row::named(name.trim()));
    named.ok_or_else(|| {
        let choices = Row::all().map(Row::title).reduce(|one, other| t!("{one} or {other}", one, other));
        line.invalid_argument_error("row", &choices.unwrap_or_default())
    })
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
