//! What a line can say about a Raft cluster, in any format.

use std::borrow::Cow;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Follower,
    Candidate,
    Leader,
}

impl Role {
    pub fn parse(word: &str) -> Option<Self> {
        match word.to_ascii_lowercase().as_str() {
            "follower" => Some(Role::Follower),
            "candidate" | "pre-candidate" => Some(Role::Candidate),
            "leader" => Some(Role::Leader),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    Crash,
    Restart,
    Disconnect,
    Reconnect,
}

/// What the two ends of a message have in common.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message<'a> {
    pub text: &'a str,
    pub term: Option<u64>,
}

pub enum Fact<'a> {
    /// The server is in this term.
    Term(u64),
    /// The server mentions term 0, as many do when they are created.
    TermZero,
    Became {
        role: Role,
        term: Option<u64>,
    },
    Voted {
        candidate: Cow<'a, str>,
        term: u64,
    },
    /// The server received a vote that was cast in this term.
    GotVote {
        term: u64,
    },
    NewCommand {
        index: u64,
    },
    LastIndex {
        before: u64,
        now: u64,
    },
    CommitIndex {
        before: u64,
        now: u64,
    },
    Applied {
        index: u64,
        command: &'a str,
    },
    Sent {
        to: Cow<'a, str>,
        message: Message<'a>,
    },
    Received {
        from: Cow<'a, str>,
        message: Message<'a>,
    },
    Fault(Fault),
    /// The process stopped with a panic or a fatal error.
    Fatal {
        reason: &'a str,
    },
    Order(Order<'a>),
}

/// What a tester does to several servers.
pub enum Order<'a> {
    Only(Fault, Vec<Cow<'a, str>>),
    AllBut(Fault, Vec<Cow<'a, str>>),
    Partition(Vec<Vec<Cow<'a, str>>>),
}
