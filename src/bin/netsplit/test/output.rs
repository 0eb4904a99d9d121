//! What `netsplit test` prints.

use super::Args;
use netsplit_maelstrom::cluster::ProgramError;
use netsplit_maelstrom::{Options, Report, SECOND, Statistics, Step, Verdict, story};
use netsplit_own_runs::Violation;
use netsplit_text::{plural, thousands};
use serde::Serialize;

/// The last run. Only `failure` describes the shrunk run.
#[derive(Serialize)]
pub struct Summary {
    pub verdict: Verdict,
    runs: u64,
    seed: u64,
    repeatable: bool,
    digest: Option<String>,
    options: Options,
    faults: u64,
    statistics: Statistics,
    checks: Vec<Check>,
    notes: Vec<String>,
    error: Option<ProgramError>,
    failure: Option<Failure>,
    pub saved: Option<String>,
    pub recording: Option<String>,
}

#[derive(Serialize)]
struct Check {
    name: String,
    status: &'static str,
    detail: String,
}

#[derive(Serialize)]
struct Failure {
    #[serde(flatten)]
    violation: Violation,
    requests: u64,
    faults: u64,
    story: Vec<Step>,
}

impl Summary {
    pub fn new(report: &Report, runs: u64, repeatable: bool) -> Self {
        let checks = report.judgement.checks.iter().cloned();
        Summary {
            verdict: report.verdict(),
            runs,
            seed: report.plan.seed,
            repeatable,
            digest: repeatable.then(|| format!("{:016x}", report.digest)),
            options: report.plan.options.clone(),
            faults: report.plan.faults.len() as u64,
            statistics: report.statistics.clone(),
            checks: checks
                .map(|it| Check { name: it.name, status: it.status.as_str(), detail: it.detail })
                .collect(),
            notes: report.notes.clone(),
            error: report.error.clone(),
            failure: None,
            saved: None,
            recording: None,
        }
    }

    pub fn explain(&mut self, failure: &Report) {
        self.failure = failure.judgement.violations.first().map(|violation| Failure {
            violation: violation.clone(),
            requests: failure.plan.requests.len() as u64,
            faults: failure.plan.faults.len() as u64,
            story: story(failure),
        });
    }

    pub fn json(&self) -> String {
        crate::progress::json_report(serde_json::json!(self))
    }

    pub fn text(&self, args: &Args) -> String {
        let checks =
            self.checks.iter().map(|Check { name, status, detail }| format!("{status:<9} {name}. {detail}"));
        let notes = self.notes.iter().map(|note| format!("{:<9} {note}", "note"));
        let paragraphs = [
            self.figures(),
            checks.chain(notes).collect(),
            self.error.as_ref().map(describe_error).unwrap_or_default(),
            self.failure.as_ref().map(describe_failure).unwrap_or_default(),
            self.conclusion(args),
        ];
        let paragraphs =
            paragraphs.iter().filter(|lines| !lines.is_empty()).map(|lines| lines.join("\n") + "\n");
        paragraphs.collect::<Vec<_>>().join("\n")
    }

    fn figures(&self) -> Vec<String> {
        let Summary { options, statistics, seed, .. } = self;
        let (nodes, faults) = (count(options.node_count.into(), "node"), count(self.faults, "fault"));
        let digest =
            self.digest.as_ref().map_or("not repeatable".to_owned(), |digest| format!("digest {digest}"));
        let [succeeded, failed, unknown] =
            [statistics.succeeded, statistics.failed, statistics.unknown].map(thousands);
        let (requests, messages) =
            (count(statistics.operations, "request"), count(statistics.server_messages, "message"));
        let mut lines = vec![
            format!("{} on {nodes} with {faults}, seed {seed} ({digest})", options.workload),
            format!("{requests}: {succeeded} succeeded, {failed} failed, {unknown} with an unknown outcome"),
            format!("{messages} between servers, {:.1} per operation", statistics.messages_per_operation),
        ];
        lines.extend(statistics.stable_latency.map(|latency| {
            format!("Stable latency: median {} ms, maximum {} ms", latency.median_ms, latency.maximum_ms)
        }));
        lines
    }

    fn conclusion(&self, args: &Args) -> Vec<String> {
        let mut lines = vec![match self.verdict {
            Verdict::Pass => format!("The program passed {}.", count(self.runs, "run")),
            Verdict::Violation => "The program failed the test.".to_owned(),
            Verdict::Inconclusive => "The run shows too little for a verdict.".to_owned(),
            Verdict::Error => "The program couldn't be run to the end, so there is no verdict.".to_owned(),
        }];
        if let Some(file) = &self.saved {
            let command = format!(
                "  netsplit test --replay {file} --bin {} -- {}",
                args.bin.display(),
                args.arguments.join(" ")
            );
            lines.push("To try the same requests and faults on your next build, run:".to_owned());
            lines.push(command.trim_end_matches(" -- ").to_owned());
        }
        if let Some(file) = &self.recording {
            lines.push(format!("Open {file} under Your code in the browser, or with `netsplit open`."));
        }
        lines
    }
}

fn describe_error(error: &ProgramError) -> Vec<String> {
    let mut lines = vec![format!("{}: {}", error.node, error.message)];
    lines.extend(error.last_input.iter().map(|input| format!("Its last input was: {input}")));
    if !error.log.is_empty() {
        lines.push("It logged:".to_owned());
        lines.extend(error.log.iter().map(|line| format!("  {line}")));
    }
    lines
}

fn describe_failure(failure: &Failure) -> Vec<String> {
    let (requests, faults) = (count(failure.requests, "request"), count(failure.faults, "fault"));
    let mut lines = vec![format!("This happens in a run with {requests} and {faults}:")];
    lines.extend(
        failure
            .story
            .iter()
            .map(|step| format!("{:>9.4} s  {}", step.at_us as f64 / SECOND as f64, step.text)),
    );
    lines.push(format!("{}\n{}", failure.violation.message, failure.violation.hint).trim_end().to_owned());
    lines
}

fn count(number: u64, noun: &str) -> String {
    format!("{} {}", thousands(number), if number == 1 { noun.to_owned() } else { plural(noun) })
}
