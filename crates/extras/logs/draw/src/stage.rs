//! Draws the stage for a run loaded from a file, showing the nodes as they were just after a given event.

use netsplit_draw::markup::{Element, Markup};
use netsplit_draw::numbers::number;
use netsplit_draw::stage::arrange::{LayoutRequest, Viewport};
use netsplit_draw::stage::card::with_footprints;
use netsplit_draw::stage::content::look::spoken;
use netsplit_draw::stage::drawing::{Circumstances, cards};
use netsplit_draw::stage::primitives::geometry::Insets;
use netsplit_draw::stage::primitives::shape::Shapes;
use netsplit_draw::stage::route::Route;
use netsplit_draw::stage::static_figure::card;
use netsplit_logs::{NodeState, Run};
use netsplit_sim::{
    Bubble, Card, CardForm, CardId, Frame, NodeFrame, NodeId, NodeView, Note, Part, Picture, StagePosition,
};
use netsplit_text::t;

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
        let NodeState { glyph, health, .. } = run.state(lane, event);
        NodeFrame {
            id: NodeId(lane),
            kind: "",
            place: StagePosition::Ring,
            health,
            fault: None,
            glyph,
            is_disk_stalled: false,
            is_blocked: false,
            skew: (0, 0),
            view: NodeView::default(),
        }
    };
    Frame { nodes: (0..run.nodes().len() as u16).map(node).collect(), ..Frame::default() }
}

/// Returns the few words that go with a node's card, if any.
fn remark(run: &Run, node: NodeId, event: u32) -> Option<String> {
    let NodeState { is_disconnected, commit, .. } = run.state(node.0, event);
    if is_disconnected {
        Some(t!("disconnected").to_owned())
    } else {
        commit.map(|index| t!("commit {index}", index))
    }
}

fn card_with_remark(card: Card, remark: Option<String>) -> Card {
    if card.form == CardForm::Person {
        return Card { bubble: remark.map(Bubble::new), ..card };
    }
    let tags = remark.map(Note::new).into_iter().collect();
    Card { footer: Some(Part::Tags { tags, lines: 1 }), width: Card::WIDE, ..card }
}

/// Describes the nodes for screen readers.
pub fn about(run: &Run, event: u32) -> String {
    let words = |node: &NodeFrame| {
        let all = [Some(spoken(node, &run.lanes[node.id.index()])), remark(run, node.id, event)];
        all.into_iter().flatten().collect::<Vec<_>>().join(", ")
    };
    frame(run, event).nodes.iter().map(words).collect::<Vec<_>>().join("; ")
}

/// Renders the contents of an `<svg class="drawing">` of the given size.
pub fn drawing(run: &Run, event: u32, size: (f64, f64)) -> Markup {
    let frame = frame(run, event);
    let names: Vec<String> = run.lane_labels(11).into_iter().take(run.nodes().len()).collect();
    let node_card = |(node, name): (&NodeFrame, &String)| {
        card_with_remark(Card::from_glyph(name.clone(), node.glyph), remark(run, node.id, event))
    };
    let picture = Picture::ring(frame.nodes.iter().zip(&names).map(node_card).collect());
    let layout =
        LayoutRequest::new(&picture, Viewport { size, insets: Insets::both(8.0), big: false }, &[]).arrange();
    let cards = cards(&picture, &layout, &frame, &names, &Circumstances::default());
    let layout = with_footprints(&layout, &cards);
    let now = run.event(event).at;
    let mut lines = Shapes::default();
    for link in &picture.links {
        let ends = [link.ends.0.0, link.ends.1.0];
        let is_cut = ends.iter().any(|lane| run.state(*lane, event).is_disconnected)
            || run.partitions.iter().any(|partition| partition.separates(ends, now));
        if let Some(route) = Route::clear(&layout, link.ends.0, link.ends.1) {
            lines.path(route.path(), (if is_cut { "link is-cut" } else { "link" }, ""));
        }
    }
    let mut messages = Shapes::default();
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
    let cards =
        cards.iter().zip(&frame.nodes).filter_map(|(drawn, node)| Some(card(drawn.as_ref()?, node.health)));
    Element::new("g")
        .attribute("transform", format!("scale({})", number(layout.scale, 3)))
        .class("picture")
        .child(lines.element())
        .children(cards)
        .child(messages.element())
        .into()
}
