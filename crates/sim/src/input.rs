//! Inputs: faults, commands and setting changes. They share one timestamped type, whether they come from a
//! click, a lesson or a search.

use super::command::{CommandError, CommandSpec};
use super::ids::{Micros, NodeId, NodeSet, When};
use super::network::{CutId, DelayRule};
use netsplit_text::t;
use serde::{Deserialize, Serialize};

/// Identifies a message as the `nth` one that `from` sent to `to`. A copy number distinguishes duplicates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct MessageId {
    pub from: NodeId,
    pub to: NodeId,
    /// The sequence number on this link, starting at 1.
    pub nth: u64,
    /// The copy number, or 0 for the original.
    pub copy: u8,
}

/// A command in text form, with named arguments, for the protocol to parse.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandCall {
    /// The command's name, e.g. `write`.
    pub name: String,
    /// The arguments as name-value pairs, e.g. `("key", "x")`.
    pub args: Vec<(String, String)>,
}

impl CommandCall {
    pub fn new(name: &str, args: &[(&str, &str)]) -> Self {
        let args = args.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect();
        CommandCall { name: name.to_owned(), args }
    }

    /// Parses a typed line such as `write alice 50`: the command's name, then its arguments in order. The
    /// last argument takes the rest of the line.
    ///
    /// # Errors
    /// Fails if the name is not in `commands`, or if arguments are passed to a command that takes none.
    pub fn parse(line: &str, commands: &[&CommandSpec]) -> Result<Self, CommandError> {
        let (name, mut rest) = first_word(line.trim());
        let command = commands.iter().find(|command| command.name.eq_ignore_ascii_case(name));
        let command = command.ok_or_else(|| CommandError::Unknown(name.to_owned()))?;
        let mut args = Vec::new();
        for (index, argument) in command.arguments.iter().enumerate() {
            let is_last = index + 1 == command.arguments.len();
            let (value, after) = if is_last { (rest, "") } else { first_word(rest) };
            if !value.is_empty() {
                args.push((argument.name.to_owned(), value.to_owned()));
            }
            rest = after;
        }
        if rest.is_empty() {
            Ok(CommandCall { name: command.name.to_owned(), args })
        } else {
            Err(CommandError::Unknown(line.trim().to_owned()))
        }
    }

    pub fn arg(&self, key: &str) -> Option<&str> {
        self.args.iter().find(|(name, _)| name == key).map(|(_, value)| value.as_str())
    }

    /// Returns the argument named `key`, which must be 1 to `max` characters long.
    ///
    /// # Errors
    /// Fails if the argument is missing, empty or too long.
    pub fn text_arg(&self, key: &'static str, max: usize) -> Result<&str, CommandError> {
        let text = self.arg(key).map(str::trim).filter(|text| (1..=max).contains(&text.chars().count()));
        text.ok_or_else(|| self.invalid_argument_error(key, &t!("1 to {max} characters", max)))
    }

    /// Returns the node named by the argument `key`, or `None` if the argument is missing or blank. See
    /// [`find_node_by_name`] for `letter` and `names`.
    ///
    /// # Errors
    /// Fails if no node matches. The error uses `wanted` to describe the valid values.
    pub fn node_arg(
        &self,
        key: &'static str,
        letter: &str,
        names: &[String],
        wanted: &str,
    ) -> Result<Option<NodeId>, CommandError> {
        let Some(name) = self.arg(key).filter(|name| !name.trim().is_empty()) else { return Ok(None) };
        find_node_by_name(name, letter, names)
            .map(Some)
            .ok_or_else(|| self.invalid_argument_error(key, wanted))
    }

    pub fn invalid_argument_error(&self, key: &'static str, wanted: &str) -> CommandError {
        CommandError::Argument { command: self.name.clone(), argument: key, wanted: wanted.to_owned() }
    }
}

fn first_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (word, rest.trim_start())
}

