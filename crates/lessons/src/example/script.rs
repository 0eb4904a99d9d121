//! Writes the `do` and `wait` lines that lead from one instant of a run to another.

use super::Start;
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::Scenario;
use netsplit_engine::scenario::site_delays::SiteDelay;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_sim::{Micros, TimedInput, When, format_decimal};

/// Whether the run `later` passes through the instant that `earlier` shows. Each has only the inputs up to its instant.
pub fn leads_to(earlier: &Scenario, later: &Scenario) -> bool {
    let Some((shared, rest)) = later.inputs.split_at_checked(earlier.inputs.len()) else { return false };
    let is_same = |(a, b): (&TimedInput, &TimedInput)| a.when.at == b.when.at && a.input == b.input;
    let next_at = rest.first().map_or(later.shown.at, |timed| timed.when.at);
    Start::is_same(earlier, later)
        && earlier.inputs.iter().zip(shared).all(is_same)
        && earlier.shown.at <= next_at
}

/// Returns the lines from `earlier` to `later`, given that the one [leads to](leads_to) the other.
pub fn between(lab: &Lab, earlier: &Scenario, later: &Scenario) -> Vec<String> {
    let Ok(world) = lab.build(&later.settings, later.seed) else { return Vec::new() };
    let format = InputFormat { lab, nodes: world.node_names() };
    let mut lines = Vec::new();
    let mut now = earlier.shown.at;
    for TimedInput { when, input } in &later.inputs[earlier.inputs.len()..] {
        lines.extend(wait(now, when.at));
        lines.push(format!("do {}", format.print(input).replace('{', "{{")));
        now = when.at;
    }
    lines.extend(wait(now, later.shown.at));
    lines
}

/// Returns the lines from the start of the example's first run, which already has the delays between its sites.
pub fn from_start(lab: &'static Lab, run: &Scenario) -> Vec<String> {
    let sites = Start::of(lab, run).sites();
    let mut run = run.clone();
    run.inputs.retain(|timed| SiteDelay::of(timed, &sites).is_none());
    all_lines(lab, &run)
}

fn all_lines(lab: &Lab, run: &Scenario) -> Vec<String> {
    between(lab, &Scenario { inputs: Vec::new(), shown: When::default(), ..run.clone() }, run)
}

/// Returns the lines that leave the `previous` run and play `run` from its start.
pub fn in_new_run(lab: &'static Lab, previous: Option<&Scenario>, run: &Scenario) -> Vec<String> {
    let previous = Start::of(lab, previous.unwrap_or(run));
    [Start::of(lab, run).begin_lines(&previous), all_lines(lab, run)].concat()
}

fn wait(from: Micros, until: Micros) -> Option<String> {
    (until > from).then(|| format!("wait {} ms", format_decimal((until - from) as i64, 3)))
}
