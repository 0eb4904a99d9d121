//! What the scrubber shows of a run: its states as colours, and marks for actions, milestones and violations.

use netsplit_draw::class::class;
use netsplit_draw::numbers::number;
use netsplit_engine::player::queries::{self, TimeAxis, TimelineMark};
use netsplit_engine::player::{Player, Stretch};
use netsplit_sim::{MS, Micros, ServiceState, When};
use netsplit_text::{shown, t};
use yew::prelude::*;

const OVERHANG_EM: f64 = 1.4;
/// With more steps by hand than this, their marks would run into each other.
const MARKED_STEPS_MAX: u64 = 120;
/// Only the style sheet knows how wide the track is. It shows a label with one of these classes if the track has
/// at least that width, in em.
const TRACK_WIDTHS: [(f64, &str); 5] =
    [(8.0, "from-8"), (14.0, "from-14"), (22.0, "from-22"), (32.0, "from-32"), (44.0, "from-44")];

/// Estimates the width of a label and the gap beside it, in em.
fn label_width(text: &str) -> f64 {
    0.55 * text.chars().count() as f64 + 0.5
}

fn percent(share: f64) -> String {
    number(100.0 * share, 2) + "%"
}

/// Renders a label that needs a track of `track_width` em, unless no track is that wide.
fn label_view(text: &str, middle: f64, track_width: f64, dy: &'static str) -> Option<Html> {
    let (_, room) = TRACK_WIDTHS.into_iter().find(|(width, _)| *width >= track_width)?;
    Some(html! { <text class={class!(room)} x={percent(middle)} y="50%" {dy}>{ text.to_owned() }</text> })
}

/// Formats a duration roughly, as in `40 ms` or `1.3 s`.
fn rough_duration(time: Micros) -> String {
    if time < 100 * MS {
        format!("{} ms", time.div_ceil(MS))
    } else {
        format!("{} s", shown(time as f64 / 1e6, 1))
    }
}

/// Returns what a stretch can be called, longest first. The length of the last one isn't known yet.
fn stretch_labels(stretch: &Stretch, is_last: bool) -> Vec<String> {
    match stretch.state {
        ServiceState::Working => vec![t!(service: "working").to_owned()],
        ServiceState::Recovering if stretch.from == 0 => vec![t!(service: "starting").to_owned()],
        ServiceState::Recovering => vec![t!(service: "recovering").to_owned()],
        ServiceState::Partial => vec![t!(service: "partly working").to_owned()],
        ServiceState::Blocked if is_last => vec![t!(service: "blocked").to_owned()],
        ServiceState::Blocked => {
            let time = rough_duration(stretch.until - stretch.from);
            vec![t!("blocked for {time}", time), t!(service: "blocked").to_owned()]
        }
        ServiceState::Finished => vec![t!(service: "finished").to_owned()],
        ServiceState::Violated | ServiceState::Unknown => Vec::new(),
    }
}

/// Renders the stretches of each run on a track that spans `scale` µs. Two runs share the track, without labels.
pub fn stretches_view((runs, axis, scale): &(Vec<Vec<Stretch>>, TimeAxis, Micros)) -> Html {
    let share = |position: Micros| position as f64 / *scale as f64;
    let height = 1.0 / runs.len() as f64;
    let view = |row: usize, stretch: &Stretch| {
        let start = axis.instant(When::after_all_events_at(stretch.from));
        let from = share(start);
        let width = share(axis.time(stretch.until).saturating_sub(start));
        let texts = if runs.len() == 1 {
            stretch_labels(stretch, runs[row].last() == Some(stretch))
        } else {
            Vec::new()
        };
        let labels = texts
            .iter()
            .filter_map(|text| label_view(text, from + width / 2.0, label_width(text) / width, "1.4em"));
        html! {
            <g data-service={stretch.state.as_str()}>
                <rect x={percent(from)} width={percent(width)} y={percent(row as f64 * height)} height={percent(height)} />
                { for labels }
            </g>
        }
    };
    let all = runs.iter().enumerate().flat_map(|(row, run)| run.iter().map(move |stretch| (row, stretch)));
    html! { <svg class="stretches" aria-hidden="true">{ for all.map(|(row, stretch)| view(row, stretch)) }</svg> }
}

/// Renders a run's marks on a track that spans `scale` µs. Where labels would collide, the newer one wins.
pub fn marks_view(player: &Player, axis: &TimeAxis, scale: Micros, has_labels: bool) -> Html {
    let step = |position: Micros| {
        let x = percent((position + axis.column / 2) as f64 / scale as f64);
        html! { <line class="by-hand-step" x1={x.clone()} x2={x} y1="0" y2="3" /> }
    };
    let mut shapes: Vec<_> =
        axis.steps().take_while(|_| axis.columns() <= MARKED_STEPS_MAX).map(step).collect();
    let mut labelled = Vec::<(f64, f64)>::new();
    for (when, mark) in queries::timeline_marks(&player.timeline) {
        let share = axis.instant(when) as f64 / scale as f64;
        let (class, bottom) = match mark {
            TimelineMark::Milestone => ("milestone", "-2"),
            TimelineMark::Fault => ("fault", "6"),
            TimelineMark::Action(_) => ("own-action", "9"),
            TimelineMark::Violation => ("violation", "9"),
        };
        shapes.push(
            html! { <line class={class} x1={percent(share)} x2={percent(share)} y1="-3" y2={bottom} /> },
        );
        if has_labels && let TimelineMark::Action(Some(text)) = &mark {
            let middle = share.clamp(0.1, 0.9);
            let width = label_width(text);
            let needs =
                labelled.iter().map(|(other, its_width)| width.midpoint(*its_width) / (other - middle).abs());
            // The gap beside the track lets a label stick out a little.
            let to_fit = (width / 2.0 - OVERHANG_EM) / middle.min(1.0 - middle);
            if let Some(label) = label_view(text, middle, needs.fold(to_fit, f64::max), "-0.85em") {
                shapes.push(label);
                labelled.push((middle, width));
            }
        }
    }
    html! { <svg class="marks" aria-hidden="true">{ for shapes }</svg> }
}
