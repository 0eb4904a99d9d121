//! `netsplit render`.

use crate::common::{Which, parse_time};
use crate::open::LogOptions;
use netsplit::draw::export::{self, FigureOptions, SCALE};
use netsplit::player::Player;
use netsplit::scenario::Scenario;
use netsplit::scenario::route::{self, Route};
use netsplit::sim::{Micros, When};
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub struct Args {
    #[command(flatten)]
    which: Which,
    /// The instant to draw, in simulated time: `3.2s`, `1500ms`; else that of the link or file, else the end
    #[arg(long, value_name = "TIME")]
    at: Option<String>,
    /// The file to write; standard output without it or with `-`
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// What to draw; unless you say otherwise, the stage of a lab and the diagram of a log
    #[arg(long, value_enum)]
    show: Option<FigureContent>,
    /// When the space-time diagram begins; else it shows what leads up to the instant
    #[arg(long, value_name = "TIME", requires = "until")]
    from: Option<String>,
    /// When it ends
    #[arg(long, value_name = "TIME", requires = "from")]
    until: Option<String>,
    /// The colours
    #[arg(long, value_enum, default_value = "light")]
    theme: Theme,
    /// How large a pixel of its width and height is drawn, from 0.5 to 8
    #[arg(long, default_value_t = 1.0, value_parser = scale)]
    scale: f64,
    /// The width, pixels
    #[arg(long, default_value_t = 960, value_parser = clap::value_parser!(u16).range(SIDE))]
    width: u16,
    /// The height of the stage, or of a diagram alone, pixels
    #[arg(long, default_value_t = 640, value_parser = clap::value_parser!(u16).range(SIDE))]
    height: u16,
    /// Larger letters and strokes, for a slide
    #[arg(long)]
    big: bool,
    #[command(flatten)]
    log: LogOptions,
}

/// How wide and high a figure may be: below, nothing has room; above, letters of 12 pixels are lost.
const SIDE: std::ops::RangeInclusive<i64> = 240..=8_000;

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
enum FigureContent {
    /// The nodes and what is on its way between them
    Stage,
    /// The space-time diagram
    Diagram,
    /// The stage, and the diagram below it
    Both,
}

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
enum Theme {
    Light,
    Dark,
}

/// Draws an instant of a run; returns what to print.
pub fn render(args: &Args) -> Result<String, String> {
    let figure = if let Some(path) = args.which.log_file() {
        log_figure(args, path)?
    } else {
        lab_figure(args, &args.which.until("--at", args.at.as_deref())?)?
    };
    match args.output.as_deref().filter(|path| path.as_os_str() != "-") {
        None => Ok(figure),
        Some(path) => {
            std::fs::write(path, figure).map_err(|why| format!("cannot write {}: {why}", path.display()))?;
            Ok(String::new())
        }
    }
}

fn lab_figure(args: &Args, scenario: &Scenario) -> Result<String, String> {
    let (player, _) = Player::from_scenario(scenario).map_err(|why| why.to_string())?;
    crate::common::check_reached(player.world(), scenario.shown, "--at")?;
    // The instant of a mistake can still be drawn, but not a later one.
    if let Some(why) =
        player.world().stuck_explanation().filter(|_| player.world().when().at < scenario.shown.at)
    {
        return Err(why);
    }
    Ok(export::svg(&player, &options(args, FigureContent::Stage)?).map_err(|why| why.to_string())?.svg)
}

/// The figure of a log's run: the one that is asked for, or else the first with a finding. The stage shows that finding
/// unless a time is given.
fn log_figure(args: &Args, path: &Path) -> Result<String, String> {
    let (log, run) = args.log.read(path)?;
    let at = args.at.as_deref().map(|text| parse_time("--at", text)).transpose()?;
    // Our own trace is replayed, which gives the very picture that the lab drew.
    if let Some(Ok(Route::Lab(scenario))) = log.address.as_deref().map(route::parse) {
        let shown = at.map_or(scenario.shown, When::after_all_events_at);
        return lab_figure(args, &Scenario { shown, digest: None, ..*scenario });
    }
    let run = &log.runs[run.unwrap_or(log.first_run())];
    let last_by = |at| run.events.partition_point(|event| event.at <= at).saturating_sub(1) as u32;
    let event =
        at.map(last_by).or(run.findings.first().map(|finding| finding.at)).unwrap_or(last_by(Micros::MAX));
    let title = if run.title.is_empty() { log.format.name() } else { &run.title };
    let figure = export::own_run_svg(run, title, event, &options(args, FigureContent::Diagram)?);
    Ok(figure.map_err(|why| why.to_string())?.svg)
}

fn options(args: &Args, usual: FigureContent) -> Result<FigureOptions, String> {
    let what = match args.show.unwrap_or(usual) {
        FigureContent::Stage => export::FigureContent::Stage,
        FigureContent::Diagram => export::FigureContent::Diagram,
        FigureContent::Both => export::FigureContent::Both,
    };
    let (size, dark) = ((f64::from(args.width), f64::from(args.height)), args.theme == Theme::Dark);
    Ok(FigureOptions { what, size, scale: args.scale, dark, big: args.big, span: span(args)? })
}

/// The part of the run that the diagram shows, if one is asked for.
fn span(args: &Args) -> Result<Option<(Micros, Micros)>, String> {
    let (Some(from), Some(until)) = (&args.from, &args.until) else { return Ok(None) };
    Ok(Some((parse_time("--from", from)?, parse_time("--until", until)?)))
}

fn scale(text: &str) -> Result<f64, String> {
    let scale = text.parse().ok().filter(|scale| (SCALE.0..=SCALE.1).contains(scale));
    scale.ok_or_else(|| format!("should be a number from {} to {}", SCALE.0, SCALE.1))
}