/// Formats an argument's value, quoting it if it would otherwise be misread, as in `"two words"`. Inside
/// quotes, backslashes, quotes and newlines are escaped.
pub fn quote_argument(value: &str) -> String {
    // In typed text, any kind of quotation mark can enclose a value, and a comma can follow one.
    let has_marks = value.starts_with(|mark| "\"“”„«»'‘’‚‹›".contains(mark)) || value.ends_with(',');
    if !value.is_empty() && !has_marks && !value.contains(char::is_whitespace) {
        return value.to_owned();
    }
    format!("\"{}\"", value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n"))
}

/// Returns the value at the start of `text`, and the rest. Returns `None` if a closing quote is missing.
fn unquote(text: &str) -> Option<(String, &str)> {
    let Some(text) = text.strip_prefix('"') else {
        let (value, after) = text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()));
        return Some((value.to_owned(), after));
    };
    let mut value = String::new();
    let mut letters = text.char_indices();
    while let Some((at, letter)) = letters.next() {
        match letter {
            '"' => return Some((value, &text[at + 1..])),
            '\\' => value.push(match letters.next()?.1 {
                'n' => '\n',
                other => other,
            }),
            other => value.push(other),
        }
    }
    None
}

/// Parses `name=value` pairs, with values as [`quote_argument`] writes them.
pub fn parse_arguments(mut rest: &str) -> Option<Vec<(String, String)>> {
    let mut pairs = Vec::new();
    while !rest.is_empty() {
        let (key, value) = rest.split_once('=')?;
        let (value, after) = unquote(value)?;
        let is_separated = after.is_empty() || after.starts_with(char::is_whitespace);
        if !is_separated || key.contains(char::is_whitespace) {
            return None;
        }
        pairs.push((key.to_owned(), value));
        rest = after.trim_start();
    }
    Some(pairs)
}

/// Looks up a node in `names`, which is indexed by id. Only names that start with `letter` match.
pub fn find_node_by_name(name: &str, letter: &str, names: &[String]) -> Option<NodeId> {
    names.iter().position(|node| node == name.trim() && node.starts_with(letter)).map(NodeId::from)
}

/// An external action applied to a run. An input that has no effect, such as crashing a crashed node, is
/// still recorded. Add new variants at the end, because links store the variant index.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Input {
    /// Crashes a node, which loses its memory but keeps its disk.
    Crash(NodeId),
    /// Starts a crashed node from its disk.
    Restart(NodeId),
    /// Pauses a node until it is resumed.
    Pause(NodeId),
    /// Resumes a paused node, which then handles the events that fell due in the meantime, in order.
    Resume(NodeId),
    /// Partitions the network into `sides`.
    Cut {
        /// At least two groups of nodes. A node that is in no group is unaffected.
        sides: Vec<NodeSet>,
        /// If true, only messages leaving the first side are blocked.
        one_way: bool,
    },
    Heal(CutId),
    HealAll,
    /// Sets the offset and drift of a node's clock relative to true time.
    Skew {
        node: NodeId,
        /// The offset, in µs.
        offset: i64,
        /// The drift, in ppm. A positive drift makes the clock run fast, so its timers fire early.
        drift: i32,
    },
    /// A protocol's command, given to `node`.
    Command {
        node: NodeId,
        command: CommandCall,
    },
    /// Changes a live protocol or network parameter.
    Set {
        key: String,
        /// The new value, in its stored form (see [`super::Param`]).
        value: i64,
    },
    Rule(DelayRule),
    /// Removes all added delay rules.
    ClearRules,
    Drop(MessageId),
    /// Duplicates a message in flight. The copy arrives 1 µs after the original.
    Duplicate(MessageId),
    /// Delays a message in flight by the given number of µs.
    Postpone(MessageId, Micros),
    /// Immediately delivers a message that is in flight or held.
    Deliver(MessageId),
    /// Sets whether new messages are held until they are delivered by hand.
    Hold(bool),
    /// Gives a node a Byzantine fault, identified by its 1-based index in
    /// [`Protocol::BYZANTINE_FAULTS`](super::Protocol::BYZANTINE_FAULTS). An index of 0 makes the node honest
    /// again.
    Byzantine(NodeId, u8),
    /// Reseeds all random draws from this point on.
    Reseed(u64),
    /// Crashes a node, unless it is already down, and erases its disk.
    Wipe(NodeId),
    /// Stalls a node's disk. The node runs until it has to write, and is then paused until the stall ends.
    Stall(NodeId),
    Unstall(NodeId),
    /// A command that is part of the lab's [ongoing work](crate::Live::ongoing_work), and so isn't anybody's action.
    Work {
        node: NodeId,
        command: CommandCall,
    },
    /// Fires a node's next timer now. Its other timers gain as much time, so they keep their order.
    Timeout(NodeId),
}

