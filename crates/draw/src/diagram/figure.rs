//! Renders a static figure of the diagram up to the instant shown, without interactive controls.

use super::backdrop::{self, Area, patterns};
use super::causal::{Focus, Highlighter};
use super::piece::{chunk_view, newest};
use super::scale::{CHUNK, LABEL, Lanes, TOP, View, Window, chunk_span, clamp_scale, first_scale, gutter};
use super::scene::{ChunkContext, detail, events_between, room};
use crate::numbers::{milliseconds, px, within};
use netsplit_engine::player::Player;
use netsplit_sim::{LogicalClockDisplay, Micros, SortedSet};
use netsplit_text::tn;
use std::rc::Rc;
use yew::prelude::*;

/// The playhead's position as a fraction of the width, when no span is requested. The playhead is near the
/// right edge, because future events aren't drawn.
const PLAYHEAD: f64 = 0.94;
/// The margin at each end of a span, in px. It leaves room for labels.
const MARGIN: f64 = 24.0;
/// The minimum height of a lane, in px.
const LANE: f64 = 26.0;
/// The total margin above and below the lanes, in px.
const FRAME: f64 = TOP + super::scale::BOTTOM;

/// Returns a suitable diagram height for `nodes` lanes, in px.
pub fn height(nodes: usize) -> f64 {
    within(nodes as f64 * LANE + FRAME, 160.0, 360.0)
}

/// The maximum number of lines from the story to include in the text description.
const TOLD_MAX: usize = 12;

/// Describes the diagram in text: its nodes, time and event count, followed by the latest lines of the story.
pub fn about(player: &Player) -> String {
    let (when, trace) = (player.current_instant(), player.trace());
    let end = trace.story_index_after(when);
    let told = trace.story_lines(end.saturating_sub(TOLD_MAX)..end);
    let told = told.map(|(_, line)| {
        format!(" {}: {}.", milliseconds(line.when.at), line.line.plain_text(player.node_titles()))
    });
    let what = tn!(
        when.events,
        "Space-time diagram of {nodes} up to {time}, with {n} event.",
        "Space-time diagram of {nodes} up to {time}, with {n} events.",
        nodes = player.node_titles().join(", "),
        time = milliseconds(when.at),
    );
    what + &told.collect::<String>()
}

/// Draws the diagram and also returns its actual height, which exceeds `height` if the lanes need more room.
/// Pattern ids start with `id`.
pub fn drawing(
    player: &Player,
    (width, height): (f64, f64),
    span: Option<(Micros, Micros)>,
    id: &str,
) -> (Html, f64) {
    let nodes = player.node_names().len();
    let lanes = Rc::new(Lanes::new(nodes, &SortedSet::default(), height));
    let gutter = gutter(player.node_titles(), &player.node_labels());
    let window = window(player, (width - gutter).max(50.0), span);
    let flight_max = player.world().network_config().delay_max as f64 * 1.2;
    let (first, last) = window.chunks(flight_max);
    let area = Area { scale: window.scale, lanes: lanes.clone(), first, last, id: id.to_owned().into() };
    let now = window.x(player.playhead_time_us());
    let shift = format!("translate({} 0)", px(window.offset(first)));
    let total = lanes.height();
    let drawing = html! {
        <>
            <defs>
                { patterns(id) }
                <clipPath id={format!("{id}-clip")}><rect width={px(within(now, 0.0, window.width))} height={px(total)} /></clipPath>
                <clipPath id={format!("{id}-plot")}><rect y="-2" width={px(window.width)} height={px(total + 2.0)} /></clipPath>
            </defs>
            { names(player, &lanes, gutter, width) }
            <g transform={format!("translate({} 0)", px(gutter))}>
                <g clip-path={format!("url(#{id}-plot)")}>
                    <g transform={shift.clone()}>{ backdrop::ticks(&area) }</g>
                    <g clip-path={format!("url(#{id}-clip)")}>
                        <g transform={shift.clone()}>
                            { backdrop::tints(player, player.current_instant(), &area) }
                            { pieces(player, &area) }
                        </g>
                    </g>
                    <g transform={shift}>{ backdrop::marks(player, player.current_instant(), &area) }</g>
                    { newest(player, window, &lanes) }
                    if (0.0..=window.width).contains(&now) { { backdrop::playhead(now, &lanes) } }
                </g>
            </g>
        </>
    };
    (drawing, total)
}

/// Returns the window to draw: the requested span, or else the period leading up to the playhead.
fn window(player: &Player, width: f64, span: Option<(Micros, Micros)>) -> Window {
    let Some((from, until)) = span else {
        let scale = first_scale(player.world().network_config());
        let left = player.playhead_time_us() - PLAYHEAD * width / scale;
        return Window::new(View::Panned(left), player.playhead_time_us(), scale, width, false);
    };
    let scale = clamp_scale((width - 2.0 * MARGIN) / until.saturating_sub(from).max(1) as f64);
    Window { left: from as f64 - MARGIN / scale, scale, width }
}

fn pieces(player: &Player, area: &Area) -> Html {
    let (trace, edge) = (player.trace(), player.current_instant());
    let span = (chunk_span(area.first, area.scale).0, chunk_span(area.last, area.scale).1);
    let (first, end) = events_between(trace, edge, span.0, span.1);
    let plan = ChunkContext {
        trace,
        edge,
        scale: area.scale,
        lanes: &area.lanes,
        highlighter: &Highlighter::new(&Focus::All, trace, end),
        query: "",
        names: player.node_titles(),
        detail: detail(end - first, room(trace, first, end) * area.scale),
        face: player.world().clock_display().filter(|face| *face != LogicalClockDisplay::Hidden),
    };
    let draw = |chunk: i64| {
        let shift = format!("translate({} 0)", px((chunk - area.first) as f64 * CHUNK));
        html! { <g transform={shift}>{ chunk_view(&Rc::new(plan.scene(chunk))) }</g> }
    };
    html! { <>{ for (area.first..=area.last).map(draw) }</> }
}

fn names(player: &Player, lanes: &Lanes, gutter: f64, width: f64) -> Html {
    let every = lanes.named_every();
    let lane = |(row, (node, y)): (usize, (netsplit_sim::NodeId, f64))| {
        let (name, plain) = lanes.words(&player.node_titles()[node.index()], player.node_label(node));
        html! {
            <g>
                <path class="st-lane" d={format!("M{} {}H{}", px(gutter), px(y), px(width))} />
                if row % every == 0 {
                    <text class="st-name" x="14" y={px(y + 4.0)}>{ name }</text>
                    <text class="st-label" x="14" y={px(y + LABEL)}>{ for plain }</text>
                }
            </g>
        }
    };
    html! { <>{ for lanes.iter().enumerate().map(lane) }</> }
}
