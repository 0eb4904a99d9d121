use super::span::{Context, Span};
use serde::Serialize;

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Message {
    Ask {
        /// The trace and span this call belongs to.
        context: Context,
        /// The number of the order that this call is for.
        order: u32,
    },
    Answer {
        span: u64,
        failed: bool,
    },
    Report(Span),
}
