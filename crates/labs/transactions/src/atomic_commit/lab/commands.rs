use crate::atomic_commit::{Command, Commit, Transfer};
use netsplit_kit::quorum::Tally;
use netsplit_sim::find_node_by_name;
use netsplit_sim::prelude::*;

const AMOUNT_DIGITS: usize = 6;
/// The maximum length of the list of receiving banks, in characters.
const BANKS_MAX: usize = 40;

const FROM: ArgumentSpec =
    ArgumentSpec { name: msg!("from"), default: "p1", kind: ArgumentKind::NodeOfRole("participant") };
const TO: ArgumentSpec = ArgumentSpec::text(msg!("to"), "B", BANKS_MAX);
const AMOUNT: ArgumentSpec = ArgumentSpec::text(msg!("amount"), "30", AMOUNT_DIGITS);

pub const COMMANDS: Commands<Commit> = commands! {
    "transfer"(FROM, TO, AMOUNT) at "coordinator" by ImplicitClient: "Transfer",
        "Starts a transaction that moves money from one bank to one or more others. Each recipient gets the \
         full amount."
        => |line, names| Ok(Command::Transfer(transfer(line, names)?));
    "vote-no" at "participant": "Vote No",
        "Makes the bank vote No on the next transaction."
        => |_, _| Ok(Command::VoteNo);
};

/// Finds a bank by its name on the stage (`Bank B` or `B`), or by its short name (`p2`).
fn find_bank(name: &str, names: &[String]) -> Option<NodeId> {
    match name.trim().trim_start_matches("Bank ").as_bytes() {
        [letter @ b'A'..=b'Z'] => find_node_by_name(&format!("p{}", letter - b'A' + 1), "p", names),
        _ => find_node_by_name(name, "p", names),
    }
}

fn transfer(line: &CommandCall, names: &[String]) -> Result<Transfer, CommandError> {
    let a_bank = t!("a bank, for example p1");
    let from = line
        .node_arg("from", "p", names, a_bank)?
        .ok_or_else(|| line.invalid_argument_error("from", a_bank))?;
    let to = line.arg("to").unwrap_or_default().split(',').map(|name| find_bank(name, names));
    let to: Option<Vec<NodeId>> = to.collect();
    let to = to
        .filter(|to| !to.contains(&from))
        .ok_or_else(|| line.invalid_argument_error("to", t!("other banks, for example B or B,C")))?;
    let digits = line.arg("amount").map(str::trim).filter(|digits| digits.len() <= AMOUNT_DIGITS);
    let amount = digits.and_then(|digits| digits.parse().ok()).filter(|amount| *amount > 0);
    let amount =
        amount.ok_or_else(|| line.invalid_argument_error("amount", t!("a whole number from 1 to 999999")))?;
    Ok(Transfer { from, to: to.into_iter().fold(Tally::default(), Tally::with), amount })
}
