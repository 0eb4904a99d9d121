//! A key–value state machine. It caches the last response to each client, so that a duplicate request takes
//! effect only once (the Raft paper, §8).

use netsplit_sim::{ArgumentSpec, CommandCall, CommandError, CommandIssuer, CommandSpec, NodeId, SortedMap};
use netsplit_text::msg;
use serde::Serialize;
use std::fmt;
use std::rc::Rc;

/// The maximum number of keys in a store's summary.
const SUMMARISED: usize = 3;

/// The maximum length of a key or value, in characters.
pub const TEXT_MAX: usize = 12;

/// The key argument of the `write` and `read` commands.
pub const KEY: ArgumentSpec = ArgumentSpec::item(msg!("key"), "x", TEXT_MAX);
/// The value argument of the `write` command.
pub const VALUE: ArgumentSpec = ArgumentSpec::text(msg!("value"), "1", TEXT_MAX);

pub const WRITE: CommandSpec = CommandSpec {
    name: "write",
    label: msg!("Write"),
    about: "A client asks this server to store a value under a key.",
    at: &["server"],
    issuer: CommandIssuer::Client,
    arguments: &[KEY, VALUE],
};
pub const READ: CommandSpec = CommandSpec {
    name: "read",
    label: msg!("Read"),
    about: "A client asks this server for the value under a key.",
    at: &["server"],
    issuer: CommandIssuer::Client,
    arguments: &[KEY],
};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Op {
    pub key: Rc<str>,
    /// The value to write, or `None` for a read.
    pub value: Option<Rc<str>>,
    /// See [`Op::placeholder`].
    #[serde(skip)]
    pub is_placeholder: bool,
}

impl Op {
    pub fn write(key: &str, value: &str) -> Self {
        Op { key: key.into(), value: Some(value.into()), is_placeholder: false }
    }

    pub fn read(key: &str) -> Self {
        Op { key: key.into(), value: None, is_placeholder: false }
    }

    /// Stands for the command of a log entry that an example has given without one. No reader sees any effect of
    /// it. Its `id`, such as `3.5` for entry 5 of term 3, tells it from other entries.
    pub fn placeholder(id: &str) -> Self {
        Op { is_placeholder: true, ..Op::write("x", id) }
    }

    /// Parses a `write` or `read` command.
    ///
    /// # Errors
    /// Fails for any other command, or if the key or value is missing or too long.
    pub fn of(line: &CommandCall) -> Result<Self, CommandError> {
        let text = |argument: &ArgumentSpec| line.text_arg(argument.name, TEXT_MAX);
        match line.name.as_str() {
            "write" => Ok(Op::write(text(&KEY)?, text(&VALUE)?)),
            "read" => Ok(Op::read(text(&KEY)?)),
            _ => Err(CommandError::Unknown(line.name.clone())),
        }
    }

    /// Returns the operation's name in a history: `read` or `write`.
    pub fn name(&self) -> &'static str {
        if self.value.is_some() { "write" } else { "read" }
    }
}

/// Formats a write as `x←5`, a read as `x?` and a placeholder as `op 5`.
impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.value {
            Some(id) if self.is_placeholder => {
                write!(f, "op {}", id.split_once('.').map_or(&**id, |(_, number)| number))
            }
            Some(value) => write!(f, "{}←{value}", self.key),
            None => write!(f, "{}?", self.key),
        }
    }
}

/// Uniquely identifies a request by its client, session and serial number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct RequestId {
    pub client: NodeId,
    /// The client's session. A client that restarts has forgotten its serial numbers, so it starts a new
    /// session.
    pub session: u32,
    /// The request's number within its session, starting at 1.
    pub serial: u32,
}

/// A write, as stored in a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Update {
    /// The client request that caused the write.
    pub origin: RequestId,
    pub op: Op,
}

impl fmt::Display for Update {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.op.fmt(f)
    }
}

/// The store's most recent response in a session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Answered {
    serial: u32,
    response: Response,
}

/// The value returned by a read. It is `None` for a write or a missing key.
pub type Response = Option<Rc<str>>;

/// A copy-on-write key–value store that is cheap to clone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Store {
    data: Rc<SortedMap<Rc<str>, Rc<str>>>,
    sessions: Rc<SortedMap<(NodeId, u32), Answered>>,
    /// The key that holds only a [placeholder](Op::placeholder), and so counts as missing.
    #[serde(skip)]
    hidden: Option<Rc<str>>,
}

impl Store {
    /// Returns the cached response if the request has already been applied.
    pub fn answered(&self, origin: RequestId) -> Option<Response> {
        let last = self.sessions.get(&(origin.client, origin.session))?;
        (origin.serial <= last.serial).then(|| last.response.clone())
    }

    /// Applies an operation and returns its response. A duplicate request gets the cached response instead of
    /// being applied again.
    pub fn apply(&mut self, origin: Option<RequestId>, op: &Op) -> Response {
        if let Some(response) = origin.and_then(|origin| self.answered(origin)) {
            return response;
        }
        let response = match &op.value {
            Some(_) if op.is_placeholder && self.read(&op.key).is_some() => None,
            Some(value) => {
                if op.is_placeholder {
                    self.hidden = Some(op.key.clone());
                } else if self.is_hidden(&op.key) {
                    self.hidden = None;
                }
                Rc::make_mut(&mut self.data).insert(op.key.clone(), value.clone());
                None
            }
            None => self.read(&op.key),
        };
        if let Some(RequestId { client, session, serial }) = origin {
            let answered = Answered { serial, response: response.clone() };
            Rc::make_mut(&mut self.sessions).insert((client, session), answered);
        }
        response
    }

    pub fn read(&self, key: &str) -> Response {
        self.data.get(key).filter(|_| !self.is_hidden(key)).cloned()
    }

    fn is_hidden(&self, key: &str) -> bool {
        self.hidden.as_deref() == Some(key)
    }

    /// Lists the first few entries, such as `x = 5, y = 2`.
    pub fn summary(&self) -> String {
        let pairs = self.iter().take(SUMMARISED).map(|(key, value)| format!("{key} = {value}"));
        pairs.collect::<Vec<_>>().join(", ")
    }

    /// Iterates over all keys and values in key order.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.data.iter().map(|(key, value)| (&**key, &**value)).filter(|(key, _)| !self.is_hidden(key))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_placeholder_is_never_read_and_replaces_no_value() {
        let mut store = Store::default();
        store.apply(None, &Op::placeholder("1.1"));
        assert_eq!((store.apply(None, &Op::read("x")), store.iter().count()), (None, 0));
        store.apply(None, &Op::write("x", "7"));
        store.apply(None, &Op::placeholder("1.3"));
        assert_eq!(store.summary(), "x = 7");
    }

    #[test]
    fn a_request_takes_effect_once() {
        let mut store = Store::default();
        let origin = |serial| Some(RequestId { client: NodeId(5), session: 1, serial });
        store.apply(origin(1), &Op::write("x", "1"));
        assert_eq!(store.apply(origin(2), &Op::read("x")).as_deref(), Some("1"));
        store.apply(None, &Op::write("x", "2"));
        assert_eq!(store.apply(origin(2), &Op::read("x")).as_deref(), Some("1"), "the answer it gave then");
        store.apply(origin(1), &Op::write("x", "1"));
        assert_eq!(store.iter().collect::<Vec<_>>(), [("x", "2")]);
        let restarted = RequestId { client: NodeId(5), session: 2, serial: 1 };
        assert_eq!(store.answered(restarted), None);
        assert_eq!(store.apply(Some(restarted), &Op::read("x")).as_deref(), Some("2"));
    }
}
