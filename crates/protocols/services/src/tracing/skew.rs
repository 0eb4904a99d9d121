//! Spans carry the times of different clocks. Jaeger shifts those that are impossible.
//!
//! A span that begins before its parent or ends after it is moved to the middle of the parent. A span that
//! is longer than its parent might really have outlived it, so it is only kept from beginning first (after
//! Jaeger's clock skew adjuster).

use super::Span;

/// When a span began and ended, µs.
pub type Times = (i64, i64);

/// Shifts a span into its parent, unless it lies within it.
fn shifted(child: Times, parent: Times) -> Times {
    if child.0 >= parent.0 && child.1 <= parent.1 {
        return child;
    }
    let (duration, room) = (child.1 - child.0, parent.1 - parent.0);
    let begins = if duration > room { child.0.max(parent.0) } else { parent.0 + (room - duration) / 2 };
    (begins, begins + duration)
}

/// The times of all spans of a trace, adjusted, in the order of `spans`.
pub fn adjusted(spans: &[Span]) -> Vec<Times> {
    (0..spans.len()).map(|place| shifted_with_parents(place, spans, spans.len())).collect()
}

/// Shifts a span after its parent was shifted. `depth` ends the recursion if corrupt data form a cycle.
fn shifted_with_parents(place: usize, spans: &[Span], depth: usize) -> Times {
    let span = &spans[place];
    let own = (span.times.0 as i64, span.times.1 as i64);
    let parent = span.context.parent.and_then(|id| spans.iter().position(|other| other.context.span == id));
    match parent {
        Some(parent) if depth > 0 => shifted(own, shifted_with_parents(parent, spans, depth - 1)),
        _ => own,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_child_is_moved_only_as_jaeger_would() {
        assert_eq!(shifted((20, 30), (10, 50)), (20, 30));
        assert_eq!(shifted((5, 15), (10, 50)), (25, 35));
        assert_eq!(shifted((5, 95), (10, 50)), (10, 100));
        assert_eq!(shifted((30, 95), (10, 50)), (30, 95));
    }
}
