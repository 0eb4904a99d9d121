//! Describes a lab's commands to people who have to write them, in a scenario file or a lesson for example.

use netsplit_sim::{ArgumentKind, CommandError, CommandIssuer, CommandSpec, InputError, NodeFrame, Sim};
use netsplit_text::t;

/// The role of the nodes that send requests.
const CLIENT: &str = "client";
/// The longest list of nodes that is written out in full.
const NAMES_MAX: usize = 7;

/// The reason why a lab rejects an input.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum RejectedInput {
    /// The lab has no such command. The second field lists the commands that it has.
    #[error("{}", t!("`{name}` isn't a command here. Available commands: {known}", name = .0, known = .1))]
    UnknownCommand(String, String),
    /// The input is invalid for another reason.
    #[error(transparent)]
    Other(#[from] InputError),
}

impl RejectedInput {
    pub(super) fn new(why: InputError, world: &dyn Sim) -> Self {
        let InputError::Command(CommandError::Unknown(name)) = why else { return RejectedInput::Other(why) };
        let known: Vec<String> = command_usages(world)
            .iter()
            .map(|usage| format!("`{}` ({})", usage.call(), usage.takers()))
            .collect();
        RejectedInput::UnknownCommand(
            name,
            if known.is_empty() { t!("none").to_owned() } else { known.join("; ") },
        )
    }
}

/// How a command is given in a particular world.
pub struct CommandUsage {
    pub spec: &'static CommandSpec,
    /// The names of the nodes that take the command.
    pub nodes: Vec<String>,
    /// Each argument's name, with an example of its value.
    pub arguments: Vec<(&'static str, String)>,
}

pub fn command_usages(world: &dyn Sim) -> Vec<CommandUsage> {
    let frame = world.frame();
    let name = |node: &NodeFrame| world.node_names()[node.id.index()].clone();
    let with_role = |roles: &[&str]| {
        frame.nodes.iter().rfind(|node| roles.contains(&node.kind)).map(name).unwrap_or_default()
    };
    let usage = |spec: &'static CommandSpec| {
        // A client's request is offered at a server, but it is the client that takes the command.
        let is_request =
            spec.issuer == CommandIssuer::Client && frame.nodes.iter().any(|node| node.kind == CLIENT);
        let roles: &[&str] = if is_request { &[CLIENT] } else { spec.at };
        let nodes = frame.nodes.iter().filter(|node| roles.contains(&node.kind)).map(name).collect();
        let mut arguments = Vec::new();
        if is_request {
            arguments.push(("to", with_role(spec.at)));
        }
        for argument in spec.arguments {
            // A default can name a node that exists only with other settings.
            let is_known = world.node_names().iter().any(|name| name == argument.default);
            let example = match argument.kind {
                ArgumentKind::Node if !is_known => with_role(spec.at),
                ArgumentKind::NodeOfRole(role) if !is_known => with_role(&[role]),
                _ => argument.default.to_owned(),
            };
            arguments.push((argument.name, example));
        }
        CommandUsage { spec, nodes, arguments }
    };
    world.commands().into_iter().map(usage).collect()
}

impl CommandUsage {
    /// Returns what follows the node's name in an action, such as `write to=n1 key=x value=1`.
    pub fn call(&self) -> String {
        self.arguments.iter().fold(self.spec.name.to_owned(), |call, (name, value)| {
            let quote = if value.is_empty() || value.contains(' ') { "\"" } else { "" };
            format!("{call} {name}={quote}{value}{quote}")
        })
    }

    /// Lists the nodes that take the command, or their roles if the current settings have no such node.
    pub fn takers(&self) -> String {
        match &self.nodes[..] {
            [] => self.spec.at.join(", "),
            [first, second, .., last] if self.nodes.len() > NAMES_MAX => {
                format!("{first}, {second}, …, {last}")
            }
            nodes => nodes.join(", "),
        }
    }
}
