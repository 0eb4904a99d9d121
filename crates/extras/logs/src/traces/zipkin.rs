//! Parses Zipkin's JSON, in versions 1 and 2 of its API: a list of spans, or a list of such lists.

use super::{Found, ReadSpan, UNKNOWN_SERVICE};
use crate::{Format, ImportError, Log, Progress, head, json};
use serde_json::Value;

pub async fn read(text: &str, progress: &Progress) -> Result<Log, ImportError> {
    let start = head(text.trim_start(), 100_000);
    if !start.starts_with(['{', '['])
        || !["\"traceId\"", "\"id\"", "\"serviceName\""].iter().all(|key| start.contains(key))
        || !["\"localEndpoint\"", "\"annotations\"", "\"binaryAnnotations\""]
            .iter()
            .any(|key| start.contains(key))
    {
        return Err(ImportError::Unrecognised);
    }
    let repaired = json::repaired(text);
    let mut found = Found::new(repaired.as_deref().unwrap_or(text), progress).await;
    for raw in found.objects().await {
        let span: Value = json::element(raw).unwrap_or_default();
        let halves = halves(&span);
        if halves.is_empty() {
            found.add(raw, whole(&span)).await;
        }
        for half in halves {
            found.add(raw, Some(half)).await;
        }
    }
    found.into_log(Format::Zipkin, repaired.is_some()).await
}

fn list<'a>(span: &'a Value, name: &str) -> impl Iterator<Item = &'a Value> {
    span[name].as_array().into_iter().flatten()
}

fn whole(span: &Value) -> Option<ReadSpan> {
    let from = span["timestamp"].as_u64()?;
    let annotated =
        list(span, "annotations").chain(list(span, "binaryAnnotations")).find_map(|one| one.get("endpoint"));
    let endpoint = annotated.unwrap_or(&span["localEndpoint"]);
    Some(part(span, endpoint, from, from.saturating_add(span["duration"].as_u64().unwrap_or(0))))
}

/// In version 1, a span holds both sides of a call, as annotations: the client sends (`cs`) and receives
/// (`cr`), and the server receives (`sr`) and sends (`ss`).
fn halves(span: &Value) -> Vec<ReadSpan> {
    let annotation = |name: &str| list(span, "annotations").find(|annotation| annotation["value"] == name);
    let half = |[start, end]: [&str; 2]| {
        let first = annotation(start)?;
        let from = first["timestamp"].as_u64()?;
        let until = annotation(end).and_then(|last| last["timestamp"].as_u64()).unwrap_or(from);
        Some(ReadSpan { is_client: start == "cs", ..part(span, first.get("endpoint")?, from, until) })
    };
    [["cs", "cr"], ["sr", "ss"]].into_iter().filter_map(half).collect()
}

fn part(span: &Value, endpoint: &Value, from: u64, until: u64) -> ReadSpan {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let error = span["tags"]
        .get("error")
        .or_else(|| list(span, "binaryAnnotations").find(|tag| tag["key"] == "error")?.get("value"));
    let service = endpoint["serviceName"].as_str().filter(|name| !name.is_empty());
    ReadSpan {
        trace: text(&span["traceId"]),
        id: text(&span["id"]),
        parent: text(&span["parentId"]),
        service: service.unwrap_or(UNKNOWN_SERVICE).to_owned(),
        name: text(&span["name"]),
        from,
        until,
        is_client: span["kind"] == "CLIENT",
        is_detached: span["kind"] == "CONSUMER",
        has_failed: error.is_some(),
        status: error.map_or_default(text),
    }
}
