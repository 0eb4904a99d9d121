use super::map::{Configuration, Key, Range};
use netsplit_sim::{NodeId, SortedMap};
use serde::Serialize;
use std::rc::Rc;

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    Request(Request),
    /// `read` is the key, if the request was a read.
    Reply {
        serial: u32,
        read: Option<Key>,
        value: Option<Rc<str>>,
    },
    /// The client's map is out of date.
    WrongGroup {
        serial: u32,
    },
    /// The client's map is right, but the group doesn't have the shard yet.
    NotReady {
        serial: u32,
    },
    /// A client asks for the latest configuration.
    Query,
    Map(Rc<Configuration>),
    /// Tells a group the next configuration.
    Configure(Rc<Configuration>),
    /// A group has finished all the hand-overs of this configuration.
    Done {
        number: u32,
    },
    /// A group asks for a busy shard to be split at this key.
    Hot {
        at: Key,
    },
    Handover(Rc<Handover>),
    Installed {
        number: u32,
        range: Range,
    },
}

#[derive(Clone, Debug, Serialize)]
pub struct Request {
    /// Numbers a client's requests. A retry keeps its number.
    pub serial: u32,
    /// The number of the configuration that the client has cached.
    pub number: u32,
    pub key: Key,
    pub action: Action,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Action {
    Read,
    Write(Rc<str>),
    Append(Rc<str>),
}

/// A shard on its way to its new owner.
#[derive(Clone, Debug, Serialize)]
pub struct Handover {
    /// The configuration that moves the shard.
    pub number: u32,
    pub range: Range,
    pub to: NodeId,
    pub data: Vec<(Key, Rc<str>)>,
    /// The sender's duplicate table.
    pub executed: SortedMap<NodeId, u32>,
}
