//! What people can tell nodes to do, as data: the page makes forms of it, links and lessons name it.

use netsplit_text::t;

/// A command that people can give, as data: the page makes a form of it.
#[derive(Debug)]
pub struct CommandSpec {
    /// Its name in links and lessons: `write`.
    pub name: &'static str,
    /// Its button: `Write`.
    pub label: &'static str,
    /// One sentence on what it does.
    pub about: &'static str,
    /// The roles (see [`NodeSpec::role`](super::NodeSpec::role)) at which it is offered.
    pub at: &'static [&'static str],
    /// Who asks for it.
    pub issuer: CommandIssuer,
    /// What it needs to know, besides `to`.
    pub arguments: &'static [ArgumentSpec],
}

/// Who asks for a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandIssuer {
    /// The user, who gives the command directly to the selected node.
    User,
    /// A client that is a node: it sends what it asks to the selected node, named in the argument `to`.
    Client,
    /// A client with no node of its own, which calls the selected node.
    ImplicitClient,
}

/// An argument of a command.
#[derive(Debug)]
pub struct ArgumentSpec {
    /// Its name: `key`.
    pub name: &'static str,
    /// What is prefilled.
    pub default: &'static str,
    /// What it may be.
    pub kind: ArgumentKind,
}

/// What an argument may be.
#[derive(Clone, Copy, Debug)]
pub enum ArgumentKind {
    /// Up to so many characters.
    Text(usize),
    /// The name of a node at which the command is offered.
    Node,
    /// The name of a node of this role (see [`NodeSpec::role`](super::NodeSpec::role)).
    NodeOfRole(&'static str),
}

/// Why a command was refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CommandError {
    /// No such command.
    #[error("{}", t!("`{name}` isn't a command here. Check its name and arguments", name = .0))]
    Unknown(String),
    /// An argument is missing or unreadable.
    #[error("{}", t!("`{command}` needs `{argument}`: {wanted}", command, argument, wanted))]
    Argument {
        /// The command.
        command: String,
        /// The argument.
        argument: &'static str,
        /// A description of the valid values.
        wanted: String,
    },
}
