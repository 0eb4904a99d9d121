//! Clock skew adjustment, modelled on Jaeger's. Spans are timed by different clocks, so their timestamps can
//! contradict causality.
//!
//! A span that begins before its parent or ends after it is moved to the centre of the parent. A span that is
//! longer than its parent might really have outlived it, so it is shifted just far enough that it doesn't
//! begin before the parent.

use super::Span;

/// The start and end times of a span, in µs.
pub type Times = (i64, i64);

/// Shifts a child span into its parent, unless it already lies within the parent.
pub fn shifted(child: Times, parent: Times) -> Times {
    if child.0 >= parent.0 && child.1 <= parent.1 {
        return child;
    }
    let duration = child.1 - child.0;
    let room = parent.1 - parent.0;
    let begins = if duration > room { child.0.max(parent.0) } else { parent.0 + (room - duration) / 2 };
    (begins, begins + duration)
}

/// Returns the adjusted times of a trace's spans, in the same order as `spans`.
pub fn adjusted(spans: &[Span]) -> Vec<Times> {
    (0..spans.len()).map(|place| shifted_with_parents(place, spans, spans.len())).collect()
}

/// Adjusts a span's ancestors, then the span itself. `depth` bounds the recursion in case corrupt data forms
/// a cycle.
fn shifted_with_parents(place: usize, spans: &[Span], depth: usize) -> Times {
    let span = &spans[place];
    let own = (span.times.0 as i64, span.times.1 as i64);
    let parent = span.context.parent.and_then(|id| spans.iter().position(|other| other.context.span == id));
    match parent {
        Some(parent) if depth > 0 => shifted(own, shifted_with_parents(parent, spans, depth - 1)),
        _ => own,
    }
}
