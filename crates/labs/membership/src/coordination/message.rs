//! The part of ZooKeeper's API that the recipes use (§2.2).

use netsplit_sim::Value;
use serde::Serialize;

/// A child of the recipe's directory. The derived order puts sequential znodes in the order of their numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Path {
    /// A sequential znode.
    Lock(u64),
    /// The simple lock's only znode.
    Holder,
    Ready,
    Host,
    Port,
}

#[derive(Clone, Debug, Serialize)]
pub struct Message {
    pub session: u64,
    pub body: Body,
}

#[derive(Clone, Debug, Serialize)]
pub enum Body {
    /// A session's calls are numbered by `xid`.
    Request {
        xid: u64,
        call: Call,
    },
    Reply {
        xid: u64,
        answer: Answer,
    },
    Ping,
    /// A watch has fired. The notification doesn't carry the new data.
    Notification {
        path: Path,
        was_deleted: bool,
    },
    SessionExpired,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Call {
    CreateSequential,
    Create(Path),
    Delete(Path),
    /// Also sets a watch.
    Exists(Path),
    GetChildren,
    GetData(Path),
    SetData(Path, u64),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Answer {
    Created(Path),
    NodeExists,
    Exists(bool),
    Children(Vec<Path>),
    Data(Path, u64),
    Done,
}

impl Path {
    /// Returns what `host` or `port` holds when it belongs to the database with this number.
    pub fn content(self, database: u64) -> String {
        if self == Path::Host { format!("db{database}") } else { (5_000 + database).to_string() }
    }
}

impl std::fmt::Display for Path {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Path::Lock(number) => write!(f, "lock-{number:03}"),
            Path::Holder => f.write_str("holder"),
            Path::Ready => f.write_str("ready"),
            Path::Host => f.write_str("host"),
            Path::Port => f.write_str("port"),
        }
    }
}

impl From<Path> for Value {
    fn from(path: Path) -> Self {
        path.to_string().into()
    }
}
