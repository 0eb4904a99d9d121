use crate::snapshots::{Bank, Command};
use netsplit_sim::prelude::*;

/// The amount that is paid if none is given, as when the reader drags from one bank to another.
const USUAL_AMOUNT: &str = "20";

const TO: ArgumentSpec = ArgumentSpec::node(msg!("to"), "b2");
const AMOUNT: ArgumentSpec = ArgumentSpec::text(msg!("amount"), USUAL_AMOUNT, 6);

pub const COMMANDS: Commands<Bank> = commands! {
    "record" at "bank": "Record state",
        "The node records how much it has. This starts a snapshot, unless you're choosing the cut by hand."
        => |_, _| Ok(Command::Record);
    "pay"(TO, AMOUNT) at "bank": "Send",
        "The node sends some of what it has to another node."
        => parse_pay;
};

fn parse_pay(line: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    let a_node = t!("the name of the receiver");
    let to = line.node_arg("to", "", names, a_node)?;
    let to = to.ok_or_else(|| line.invalid_argument_error("to", a_node))?;
    let amount = line.arg("amount").unwrap_or(USUAL_AMOUNT).trim().parse().ok();
    let amount = amount.filter(|amount| (1..=999_999).contains(amount));
    let wrong = || line.invalid_argument_error("amount", t!("a whole number from 1 to 999999"));
    Ok(Command::Pay { to, amount: amount.ok_or_else(wrong)? })
}
