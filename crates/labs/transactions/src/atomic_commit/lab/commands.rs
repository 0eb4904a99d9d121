use crate::atomic_commit::{Command, Commit, Config, Transfer};
use netsplit_kit::quorum::Tally;
use netsplit_sim::find_node_by_name;
use netsplit_sim::prelude::*;

const AMOUNT_DIGITS: usize = 6;

const FROM: ArgumentSpec = ArgumentSpec::new(msg!("from"), "p1", ArgumentKind::NodeOfRole("participant"));
const TO: ArgumentSpec = ArgumentSpec::new(msg!("to"), "p2", ArgumentKind::Nodes);
const PARTICIPANTS: ArgumentSpec = ArgumentSpec::new(msg!("participants"), "", ArgumentKind::Nodes);
const AMOUNT: ArgumentSpec = ArgumentSpec::text(msg!("amount"), "30", AMOUNT_DIGITS);

pub const COMMANDS: Commands<Commit> = commands! {
    "transfer"(FROM, TO, AMOUNT) at "coordinator" by ImplicitClient: "Transfer",
        "Starts a transaction that moves money from one bank to one or more others. Each recipient gets the \
         full amount."
        => |line, names| Ok(Command::Transfer(transfer(line, names)?));
    "begin"(PARTICIPANTS) at "coordinator" by ImplicitClient: "Begin a transaction",
        "Asks the participants to vote on a new transaction. List their names between commas, or leave the list \
         empty to ask them all."
        => |line, names| Ok(Command::Transfer(transaction(line, names)?));
    "vote-no" at "participant": "Vote No",
        "Makes the participant vote No on its next transaction."
        => |_, _| Ok(Command::VoteNo);
};

/// Takes `vote-no` back. The status gives this command on its copies of the world.
pub const VOTE_YES: &str = "vote-yes";

pub fn offered(config: &Config) -> Vec<&'static CommandSpec> {
    let left_out = if config.accounts { "begin" } else { "transfer" };
    COMMANDS.iter().map(|(spec, _)| spec).filter(|spec| spec.name != left_out).collect()
}

/// Also accepts the command that isn't offered, so that a run's actions stay valid with and without accounts.
pub fn parse(config: &Config, call: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    if call.name == VOTE_YES {
        return Ok(Command::VoteYes);
    }
    let known = COMMANDS.iter().find(|(spec, _)| spec.name == call.name);
    let (_, parse) = known.ok_or_else(|| CommandError::Unknown(call.name.clone()))?;
    Ok(match parse(call, names)? {
        Command::Transfer(transfer) if !config.accounts => {
            Command::Transfer(Transfer { amount: 0, ..transfer })
        }
        command => command,
    })
}

/// Finds a bank by its name on the stage (`Bank B` or `B`), or by its short name (`p2`).
fn find_bank(name: &str, names: &[String]) -> Option<NodeId> {
    match name.trim().trim_start_matches("Bank ").as_bytes() {
        [letter @ b'A'..=b'Z'] => find_node_by_name(&format!("p{}", letter - b'A' + 1), "p", names),
        _ => find_node_by_name(name, "p", names),
    }
}

fn find_banks(list: &str, names: &[String]) -> Option<Tally> {
    list.split(',').try_fold(Tally::default(), |banks, name| Some(banks.with(find_bank(name, names)?)))
}

fn transaction(line: &CommandCall, names: &[String]) -> Result<Transfer, CommandError> {
    let participants = match line.arg(PARTICIPANTS.name).unwrap_or_default().trim() {
        "" => {
            Some(names.iter().filter_map(|name| find_bank(name, names)).fold(Tally::default(), Tally::with))
        }
        list => find_banks(list, names),
    };
    let wanted = t!("the names of two or more participants, separated by commas");
    let transaction = participants.filter(|all| all.count() > 1).and_then(Transfer::among);
    transaction.ok_or_else(|| line.invalid_argument_error(PARTICIPANTS.name, wanted))
}

fn transfer(line: &CommandCall, names: &[String]) -> Result<Transfer, CommandError> {
    let a_participant = t!("the name of a participant");
    let from = line
        .node_arg("from", "p", names, a_participant)?
        .ok_or_else(|| line.invalid_argument_error("from", a_participant))?;
    let to =
        find_banks(line.arg("to").unwrap_or_default(), names).filter(|to| !to.contains(from)).ok_or_else(
            || line.invalid_argument_error("to", t!("the names of other banks, separated by commas")),
        )?;
    let digits = line.arg("amount").map(str::trim).filter(|digits| digits.len() <= AMOUNT_DIGITS);
    let amount = digits.and_then(|digits| digits.parse().ok()).filter(|amount| *amount > 0);
    let amount =
        amount.ok_or_else(|| line.invalid_argument_error("amount", t!("a whole number from 1 to 999999")))?;
    Ok(Transfer { from, to, amount })
}
