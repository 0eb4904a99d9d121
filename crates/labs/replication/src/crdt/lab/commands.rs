//! The commands that edit the note.

use crate::crdt::{Edit, Replica};
use netsplit_sim::{
    ArgumentKind, ArgumentSpec, CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec,
};
use netsplit_text::{msg, t};

/// The maximum length of one insertion, in letters.
const TEXT_MAX: usize = 20_000;
/// The maximum length of a title or a list element, in letters.
const WORD_MAX: usize = 12;
/// The most guests that one command can add or remove.
const GUESTS_MAX: i64 = 1_000;

const AT: ArgumentSpec = ArgumentSpec { name: msg!("at"), default: "0", kind: ArgumentKind::Text(7) };
const LETTERS: ArgumentSpec =
    ArgumentSpec { name: msg!("letters"), default: "1", kind: ArgumentKind::Text(7) };
const TEXT: ArgumentSpec =
    ArgumentSpec { name: msg!("text"), default: "cake", kind: ArgumentKind::Text(TEXT_MAX) };
const GUESTS: ArgumentSpec = ArgumentSpec { name: msg!("guests"), default: "1", kind: ArgumentKind::Text(5) };
const TITLE: ArgumentSpec =
    ArgumentSpec { name: msg!("title"), default: "Picnic", kind: ArgumentKind::Text(WORD_MAX) };
const THING: ArgumentSpec = ArgumentSpec {
    name: "thing",
    default: "juice",
    kind: ArgumentKind::RelabelledText(WORD_MAX, msg!("item")),
};

/// Builds the specification of a command that the user can give to a device.
const fn command(
    name: &'static str,
    label: &'static str,
    about: &'static str,
    arguments: &'static [ArgumentSpec],
) -> CommandSpec {
    CommandSpec { name, label, about, at: &["device"], issuer: CommandIssuer::User, arguments }
}

pub const COMMANDS: &[(CommandSpec, CommandParser<Replica>)] = &[
    (
        command(
            "insert",
            msg!("Insert"),
            msg!("Inserts text at a position, given as the number of letters before it. 0 is the start."),
            &[AT, TEXT],
        ),
        |line, _| {
            let text = line.arg("text").filter(|text| (1..=TEXT_MAX).contains(&text.chars().count()));
            let text = text.ok_or_else(|| {
                line.invalid_argument_error("text", &t!("1 to {max} characters", max = TEXT_MAX))
            })?;
            Ok(Edit::Insert(line.arg("at").map(|_| number(line, "at")).transpose()?, text.into()))
        },
    ),
    (
        command(
            "delete",
            msg!("Delete"),
            msg!("Deletes the given number of letters, starting at a position."),
            &[AT, LETTERS],
        ),
        |line, _| Ok(Edit::Delete(number(line, "at")?, number(line, "letters")?)),
    ),
    (
        command(
            "undo",
            msg!("Undo"),
            msg!("Undoes the last text change made on this device. Other devices' changes are kept."),
            &[],
        ),
        |_, _| Ok(Edit::Undo),
    ),
    (command("redo", msg!("Redo"), msg!("Redoes the last change undone on this device."), &[]), |_, _| {
        Ok(Edit::Redo)
    }),
    (
        command(
            "guests",
            msg!("Add guests"),
            msg!("Adds guests. A negative number removes some."),
            &[GUESTS],
        ),
        |line, _| {
            let by = line.arg("guests").and_then(|by| by.trim().replace('−', "-").parse::<i64>().ok());
            let by = by.filter(|by| *by != 0 && by.abs() <= GUESTS_MAX);
            by.map(Edit::Increment).ok_or_else(|| {
                line.invalid_argument_error(
                    "guests",
                    &t!("a whole number from −{max} to {max}, except 0", max = GUESTS_MAX),
                )
            })
        },
    ),
    (command("title", msg!("Change the title"), msg!("Gives the note a new title."), &[TITLE]), |line, _| {
        Ok(Edit::Assign(line.text_arg("title", WORD_MAX)?.into()))
    }),
    (
        command("add", msg!("Add to the list"), msg!("Adds an item to the list of what to bring."), &[THING]),
        |line, _| Ok(Edit::Add(line.text_arg("thing", WORD_MAX)?.into())),
    ),
    (
        command("remove", msg!("Remove from the list"), msg!("Removes an item from the list."), &[THING]),
        |line, _| Ok(Edit::Remove(line.text_arg("thing", WORD_MAX)?.into())),
    ),
];

/// Parses a position or a length.
fn number(line: &CommandCall, argument: &'static str) -> Result<usize, CommandError> {
    let number = line.arg(argument).and_then(|text| text.trim().parse::<u32>().ok());
    number
        .map(|number| number as usize)
        .ok_or_else(|| line.invalid_argument_error(argument, t!("a whole number, 0 or more")))
}
