//! Exports a trace as OTLP JSON (OpenTelemetry Protocol 1.x), which Jaeger can open.

use crate::tracing::{SERVICES, Span, service_spec};
use netsplit_sim::{DownloadableFile, Micros};
use netsplit_text::msg;

/// The start of the simulation as a Unix timestamp (1 January 2026), so that traces have a plausible date.
const BEGINNING: u64 = 1_767_225_600;
/// OTLP's `SPAN_KIND_SERVER`.
const SERVER: u32 = 2;
/// OTLP's `STATUS_CODE_ERROR`.
const ERROR: u32 = 2;

pub fn document(spans: &[Span]) -> DownloadableFile {
    let resources: Vec<String> = spans.iter().map(resource).collect();
    DownloadableFile {
        name: "trace.json".to_owned(),
        kind: "application/json",
        text: format!("{{\"resourceSpans\":[{}]}}\n", resources.join(",")),
        button: msg!("Download trace"),
    }
}

/// Serialises a span and its service as JSON. Service names contain only letters, so nothing needs escaping.
fn resource(span: &Span) -> String {
    let name = service_spec(span.service).map_or(SERVICES[0].name, |part| part.name);
    let context = span.context;
    let parent = context.parent.map_or_default(|parent| format!("\"parentSpanId\":\"{parent:016x}\","));
    let status = if span.failed { format!("{{\"code\":{ERROR}}}") } else { "{}".to_owned() };
    let nanos = |at: Micros| u128::from(BEGINNING) * 1_000_000_000 + u128::from(at) * 1_000;
    let from = nanos(span.start);
    let to = nanos(span.end);
    format!(
        "{{\"resource\":{{\"attributes\":[{{\"key\":\"service.name\",\"value\":{{\"stringValue\":\"{name}\"}}}}]}},\
         \"scopeSpans\":[{{\"scope\":{{\"name\":\"netsplit\"}},\"spans\":[{{\"traceId\":\"{trace:032x}\",\
         \"spanId\":\"{id:016x}\",{parent}\"name\":\"{name}\",\"kind\":{SERVER},\
         \"startTimeUnixNano\":\"{from}\",\"endTimeUnixNano\":\"{to}\",\"status\":{status}}}]}}]}}",
        trace = context.trace,
        id = context.span,
    )
}
