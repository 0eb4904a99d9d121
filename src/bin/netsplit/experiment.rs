//! `netsplit experiment`.

use crate::progress;
use crate::table::table;
use netsplit_catalogue::labs;
use netsplit_kit::experiment::{
    Experiment, Kind, Measure, Plan, Possibility, PublishedFigure, Tally, wilson,
};
use netsplit_text::{decimal_mark, marked, t, tr};
use serde_json::{Map, Value, json};
use std::fmt::Write;
use std::sync::atomic::{AtomicU64, Ordering};

const EXAMPLES: &str = "\
Examples:
  # Show an experiment's parameters
  netsplit experiment split-vote --help

  # Measure how often Raft has a split vote when latency is 10% or 20% of the election timeout range
  netsplit experiment split-vote --latency 10,20

  # Measure election times with only four of five servers up, and print the results as JSON
  netsplit experiment election-time --servers 5 --up 4 --trials 500 --json";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The experiment's name and its options; leave out the name to list the experiments.
    ///
    /// Set a parameter with `--KEY VALUE` or `--KEY=VALUE`, and write numbers without a unit. Each experiment
    /// varies one parameter, which accepts up to 12 values, separated by commas. Run `netsplit experiment
    /// NAME --help` to see the parameters with their units and defaults.
    ///
    /// Every experiment also accepts `--trials N` (the number of runs per value), `--seed SEED` (default: 1),
    /// `--jobs N` (the number of threads; default: one per CPU core) and `--json`. In every language, write
    /// decimals with a point.
    #[arg(value_name = "NAME [--KEY VALUE]…", trailing_var_arg = true, allow_hyphen_values = true)]
    words: Vec<String>,
}

struct Options {
    plan: Plan,
    jobs: usize,
    json: bool,
}

/// The number of trials that a thread claims at a time.
const BATCH_SIZE: u64 = 64;

/// Runs an experiment, or lists the experiments, and returns the text to print.
pub fn experiment(args: &Args) -> Result<String, String> {
    let (name, settings) = match args.words.split_first() {
        Some((name, settings)) if !name.starts_with("--") => (name.as_str(), settings),
        _ => ("list", &args.words[..]),
    };
    if name == "list" {
        return list(settings);
    }
    let experiment = find(name)?;
    if settings.iter().any(|word| word == "--help") {
        return Ok(details(experiment));
    }
    let options = read(experiment, settings)?;
    let tallies = run(&options.plan, options.jobs);
    let print = if options.json { to_json } else { to_text };
    Ok(print(&options.plan, &tallies))
}

fn all() -> impl Iterator<Item = &'static Experiment> {
    labs::all().into_iter().flat_map(|lab| lab.about.experiments)
}

fn find(name: &str) -> Result<&'static Experiment, String> {
    all().find(|experiment| experiment.about.id == name).ok_or_else(|| {
        let known = all().map(|experiment| experiment.about.id).collect::<Vec<_>>().join(", ");
        format!("there is no experiment called `{name}`. Available experiments: {known}")
    })
}

/// Parses options of the form `--key value` or `--key=value`.
fn read(experiment: &'static Experiment, settings: &[String]) -> Result<Options, String> {
    let mut plan = Plan::new(experiment);
    let mut jobs = std::thread::available_parallelism().map_or(1, usize::from);
    let mut json = false;
    let mut words = settings.iter();
    while let Some(word) = words.next() {
        let option = word.strip_prefix("--").ok_or_else(|| {
            format!("unexpected argument `{word}`. Write parameters as `--key value`, such as `--trials 500`")
        })?;
        if option == "json" {
            json = true;
            continue;
        }
        let (key, value) = match option.split_once('=') {
            Some((key, value)) => (key, Some(value)),
            None => (option, words.next().map(String::as_str)),
        };
        let value = value.ok_or_else(|| format!("--{key} needs a value"))?;
        if key == "jobs" {
            let wanted = value.parse().ok().filter(|jobs| (1..=256).contains(jobs));
            jobs = wanted.ok_or_else(|| format!("--jobs is `{value}`, but should be 1 to 256"))?;
        } else {
            plan.set(&key.replace('-', "_"), value).map_err(|why| format!("--{key}: {why}"))?;
        }
    }
    plan.check().map_err(|why| why.to_string())?;
    Ok(Options { plan, jobs, json })
}

