//! A run's trace with its verdicts. The page doesn't have the protocol, so it can't find them again.

use netsplit_engine::player::Player;
use netsplit_sim::Verdict;
use serde::Serialize;
use serde_json::{Value, json};

#[derive(Serialize)]
struct Recording {
    /// This comes first, because the page recognises a file by its beginning.
    #[serde(flatten)]
    trace: Value,
    epoch_name: Option<&'static str>,
    checks: Vec<Value>,
    findings: Vec<Value>,
}

pub fn json(player: &Player, verdicts: &[Verdict]) -> String {
    let mut trace: Value =
        serde_json::from_str(&netsplit_draw::text_export::json(player)).expect("a trace is JSON");
    // The page has no lab to name or to link to.
    trace["lab"] = "".into();
    trace["link"] = Value::Null;
    let check = |Verdict { property, standing, .. }: &Verdict| json!({ "name": property.label.text(), "status": standing, "detail": property.about });
    let finding = |verdict: &Verdict| {
        let violation = verdict.violation.as_ref()?;
        let name = verdict.property.label.text();
        let why = violation.line.plain_text(player.node_names());
        Some(
            json!({ "message": format!("The property “{name}” is violated: {why}"), "hint": "", "events": [violation.when.events] }),
        )
    };
    let recording = Recording {
        trace,
        epoch_name: player.trace().events.iter().find_map(|event| Some(event.glyph.epoch?.word)),
        checks: verdicts.iter().map(check).collect(),
        findings: verdicts.iter().filter_map(finding).collect(),
    };
    serde_json::to_string_pretty(&recording).expect("a recording is plain data") + "\n"
}
