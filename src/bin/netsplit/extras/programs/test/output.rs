//! What `netsplit test` prints.

use super::Args;
use netsplit_programs::cluster::ProgramError;
use netsplit_programs::{CheckResult, Failure, SECOND, Summary, Verdict, shell_word};
use serde::Serialize;

#[derive(Serialize)]
pub struct Output {
    #[serde(flatten)]
    pub summary: Summary,
    pub link: Option<String>,
    pub saved: Option<String>,
    pub recording: Option<String>,
}

/// The report of a test that couldn't be run. Its `error` has the same fields as a node's.
pub fn refusal_json(message: &str) -> String {
    let error = serde_json::json!({ "node": null, "message": message, "last_input": null, "log": [] });
    crate::progress::json_report(serde_json::json!({ "verdict": Verdict::Error, "error": error }))
}

impl Output {
    pub fn json(&self) -> String {
        crate::progress::json_report(serde_json::json!(self))
    }

    pub fn text(&self, args: &Args) -> String {
        let summary = &self.summary;
        let checks = summary
            .checks
            .iter()
            .map(|CheckResult { name, status, detail }| format!("{status:<9} {name}. {detail}"));
        let notes = summary.notes.iter().map(|note| format!("{:<9} {note}", "note"));
        let paragraphs = [
            summary.figures(),
            checks.chain(notes).collect(),
            summary.error.as_ref().map_or_default(describe_error),
            summary.failure.as_ref().map_or_default(describe_failure),
            self.conclusion(args),
            describe_beyond(summary, args),
        ];
        let paragraphs =
            paragraphs.iter().filter(|lines| !lines.is_empty()).map(|lines| lines.join("\n") + "\n");
        paragraphs.collect::<Vec<_>>().join("\n")
    }

    fn conclusion(&self, args: &Args) -> Vec<String> {
        let mut lines = vec![self.summary.conclusion()];
        if let Some(link) = &self.link {
            lines.push("To watch the failure, add this to Netsplit's address in your browser:".to_owned());
            lines.push(format!("  {link}"));
        }
        if let Some(file) = &self.saved {
            lines.push("To try the same requests and faults on your next build, run:".to_owned());
            lines.push(command(&format!("--replay {}", shell_word(file)), args));
        }
        if let Some(file) = &self.recording {
            lines.push(format!("Open {file} under Your code in the browser, or with `netsplit open`."));
        }
        lines
    }
}

/// Returns the command that tests the same program with other options.
fn command(options: &str, args: &Args) -> String {
    let program = shell_word(&args.bin.to_string_lossy());
    let arguments: Vec<String> = args.arguments.iter().map(|word| shell_word(word)).collect();
    let line = format!("  netsplit test {options} --bin {program} -- {}", arguments.join(" "));
    line.trim_end_matches(" -- ").to_owned()
}

fn describe_beyond(summary: &Summary, args: &Args) -> Vec<String> {
    let mut lines = Vec::from_iter(summary.beyond.describe(&summary.options));
    if let Some(finding) = &summary.beyond.finding
        && let Some(options) = finding.options.arguments()
    {
        lines.push("That doesn't change the verdict. To see how it happens, run:".to_owned());
        lines.push(command(&format!("{options} --seed {}", finding.seed), args));
    }
    lines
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
    let mut lines = vec![failure.introduction()];
    for step in &failure.story {
        lines.push(format!("{:>9.4} s  {}", step.at_us as f64 / SECOND as f64, step.text));
    }
    lines.push(format!("{}\n{}", failure.message, failure.hint).trim_end().to_owned());
    lines
}
