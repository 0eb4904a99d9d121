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
            let number = line.text_arg("key", 3)?.trim_start_matches('k').parse().ok();
            let key = number.filter(|key| (1..=KEYS).contains(key));
            Ok(placement::Command::Read(
                key.ok_or_else(|| line.invalid_argument_error("key", t!("a key, k1 to k40")))?,
            ))
        },
    ),
];

fn node(line: &CommandCall, names: &[String]) -> Result<NodeId, CommandError> {
    let wanted = t!("a node, for example n2");
    line.node_arg("node", "n", names, wanted)?.ok_or_else(|| line.invalid_argument_error("node", wanted))
}
