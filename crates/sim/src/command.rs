//! Descriptions of the commands that users can give to nodes. The page builds forms from these descriptions,
//! and links and lessons refer to commands by name.

use netsplit_text::t;

/// Describes a command that the user can give. The page builds a form from this description.
#[derive(Debug)]
pub struct CommandSpec {
    /// The name used in links and lessons, e.g. `write`.
    pub name: &'static str,
    /// The button label, e.g. `Write`.
    pub label: &'static str,
    /// A one-sentence description of the command.
    pub about: &'static str,
    /// The node roles that offer this command (see [`NodeSpec::role`](super::NodeSpec::role)).
    pub at: &'static [&'static str],
    pub issuer: CommandIssuer,
    /// The command's arguments, not including `to`.
    pub arguments: &'static [ArgumentSpec],
}

/// Builds a protocol's [`Commands`](super::Commands) from a table. An entry has the command's name, its
/// arguments, the roles that offer it, its issuer (by default, the user), its label, its description and its
/// parser:
///
/// ```text
/// commands! {
///     "append"(KEY, VALUE) at "leader" | "follower" by Client: "Append",
///         "A client adds text to the end of a key's value."
///         => parse_append;
///     READ => parse_request;
/// }
/// ```
///
/// The second entry uses a [`CommandSpec`] that is declared elsewhere. Labels and descriptions are
/// translated.
#[macro_export]
macro_rules! commands {
    (@issuer) => { $crate::CommandIssuer::User };
    (@issuer $issuer:ident) => { $crate::CommandIssuer::$issuer };
    ($(
        $($spec:ident)?
        $(
            $name:literal $(($($argument:expr),+))? at $($role:literal)|+ $(by $issuer:ident)?:
            $label:literal, $about:literal
        )?
        => $parser:expr;
    )+) => {
        &[$((
            $($spec)?
            $($crate::CommandSpec {
                name: $name,
                label: $label,
                about: $about,
                at: &[$($role),+],
                issuer: $crate::commands!(@issuer $($issuer)?),
                arguments: &[$($($argument),+)?],
            })?,
            $parser,
        )),+]
    };
}

/// The party that issues a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandIssuer {
    /// The user, who gives the command directly to the selected node.
    User,
    /// A client node, which sends its request to the selected node. The `to` argument names the selected
    /// node.
    Client,
    /// A client that has no node of its own and calls the selected node.
    ImplicitClient,
}

#[derive(Debug)]
pub struct ArgumentSpec {
    /// The name used in links and lessons, e.g. `key`.
    pub name: &'static str,
    /// The label of the form's field. By default, this is the name.
    pub label: &'static str,
    /// The value that the form is prefilled with.
    pub default: &'static str,
    pub kind: ArgumentKind,
}

impl ArgumentSpec {
    pub const fn new(name: &'static str, default: &'static str, kind: ArgumentKind) -> Self {
        ArgumentSpec { name, label: name, default, kind }
    }

    pub const fn text(name: &'static str, default: &'static str, length_max: usize) -> Self {
        Self::new(name, default, ArgumentKind::Text(length_max))
    }

    pub const fn item(name: &'static str, default: &'static str, length_max: usize) -> Self {
        Self::new(name, default, ArgumentKind::Item(length_max))
    }

    pub const fn node(name: &'static str, default: &'static str) -> Self {
        Self::new(name, default, ArgumentKind::Node)
    }
}

#[derive(Clone, Copy, Debug)]
pub enum ArgumentKind {
    /// Text of at most this many characters.
    Text(usize),
    /// Like `Text`, for the name of something stored, such as a key or a row. A form suggests the run's own.
    Item(usize),
    /// The name of a node that offers the command.
    Node,
    /// The name of a node with this role (see [`NodeSpec::role`](super::NodeSpec::role)).
    NodeOfRole(&'static str),
    /// The names of nodes, separated by commas.
    Nodes,
}

impl ArgumentKind {
    pub fn names_nodes(self) -> bool {
        matches!(self, ArgumentKind::Node | ArgumentKind::NodeOfRole(_) | ArgumentKind::Nodes)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CommandError {
    #[error("{}", t!("`{name}` isn't a command here. Check its name and arguments", name = .0))]
    Unknown(String),
    /// An argument is missing or can't be parsed.
    #[error("{}", t!("`{command}` needs `{argument}`: {wanted}", command, argument, wanted))]
    Argument {
        command: String,
        argument: &'static str,
        /// A description of the valid values.
        wanted: String,
    },
}
