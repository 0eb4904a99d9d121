use crate::placement::{self, KEYS, Placement};
use netsplit_sim::{
    ArgumentKind, ArgumentSpec, CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec, NodeId,
};
use netsplit_text::{msg, t};

const NODE: ArgumentSpec =
    ArgumentSpec { name: msg!("node"), default: "n6", kind: ArgumentKind::NodeOfRole("node") };

const fn at_keeper(name: &'static str, label: &'static str, about: &'static str) -> CommandSpec {
    CommandSpec { name, label, about, at: &["keeper"], issuer: CommandIssuer::User, arguments: &[NODE] }
}

pub const COMMANDS: &[(CommandSpec, CommandParser<Placement>)] = &[
    (
        at_keeper(
            "take-in",
            msg!("Add node"),
            msg!("The keeper adds the node to the cluster map with weight 1."),
        ),
        |line, names| Ok(placement::Command::SetWeight(node(line, names)?, 1)),
    ),
    (
        at_keeper(
            "take-out",
            msg!("Remove node"),
            msg!("The node leaves the cluster map, and all its keys move. The last node can't be removed."),
        ),
        |line, names| Ok(placement::Command::SetWeight(node(line, names)?, 0)),
    ),
    (
        at_keeper(
            "double",
            msg!("Double weight"),
            msg!("Weight 2 gives a node about twice as many keys, except with modulo."),
        ),
        |line, names| Ok(placement::Command::SetWeight(node(line, names)?, 2)),
    ),
    (
        CommandSpec {
            name: "read",
            label: msg!("Read"),
            about: "This client works out which node has the key and reads it there.",
            at: &["client"],
            issuer: CommandIssuer::User,
            arguments: &[ArgumentSpec { name: msg!("key"), default: "k1", kind: ArgumentKind::Text(3) }],
        },
        |line, _| {
            let key = key(line.text_arg("key", 3)?);
            Ok(placement::Command::Read(
                key.ok_or_else(|| line.invalid_argument_error("key", t!("a key, k1 to k40")))?,
            ))
        },
    ),
    (
        CommandSpec {
            name: "show",
            label: msg!("Show only these keys"),
            about: msg!(
                "The picture leaves out all other keys and the spare nodes. Give no keys to see everything again."
            ),
            at: &["keeper"],
            issuer: CommandIssuer::User,
            arguments: &[ArgumentSpec {
                name: msg!("keys"),
                default: "k1 k2 k3",
                kind: ArgumentKind::Text(160),
            }],
        },
        |line, _| {
            let keys: Option<Vec<u16>> =
                line.arg("keys").unwrap_or_default().split_whitespace().map(key).collect();
            let keys = keys.ok_or_else(|| {
                line.invalid_argument_error("keys", t!("keys from k1 to k40, separated by spaces"))
            })?;
            let hidden = (1..=KEYS).filter(|key| !keys.is_empty() && !keys.contains(key));
            Ok(placement::Command::Hide(hidden.map(|key| 1 << key).sum()))
        },
    ),
];

fn key(name: &str) -> Option<u16> {
    name.trim_start_matches('k').parse().ok().filter(|key| (1..=KEYS).contains(key))
}

fn node(line: &CommandCall, names: &[String]) -> Result<NodeId, CommandError> {
    let wanted = t!("a node, for example n2");
    line.node_arg("node", "n", names, wanted)?.ok_or_else(|| line.invalid_argument_error("node", wanted))
}
