//! The commands that edit the note.

use crate::crdt::{Edit, Replica};
use netsplit_sim::prelude::*;

/// The maximum length of one insertion, in letters.
const TEXT_MAX: usize = 20_000;
/// The maximum length of a title or a list element, in letters.
const WORD_MAX: usize = 12;
/// The most guests that one command can add or remove.
const GUESTS_MAX: i64 = 1_000;

const AT: ArgumentSpec = ArgumentSpec::text(msg!("at"), "0", 7);
const LETTERS: ArgumentSpec = ArgumentSpec::text(msg!("letters"), "1", 7);
const TEXT: ArgumentSpec = ArgumentSpec::text(msg!("text"), "cake", TEXT_MAX);
const GUESTS: ArgumentSpec = ArgumentSpec::text(msg!("guests"), "1", 5);
const TITLE: ArgumentSpec = ArgumentSpec::text(msg!("title"), "Picnic", WORD_MAX);
const THING: ArgumentSpec =
    ArgumentSpec { label: msg!("item"), ..ArgumentSpec::text("thing", "juice", WORD_MAX) };

pub const COMMANDS: Commands<Replica> = commands! {
    "insert"(AT, TEXT) at "device": "Insert",
        "Inserts text at a position, given as the number of letters before it. 0 is the start."
        => parse_insert;
    "delete"(AT, LETTERS) at "device": "Delete",
        "Deletes the given number of letters, starting at a position."
        => |line, _| Ok(Edit::Delete { at: number(line, "at")?, count: number(line, "letters")? });
    "undo" at "device": "Undo",
        "Undoes the last text change made on this device. Other devices' changes are kept."
        => |_, _| Ok(Edit::Undo);
    "redo" at "device": "Redo",
        "Redoes the last change undone on this device."
        => |_, _| Ok(Edit::Redo);
    "guests"(GUESTS) at "device": "Add guests",
        "Adds guests. A negative number removes some."
        => parse_guests;
    "title"(TITLE) at "device": "Change the title",
        "Gives the note a new title."
        => |line, _| Ok(Edit::Assign(line.text_arg("title", WORD_MAX)?.into()));
    "add"(THING) at "device": "Add to the list",
        "Adds an item to the list of what to bring."
        => |line, _| Ok(Edit::Add(line.text_arg("thing", WORD_MAX)?.into()));
    "remove"(THING) at "device": "Remove from the list",
        "Removes an item from the list."
        => |line, _| Ok(Edit::Remove(line.text_arg("thing", WORD_MAX)?.into()));
};

fn parse_insert(line: &CommandCall, _: &[String]) -> Result<Edit, CommandError> {
    let text = line.arg("text").filter(|text| (1..=TEXT_MAX).contains(&text.chars().count()));
    let text = text
        .ok_or_else(|| line.invalid_argument_error("text", &t!("1 to {max} characters", max = TEXT_MAX)))?;
    Ok(Edit::Insert { at: line.arg("at").map(|_| number(line, "at")).transpose()?, text: text.into() })
}

fn parse_guests(line: &CommandCall, _: &[String]) -> Result<Edit, CommandError> {
    let by = line.arg("guests").and_then(|by| by.trim().replace('−', "-").parse::<i64>().ok());
    let by = by.filter(|by| *by != 0 && by.abs() <= GUESTS_MAX);
    by.map(Edit::Increment).ok_or_else(|| {
        line.invalid_argument_error(
            "guests",
            &t!("a whole number from −{max} to {max}, except 0", max = GUESTS_MAX),
        )
    })
}

/// Parses a position or a length.
fn number(line: &CommandCall, argument: &'static str) -> Result<usize, CommandError> {
    let number = line.arg(argument).and_then(|text| text.trim().parse::<u32>().ok());
    number
        .map(|number| number as usize)
        .ok_or_else(|| line.invalid_argument_error(argument, t!("a whole number, 0 or more")))
}
