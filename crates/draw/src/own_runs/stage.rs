//! Draws the stage for a run loaded from a file, showing the nodes as they were just after a given event.

use crate::numbers::number;
use crate::stage::drawing::cards;
use crate::stage::figure::card;
use crate::stage::layout::{LayoutRequest, Viewport};
use crate::stage::look::{PlainCells, spoken};
use crate::stage::plain;
use crate::stage::route::Route;
use crate::stage::shape::{Shapes, hatch};
use netsplit_own_runs::{NodeState, Run, shortened};
use netsplit_sim::{CardId, Frame, NodeFrame, NodeId, NodeView, StagePosition};
use netsplit_text::t;
use yew::prelude::*;

/// The maximum number of nodes that fit on the stage.
pub const NODES_MAX: usize = 16;
/// The number of upcoming arrivals to scan for messages in flight.
const LOOK_AHEAD: usize = 2_000;

/// Returns whether a run can be shown on a stage: its nodes must fit, and it must have no spans.
pub fn has_stage(run: &Run) -> bool {
    run.spans.is_empty() && (1..=NODES_MAX).contains(&run.nodes().len())
}

fn frame(run: &Run, event: u32) -> Frame {
    let node = |lane: u16| {
        let NodeState { glyph, health, is_disconnected, commit } = run.state(lane, event);
        let commit = commit.map(|index| t!("commit {index}", index));
        let caption = if is_disconnected { Some(t!("disconnected").to_owned()) } else { commit };
        let view = NodeView { caption, ..NodeView::default() };
        NodeFrame {
            id: NodeId(lane),
            kind: "",
            place: StagePosition::Ring,
            health,
            fault: None,
            glyph,
            countdown: None,
            skew: (0, 0),
            view,
        }
    };
    Frame { nodes: (0..run.nodes().len() as u16).map(node).collect(), ..Frame::default() }
}

/// Describes the nodes for screen readers.
pub fn about(run: &Run, event: u32) -> String {
    let words = |node: &NodeFrame| {
        let all = [Some(spoken(node, &run.lanes[node.id.index()])), node.view.caption.clone()];
        all.into_iter().flatten().collect::<Vec<_>>().join(", ")
    };
    frame(run, event).nodes.iter().map(words).collect::<Vec<_>>().join("; ")
}

/// Renders the contents of an `<svg class="drawing">` of the given size.
pub fn drawing(run: &Run, event: u32, size: (f64, f64)) -> Html {
    let frame = frame(run, event);
    let names: Vec<String> = run.nodes().iter().map(|name| shortened(name, 11).into_owned()).collect();
    let picture = plain::picture(&frame, &names, PlainCells::Hidden, &|_, _| true);
    let layout =
        LayoutRequest::new(&picture, Viewport { size, insets: (8.0, 8.0), big: false }, &[]).arrange();
    let mut lines = Shapes::default();
    for link in &picture.links {
        let is_cut = [link.ends.0, link.ends.1].iter().any(|card| run.state(card.0, event).is_disconnected);
        if let Some(route) = Route::between(&layout, link.ends.0, link.ends.1) {
            lines.path(route.path(), (if is_cut { "link is-cut" } else { "link" }, ""));
        }
    }
    let (now, mut messages) = (run.event(event).at, Shapes::default());
    let later =
        run.arrows[run.arrows.partition_point(|arrow| arrow.last_event() < event)..].iter().take(LOOK_AHEAD);
    for arrow in later.filter(|arrow| arrow.first_event() <= event) {
        let Some(route) = Route::between(&layout, CardId(arrow.from), CardId(arrow.to)) else { continue };
        let [sent, arrives] = [arrow.first_event(), arrow.last_event()].map(|event| run.event(event).at);
        let share = if arrow.received == Some(event) {
            1.0
        } else {
            (now - sent) as f64 / (arrives - sent).max(1) as f64
        };
        messages.circle(route.aside(2.5).at(0.1 + 0.8 * share), 5.0, ("mote solid", "tone-follow"));
    }
    let cards = cards((&picture, &layout), (&frame, &names), None, 0.0);
    html! {
        <g class="picture" transform={format!("scale({})", number(layout.scale, 3))}>
            { hatch() }
            { lines.view() }
            { for cards.iter().zip(&frame.nodes).filter_map(|(drawn, node)| Some(card(drawn.as_ref()?, node.health))) }
            { messages.view() }
        </g>
    }
}
