//! `netsplit explore`: a multi-threaded search for a violation.

use crate::changes::Changes;
use crate::common::Source;
use crate::progress;
use netsplit_catalogue::labs::find_lab;
use netsplit_catalogue::{file, link, resolve, route};
use netsplit_engine::controls::search::{SCHEDULES_TO_PASS, SearchRequest};
use netsplit_engine::lab::EventCost;
use netsplit_engine::scenario::Scenario;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_engine::scenario::verdict::describe_causes;
use netsplit_engine::search::{Failure, Search, SearchQuestion, Shard, Shrinker};
use netsplit_sim::{FormattedMs, InitialCondition, Input, When};
use netsplit_text::{counted, noun, t, tn};
use serde_json::json;
use std::fmt::Write;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

#[expect(clippy::disallowed_types, reason = "how long a search may take; never what it finds")]
type Watch = std::time::Instant;

const EXAMPLES: &str = "\
Examples:
  # Try to break Raft with 1,000 random schedules of faults and client requests
  netsplit explore raft --runs 1000

  # Let servers vote more than once per term, and save the run that goes wrong
  netsplit explore raft --bug vote_once --output failure.json

  # Replay that run event by event
  netsplit run failure.json --transcript

  # Who can become leader, given the logs in this example?
  netsplit explore my-example.md --outcomes";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