impl Input {
    pub fn command(&self) -> Option<(NodeId, &CommandCall)> {
        match self {
            Input::Command { node, command } | Input::Work { node, command } => Some((*node, command)),
            _ => None,
        }
    }

    /// Turns a command into ongoing work. Returns `None` for any other input.
    pub fn to_work(&self) -> Option<Input> {
        self.command().map(|(node, command)| Input::Work { node, command: command.clone() })
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TimedInput {
    #[serde(flatten)]
    pub when: When,
    pub input: Input,
}

/// The reason an input was rejected. A rejected input changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InputError {
    #[error("{}", t!("there is no node {number}: the {count} nodes are numbered from 0", number = .0, count = .1))]
    NoNode(u16, u16),
    #[error("{}", t!("each side of a partition needs at least one node"))]
    EmptySide,
    #[error("{}", t!("a node can't be on two sides of a partition. Choose one"))]
    NodeOnTwoSides,
    #[error(transparent)]
    Setting(#[from] super::param::SettingError),
    #[error(transparent)]
    Command(#[from] CommandError),
    #[error("{}", t!("{node} can't have this fault. Available faults: {ways}", node = .0, ways = .1))]
    UnsupportedByzantineFault(String, String),
    #[error("{}", t!("this clock error is too large. Use an offset of at most one hour and a drift of at \
        most 50%"))]
    Skew,
    #[error("{}", t!("the delay is too long. Enter at most 24 hours"))]
    Delay,
    #[error("{}", t!("this run is a recording: you can watch it, but not change it"))]
    ReadOnly,
}

#[cfg(test)]
mod tests {
    use super::CommandCall;
    use crate::{ArgumentSpec, CommandError, CommandIssuer, CommandSpec};

    const ROW: ArgumentSpec = ArgumentSpec::text("row", "", 7);
    const VALUE: ArgumentSpec = ArgumentSpec::text("value", "", 20);

    const fn command(name: &'static str, arguments: &'static [ArgumentSpec]) -> CommandSpec {
        CommandSpec { name, label: "", about: "", at: &[], issuer: CommandIssuer::User, arguments }
    }

    #[test]
    fn a_typed_line_is_a_command_with_its_arguments_in_order() {
        let write = command("write", &[ROW, VALUE]);
        let begin = command("begin", &[]);
        let typed = |line: &str| CommandCall::parse(line, &[&write, &begin]);
        let wanted = |value| Ok(CommandCall::new("write", &[("row", "alice"), ("value", value)]));
        assert_eq!(typed("write alice 50"), wanted("50"));
        assert_eq!(typed("  Write\talice   a cup of tea "), wanted("a cup of tea"));
        assert_eq!(typed("write alice"), Ok(CommandCall::new("write", &[("row", "alice")])));
        assert_eq!(typed("BEGIN"), Ok(CommandCall::new("begin", &[])));
        assert_eq!(typed("begin now"), Err(CommandError::Unknown("begin now".into())));
        assert_eq!(typed("dance"), Err(CommandError::Unknown("dance".into())));
    }
}
