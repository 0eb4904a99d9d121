use crate::streams::input::{END, clock};
use crate::streams::{Command, Task};
use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::{msg, t};

pub const COMMANDS: &[(CommandSpec, CommandParser<Task>)] = &[
    (
        CommandSpec {
            name: "add",
            label: msg!("Add event"),
            about: msg!(
                "The source gets an event with a value from 1 to 9 and a time between 12:00 and 12:07."
            ),
            at: &["source"],
            issuer: CommandIssuer::User,
            arguments: &[
                ArgumentSpec { name: msg!("value"), default: "6", kind: ArgumentKind::Text(1) },
                ArgumentSpec { name: msg!("time"), default: "12:01", kind: ArgumentKind::Text(5) },
            ],
        },
        |line, _| {
            let value = line.arg("value").and_then(|text| text.trim().parse().ok());
            let value = value.filter(|value| (1..=9).contains(value));
            let time = (0..END).find(|time| line.arg("time").is_some_and(|text| text.trim() == clock(*time)));
            Ok(Command::Add {
                value: value
                    .ok_or_else(|| line.invalid_argument_error("value", t!("a digit from 1 to 9")))?,
                time: time
                    .ok_or_else(|| line.invalid_argument_error("time", t!("a time from 12:00 to 12:07")))?,
            })
        },
    ),
    (
        CommandSpec {
            name: "checkpoint",
            label: msg!("Take checkpoint"),
            about: msg!("Both sources are told to put a barrier into their streams."),
            at: &["sink"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(Command::Checkpoint),
    ),
    (
        CommandSpec {
            name: "next",
            label: msg!("Next event"),
            about: msg!("The source gets the next event of the stream, which continues from 12:08."),
            at: &["source"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(Command::Next),
    ),
];
