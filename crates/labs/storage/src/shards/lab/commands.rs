use crate::shards::map::Key;
use crate::shards::{Action, Change, Command, Node};
use netsplit_kit::kv::VALUE;
use netsplit_sim::{
    ArgumentKind, ArgumentSpec, CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec, NodeId,
};
use netsplit_text::{msg, t};
use std::rc::Rc;

const KEY: ArgumentSpec = ArgumentSpec { name: msg!("key"), default: "K", kind: ArgumentKind::Text(1) };
const GROUP: ArgumentSpec =
    ArgumentSpec { name: msg!("group"), default: "g2", kind: ArgumentKind::NodeOfRole("group") };

const AT_CONTROLLER: CommandSpec = CommandSpec {
    name: "",
    label: "",
    about: "",
    at: &["controller"],
    issuer: CommandIssuer::User,
    arguments: &[],
};
const AT_CLIENT: CommandSpec = CommandSpec { at: &["client"], ..AT_CONTROLLER };

pub const COMMANDS: &[(CommandSpec, CommandParser<Node>)] = &[
    (
        CommandSpec {
            name: "move",
            label: msg!("Move shard"),
            about: msg!("The controller assigns the shard that contains this key to another group."),
            arguments: &[KEY, GROUP],
            ..AT_CONTROLLER
        },
        |line, names| Ok(Command::Reconfigure(Change::Move(key(line)?, group(line, names)?))),
    ),
    (
        CommandSpec {
            name: "join",
            label: msg!("Add group"),
            about: msg!("A group joins, and the controller gives it an equal share of the shards."),
            arguments: &[ArgumentSpec { default: "g3", ..GROUP }],
            ..AT_CONTROLLER
        },
        |line, names| Ok(Command::Reconfigure(Change::Join(group(line, names)?))),
    ),
    (
        CommandSpec {
            name: "leave",
            label: msg!("Remove group"),
            about: msg!("A group leaves, and the controller spreads its shards over the remaining groups."),
            arguments: &[GROUP],
            ..AT_CONTROLLER
        },
        |line, names| Ok(Command::Reconfigure(Change::Leave(group(line, names)?))),
    ),
    (
        CommandSpec {
            name: "split-shard",
            label: msg!("Divide shard"),
            about: msg!("The controller splits a shard in two. The second part starts at this key."),
            arguments: &[KEY],
            ..AT_CONTROLLER
        },
        |line, _| Ok(Command::Reconfigure(Change::Split(key(line)?))),
    ),
    (
        CommandSpec {
            name: "write",
            label: msg!("Write"),
            about: msg!("The client stores a value under a one-letter key (A to Z)."),
            arguments: &[KEY, VALUE],
            ..AT_CLIENT
        },
        |line, _| Ok(Command::Request(key(line)?, Action::Write(value(line)?))),
    ),
    (
        CommandSpec {
            name: "append",
            label: msg!("Append"),
            about: msg!("The client adds text to the end of a key's value."),
            arguments: &[KEY, VALUE],
            ..AT_CLIENT
        },
        |line, _| Ok(Command::Request(key(line)?, Action::Append(value(line)?))),
    ),
    (
        CommandSpec {
            name: "read",
            label: msg!("Read"),
            about: msg!("The client reads a one-letter key (A to Z)."),
            arguments: &[KEY],
            ..AT_CLIENT
        },
        |line, _| Ok(Command::Request(key(line)?, Action::Read)),
    ),
];

fn key(line: &CommandCall) -> Result<Key, CommandError> {
    let key = line.arg("key").and_then(Key::parse);
    key.ok_or_else(|| line.invalid_argument_error("key", t!("one letter from A to Z")))
}

fn value(line: &CommandCall) -> Result<Rc<str>, CommandError> {
    line.text_arg("value", 12).map(Rc::from)
}

fn group(line: &CommandCall, names: &[String]) -> Result<NodeId, CommandError> {
    let wanted = t!("a group such as g2");
    line.node_arg("group", "g", names, wanted)?.ok_or_else(|| line.invalid_argument_error("group", wanted))
}
