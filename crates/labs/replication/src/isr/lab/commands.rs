//! The commands that the user can give to nodes.

use crate::isr::producer::VALUE_MAX;
use crate::isr::{Command, Isr};
use netsplit_sim::prelude::*;

const VALUE: ArgumentSpec = ArgumentSpec::text(msg!("value"), "x", VALUE_MAX);
const OFFSET: ArgumentSpec = ArgumentSpec::text(msg!("offset"), "0", VALUE_MAX);
const BROKER: ArgumentSpec = ArgumentSpec::new(msg!("broker"), "b2", ArgumentKind::NodeOfRole("broker"));

pub const COMMANDS: Commands<Isr> = commands! {
    "produce"(VALUE) at "producer": "Produce",
        "The producer sends a record to the leader. Unless acks is 0, it retries until the record is \
         acknowledged."
        => |line, _| Ok(Command::Produce(line.text_arg("value", VALUE_MAX)?.into()));
    "seek"(OFFSET) at "consumer": "Seek to offset",
        "The consumer goes back to this offset and reads everything from there again."
        => parse_seek;
    "elect"(BROKER) at "controller": "Elect a leader",
        "The controller makes this broker the leader if the rules allow it."
        => parse_elect;
};

fn parse_seek(line: &CommandCall, _: &[String]) -> Result<Command, CommandError> {
    let offset = line.text_arg("offset", VALUE_MAX)?.parse();
    offset.map(Command::Seek).map_err(|_| line.invalid_argument_error("offset", t!("a whole number")))
}

fn parse_elect(line: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    let wanted = t!("the name of a broker");
    let broker = line.node_arg("broker", "b", names, wanted)?;
    broker.map(Command::Elect).ok_or_else(|| line.invalid_argument_error("broker", wanted))
}
