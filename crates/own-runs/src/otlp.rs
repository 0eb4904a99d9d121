//! Imports OpenTelemetry traces in OTLP's JSON encoding (OTLP specification, *JSON Protobuf Encoding*). A
//! file holds either a single export request or one request per line, as written by a collector's file
//! exporter.

use super::builder::{Builder, TIME_MAX, printable};
use super::json::{self, LineNumbers};
use super::{Arrow, Axis, Check, Finding, Format, ImportError, Log, Outcome, Run, Span, head};
use netsplit_sim::{MS, Micros, PropertyStatus};
use netsplit_text::t;
use serde::Deserialize;
use serde_json::Value;
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::collections::BTreeMap;

#[derive(Deserialize)]
struct Request<'a> {
    /// Tempo calls this field `batches`.
    #[serde(rename = "resourceSpans", alias = "resource_spans", alias = "batches", default, borrow)]
    resources: Vec<ResourceSpans<'a>>,
    /// The query APIs of Jaeger and Tempo wrap the request in this field.
    #[serde(alias = "trace", borrow)]
    result: Option<Box<Request<'a>>>,
}

/// Parses an array or a sequence of requests. An invalid request yields `None` and ends the list.
fn requests(text: &str) -> Vec<Option<Request<'_>>> {
    if let Ok(all) = serde_json::from_str(text) {
        return all;
    }
    serde_json::Deserializer::from_str(text).into_iter().map(Result::ok).collect()
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct ResourceSpans<'a> {
    resource: Value,
    #[serde(rename = "scopeSpans", alias = "scope_spans", alias = "instrumentationLibrarySpans", borrow)]
    scopes: Vec<ScopeSpans<'a>>,
}

#[derive(Deserialize)]
struct ScopeSpans<'a> {
    #[serde(default, borrow)]
    spans: Vec<&'a RawValue>,
}

/// A span as encoded in JSON, where times and enums can be either numbers or strings.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct RawSpan<'a> {
    #[serde(alias = "trace_id", borrow)]
    trace_id: Cow<'a, str>,
    #[serde(alias = "span_id", borrow)]
    span_id: Cow<'a, str>,
    #[serde(alias = "parent_span_id")]
    parent_span_id: Option<Cow<'a, str>>,
    #[serde(borrow)]
    name: Cow<'a, str>,
    kind: Value,
    #[serde(alias = "start_time_unix_nano")]
    start_time_unix_nano: Value,
    #[serde(alias = "end_time_unix_nano")]
    end_time_unix_nano: Value,
    status: Value,
}

/// A successfully parsed span.
struct ReadSpan<'a> {
    raw: RawSpan<'a>,
    line: u32,
    lane: u16,
    /// The start time, in µs since the Unix epoch.
    from: Micros,
    until: Micros,
}

impl ReadSpan<'_> {
    fn has_failed(&self) -> bool {
        self.raw.status["code"] == 2 || self.raw.status["code"] == "STATUS_CODE_ERROR"
    }

    /// Returns whether this is a client span, in which the service waits for a response.
    fn is_client(&self) -> bool {
        self.raw.kind == 3 || self.raw.kind == "SPAN_KIND_CLIENT"
    }
}

pub fn read(text: &str) -> Result<Log, ImportError> {
    let start = head(text.trim_start(), 100_000);
    let is_otlp =
        ["\"resourceSpans\"", "\"resource_spans\"", "\"scopeSpans\"", "\"instrumentationLibrarySpans\""];
    if !is_otlp.iter().any(|key| start.contains(key)) {
        return Err(ImportError::Unrecognised);
    }
    let has_one_per_line = text.lines().skip(1).any(|line| line.starts_with("{\""));
    let repaired = if has_one_per_line { None } else { json::repaired(text) };
    let text = repaired.as_deref().unwrap_or(text);
    let (lines, mut builder, mut spans, mut unread) =
        (LineNumbers::new(text), Builder::default(), Vec::new(), Vec::new());
    let parts: Vec<&str> = if has_one_per_line { text.lines().collect() } else { vec![text] };
    for part in parts {
        for request in requests(part) {
            let Some(request) = request else {
                unread.push(part);
                break;
            };
            for resource in request.result.map_or(request.resources, |inner| inner.resources) {
                let lane = builder.lane(service_name(&resource.resource))?;
                for raw in resource.scopes.into_iter().flat_map(|scope| scope.spans) {
                    match span(raw, lines.of(raw.get()), lane) {
                        Some(span) => spans.push(span),
                        None => unread.push(raw.get()),
                    }
                }
            }
        }
    }
    if spans.is_empty() {
        return Err(ImportError::Damaged(Format::Otlp, text.lines().count() as u32));
    }
    spans.sort_by_key(|span| (span.from, std::cmp::Reverse(span.until)));
    add_spans(&mut builder, &spans);
    for part in unread {
        builder.unread(lines.of(part), None, part);
    }
    Ok(Log { is_truncated: repaired.is_some(), ..Log::new(Format::Otlp, vec![finish(builder)]) })
}

/// Finishes the run, ordering the services by when they are first called, as in a waterfall view.
fn finish(builder: Builder) -> Run {
    let mut firsts = vec![usize::MAX; builder.run.lanes.len()];
    for (index, event) in builder.run.events.iter().enumerate().rev() {
        firsts[usize::from(event.lane)] = index;
    }
    builder.finish_by(|lane| firsts[usize::from(lane)])
}

