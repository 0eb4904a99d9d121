use crate::shards::map::Key;
use crate::shards::{Action, Change, Command, Node};
use netsplit_kit::kv::VALUE;
use netsplit_sim::prelude::*;
use std::rc::Rc;

const KEY: ArgumentSpec = ArgumentSpec::item(msg!("key"), "K", 1);
const GROUP: ArgumentSpec = ArgumentSpec::new(msg!("group"), "g2", ArgumentKind::NodeOfRole("group"));
const NEW_GROUP: ArgumentSpec = ArgumentSpec { default: "g3", ..GROUP };

pub const COMMANDS: Commands<Node> = commands! {
    "move"(KEY, GROUP) at "controller": "Move shard",
        "The controller assigns the shard that contains this key to another group."
        => |line, names| Ok(Command::Reconfigure(Change::Move(key(line)?, group(line, names)?)));
    "join"(NEW_GROUP) at "controller": "Add group",
        "A group joins, and the controller gives it an equal share of the shards."
        => |line, names| Ok(Command::Reconfigure(Change::Join(group(line, names)?)));
    "leave"(GROUP) at "controller": "Remove group",
        "A group leaves, and the controller spreads its shards over the remaining groups."
        => |line, names| Ok(Command::Reconfigure(Change::Leave(group(line, names)?)));
    "split-shard"(KEY) at "controller": "Divide shard",
        "The controller splits a shard in two. The second part starts at this key."
        => |line, _| Ok(Command::Reconfigure(Change::Split(key(line)?)));
    "write"(KEY, VALUE) at "client": "Write",
        "The client stores a value under a one-letter key (A to Z)."
        => |line, _| Ok(Command::Request(key(line)?, Action::Write(value(line)?)));
    "append"(KEY, VALUE) at "client": "Append",
        "The client adds text to the end of a key's value."
        => |line, _| Ok(Command::Request(key(line)?, Action::Append(value(line)?)));
    "read"(KEY) at "client": "Read",
        "The client reads a one-letter key (A to Z)."
        => |line, _| Ok(Command::Request(key(line)?, Action::Read));
};

fn key(line: &CommandCall) -> Result<Key, CommandError> {
    let key = line.arg("key").and_then(Key::parse);
    key.ok_or_else(|| line.invalid_argument_error("key", t!("one letter from A to Z")))
}

fn value(line: &CommandCall) -> Result<Rc<str>, CommandError> {
    line.text_arg("value", 12).map(Rc::from)
}

fn group(line: &CommandCall, names: &[String]) -> Result<NodeId, CommandError> {
    let wanted = t!("the name of a group");
    line.node_arg("group", "g", names, wanted)?.ok_or_else(|| line.invalid_argument_error("group", wanted))
}
