//! The commands that the user can give a miner.

use crate::proof_of_work::{Command, Node, SHOP};
use netsplit_sim::prelude::*;

/// The maximum length of a note in a block, in characters.
const WORDS_MAX: usize = 40;

const TO: ArgumentSpec = ArgumentSpec::new(msg!("to"), "shop", ArgumentKind::NodeOfRole("shop"));
const BLOCK: ArgumentSpec = ArgumentSpec::text(msg!("block"), "1", 8);
const WORDS: ArgumentSpec = ArgumentSpec::text(msg!("words"), "I was never here", WORDS_MAX);

pub const COMMANDS: Commands<Node> = commands! {
    "pay"(TO) at "miner": "Pay",
        "The miner signs one of its coins over to a new owner."
        => parse_pay;
    "alter"(BLOCK, WORDS) at "miner": "Alter a block",
        "The miner rewrites a block in its chain. The block's hash changes, so the miner has to redo the \
         proof of work for that block and all later ones."
        => parse_alter;
    "large-block" at "miner": "Mine a large block",
        "The miner's next block will be valid in version 0.8, but too large for version 0.7."
        => |_, _| Ok(Command::MineLargeBlock);
    "downgrade" at "miner": "Downgrade to 0.7",
        "The miner restarts with version 0.7, and leaves any chain that contains a large block."
        => |_, _| Ok(Command::Downgrade);
};

fn parse_pay(line: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    let to = line.node_arg("to", "", names, t!("the shop"))?;
    Ok(Command::Pay(to.unwrap_or(SHOP)))
}

fn parse_alter(line: &CommandCall, _: &[String]) -> Result<Command, CommandError> {
    let height = line.text_arg("block", 8)?.parse().ok().filter(|height| *height > 0);
    let height =
        height.ok_or_else(|| line.invalid_argument_error("block", t!("a block height of 1 or more")))?;
    Ok(Command::Alter { height, note: line.text_arg("words", WORDS_MAX)?.into() })
}
