//! The live waterfall of the current order, and the panels: the trace stored by the collector, and the
//! services' logs.

use super::otlp;
use crate::tracing::span::short;
use crate::tracing::{
    COLLECTOR, Config, FAR_LONGER, Monitors, Progress, Span, Times, Tracing, TrueSpan, service_spec, skew,
};
use netsplit_sim::{Micros, NodeId, NodeState, Panel, SpanWaterfall, Tone, Value, WaterfallBar};
use netsplit_text::{msg, t};

/// The number of recent log lines to search in each service's log.
const LINES: usize = 60;

/// The colour of a busy service on the stage.
pub const RUNNING: Tone = Tone::Lead;
/// The colour of the collector on the stage.
pub const COLLECTED: Tone = Tone::Follow;
/// The colour of a span that has ended but isn't at the collector, because it's in flight, was lost or
/// dropped, or wasn't sampled.
pub const NOT_COLLECTED: Tone = Tone::Candidate;

/// Builds the live waterfall of the current order, as the observer sees it. Colours show which spans have
/// reached the collector.
pub fn live(slots: &[NodeState<Tracing>], monitors: &Monitors, config: &Config) -> SpanWaterfall {
    of_spans(monitors.followed_spans(), slow_service(monitors, config), slots, monitors, config)
}

/// Builds the live waterfall of some spans, and highlights that of the `slow` service.
pub fn of_spans(
    spans: &[TrueSpan],
    slow: Option<NodeId>,
    slots: &[NodeState<Tracing>],
    monitors: &Monitors,
    config: &Config,
) -> SpanWaterfall {
    let row = |actual: &TrueSpan| {
        let (began, until) = true_times(actual, monitors.now);
        let start = actual.began_locally;
        let end = start + (until - began);
        let unreported = Span { context: actual.context, service: actual.service, start, end, failed: false };
        match (actual.progress, collected(actual, &slots[COLLECTOR.index()])) {
            (Progress::Running, _) => (unreported, RUNNING),
            (_, span) if slow == Some(actual.service) => (span.copied().unwrap_or(unreported), Tone::Bad),
            (Progress::Ended(_), Some(span)) => (*span, tone_of_collected(span)),
            _ => (unreported, NOT_COLLECTED),
        }
    };
    let (spans, tones): (Vec<Span>, Vec<Tone>) = spans.iter().map(row).unzip();
    let bars = bars(&spans, &tones, monitors, config);
    SpanWaterfall { title: msg!("Waterfall"), bars, file: None }
}

/// Returns the service whose span in the current order took far longer than usual without calling any other.
/// It has to have ended, as it must before a tracing tool can show it, and no timeout elsewhere must outweigh it.
pub fn slow_service(monitors: &Monitors, config: &Config) -> Option<NodeId> {
    let duration = |span: &TrueSpan| true_times(span, monitors.now).1 - span.began;
    let longest = monitors.followed_spans().iter().map(duration).max()?;
    let is_slow = |span: &&TrueSpan| {
        service_spec(span.service).is_some_and(|spec| spec.calls.is_empty())
            && matches!(span.progress, Progress::Ended(_))
            && duration(span) > FAR_LONGER * config.work
            && longest < duration(span) + config.patience
    };
    monitors.followed_spans().iter().find(is_slow).map(|span| span.service)
}

/// Builds the waterfall that a tracing tool would show: the current order's trace if the collector has stored
/// it, or else the newest stored trace.
pub fn stored(slots: &[NodeState<Tracing>], monitors: &Monitors, config: &Config) -> Panel {
    let kept = &slots[COLLECTOR.index()].disk.kept;
    let trace = kept.iter().find(|kept| Some(kept.trace) == followed_trace(monitors)).or(kept.last());
    let spans = trace.map_or(&[][..], |trace| &trace.spans);
    let tones: Vec<Tone> = spans.iter().map(tone_of_collected).collect();
    let bars = bars(spans, &tones, monitors, config);
    let file = trace.map(|trace| otlp::document(&trace.spans));
    Panel::Waterfall(SpanWaterfall { title: msg!("Stored trace"), bars, file })
}

