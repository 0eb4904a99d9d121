use crate::clocks::{self, Change, Process};
use netsplit_sim::{
    ArgumentKind, ArgumentSpec, CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec,
};
use netsplit_text::{msg, t};

/// The maximum length of an item's name, in characters.
const ITEM_MAX: usize = 12;

pub const ITEM: ArgumentSpec =
    ArgumentSpec { name: msg!("item"), default: "milk", kind: ArgumentKind::Text(ITEM_MAX) };

const fn command(
    name: &'static str,
    label: &'static str,
    about: &'static str,
    arguments: &'static [ArgumentSpec],
) -> CommandSpec {
    CommandSpec { name, label, about, at: &["process"], issuer: CommandIssuer::User, arguments }
}

pub const COMMANDS: &[(CommandSpec, CommandParser<Process>)] = &[
    (
        command(
            "send",
            msg!("Send"),
            msg!("Sends a message that carries the process's clocks and cart."),
            &[ArgumentSpec { name: msg!("to"), default: "B", kind: ArgumentKind::Node }],
        ),
        |line, names| {
            let a_process = t!("a process such as B");
            let to = line.node_arg("to", "", names, a_process)?;
            to.map(clocks::Command::Send).ok_or_else(|| line.invalid_argument_error("to", a_process))
        },
    ),
    (
        command(
            "local",
            msg!("Internal event"),
            msg!("Triggers an event that neither sends nor receives a message."),
            &[],
        ),
        |_, _| Ok(clocks::Command::Local),
    ),
    (
        command(
            "add",
            msg!("Add to cart"),
            msg!("A client adds an item to the cart that this process keeps."),
            &[ITEM],
        ),
        |line, _| change(line, true),
    ),
    (
        command(
            "remove",
            msg!("Remove from cart"),
            msg!("A client removes an item from the cart that this process keeps."),
            &[ITEM],
        ),
        |line, _| change(line, false),
    ),
];

fn change(line: &CommandCall, add: bool) -> Result<clocks::Command, CommandError> {
    let item = line.text_arg("item", ITEM_MAX)?.to_owned();
    Ok(clocks::Command::Write(Change { item, add }))
}