#[expect(clippy::struct_excessive_bools, reason = "each is a switch of the command line")]
pub struct Args {
    #[command(flatten)]
    source: Source,
    /// Maximum number of schedules to try [default: 100000; 10000 for a JavaScript protocol; 1000 for an exercise]
    #[arg(long, value_name = "N")]
    runs: Option<u64>,
    /// Random seed for the search; the same seed gives the same schedules.
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    seed: u64,
    /// Introduce a bug by switching off a protocol rule, such as Raft's `vote_once` (can be repeated).
    ///
    /// Run `netsplit list LAB` to see the rules. If the bug shows up only with certain settings, the search
    /// applies and reports those settings.
    #[arg(long, value_name = "RULE")]
    bug: Vec<String>,
    /// Number of threads [default: the number of CPU cores]
    #[arg(long, value_name = "N")]
    jobs: Option<u64>,
    /// Divide the search into N shards and run only shard I; for example, 2/8 is the second of eight.
    ///
    /// To spread a search across machines, give each machine a different shard and keep the other options the
    /// same. The limit set by --runs applies to all the shards combined.
    #[arg(long, value_name = "I/N", value_parser = parse_shard, default_value = "1/1")]
    shard: (u64, u64),
    /// Stop searching after this many seconds of real time [default: 60 for a JavaScript protocol without --runs or
    /// --exercise; otherwise no limit]
    ///
    /// If a violation is found, shrinking the failing schedule has a separate time limit of the same length.
    #[arg(long, value_name = "SECONDS")]
    seconds: Option<f64>,
    /// Start the search from the moment saved in the link or scenario file.
    ///
    /// By default, every schedule starts at time 0. The search then uses the settings in the link or scenario
    /// but ignores the recorded actions.
    #[arg(long)]
    from_shown: bool,
    /// Inject every kind of fault, even kinds that the protocol isn't designed to tolerate.
    #[arg(long)]
    any_fault: bool,
    /// Report a failing schedule exactly as it was found, without trying to simplify it.
    #[arg(long)]
    no_shrink: bool,
    /// If a violation is found, save the failing run to this scenario file.
    #[arg(long, short, value_name = "FILE")]
    output: Option<std::path::PathBuf>,
    /// Instead of searching for a violation, answer the lab's standard questions, such as which server can
    /// become leader.
    ///
    /// The questions are about the end of an example, or about the moment saved in a link or scenario file.
    /// Each answer comes with a link to a run with that outcome. By default, each question gets 2000 runs.
    #[arg(long, conflicts_with_all = ["output", "any_fault", "no_shrink", "shard", "seconds"])]
    outcomes: bool,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

/// The statistics and the result of a search.
struct Tried {
    runs: u64,
    /// The number of runs in which simulated time stopped advancing.
    stuck: u64,
    events: u64,
    seconds: f64,
    /// Whether the time limit or an interruption ended the search.
    is_cut_short: bool,
    found: Option<Failure>,
}

fn parse_shard(text: &str) -> Result<(u64, u64), String> {
    let parts = text.split_once('/').and_then(|(i, n)| Some((i.parse::<u64>().ok()?, n.parse().ok()?)));
    match parts {
        Some((i, n)) if (1..=n).contains(&i) => Ok((i - 1, n)),
        _ => Err("should be I/N with I from 1 to N, such as `2/8`".to_owned()),
    }
}

/// Runs the search and returns the text to print and the exit code, which is 1 if a property is violated.
pub fn explore(args: &Args) -> Result<(String, ExitCode), String> {
    if args.outcomes {
        let answers = crate::outcomes::outcomes(&run_of(args)?, args.runs, args.json)?;
        return Ok((answers, ExitCode::SUCCESS));
    }
    let question = SearchQuestion {
        run: link::encode(&run_of(args)?),
        from_shown: args.from_shown,
        any_fault: args.any_fault,
        seed: args.seed,
    };
    crate::output::check(args.output.as_deref().as_slice())?;
    let search = resolve::search(&question).map_err(|why| why.to_string())?;
    let (runs, seconds) = limits(&search, args);
    let mut tried = tried(&question, runs, seconds, args);
    if let Some(found) = tried.found.as_mut().filter(|_| !args.no_shrink) {
        let mut shrinker = Shrinker::new(&search, found);
        let start = Watch::now();
        let has_time = || args.seconds.is_none_or(|limit| start.elapsed().as_secs_f64() < limit);
        progress::begin_counted("shrinking the failing schedule", "attempts", None);
        while !progress::is_interrupted() && shrinker.step() && has_time() {
            progress::advance(1);
        }
        *found = shrinker.best().clone();
    }
    if let (Some(path), Some(found)) = (&args.output, &tried.found) {
        crate::output::write_whole(path, scenario_file(found)?.as_bytes())?;
    }
    let code = if tried.found.is_some() { ExitCode::from(1) } else { ExitCode::SUCCESS };
    let output = if args.json { to_json(&search, &tried, args)? } else { to_text(&search, &tried)? };
    Ok((output, code))
}

/// Returns the maximum number of schedules and of seconds. A slow lab gets the page's limits, but an exercise has
/// no time limit, because its mark must not depend on the machine.
fn limits(search: &Search, args: &Args) -> (u64, Option<f64>) {
    let lab = search.lab();
    let page = SearchRequest::for_lab(lab);
    let (runs, seconds) = match (args.runs, lab.capabilities.event_cost) {
        (Some(runs), _) => (runs, None),
        (None, _) if lab.backend().exercise().is_some() => (SCHEDULES_TO_PASS, None),
        (None, EventCost::SlowEveryTime) => (page.runs, Some(page.seconds as f64)),
        (None, _) => (page.runs, None),
    };
    (runs, args.seconds.or(seconds))
}

/// The scenario to search, with the rules named by `--bug` switched off.
fn run_of(args: &Args) -> Result<Scenario, String> {
    if args.source.has_module() {
        return Err("to search a WebAssembly module, use `netsplit test`, as in \
                    `netsplit test --challenge 3c --bin node.wasm --runs 20`"
            .to_owned());
    }
    let mut scenario = args.source.scenario(None)?;
    let lab = find_lab(&scenario.lab).map_err(|why| why.to_string())?;
    for rule in &args.bug {
        if !lab.params().any(|param| param.rule && param.key == rule) {
            let rules: Vec<_> = lab.params().filter(|param| param.rule).map(|param| param.key).collect();
            return Err(format!(
                "--bug {rule}: this lab has no such rule. Available rules: {}",
                rules.join(", ")
            ));
        }
        scenario = Changes::new(lab, None, &[format!("{rule}=off")])?.apply_to_run(lab, &scenario)?;
        let concerns = |input: &Input| matches!(input, Input::Set { key, .. } if key == rule);
        scenario.inputs.retain(|stamped| !concerns(&stamped.input));
    }
    resolve::check(&scenario).map_err(|why| why.to_string())?;
    Ok(scenario)
}

/// Tries this shard's schedules on several threads and keeps the failing schedule with the lowest number.
fn tried(question: &SearchQuestion, runs_max: u64, seconds: Option<f64>, args: &Args) -> Tried {
    let cores = std::thread::available_parallelism().map_or(1, usize::from) as u64;
    let jobs = args.jobs.unwrap_or(cores).max(1);
    let (index, of) = args.shard;
    let runs = AtomicU64::new(0);
    let events = AtomicU64::new(0);
    let stuck = AtomicU64::new(0);
    let lowest = AtomicU64::new(u64::MAX);
    let late = AtomicBool::new(false);
    progress::begin_counted("searching", "schedules", Some(runs_max.div_ceil(of)));
    let start = Watch::now();
    let limit = seconds.map(Duration::from_secs_f64);
    let language = netsplit_text::spoken();
    let work = |job: u64| {
        netsplit_text::speak(language);
        let search = resolve::search(question).expect("the question was tried before");
        let mut mine: Option<Failure> = None;
        let shard =
            Shard { index: index.saturating_add(job.saturating_mul(of)), of: of.saturating_mul(jobs) };
        for run in shard.schedules(0..runs_max) {
            if run >= lowest.load(Ordering::Relaxed) || late.load(Ordering::Relaxed) {
                break;
            }
            let attempt = search.attempt(run);
            runs.fetch_add(1, Ordering::Relaxed);
            progress::advance(1);
            events.fetch_add(attempt.events, Ordering::Relaxed);
            stuck.fetch_add(u64::from(attempt.stuck), Ordering::Relaxed);
            if let Some(failure) = attempt.failure {
                lowest.fetch_min(failure.run, Ordering::Relaxed);
                mine = Some(failure);
            }
            if progress::is_interrupted() || limit.is_some_and(|limit| start.elapsed() >= limit) {
                late.store(true, Ordering::Relaxed);
            }
        }
        mine
    };
    let found = std::thread::scope(|scope| {
        let threads: Vec<_> = (0..jobs).map(|job| scope.spawn(move || work(job))).collect();
        let found = threads.into_iter().filter_map(|thread| thread.join().expect("a search does not panic"));
        found.min_by_key(|failure| failure.run)
    });
    let runs = runs.into_inner();
    let events = events.into_inner();
    let stuck = stuck.into_inner();
    Tried {
        runs,
        stuck,
        events,
        seconds: start.elapsed().as_secs_f64(),
        is_cut_short: late.into_inner(),
        found,
    }
}

fn scenario_of(found: &Failure) -> Result<Scenario, String> {
    link::decode(&found.link).map_err(|why| why.to_string())
}

fn scenario_file(found: &Failure) -> Result<String, String> {
    file::write(&scenario_of(found)?).map_err(|why| why.to_string())
}

/// Formats each of a scenario's inputs as a line of text, paired with its time.
fn lines(scenario: &Scenario) -> Result<Vec<(When, String)>, String> {
    let lab = find_lab(&scenario.lab).map_err(|why| why.to_string())?;
    let world = lab.build(&scenario.settings, scenario.seed).map_err(|why| why.to_string())?;
    let names = InputFormat { lab, nodes: world.node_names() };
    Ok(scenario.inputs.iter().map(|stamped| (stamped.when, names.print(&stamped.input))).collect())
}

fn to_text(search: &Search, tried: &Tried) -> Result<String, String> {
    let mut out = t!(
        "{runs} schedules, {events} events in {seconds} s ({rate} schedules/s); faults: {faults}",
        runs = tried.runs,
        events = tried.events,
        seconds = netsplit_text::shown(tried.seconds, 1),
        rate = netsplit_text::shown(tried.runs as f64 / tried.seconds.max(1e-9), 0),
        faults = search.faults().describe()
    ) + "\n";
    let lab = search.lab();
    let shown = |key: &str, value: i64| {
        lab.param(key).map_or_else(|_| value.to_string(), |param| param.format_with_unit(value))
    };
    for (key, value) in search.assumed() {
        let _ = writeln!(
            out,
            "  set   {key} = {}",
            t!("{value}, or the rule's absence could hardly show", value = shown(key, *value))
        );
    }
    if tried.stuck > 0 {
        let _ = writeln!(
            out,
            "  {}",
            t!("{count} of them got stuck: time no longer passed, so they say little", count = tried.stuck)
        );
    }
    if tried.is_cut_short && tried.found.is_none() {
        let why = if progress::is_interrupted() {
            t!("the search was interrupted before all schedules were tried")
        } else {
            t!("the time ran out before all schedules were tried")
        };
        let _ = writeln!(out, "  {why}");
    }
    let Some(found) = &tried.found else { return Ok(out + &nothing_found(tried)) };
    let scenario = scenario_of(found)?;
    let mut world = lab.build(&scenario.settings, scenario.seed).map_err(|why| why.to_string())?;
    scenario.play(&mut *world, None);
    let verdict = world.verdicts().into_iter().find(|it| it.property.label.id() == found.property);
    let label = verdict.as_ref().map(|it| it.property.label);
    let heading = t!(
        "The property “{property}” is violated at {time}, in schedule {number}:",
        property = label.map_or(found.property.as_str(), |label| label.text()),
        time = FormattedMs(found.at),
        number = found.run
    );
    let _ = writeln!(out, "\n{heading}\n  {}", found.text);
    if let Some(causes) = verdict.and_then(|it| describe_causes(lab, &it.causes, world.short_titles())) {
        let _ = writeln!(out, "  {causes}");
    }
    out.push('\n');
    for condition in scenario.settings.conditions() {
        let _ = match condition {
            InitialCondition::Given(line) => writeln!(out, "  {line}"),
            InitialCondition::Value((key, value)) => writeln!(out, "  set   {key} = {}", shown(key, *value)),
        };
    }
    let _ = writeln!(out, "  seed  {}\n", scenario.seed);
    for (when, line) in lines(&scenario)? {
        let _ = writeln!(out, "  {:>12}  {line}", FormattedMs(when.at).to_string());
    }
    let inputs = counted(found.inputs.into(), noun!("input"));
    let _ = writeln!(out, "\n{inputs}\n{}", route::address(&scenario));
    Ok(out)
}

/// Says how much a search tried without finding a violation, and how to try more.
fn nothing_found(tried: &Tried) -> String {
    tn!(
        tried.runs,
        "nothing is violated in {runs} schedule. That's a test, not a proof: to try more, raise --runs or change --seed.",
        "nothing is violated in {runs} schedules. That's a test, not a proof: to try more, raise --runs or change --seed.",
        runs = tried.runs
    ) + "\n"
}

fn to_json(search: &Search, tried: &Tried, args: &Args) -> Result<String, String> {
    let violation = match &tried.found {
        None => json!(null),
        Some(found) => {
            let scenario = scenario_of(found)?;
            let file: serde_json::Value =
                serde_json::from_str(&scenario_file(found)?).map_err(|why| why.to_string())?;
            json!({
                "property": found.property, "text": found.text, "run": found.run, "inputs": found.inputs,
                "at_ms": found.at as f64 / 1_000.0, "scenario": file, "link": route::address(&scenario),
            })
        }
    };
    let assumed = search.assumed().iter().map(|(key, value)| (key.clone(), json!(value)));
    let out = json!({
        "cut_short": tried.is_cut_short,
        "runs": tried.runs, "stuck": tried.stuck, "events": tried.events, "seconds": tried.seconds, "seed": args.seed,
        "faults": search.faults().describe(), "assumed": assumed.collect::<serde_json::Map<_, _>>(),
        "violation": violation,
    });
    Ok(progress::json_report(out))
}
