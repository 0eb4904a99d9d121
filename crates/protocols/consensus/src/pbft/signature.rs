//! Signatures and digests (§2). The paper writes ⟨m⟩σi for what node i has signed, and D(m) for a digest.

use super::Context;
use super::message::Request;
use netsplit_sim::NodeId;
use netsplit_text::t;
use serde::Serialize;
use std::cmp::Ordering;
use std::fmt;
use std::ops::Deref;
use std::rc::Rc;

/// A statement with its author's signature. Its fields are private to this file, and whoever signs is `cx.me`.
#[derive(Clone, Debug, Serialize)]
pub struct Signed<T> {
    by: NodeId,
    what: T,
    /// Whether the author knows better. A ghost: it is only shown, no rule reads it.
    #[serde(skip)]
    lie: bool,
}

impl<T> Signed<T> {
    /// This node says so.
    pub fn new(what: T, cx: &Context) -> Self {
        Signed { by: cx.me, what, lie: false }
    }

    /// This node says so, and knows better.
    pub fn new_lie(what: T, cx: &Context) -> Self {
        Signed { by: cx.me, what, lie: true }
    }

    /// Who has said it.
    pub fn author(&self) -> NodeId {
        self.by
    }

    /// Whether its author knew better: to be shown.
    pub fn is_lie(&self) -> bool {
        self.lie
    }
}

impl<T> Deref for Signed<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.what
    }
}

/// The digest of a request: two requests with the same digest are the same.
#[derive(Clone, Debug, Serialize)]
pub struct Digest {
    hash: u64,
    /// What it is the digest of, for people. A ghost: who has a digest cannot tell by it what was asked.
    #[serde(skip)]
    about: Option<Rc<str>>,
}

impl Digest {
    /// D(m).
    pub fn of(request: &Request) -> Self {
        Digest { hash: hash(request), about: Some(request.o.to_string().into()) }
    }

    /// The digest of the request that does nothing, with which a new primary fills gaps (§4.4).
    pub fn null() -> Self {
        Digest { hash: 0, about: None }
    }

    /// A digest of nothing that anybody has asked for.
    #[must_use]
    pub fn forged(&self) -> Self {
        Digest { hash: !self.hash, about: None }
    }

    /// Whether it is that of the null request.
    pub fn is_null(&self) -> bool {
        self.hash == 0
    }

    /// Its first digits, as they are mostly written.
    pub fn digits(&self) -> String {
        digits(self.hash)
    }
}

impl PartialEq for Digest {
    fn eq(&self, other: &Self) -> bool {
        self.hash == other.hash
    }
}

impl Eq for Digest {}

impl PartialOrd for Digest {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Digest {
    fn cmp(&self, other: &Self) -> Ordering {
        self.hash.cmp(&other.hash)
    }
}

/// What it is the digest of: `x←1`.
impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.about {
            Some(request) => f.write_str(request),
            None if self.is_null() => f.write_str(t!("null")),
            None => f.write_str("???"),
        }
    }
}

/// The hash of a request, or of the service's state.
pub fn hash(what: &impl Serialize) -> u64 {
    let bytes = postcard::to_allocvec(what).expect("it is plain data, which postcard can always write");
    twox_hash::XxHash64::oneshot(0, &bytes)
}

/// The first digits of a hash.
pub fn digits(hash: u64) -> String {
    format!("{:04x}", hash >> 48)
}
