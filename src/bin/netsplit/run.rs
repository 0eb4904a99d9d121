//! `netsplit run`.

use crate::common::{Which, check_reached, short_id};
use netsplit::check::events;
use netsplit::draw::out;
use netsplit::labs::Lab;
use netsplit::scenario::{EVENTS_MAX, Scenario, find_lab, route, transcript};
use netsplit::sim::{FormattedMs, Micros, Sim, StoryRecord, Trace, When};
use serde_json::json;
use std::fmt::Write;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub struct Args {
    #[command(flatten)]
    which: Which,
    /// How long to run, in simulated time: `60s`, `1500ms`
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Machine-readable
    #[arg(long)]
    json: bool,
    /// Writes the trace (JSON) to a file
    #[arg(long, value_name = "FILE")]
    trace: Option<PathBuf>,
    /// Writes the trace to a file that ShiViz reads
    #[arg(long, value_name = "FILE")]
    shiviz: Option<PathBuf>,
    /// Writes what clients asked and were told to a file that `judge` reads
    #[arg(long, value_name = "FILE")]
    history: Option<PathBuf>,
    /// Prints the run as a transcript that a person can read
    #[arg(long)]
    transcript: bool,
}

/// A finished run.
struct Ran {
    scenario: Scenario,
    world: Box<dyn Sim>,
    outline: Trace,
    /// Whether it came out as it was recorded.
    faithful: bool,
}

/// Runs a lab; returns what to print.
pub fn run(args: &Args) -> Result<String, String> {
    let scenario = args.which.until("--until", args.until.as_deref())?;
    if args.trace.is_some() || args.shiviz.is_some() || args.transcript {
        return recorded(&scenario, args);
    }
    finish(scenario, args)
}

/// Runs, and says what came of it.
fn finish(scenario: Scenario, args: &Args) -> Result<String, String> {
    let ran = ran(scenario)?;
    if let Some(why) = ran.world.stuck_explanation() {
        return Err(why);
    }
    write_history(&*ran.world, args)?;
    Ok(if args.json { to_json(&ran) } else { to_text(&ran) })
}

fn write_history(world: &dyn Sim, args: &Args) -> Result<(), String> {
    let Some(path) = &args.history else { return Ok(()) };
    save(path, &events::write(world.client_operations(), world.node_names()))
}

fn save(path: &Path, text: &str) -> Result<(), String> {
    std::fs::write(path, text).map_err(|why| format!("cannot write {}: {why}", path.display()))
}

/// Runs with a whole trace, and writes it out.
fn recorded(scenario: &Scenario, args: &Args) -> Result<String, String> {
    let shown = When { events: scenario.shown.events.min(EVENTS_MAX), ..scenario.shown };
    let player =
        out::play_scenario(&Scenario { shown, ..scenario.clone() }).map_err(|why| why.to_string())?;
    check_reached(player.world(), scenario.shown, "--until")?;
    if let Some(why) = player.world().stuck_explanation() {
        return Err(why);
    }
    if let Some(path) = &args.trace {
        save(path, &out::json(&player))?;
    }
    if let Some(path) = &args.shiviz {
        save(path, &out::shiviz(&player).map_err(|why| why.to_string())?)?;
    }
    if args.transcript {
        write_history(player.world(), args)?;
        return Ok(transcript::print(
            player.lab(),
            player.trace(),
            player.node_names(),
            &player.world().verdicts(),
        ));
    }
    finish(scenario.clone(), args)
}

/// Runs to the scenario's instant, keeping only what is printed.
fn ran(mut scenario: Scenario) -> Result<Ran, String> {
    let lab = find_lab(&scenario.lab).map_err(|why| why.to_string())?;
    let mut world = lab.build(&scenario.settings, scenario.seed).map_err(|why| why.to_string())?;
    let mut outline = Trace::milestones_only();
    scenario.play(&mut *world, Some(&mut outline));
    let digest = world.digest();
    let faithful = scenario.digest.is_none_or(|recorded| recorded == digest as u32);
    (scenario.shown, scenario.digest) = (world.when(), Some(digest as u32));
    Ok(Ran { scenario, world, outline, faithful })
}

fn to_text(ran: &Ran) -> String {
    let (when, names) = (ran.world.when(), ran.world.node_names());
    let mut out = String::new();
    let _ = writeln!(out, "lab       {} (seed {})", short_id(&ran.scenario), ran.scenario.seed);
    let _ = writeln!(out, "time      {}", FormattedMs(when.at));
    let _ = writeln!(out, "events    {}", when.events);
    let _ = writeln!(
        out,
        "messages  {} ({} bytes)",
        ran.world.message_count(),
        ran.outline.total_message_bytes()
    );
    let _ = writeln!(out, "digest    {:016x}", ran.world.digest());
    if !ran.faithful {
        out += "          recorded by another version: this run differs from the recorded one\n";
    }
    out += "\nmilestones\n";
    for line in ran.outline.story.iter() {
        let _ =
            writeln!(out, "  {:>12}  {}", FormattedMs(line.when.at).to_string(), line.line.plain_text(names));
    }
    out += "\nproperties\n";
    let verdicts = ran.world.verdicts();
    if verdicts.is_empty() {
        out += "  none with these settings\n";
    }
    let width =
        verdicts.iter().map(|verdict| verdict.property.label.text().chars().count()).max().unwrap_or(0);
    for verdict in verdicts {
        let _ = writeln!(out, "  {:<width$}  {}", verdict.property.label.text(), verdict.standing.as_str());
        if let Some(violation) = &verdict.violation {
            let _ = writeln!(out, "    at {}: {}", violation.when, violation.line.plain_text(names));
        }
    }
    for warning in ran.world.setting_warnings() {
        let _ = writeln!(out, "\nnote: {warning}");
    }
    out
}

fn to_json(ran: &Ran) -> String {
    let (when, names, world) = (ran.world.when(), ran.world.node_names(), &ran.world);
    let ms = |at: Micros| at as f64 / 1_000.0;
    let milestone = |line: &StoryRecord| {
        json!({
            "at_ms": ms(line.when.at), "after": line.when.events, "name": line.line.milestone,
            "text": line.line.plain_text(names),
        })
    };
    let verdicts = world.verdicts().into_iter().map(|verdict| {
        let violation = verdict.violation.map(|violation| {
            json!({
                "at_ms": ms(violation.when.at), "event": violation.when.events,
                "nodes": violation.nodes.iter().map(|n| &names[n.index()]).collect::<Vec<_>>(),
                "text": violation.line.plain_text(names),
            })
        });
        json!({ "property": verdict.property.label.id(), "verdict": verdict.standing.as_str(), "violation": violation })
    });
    let params = find_lab(&ran.scenario.lab).into_iter().flat_map(Lab::params);
    let settings = params.map(|param| {
        let value = world.setting(param.key).unwrap_or(param.default);
        (param.key.to_owned(), json!(param.format_plain(value)))
    });
    let out = json!({
        "lab": short_id(&ran.scenario), "seed": ran.scenario.seed,
        "config": settings.collect::<serde_json::Map<_, _>>(),
        "time_ms": ms(when.at), "events": when.events, "messages": world.message_count(), "bytes": ran.outline.total_message_bytes(),
        "digest": format!("{:016x}", world.digest()), "faithful": ran.faithful,
        "milestones": ran.outline.story.iter().map(milestone).collect::<Vec<_>>(),
        "verdicts": verdicts.collect::<Vec<_>>(),
        "warnings": world.setting_warnings(), "link": route::address(&ran.scenario),
    });
    format!("{out:#}\n")
}