fn service_name(resource: &Value) -> &str {
    let attributes = resource["attributes"].as_array().map_or(&[][..], Vec::as_slice);
    let value = attributes
        .iter()
        .find(|attribute| attribute["key"] == "service.name")
        .map(|attribute| &attribute["value"]);
    value
        .and_then(|value| value["stringValue"].as_str().or(value["string_value"].as_str()))
        .unwrap_or("unknown_service")
}

fn span(raw: &RawValue, line: u32, lane: u16) -> Option<ReadSpan<'_>> {
    let raw: RawSpan = json::element(raw)?;
    let micros = |nanos: &Value| {
        let nanos =
            nanos.as_u64().or_else(|| nanos.as_str()?.parse().ok()).or_else(|| Some(nanos.as_f64()? as u64));
        nanos.map(|nanos| nanos / 1_000)
    };
    let (from, until) = (micros(&raw.start_time_unix_nano)?, micros(&raw.end_time_unix_nano)?);
    Some(ReadSpan { raw, line, lane, from, until: until.max(from) })
}

/// Adds `spans`, which must be sorted by start time so that each span has the same index as its event.
fn add_spans(builder: &mut Builder, spans: &[ReadSpan]) {
    let origin = spans[0].from;
    let places: BTreeMap<(&str, &str), u32> = spans
        .iter()
        .zip(0..)
        .map(|(span, place)| ((&*span.raw.span_id, &*span.raw.trace_id), place))
        .collect();
    let mut traces: BTreeMap<&str, u32> = BTreeMap::new();
    for span in spans {
        let (name, took) = (&span.raw.name, Axis::Time.label((span.until - span.from).min(TIME_MAX)));
        let (topic, outcome) =
            if span.has_failed() { ("error", Outcome::Error) } else { ("ok", Outcome::Ok) };
        let status = [topic, span.raw.status["message"].as_str().unwrap_or_default()].join(": ");
        let text =
            format!("{name} · {took} · {} · {}", status.trim_end_matches([':', ' ']), span.raw.trace_id);
        let event = builder.event(span.line, span.from - origin, span.lane, topic, &text);
        let parent = span.raw.parent_span_id.as_deref().filter(|id| !id.is_empty());
        let parent = parent.and_then(|id| places.get(&(id, &*span.raw.trace_id)).copied());
        let trace = *traces.entry(&span.raw.trace_id).or_insert(event);
        let (until, label) = ((span.until - origin).min(TIME_MAX), printable(name, 80).into());
        builder.run.spans.push(Span { event, until, label, row: 0, outcome, parent, trace });
        let caller = parent.map(|parent| spans[parent as usize].lane).filter(|lane| *lane != span.lane);
        builder.run.arrows.extend(caller.map(|from| Arrow {
            from,
            to: span.lane,
            sent: None,
            received: Some(event),
        }));
    }
    report_skew(builder, spans);
}

/// The smallest clock offset worth reporting, in µs. Some SDKs round start times, and a server can close its
/// span just after replying.
const OFFSET_MIN: Micros = MS;

/// Reports the largest observable clock offset between each pair of services.
fn report_skew(builder: &mut Builder, spans: &[ReadSpan]) {
    let mut largest: BTreeMap<(u16, u16, bool), (Micros, u32, u32)> = BTreeMap::new();
    for (bar, child) in builder.run.spans.iter().zip(spans) {
        let Some((place, parent)) = bar.parent.map(|place| (place, &spans[place as usize])) else { continue };
        // A client that has timed out doesn't wait for the child span to end.
        let has_waited = parent.is_client()
            && !parent.has_failed()
            && child.until - child.from <= parent.until - parent.from;
        let (is_behind, offset) =
            match (parent.from.saturating_sub(child.from), child.until.saturating_sub(parent.until)) {
                _ if parent.lane == child.lane => continue,
                (early @ OFFSET_MIN.., _) => (true, early),
                (_, late @ OFFSET_MIN..) if has_waited => (false, late),
                _ => continue,
            };
        let known = largest.entry((parent.lane, child.lane, is_behind)).or_default();
        *known = (*known).max((offset, place, bar.event));
    }
    let status = if largest.is_empty() { PropertyStatus::Holds } else { PropertyStatus::Violated };
    let detail = t!("Netsplit detects clock skew when a child span falls outside its parent, so a small \
        skew can go unnoticed.")
    .to_owned();
    builder.run.checks.push(Check { name: t!("Clocks agree").to_owned(), status, detail });
    for ((caller, callee, is_behind), (offset, parent, child)) in largest {
        let (caller, callee, offset) =
            (builder.run.lane(caller), builder.run.lane(callee), Axis::Time.label(offset.min(TIME_MAX)));
        let message = if is_behind {
            t!(
                "Clock skew: a span in {callee} starts before its parent in {caller}, so {callee}'s clock \
                    is at least {offset} behind.",
                callee,
                caller,
                offset
            )
        } else {
            t!(
                "Clock skew: a span in {callee} ends after {caller} has received the response, so \
                    {callee}'s clock is probably at least {offset} ahead.",
                callee,
                caller,
                offset
            )
        };
        builder.report(Finding { at: child, ..Finding::new("clock-skew", vec![parent, child], message, "") });
    }
}
