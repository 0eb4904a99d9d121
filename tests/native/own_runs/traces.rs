//! Tests for importing OpenTelemetry traces and Netsplit's own traces.

use super::{file, read, run};
use netsplit_core::scenario::route::{self, Route};
use netsplit_draw::own_runs::waterfall::waterfall;
use netsplit_own_runs::{Format, Outcome};
use netsplit_sim::Health;
use serde_json::json;

#[test]
fn the_sdks_files_show_spans_and_the_skew_that_was_planted() {
    for name in ["otlp.json", "otlp.jsonl"] {
        let run = run(&file(name));
        assert_eq!(
            (
                run.lanes.len(),
                run.spans.len(),
                run.spans.iter().filter(|span| span.outcome == Outcome::Error).count()
            ),
            (4, 20, 1)
        );
        let [finding] = &run.findings[..] else { panic!("{:?}", run.findings) };
        assert!(
            finding.message.contains("payments") && finding.message.contains("38 ms behind"),
            "{}",
            finding.message
        );
        let (waterfall, spans) = waterfall(&run, finding.at).unwrap();
        assert_eq!(spans.len(), run.spans.iter().filter(|span| span.trace == spans[0].trace).count());
        assert_eq!(waterfall.bars.iter().filter(|bar| bar.level == 0).count(), 1);
    }
}

#[test]
fn a_late_end_is_skew_only_if_the_caller_waited_for_it() {
    let findings = |kind: u32, status: u32| {
        let service = |name: &str, span| {
            json!({
                "resource": { "attributes": [{ "key": "service.name", "value": { "stringValue": name } }] },
                "scopeSpans": [{ "spans": [span] }],
            })
        };
        let caller = json!({ "spanId": "1", "kind": kind, "status": { "code": status }, "startTimeUnixNano": 0, "endTimeUnixNano": "9000000" });
        let callee = json!({ "spanId": "2", "parentSpanId": "1", "startTimeUnixNano": "50000000", "endTimeUnixNano": "55000000" });
        run(&json!({ "resourceSpans": [service("a", caller), service("b", callee)] }).to_string())
            .findings
            .len()
    };
    // The calling span is a client, a client that timed out, and a producer, in that order.
    assert_eq!([findings(3, 0), findings(3, 2), findings(4, 0)], [1, 0, 0]);
}

#[test]
fn truncated_json_is_read_as_far_as_it_goes() {
    for (name, format) in [
        ("otlp.json", Format::Otlp),
        ("netsplit.json", Format::Netsplit),
        ("porcupine.html", Format::Porcupine),
    ] {
        let text = file(name);
        let log = read(&text[..text.len() / 3]);
        assert!(log.format == format && log.is_truncated && log.runs[0].events.len() > 2, "{name}");
        assert!(!read(&text).is_truncated);
    }
    for wrapped in [format!("{{\"result\":{}}}", file("otlp.json")), format!("[{}]", file("otlp.json"))] {
        assert_eq!(run(&wrapped).spans.len(), 20);
    }
    let lines = file("otlp.jsonl");
    let log = read(&lines[..lines.len() - 100]);
    assert_eq!((log.runs[0].lanes.len(), log.unread_lines()), (3, 1));
}

#[test]
fn an_imported_netsplit_trace_keeps_its_nodes_messages_crash_and_link() {
    let text = file("netsplit.json");
    let (log, json) = (read(&text), serde_json::from_str::<serde_json::Value>(&text).unwrap());
    let run = &log.runs[0];
    assert_eq!(json["nodes"], json!(run.nodes()));
    assert_eq!(json["messages"].as_array().unwrap().len(), run.arrows.len());
    assert!(run.states.iter().flatten().any(|(_, state)| state.health == Health::Crashed));
    assert!(matches!(route::parse(&log.address.unwrap()), Ok(Route::Lab(_))));
    assert_eq!(read(&text.replace("\"#/m/", "\"javascript:")).address, None);
}
