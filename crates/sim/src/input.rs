//! Inputs: faults, commands and settings, all one timestamped thing, whether from a click, a lesson or a search.

use super::command::{CommandError, CommandSpec};
use super::ids::{Micros, NodeId, NodeSet, When};
use super::network::{CutId, DelayRule};
use netsplit_text::t;
use serde::{Deserialize, Serialize};

/// A message by name: the `nth` from `from` to `to`, and which copy of it the network made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct MessageId {
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// Counted on this link from 1.
    pub nth: u64,
    /// 0 = the original.
    pub copy: u8,
}

/// A command as text: its name and its arguments by name, which the protocol reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandCall {
    /// The command: `write`.
    pub name: String,
    /// Arguments by name: `("key", "x")`.
    pub args: Vec<(String, String)>,
}

impl CommandCall {
    /// A command with arguments.
    pub fn new(name: &str, args: &[(&str, &str)]) -> Self {
        let args = args.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect();
        CommandCall { name: name.to_owned(), args }
    }

    /// A command as somebody types it, `write alice 50`: its name, then its arguments in their order. The last one takes the rest.
    ///
    /// # Errors
    /// When none of the commands has this name.
    pub fn parse(line: &str, commands: &[&CommandSpec]) -> Result<Self, CommandError> {
        let word = |text: &str| {
            let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
            (word.to_owned(), rest.trim_start().to_owned())
        };
        let (name, mut rest) = word(line.trim());
        let known = commands.iter().find(|command| command.name.eq_ignore_ascii_case(&name));
        let command = known.ok_or(CommandError::Unknown(name))?;
        let mut args = Vec::new();
        for (place, argument) in command.arguments.iter().enumerate() {
            let is_last = place + 1 == command.arguments.len();
            let (value, after) =
                if is_last { (std::mem::take(&mut rest), String::new()) } else { word(&rest) };
            if !value.is_empty() {
                args.push((argument.name.to_owned(), value));
            }
            rest = after;
        }
        if rest.is_empty() {
            Ok(CommandCall { name: command.name.to_owned(), args })
        } else {
            Err(CommandError::Unknown(line.trim().to_owned()))
        }
    }

    /// The argument `key`.
    pub fn arg(&self, key: &str) -> Option<&str> {
        self.args.iter().find(|(name, _)| name == key).map(|(_, value)| value.as_str())
    }

    /// The argument `key`, of 1 to `max` characters.
    ///
    /// # Errors
    /// When it is missing, empty or too long.
    pub fn text_arg(&self, key: &'static str, max: usize) -> Result<&str, CommandError> {
        let text = self.arg(key).map(str::trim).filter(|text| (1..=max).contains(&text.chars().count()));
        text.ok_or_else(|| self.invalid_argument_error(key, &t!("1 to {max} characters", max)))
    }

    /// The node that the argument `key` names, if it names one: see [`find_node_by_name`] for `letter` and `names`.
    ///
    /// # Errors
    /// When it names none of these; `wanted` says what would do.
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

    /// The error for a missing or invalid argument; `wanted` describes the valid values.
    pub fn invalid_argument_error(&self, key: &'static str, wanted: &str) -> CommandError {
        CommandError::Argument { command: self.name.clone(), argument: key, wanted: wanted.to_owned() }
    }
}

/// The node of this name, among `names` in the order of their ids; only one whose name begins with `letter`.
pub fn find_node_by_name(name: &str, letter: &str, names: &[String]) -> Option<NodeId> {
    let place = names.iter().position(|known| known == name.trim() && known.starts_with(letter))?;
    Some(NodeId::from(place))
}

