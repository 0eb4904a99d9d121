//! `netsplit render` with a log.

use super::LogOptions;
use crate::common::parse_time;
use crate::render::{Args, lab_figure};
use netsplit_catalogue::route::{self, Route};
use netsplit_draw::export::{FigureContent, SvgFile};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::scenario::Scenario;
use netsplit_sim::{Micros, When};
use std::path::Path;

/// Draws the run that `--run` names, or otherwise the log's first run with a finding. Without `--at`, the
/// stage shows that finding.
pub fn log_figure(args: &Args, path: &Path, how: &LogOptions) -> Result<SvgFile, String> {
    let (log, run) = how.read(&[path.to_owned()])?;
    let at = args.at.as_deref().map(|text| parse_time("--at", text)).transpose()?;
    // A Netsplit trace is replayed, so that the figure is exactly the one that the lab drew.
    if let Some(Ok(Route::Lab(scenario))) = log.address.as_deref().map(route::parse) {
        let shown = at.map_or(scenario.shown, When::after_all_events_at);
        return lab_figure(args, Scenario { shown, run_check: None, ..*scenario }, Highlights::default());
    }
    let run = &log.runs[run.unwrap_or(log.first_run())];
    let last_event_by = |at| run.events.partition_point(|event| event.at <= at).saturating_sub(1) as u32;
    let event = match at {
        Some(at) => last_event_by(at),
        None => run.findings.first().map_or(last_event_by(Micros::MAX), |finding| finding.at),
    };
    let title = if run.title.is_empty() { log.format.name() } else { &run.title };
    let figure = netsplit_logs_draw::own_run_svg(run, title, event, &args.options(FigureContent::Diagram)?);
    figure.map_err(|why| why.to_string())
}
