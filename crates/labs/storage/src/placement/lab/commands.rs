use crate::placement::{Command, KEYS, Placement, key_title};
use netsplit_sim::prelude::*;

const NODE: ArgumentSpec = ArgumentSpec::new(msg!("node"), "n6", ArgumentKind::NodeOfRole("node"));
const NAME_MAX: usize = netsplit_sim::StateField::LABEL_MAX as usize;
const KEY: ArgumentSpec = ArgumentSpec::item(msg!("key"), "k1", NAME_MAX);
const SHOWN_KEYS: ArgumentSpec = ArgumentSpec::text(msg!("keys"), "k1 k2 k3", 160);

pub const COMMANDS: Commands<Placement> = commands! {
    "take-in"(NODE) at "keeper": "Add node",
        "The keeper adds the node to the cluster map with weight 1."
        => |line, names| Ok(Command::SetWeight(node(line, names)?, 1));
    "take-out"(NODE) at "keeper": "Remove node",
        "The node leaves the cluster map, and all its keys move. The last node can't be removed."
        => |line, names| Ok(Command::SetWeight(node(line, names)?, 0));
    "double"(NODE) at "keeper": "Double weight",
        "Weight 2 gives a node about twice as many keys, except with modulo."
        => |line, names| Ok(Command::SetWeight(node(line, names)?, 2));
    "read"(KEY) at "client": "Read",
        "This client works out which node has the key and reads it there."
        => parse_read;
    "show"(SHOWN_KEYS) at "keeper": "Show only these keys",
        "The picture leaves out all other keys and the spare nodes. Give no keys to see everything again."
        => parse_show;
};

fn parse_read(line: &CommandCall, _: &[String]) -> Result<Command, CommandError> {
    let key = key(line.text_arg("key", NAME_MAX)?);
    Ok(Command::Read { key: key.ok_or_else(|| line.invalid_argument_error("key", t!("a key, k1 to k40")))? })
}

fn parse_show(line: &CommandCall, _: &[String]) -> Result<Command, CommandError> {
    let keys: Option<Vec<u16>> = line.arg("keys").unwrap_or_default().split_whitespace().map(key).collect();
    let keys = keys
        .ok_or_else(|| line.invalid_argument_error("keys", t!("keys from k1 to k40, separated by spaces")))?;
    let hidden = (1..=KEYS).filter(|key| !keys.is_empty() && !keys.contains(key));
    Ok(Command::Hide { mask: hidden.map(|key| 1 << key).sum() })
}

fn key(name: &str) -> Option<u16> {
    let numbered = name.strip_prefix('k').and_then(|number| number.parse().ok());
    let key =
        numbered.or_else(|| (1..=KEYS).find(|key| key_title(*key) == name)).or_else(|| name.parse().ok());
    key.filter(|key| (1..=KEYS).contains(key))
}

fn node(line: &CommandCall, names: &[String]) -> Result<NodeId, CommandError> {
    let wanted = t!("the name of a node");
    line.node_arg("node", "n", names, wanted)?.ok_or_else(|| line.invalid_argument_error("node", wanted))
}
