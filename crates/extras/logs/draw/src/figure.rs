//! Renders a figure of a run loaded from a file.

use crate::diagram::{Diagram, Geometry, Stretch, Visibility};
use crate::stage;
use netsplit_draw::export::{
    FigureContent, FigureError, FigureOptions, Part, STAGE, SvgFile, TOKENS, assembled,
};
use netsplit_logs::Run;
use netsplit_text::tn;

/// The style sheets of the diagram.
const OWN_DIAGRAM: [&str; 2] = [TOKENS, include_str!("../../../../../static/extras/own_runs.css")];

/// Renders a figure of `run` with the given `title`. The stage shows the moment just after `event`. The
/// diagram marks the findings, and shows the whole run unless a span is requested.
///
/// # Errors
/// Fails if the span is empty, or if a stage is requested and the run has none.
pub fn own_run_svg(run: &Run, title: &str, event: u32, how: &FigureOptions) -> Result<SvgFile, FigureError> {
    let mut parts = Vec::new();
    let mut sentences = Vec::new();
    if how.what != FigureContent::Diagram {
        if !stage::has_stage(run) {
            return Err(FigureError::NoStage);
        }
        let drawing = stage::drawing(run, event, how.size);
        parts.push(Part {
            class: "stage-view drawing",
            sheets: &STAGE,
            ground: "--paper",
            drawing,
            height: how.size.1,
        });
        sentences.push(stage::about(run, event) + ".");
    }
    if how.what != FigureContent::Stage {
        if how.span.is_some_and(|(from, until)| from >= until) {
            return Err(FigureError::Span);
        }
        let stretch =
            how.span.map_or_else(|| Stretch::whole(run), |(from, until)| Stretch::between(from, until));
        let geometry = &Geometry::new(run, stretch, &[], how.size);
        let ringed: Vec<u32> =
            run.findings.iter().flat_map(|finding| finding.events.iter().copied()).collect();
        let visibility = &vec![Visibility::Shown; run.events.len()];
        let drawing =
            Diagram { run, geometry, visibility, selected: None, cone: None, ringed: &ringed }.drawing();
        let height = geometry.lanes.height();
        parts.push(Part { class: "st st-svg", sheets: &OWN_DIAGRAM, ground: "--panel", drawing, height });
        sentences.push(tn!(
            run.events.len() as u64,
            "Space-time diagram of {nodes}, with {n} event.",
            "Space-time diagram of {nodes}, with {n} events.",
            nodes = run.lanes.join(", ")
        ));
        sentences.extend(run.faults.iter().map(|fault| fault.describe(run.axis) + "."));
        sentences.extend(run.findings.iter().map(|finding| finding.message.clone()));
    }
    Ok(assembled(&parts, how, title, &sentences.join(" ")))
}
