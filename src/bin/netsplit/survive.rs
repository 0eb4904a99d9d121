//! `netsplit survive`.

use crate::common::{Source, short_id};
use crate::progress;
use crate::table::table;
use netsplit_catalogue::labs::find_lab;
use netsplit_catalogue::route;
use netsplit_engine::scenario::Scenario;
use netsplit_sim::{MS, ServiceState};
use netsplit_survival::{Finding, Row, Survey, Table};
use netsplit_text::t;
use serde_json::json;

const EXAMPLES: &str = "\
Examples:
  # See whether a fourth Raft server gains anything
  netsplit survive raft --set servers=3
  netsplit survive raft --set servers=4

  # Find the failures after which Kafka loses a record, with a link to each run
  netsplit survive isr --set acks=1 --json

  # Try a cluster whose nodes are in sites, as in `given n1 site=Frankfurt`
  netsplit survive my-example.md";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    #[command(flatten)]
    source: Source,
    /// The first of the random seeds [default: the seed in the scenario or link, or else 1]
    #[arg(long, value_name = "SEED")]
    seed: Option<u64>,
    /// Print every failure as JSON, with a link to its worst run.
    #[arg(long)]
    json: bool,
}

/// Tries the failures and returns the text to print.
pub fn survive(args: &Args) -> Result<String, String> {
    // The table ignores the run's own actions, so they needn't fit the seed.
    let mut scenario = args.source.scenario(None)?;
    scenario.seed = args.seed.unwrap_or(scenario.seed);
    let lab = find_lab(&scenario.lab).map_err(|why| why.to_string())?;
    progress::begin_counted("trying failures", "failures", None);
    let mut survey = Survey::new(lab, &scenario).map_err(|why| why.to_string())?;
    while !progress::is_interrupted() && survey.advance().is_some() {
        progress::advance(1);
    }
    Ok(if args.json { to_json(&survey, &scenario) } else { to_text(&Table::of(&survey)) })
}

fn to_text(found: &Table) -> String {
    let cells = |row: &Row| {
        vec![format!("  {}", row.label), row.verdict.clone(), row.reason.clone().unwrap_or_default()]
    };
    let mut paragraphs = vec![format!("{}\n", found.summary)];
    for section in &found.sections {
        let rows: Vec<_> = section.rows.iter().map(cells).collect();
        paragraphs.push(format!("{}\n{}", section.heading, table(&rows, 0..0)));
    }
    if !found.footnote.is_empty() {
        paragraphs.push(format!("{}\n", found.footnote));
    }
    if progress::is_interrupted() {
        paragraphs
            .push(format!("{}\n", t!("This table is incomplete, because the command was interrupted.")));
    }
    paragraphs.join("\n")
}

fn to_json(survey: &Survey, scenario: &Scenario) -> String {
    let sampled = survey.groups().iter().filter(|group| group.is_sample);
    let sampled =
        sampled.map(|it| json!({ "kind": it.kind.as_str(), "size": it.size, "tried": it.failures.len() }));
    progress::json_report(json!({
        "lab": short_id(scenario),
        "summary": Table::of(survey).summary,
        "runs": survey.run_count(),
        "sampled": sampled.collect::<Vec<_>>(),
        "failures": survey.findings().iter().map(|finding| finding_to_json(finding, survey)).collect::<Vec<_>>(),
    }))
}

fn finding_to_json(Finding { failure, outcome, .. }: &Finding, survey: &Survey) -> serde_json::Value {
    let sides = failure.sides.iter().zip(&outcome.sides).map(|(servers, state)| {
        json!({ "nodes": survey.cluster().names(servers), "state": state.map(ServiceState::as_str) })
    });
    json!({
        "kind": failure.kind.as_str(),
        "actions": failure.actions,
        "state": outcome.state,
        "only_degraded": outcome.is_only_degraded(),
        "status": outcome.status(),
        "sides": sides.collect::<Vec<_>>(),
        "interruption_ms": outcome.interruption.map(|time| time.div_ceil(MS)),
        "data_lost": outcome.is_data_lost(),
        "violations": outcome.violations.iter().map(|property| property.label.id()).collect::<Vec<_>>(),
        "link": route::address(&outcome.scenario),
    })
}