/// Runs all trials on `jobs` threads. The result doesn't depend on which thread runs which trial.
fn run(plan: &Plan, jobs: usize) -> Vec<Vec<Tally>> {
    progress::begin_counted("measuring", "trials", Some(plan.total()));
    let next = AtomicU64::new(0);
    let mut merged = plan.tallies();
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..jobs).map(|_| scope.spawn(|| run_batches(plan, &next))).collect();
        for thread in threads {
            let part = thread.join().expect("a trial does not panic");
            merged.iter_mut().flatten().zip(part.iter().flatten()).for_each(|(all, part)| all.merge(part));
        }
    });
    merged.iter_mut().flatten().for_each(Tally::sort);
    merged
}

/// One thread's share of the trials. `next` is the first trial that no thread has claimed yet.
fn run_batches(plan: &Plan, next: &AtomicU64) -> Vec<Vec<Tally>> {
    let mut tallies = plan.tallies();
    loop {
        let first = next.fetch_add(BATCH_SIZE, Ordering::Relaxed);
        if first >= plan.total() {
            return tallies;
        }
        for number in first..plan.total().min(first + BATCH_SIZE) {
            if progress::is_interrupted() {
                return tallies;
            }
            plan.add(number, &mut tallies);
            progress::advance(1);
        }
    }
}

/// The percentiles in the JSON output.
const QUANTILES: [u64; 6] = [5, 25, 75, 95, 99, 100];
/// The number of steps in a distribution in the JSON output.
const STEPS: usize = 40;

/// Formats a parameter's values for display. Where decimals have a comma, semicolons separate the values.
fn setting(plan: &Plan, param: &netsplit_sim::Param) -> String {
    let values: Vec<String> = plan.show(param).split(", ").map(|value| marked(value.to_owned())).collect();
    values.join(if decimal_mark() == ',' { "; " } else { ", " }) + param.unit.suffix()
}

fn percent(share: f64) -> String {
    marked(format!("{:.2}%", 100.0 * share))
}

fn to_text(plan: &Plan, tallies: &[Vec<Tally>]) -> String {
    let about = plan.experiment.about;
    let fixed = plan.params().filter(|param| param.key != about.axis);
    let settings: Vec<_> =
        fixed.map(|param| vec![format!("  {}", param.key), setting(plan, param)]).collect();
    let mut out = format!("{} ({})\n{}", tr(about.title), about.id, table(&settings, 0..0));

    for (index, measure) in plan.measures().iter().enumerate() {
        let unit = measure.kind.unit();
        let unit =
            if unit.is_empty() { String::new() } else { format!(", {}", t!("in {unit}", unit = tr(unit))) };
        let mut rows = vec![head(measure.kind)];
        for (point, tallies) in plan.points().iter().zip(tallies) {
            let published = plan.published(*point, index);
            let mut cells = vec![plan.label(*point), tallies[index].count.to_string()];
            cells.extend(row(measure.kind, &tallies[index], published));
            cells.push(
                published.map_or_else(|| "–".to_owned(), |figure| describe_figure(figure, measure.kind)),
            );
            rows.push(cells);
        }
        let results = table(&rows, 1..rows[0].len() - 1);
        let _ = write!(out, "\n{} ({}){unit}\n{results}", tr(measure.label), measure.key);
    }

    let _ = writeln!(out, "\n{}: {}", t!("published"), about.source);
    if progress::is_interrupted() {
        let _ = writeln!(
            out,
            "\n{}",
            t!("The experiment was interrupted, so these figures come from fewer trials than planned.")
        );
    }
    out
}

/// The column headings of a measure's table.
fn head(kind: Kind) -> Vec<String> {
    let heads: &[&str] = match kind {
        Kind::Times | Kind::Numbers(_) => {
            &["", "n", t!("mean"), t!("median"), "95%", "99%", t!("never"), t!("published")]
        }
        Kind::Shares => &["", "n", t!("share"), t!("95% interval"), t!("published")],
        Kind::Ways(_) => &["", "n", t!("found"), t!("agrees"), t!("published")],
    };
    heads.iter().map(|head| (*head).to_owned()).collect()
}

