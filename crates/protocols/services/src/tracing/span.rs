//! Spans: what one service did for one call, and which span it is part of (§2.1).
//!
//! The spans of a trace form a tree: the parent of a span is the one whose service made the call.

use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

/// The trace context, which travels with every call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Context {
    /// The same for everything that one order causes.
    pub trace: u64,
    /// The span of this call.
    pub span: u64,
    /// The span this one is part of.
    pub parent: Option<u64>,
    pub sampled: bool,
}

impl Context {
    /// As the header `traceparent`: version, trace, span, flags (W3C Trace Context, §3.2).
    pub fn header(&self) -> String {
        format!("00-{:032x}-{:016x}-{:02x}", self.trace, self.span, u8::from(self.sampled))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Span {
    pub context: Context,
    pub service: NodeId,
    /// When it began and ended, by that service's clock, µs.
    pub times: (Micros, Micros),
    pub failed: bool,
}

impl Span {
    pub fn is_root(&self) -> bool {
        self.context.parent.is_none()
    }
}
