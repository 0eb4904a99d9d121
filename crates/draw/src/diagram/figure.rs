//! Renders a static figure of the diagram up to the instant shown, without interactive controls.

use super::backdrop::{self, Area};
use super::causal::{Focus, Highlighter};
use super::layers::{self, Layers};
use super::piece::{chunk_markup, newest};
use super::scale::{CHUNK, Lanes, TOP, View, Window, clamp_scale, first_scale, gutter};
use super::scene::{ChunkContext, detail, events_between, flight_max, room};
use crate::markup::{Element, Markup};
use crate::numbers::{milliseconds, px};
use netsplit_engine::player::Player;
use netsplit_engine::player::queries::TimeAxis;
use netsplit_sim::{LogicalClockDisplay, Micros, NodeId, SortedSet, When};
use netsplit_text::tn;
use std::rc::Rc;

/// The playhead's position as a fraction of the width, when no span is requested. The playhead is near the
/// right edge, because future events aren't drawn.
const PLAYHEAD: f64 = 0.94;
/// The margin at each end of a span, in px. It leaves room for labels.
const MARGIN: f64 = 24.0;
/// Steps by hand are squeezed to no less than this share of their usual width.
const SQUEEZE_MIN: f64 = 0.25;
/// The minimum height of a lane, in px.
const LANE: f64 = 26.0;
/// The total margin above and below the lanes, in px.
const FRAME: f64 = TOP + super::scale::BOTTOM;

/// Returns a suitable diagram height for `nodes` lanes, in px.
pub fn height(nodes: usize) -> f64 {
    (nodes as f64 * LANE + FRAME).clamp(160.0, 360.0)
}

const DESCRIBED_LINES_MAX: usize = 12;

/// Describes the diagram in text: its nodes, time and event count, followed by the latest lines of the story.
pub fn about(player: &Player) -> String {
    let when = player.current_instant();
    let trace = player.trace();
    let end = trace.story_index_after(when);
    let lines = trace.story_lines(end.saturating_sub(DESCRIBED_LINES_MAX)..end);
    let lines = lines.map(|(_, record)| {
        format!(" {}: {}.", milliseconds(record.when.at), record.line.plain_text(player.node_titles()))
    });
    let summary = tn!(
        when.events,
        "Space-time diagram of {nodes} up to {time}, with {n} event.",
        "Space-time diagram of {nodes} up to {time}, with {n} events.",
        nodes = player.node_titles().join(", "),
        time = milliseconds(when.at),
    );
    summary + &lines.collect::<String>()
}

/// Draws the diagram and also returns its actual height, which exceeds `height` if the lanes need more room.
/// Pattern ids start with `id`.
pub fn drawing(
    player: &Player,
    (width, height): (f64, f64),
    span: Option<(Micros, Micros)>,
    id: &str,
) -> (Markup, f64) {
    let nodes = player.node_names().len();
    let lanes = Rc::new(Lanes::new(nodes, &SortedSet::default(), height));
    let gutter = gutter(player.node_titles(), &player.names().labels());
    let axis = Rc::new(TimeAxis::of(&player.timeline));
    let window = window(player, &axis, (width - gutter).max(50.0), span);
    let (first, last) = window.chunks(flight_max(player.world().network_config(), &axis));
    let now = window.x(axis.playhead(&player.timeline));
    let area = Area { scale: window.scale, axis, lanes: lanes.clone(), first, last, id: id.into() };

    let lane = |(row, (node, y)): (usize, (NodeId, f64))| {
        let (name, label) = lanes.words(&player.node_titles()[node.index()], player.names().label(node));
        let lane = Element::new("g").child(layers::lane_line(y, gutter, width));
        if row % lanes.named_every() == 0 {
            lane.child(layers::lane_name(y, name)).child(layers::lane_label(y, label))
        } else {
            lane
        }
    };
    let layers = Layers {
        lanes: lanes.iter().enumerate().map(lane).collect(),
        shift: window.offset(first),
        ticks: backdrop::ticks(&area),
        clips_ticks: true,
        run: Markup::from_iter([
            backdrop::tints(player, player.current_instant(), &area),
            pieces(player, &area),
        ]),
        edge: Some(now),
        marks: backdrop::marks(player, player.current_instant(), &area),
        cursors: Markup::from_iter([
            newest(player, &area.axis, window, &lanes),
            backdrop::playhead(now, window, &lanes),
        ]),
        captions: Markup::default(),
    };
    (layers.markup(id, gutter, window, &lanes), lanes.height())
}

/// Returns the window to draw: the requested span, or else the period leading up to the playhead.
fn window(player: &Player, axis: &TimeAxis, width: f64, span: Option<(Micros, Micros)>) -> Window {
    let Some((from, until)) = span else {
        let usual = first_scale(player.world().network_config());
        let now = axis.playhead(&player.timeline);
        // A run by hand is shown from its first step, if at all possible.
        let steps = now - axis.time(player.current_instant().at) as f64;
        let scale = ((PLAYHEAD * width - MARGIN) / steps.max(1.0)).clamp(SQUEEZE_MIN * usual, usual);
        return Window::new(View::Panned(now - PLAYHEAD * width / scale), now, scale, width, false);
    };
    let from = axis.time(from);
    let until = axis.instant(When::after_all_events_at(until));
    let scale = clamp_scale((width - 2.0 * MARGIN) / until.saturating_sub(from).max(1) as f64);
    Window { left: from as f64 - MARGIN / scale, scale, width }
}

fn pieces(player: &Player, area: &Area) -> Markup {
    let trace = player.trace();
    let edge = player.current_instant();
    let (from, until) = area.span();
    let (first, end) = events_between(trace, &area.axis, edge, from, until);
    let context = ChunkContext {
        trace,
        axis: &area.axis,
        edge,
        scale: area.scale,
        lanes: &area.lanes,
        highlighter: &Highlighter::new(&Focus::All, trace, end),
        query: "",
        offstage: &[],
        names: player.node_titles(),
        detail: detail(end - first, room(trace, &area.axis, first, end) * area.scale),
        face: player.world().clock_display().filter(|face| *face != LogicalClockDisplay::Hidden),
    };
    let draw = |chunk: i64| {
        let shift = format!("translate({} 0)", px((chunk - area.first) as f64 * CHUNK));
        Element::new("g").attribute("transform", shift).child(chunk_markup(&context.scene(chunk)))
    };
    (area.first..=area.last).map(draw).collect()
}