/// The table cells for the measurements at one point. For a yes-or-no result, an extra cell says whether it
/// agrees with the published result.
fn row(kind: Kind, tally: &Tally, published: Option<PublishedFigure>) -> Vec<String> {
    if let Kind::Ways(ways) = kind {
        let found = tally.possibility(ways);
        let agrees = found.and_then(|found| found.agrees(published));
        let agrees = agrees.map_or("–", |agrees| if agrees { t!("yes") } else { t!("no") });
        return vec![found.map(Possibility::word).map_or_default(tr).to_owned(), agrees.to_owned()];
    }
    if kind == Kind::Shares {
        let interval = wilson(tally.happened, tally.count);
        let interval = interval.map(|ci| format!("{} – {}", percent(ci.low), percent(ci.high)));
        return vec![tally.share().map_or_default(percent), interval.unwrap_or_default()];
    }
    let places = if kind == Kind::Times { 1 } else { 4 };
    let value = |value: Option<f64>| {
        value.map_or_else(|| "–".to_owned(), |value| marked(format!("{value:.places$}")))
    };
    // The mean leaves out trials that timed out, so it is only a lower bound.
    let bound = if kind == Kind::Times && tally.never() > 0 && tally.happened > 0 { ">" } else { "" };
    let mean = format!("{bound}{}", value(tally.mean()));
    let quantiles = [50, 95, 99].map(|at| value(tally.quantile(at)));
    std::iter::once(mean).chain(quantiles).chain([tally.never().to_string()]).collect()
}

fn describe_figure(figure: PublishedFigure, kind: Kind) -> String {
    match figure {
        PublishedFigure::Mean(mean) => {
            t!("mean {mean} {unit}", mean = marked(mean.to_string()), unit = tr(kind.unit()))
                .trim_end()
                .to_owned()
        }
        PublishedFigure::Median(ms) => t!("median {ms} ms", ms = marked(ms.to_string())),
        PublishedFigure::MedianOver(ms) => t!("median over {ms} ms", ms = marked(ms.to_string())),
        PublishedFigure::Share(share) => percent(share),
        PublishedFigure::Can(possibility) => tr(possibility.word()).to_owned(),
    }
}

fn to_json(plan: &Plan, tallies: &[Vec<Tally>]) -> String {
    let about = plan.experiment.about;
    let params = plan.params().filter(|param| !["trials", "seed"].contains(&param.key));
    let parameters: Map<String, Value> =
        params.map(|param| (param.key.to_owned(), json!(plan.show(param)))).collect();
    let series = plan.points().iter().zip(tallies).map(|(point, tallies)| point_json(plan, *point, tallies));
    let out = json!({
        "name": about.id, "title": about.title, "source": about.source, "parameters": parameters,
        "axis": about.axis, "unit": plan.axis().unit.suffix().trim(), "seed": plan.seed, "trials": plan.trials,
        "series": series.collect::<Vec<_>>(),
    });
    progress::json_report(out)
}

/// One point as JSON. A single measure's fields go directly into the object; several measures go under
/// `measures`, by key.
fn point_json(plan: &Plan, point: i64, tallies: &[Tally]) -> Value {
    let x = plan.axis().format_plain(point);
    let mut out = Map::new();
    out.insert("label".to_owned(), json!(plan.label(point)));
    out.insert("x".to_owned(), x.parse::<f64>().map_or_else(|_| json!(x), |number| json!(number)));
    out.insert("n".to_owned(), json!(tallies[0].count));
    let measured = |index: usize, measure: &Measure| {
        measured_json(measure.kind, &tallies[index], plan.published(point, index))
    };
    match plan.measures() {
        [only] => out.append(&mut measured(0, only)),
        several => {
            let by_key = several
                .iter()
                .enumerate()
                .map(|(index, measure)| (measure.key.to_owned(), measured(index, measure).into()));
            out.insert("measures".to_owned(), Value::Object(by_key.collect()));
        }
    }
    Value::Object(out)
}

