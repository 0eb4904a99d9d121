use crate::streams::input::{END, clock};
use crate::streams::{Command, Task};
use netsplit_sim::prelude::*;

const VALUE: ArgumentSpec = ArgumentSpec::text(msg!("value"), "6", 1);
const TIME: ArgumentSpec = ArgumentSpec::text(msg!("time"), "12:01", 5);

pub const COMMANDS: Commands<Task> = commands! {
    "add"(VALUE, TIME) at "source": "Add event",
        "The source gets an event with a value from 1 to 9 and a time between 12:00 and 12:07."
        => parse_add;
    "checkpoint" at "sink": "Take checkpoint",
        "Both sources are told to put a barrier into their streams."
        => |_, _| Ok(Command::Checkpoint);
    "next" at "source": "Next event",
        "The source gets the next event of the stream, which continues from 12:08."
        => |_, _| Ok(Command::Next);
};

fn parse_add(line: &CommandCall, _: &[String]) -> Result<Command, CommandError> {
    let value = line.arg("value").and_then(|text| text.trim().parse().ok());
    let value = value.filter(|value| (1..=9).contains(value));
    let time = (0..END).find(|time| line.arg("time").is_some_and(|text| text.trim() == clock(*time)));
    Ok(Command::Add {
        value: value.ok_or_else(|| line.invalid_argument_error("value", t!("a digit from 1 to 9")))?,
        time: time.ok_or_else(|| line.invalid_argument_error("time", t!("a time from 12:00 to 12:07")))?,
    })
}