/// Something done to a run from outside. Where it does not apply (a node that is already down) it is a recorded
/// no-op. New kinds go at the end: links store the position.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Input {
    /// Memory gone, disk kept.
    Crash(NodeId),
    /// Starts a crashed node from its disk.
    Restart(NodeId),
    /// Runs nothing until resumed.
    Pause(NodeId),
    /// Runs what came due meanwhile, in due order.
    Resume(NodeId),
    /// Separates the sides from each other; `one_way`: only what goes from the first side to another is cut.
    Cut {
        /// At least two groups. A node in none is cut off from nobody.
        sides: Vec<NodeSet>,
        /// Whether answers still pass.
        one_way: bool,
    },
    /// Removes one cut.
    Heal(CutId),
    /// Removes all cuts.
    HealAll,
    /// Sets a node's clock: an offset (µs) and a drift (parts per million) against true time.
    Skew {
        /// Whose clock.
        node: NodeId,
        /// Offset, µs.
        offset: i64,
        /// Drift, ppm; timers of a fast clock (positive) fire early.
        drift: i32,
    },
    /// A protocol's command, given to `node`.
    Command {
        /// Who carries it out.
        node: NodeId,
        /// What.
        command: CommandCall,
    },
    /// Changes a live parameter, of the protocol or of the network.
    Set {
        /// The parameter.
        key: String,
        /// Its stored value (see [`super::Param`]).
        value: i64,
    },
    /// Adds a rule to the list that decides delays.
    Rule(DelayRule),
    /// Removes the rules.
    ClearRules,
    /// Loses a message in flight.
    Drop(MessageId),
    /// Sends a copy of a message in flight, a µs behind it.
    Duplicate(MessageId),
    /// Keeps a message in flight longer, by µs.
    Postpone(MessageId, Micros),
    /// Delivers a message in flight, or held, at once.
    Deliver(MessageId),
    /// Holds messages until they are delivered by hand, or stops holding those sent from now on.
    Hold(bool),
    /// Makes a node lie in one of the protocol's ways: its place in [`Protocol::BYZANTINE_FAULTS`](super::Protocol::BYZANTINE_FAULTS), from 1;
    /// 0 = it is honest again.
    Byzantine(NodeId, u8),
    /// New random draws from here on.
    Reseed(u64),
}

/// An input and the instant at which it is applied.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TimedInput {
    /// When.
    #[serde(flatten)]
    pub when: When,
    /// What.
    pub input: Input,
}

/// Why an input was refused. A refused input changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InputError {
    /// A node that is not in the roster.
    #[error("{}", t!("there is no node {number}: the {count} nodes are numbered from 0", number = .0, count = .1))]
    NoNode(u16, u16),
    /// A cut that separates nothing.
    #[error("{}", t!("each side of a partition needs at least one node"))]
    EmptySide,
    /// A node on two sides.
    #[error("{}", t!("a node can't be on two sides of a partition. Choose one"))]
    NodeOnTwoSides,
    /// An invalid setting.
    #[error(transparent)]
    Setting(#[from] super::param::SettingError),
    /// An invalid command.
    #[error(transparent)]
    Command(#[from] CommandError),
    /// A Byzantine fault that this node's role doesn't support.
    #[error("{}", t!("{node} can't have this fault. Available faults: {ways}", node = .0, ways = .1))]
    UnsupportedByzantineFault(String, String),
    /// A clock offset or drift that is out of range.
    #[error("{}", t!("this clock error is too large. Use an offset of at most one hour and a drift of at \
        most 50%"))]
    Skew,
    /// A delay that is out of range.
    #[error("{}", t!("the delay is too long. Enter at most 24 hours"))]
    Delay,
    /// A recording that can only be watched.
    #[error("{}", t!("this run is a recording: you can watch it, but not change it"))]
    ReadOnly,
}

#[cfg(test)]
mod tests {
    use super::CommandCall;
    use crate::{ArgumentKind, ArgumentSpec, CommandError, CommandIssuer, CommandSpec};

    const ROW: ArgumentSpec = ArgumentSpec { name: "row", default: "", kind: ArgumentKind::Text(7) };
    const VALUE: ArgumentSpec = ArgumentSpec { name: "value", default: "", kind: ArgumentKind::Text(20) };

    const fn command(name: &'static str, arguments: &'static [ArgumentSpec]) -> CommandSpec {
        CommandSpec { name, label: "", about: "", at: &[], issuer: CommandIssuer::User, arguments }
    }

    #[test]
    fn a_typed_line_is_a_command_with_its_arguments_in_order() {
        let (write, begin) = (command("write", &[ROW, VALUE]), command("begin", &[]));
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