fn followed_trace(monitors: &Monitors) -> Option<u64> {
    monitors.followed_spans().first().map(|span| span.context.trace)
}

/// Returns the collector's copy of a span, whether stored or buffered for tail sampling.
pub fn collected<'a>(actual: &TrueSpan, collector: &'a NodeState<Tracing>) -> Option<&'a Span> {
    let id = actual.context.trace;
    let stored = collector.disk.kept.iter().find(|kept| kept.trace == id).map(|kept| &kept.spans);
    let buffered = match &collector.state {
        Some(Tracing::Collector(collector)) => collector.buffered.get(&id),
        _ => None,
    };
    stored.or(buffered)?.iter().find(|span| span.context.span == actual.context.span)
}

fn tone_of_collected(span: &Span) -> Tone {
    if span.failed { Tone::Bad } else { COLLECTED }
}

fn true_times(span: &TrueSpan, now: Micros) -> (Micros, Micros) {
    match span.progress {
        Progress::Running => (span.began, now),
        Progress::Ended(at) | Progress::Crashed(at) => (span.began, at),
    }
}

/// Returns one bar per span, in depth-first order.
fn bars(spans: &[Span], tones: &[Tone], monitors: &Monitors, config: &Config) -> Vec<WaterfallBar> {
    let signed = |(from, to): (Micros, Micros)| (from as i64, to as i64);
    let truth = |span: &Span| {
        monitors
            .find(span.context.span)
            .map_or((span.start, span.end), |actual| true_times(actual, monitors.now))
    };
    let times: Vec<(i64, i64)> = match config.times {
        Times::Reported => spans.iter().map(|span| signed((span.start, span.end))).collect(),
        Times::Adjusted => skew::adjusted(spans),
        Times::True => spans.iter().map(truth).map(signed).collect(),
    };

    // Latest first, so that the stack yields the earliest.
    let children = |of: Option<usize>| {
        let mut indices: Vec<usize> = (0..spans.len()).filter(|i| parent(&spans[*i], spans) == of).collect();
        indices.sort_by_key(|i| times[*i].0);
        indices.into_iter().rev()
    };
    let mut bars = Vec::new();
    let mut stack: Vec<(usize, u32)> = children(None).map(|root| (root, 0)).collect();
    while let Some((index, level)) = stack.pop() {
        let (from, to) = times[index];
        let tone = tones[index];
        bars.push(WaterfallBar {
            node: spans[index].service,
            level,
            from,
            to,
            is_open: tone == RUNNING,
            tone,
        });
        stack.extend(children(Some(index)).map(|child| (child, level + 1)));
    }
    bars
}

fn parent(span: &Span, spans: &[Span]) -> Option<usize> {
    let parent = span.context.parent?;
    spans.iter().position(|other| other.context.span == parent)
}

/// Builds a table of the log lines that carry the current order's trace ID, sorted by local timestamp.
pub fn logs(slots: &[NodeState<Tracing>], monitors: &Monitors) -> Panel {
    let trace = followed_trace(monitors);
    let mut lines = Vec::new();
    for (slot, node) in slots.iter().zip((0..).map(NodeId)) {
        if service_spec(node).is_some() {
            let own = slot.disk.log.iter().rev().take(LINES).filter(|line| Some(line.trace) == trace);
            lines.extend(own.map(|line| (line.at, node, line.begins)));
        }
    }
    lines.sort_unstable_by_key(|(at, node, _)| (*at, *node));

    let id = trace.map_or_default(short);
    let row = |(at, node, begins): (Micros, NodeId, bool)| {
        let event = if begins { t!("started") } else { t!("finished") };
        vec![Value::Time(at), node.into(), id.clone().into(), event.into()]
    };
    Panel::Table {
        title: msg!("Logs"),
        head: vec![msg!("Local clock"), msg!("Service"), msg!("Trace"), msg!("Event")],
        rows: lines.into_iter().map(row).collect(),
    }
}
