//! Draws the stage for a run loaded from a file, showing the nodes as they were just after a given event.

use crate::numbers::translate;
use crate::stage::figure::node;
use crate::stage::flight::lane;
use crate::stage::links::{LinkLook, LinksProps, lines};
use crate::stage::look::{NodeLook, Words, captions, plan};
use crate::stage::shapes;
use netsplit_own_runs::{NodeState, Run, shortened};
use netsplit_sim::{Frame, MessageRole, NodeFrame, NodeId, NodeView, StagePosition};
use netsplit_text::t;
use std::rc::Rc;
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
    let spoken = |node: &NodeFrame| {
        let look = NodeLook::of(node, &run.lanes);
        [Some(look.spoken), look.caption].into_iter().flatten().collect::<Vec<_>>().join(", ")
    };
    frame(run, event).nodes.iter().map(spoken).collect::<Vec<_>>().join("; ")
}

/// Renders the contents of an `<svg class="drawing">` of the given size.
pub fn drawing(run: &Run, event: u32, size: (f64, f64)) -> Html {
    let frame = frame(run, event);
    let names: Vec<String> = run.nodes().iter().map(|name| shortened(name, 11).into_owned()).collect();
    let layout = Rc::new(plan(&frame, size, false, (14.0, 14.0), Words::All).arrange());
    let looks: Vec<NodeLook> = frame.nodes.iter().map(|node| NodeLook::of(node, &names)).collect();
    let captions = captions(&layout, &looks, &[], None);
    let count = names.len() as u16;
    let link = |(a, b): (u16, u16)| {
        let cut = [a, b].iter().any(|lane| run.state(*lane, event).is_disconnected);
        LinkLook { a: NodeId(a), b: NodeId(b), cut, dim: false, faint: count > 7, busy: 0 }
    };
    let links = (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b))).map(link).collect();
    let now = run.event(event).at;
    let later =
        run.arrows[run.arrows.partition_point(|arrow| arrow.last_event() < event)..].iter().take(LOOK_AHEAD);
    let messages = later.filter(|arrow| arrow.first_event() <= event).filter_map(|arrow| {
        let (from, to) = lane(&layout, NodeId(arrow.from), NodeId(arrow.to), 0)?;
        let [sent, arrives] = [arrow.first_event(), arrow.last_event()].map(|event| run.event(event).at);
        let share = if arrow.received == Some(event) { 1.0 } else { (now - sent) as f64 / (arrives - sent).max(1) as f64 };
        let at = from.towards(to, 0.1 + 0.8 * share);
        Some(html! { <g class="mote tone-follow" transform={translate(at.x, at.y)}>{ shapes::dot(MessageRole::Request, 5.0) }</g> })
    });
    html! {
        <>
            { shapes::hatch() }
            { lines(&LinksProps { links: Rc::new(links), layout: layout.clone(), aimed: None }) }
            <g>{ for messages }</g>
            <g>{ for looks.iter().zip(&captions).map(|(look, caption)| node(look, caption.as_ref(), &layout)) }</g>
        </>
    }
}