fn measured_json(kind: Kind, tally: &Tally, published: Option<PublishedFigure>) -> Map<String, Value> {
    let out = match kind {
        Kind::Shares => {
            let interval = wilson(tally.happened, tally.count);
            let share = match published {
                Some(PublishedFigure::Share(share)) => Some(share),
                _ => None,
            };
            json!({
                "happened": tally.happened, "p": tally.share(), "ci_low": interval.map(|ci| ci.low),
                "ci_high": interval.map(|ci| ci.high), "published": { "p": share },
            })
        }
        Kind::Ways(ways) => {
            let expected = match published {
                Some(PublishedFigure::Can(possibility)) => Some(possibility.word()),
                _ => None,
            };
            let found = tally.possibility(ways);
            json!({
                "happened": tally.happened, "found": found.map(Possibility::word),
                "agrees": found.and_then(|found| found.agrees(published)),
                "published": { "found": expected },
            })
        }
        Kind::Times => {
            let published = match published {
                Some(PublishedFigure::Mean(ms)) => json!({ "mean_ms": ms }),
                Some(PublishedFigure::Median(ms)) => json!({ "median_ms": ms }),
                Some(PublishedFigure::MedianOver(ms)) => json!({ "median_over_ms": ms }),
                _ => Value::Null,
            };
            json!({
                "mean_ms": tally.mean(), "mean_error_ms": tally.error(), "median_ms": tally.quantile(50),
                "quantiles_ms": quantiles(tally), "failures": tally.never(),
                "distribution": tally.steps(STEPS), "published": published,
            })
        }
        Kind::Numbers(unit) => {
            let published = match published {
                Some(PublishedFigure::Mean(mean)) => json!({ "mean": mean }),
                _ => Value::Null,
            };
            json!({
                "unit": unit, "mean": tally.mean(), "mean_error": tally.error(), "median": tally.quantile(50),
                "quantiles": quantiles(tally), "failures": tally.never(), "published": published,
            })
        }
    };
    let Value::Object(out) = out else { unreachable!("an object was written") };
    out
}

fn quantiles(tally: &Tally) -> Map<String, Value> {
    QUANTILES.iter().map(|at| (format!("p{at}"), json!(tally.quantile(*at)))).collect()
}

/// Lists the experiments and their parameters.
fn list(settings: &[String]) -> Result<String, String> {
    match settings {
        [] => Ok(all().map(details).collect()),
        [json] if json == "--json" => Ok(format!("{:#}\n", all().map(details_json).collect::<Value>())),
        [other, ..] => Err(format!(
            "unexpected argument `{other}`. Put the experiment's name first; without a name, only --json is allowed"
        )),
    }
}

fn details(experiment: &'static Experiment) -> String {
    let about = experiment.about;
    let plan = Plan::new(experiment);
    let option = |param: &'static netsplit_sim::Param| {
        let default = setting(&plan, param);
        let about = format!("({}) {}", param.describe_range(), tr(param.about));
        vec![format!("  --{}", param.key.replace('_', "-")), default, about]
    };
    let options = table(&plan.params().map(option).collect::<Vec<_>>(), 0..0);
    format!("{}: {}\n{}\n{}\n{options}\n", about.id, tr(about.title), tr(about.about), about.source)
}

fn details_json(experiment: &'static Experiment) -> Value {
    let about = experiment.about;
    let plan = Plan::new(experiment);
    let param = |param: &'static netsplit_sim::Param| {
        json!({
            "key": param.key, "label": param.label, "about": param.about, "unit": param.unit.suffix().trim(),
            "default": plan.show(param), "min": param.format_plain(param.min), "max": param.format_plain(param.max),
        })
    };
    let measure = |measure: &Measure| json!({ "key": measure.key, "label": measure.label, "unit": measure.kind.unit() });
    json!({
        "id": about.id, "title": about.title, "about": about.about, "source": about.source, "axis": about.axis,
        "params": plan.params().map(param).collect::<Vec<_>>(),
        "measures": about.measures.iter().map(measure).collect::<Vec<_>>(),
    })
}
