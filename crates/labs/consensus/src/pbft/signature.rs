//! Signatures and digests (§2). The paper writes ⟨m⟩σi for a message m signed by node i, and D(m) for its
//! digest.

use super::Context;
use super::message::Request;
use netsplit_sim::NodeId;
use netsplit_text::t;
use serde::Serialize;
use std::cmp::Ordering;
use std::fmt;
use std::ops::Deref;
use std::rc::Rc;

/// A statement with its author's signature. It can't be forged, because the fields are private and the author
/// is always `cx.me`.
#[derive(Clone, Debug, Serialize)]
pub struct Signed<T> {
    by: NodeId,
    what: T,
    /// Whether the author knows the statement to be false. Ghost state for display, which the protocol never
    /// reads.
    #[serde(skip)]
    lie: bool,
}

impl<T> Signed<T> {
    /// Signs a statement in the name of the running node.
    pub fn new(what: T, cx: &Context) -> Self {
        Signed { by: cx.me, what, lie: false }
    }

    /// Signs a statement that the running node knows to be false.
    pub fn new_lie(what: T, cx: &Context) -> Self {
        Signed { by: cx.me, what, lie: true }
    }

    pub fn author(&self) -> NodeId {
        self.by
    }

    /// Returns whether the author knew the statement to be false. The protocol's rules must not depend on
    /// this.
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

/// The digest of a request. Requests with equal digests are assumed to be identical.
#[derive(Clone, Debug, Serialize)]
pub struct Digest {
    hash: u64,
    /// A description of the request, for display. Ghost state: a node can't recover a request from its
    /// digest.
    #[serde(skip)]
    about: Option<Rc<str>>,
}

impl Digest {
    /// Returns D(m), the digest of `request`.
    pub fn of(request: &Request) -> Self {
        Digest { hash: hash(request), about: Some(request.o.to_string().into()) }
    }

    /// Returns the digest of the null request, which a new primary uses to fill gaps (§4.4).
    pub fn null() -> Self {
        Digest { hash: 0, about: None }
    }

    /// Returns a digest that matches no request.
    #[must_use]
    pub fn forged(&self) -> Self {
        Digest { hash: !self.hash, about: None }
    }

    pub fn is_null(&self) -> bool {
        self.hash == 0
    }

    /// Returns the first four hex digits, for display.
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

/// Displays the request that the digest belongs to, such as `x←1`.
impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.about {
            Some(request) => f.write_str(request),
            None if self.is_null() => f.write_str(t!("null")),
            None => f.write_str("???"),
        }
    }
}

/// Hashes a request or the service state.
pub fn hash(what: &impl Serialize) -> u64 {
    let bytes = postcard::to_vec(what).expect("it is plain data, which postcard can always write");
    twox_hash::XxHash64::oneshot(0, &bytes)
}

/// Returns the first four hex digits of a hash.
pub fn digits(hash: u64) -> String {
    format!("{:04x}", hash >> 48)
}
