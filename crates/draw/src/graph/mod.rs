//! Renders a dependency graph as SVG, with nodes on a ring and arrows between them. Anomalies are highlighted
//! by both colour and shape (thick lines, solid arrowheads, a second outline). Colours are set by CSS
//! classes, so that each theme can define its own.

mod curve;
mod labels;
mod ring;
#[cfg(test)]
mod tests;

use super::class::class;
use super::numbers::{px, translate};
use super::stage::shape::tone_class;
use curve::Curve;
use labels::Label;
use netsplit_sim::{DependencyGraph, GraphEdge};
use netsplit_text::{t, tn, tr};
use ring::{Ring, RingNode};
use yew::prelude::*;

/// The graph's nominal width, in px. The SVG is scaled to fit its container.
const WIDTH: f64 = 380.0;

/// An arrow that represents all edges from one node to another.
struct Arrow<'a> {
    /// The edge that determines the arrow's look. A highlighted edge is preferred.
    edge: &'a GraphEdge,
    /// The labels of all the merged edges.
    labels: Vec<&'a str>,
    curve: Curve,
}

/// Renders the graph with its caption, and lists all its edges for screen readers.
pub fn graph(graph: &DependencyGraph) -> Html {
    let ring = Ring::of(graph, WIDTH);
    let arrows = arrows(graph, &ring);
    let labels = labels::place(&ring, &arrows, WIDTH);
    let hidden = (graph.nodes.len() - ring.seats.len()) as u64;
    let size = (px(WIDTH), px(ring.height));
    // Highlighted arrows are drawn on top.
    let by = |lit: bool| arrows.iter().filter(move |arrow| arrow.edge.lit == lit).map(line);
    html! {
        <>
            <svg class="graph" role="img" aria-label={spoken(graph)} width={size.0.clone()} height={size.1.clone()}
                viewBox={format!("0 0 {} {}", size.0, size.1)}>
                <g>{ for by(false) }</g>
                <g>{ for by(true) }</g>
                <g>{ for ring.seats.iter().map(|seat| node(graph, &arrows, seat)) }</g>
                <g>{ for labels.iter().map(label) }</g>
            </svg>
            if hidden > 0 { <p class="hint">{ tn!(hidden, "and {n} more", "and {n} more") }</p> }
            if let Some(told) = &graph.caption { <p class="graph-told">{ told }</p> }
            <ul class="unseen">{ for graph.edges.iter().map(|edge| html! { <li>{ in_words(graph, edge) }</li> }) }</ul>
        </>
    }
}

/// Summarises the graph in a sentence, for screen readers.
fn spoken(graph: &DependencyGraph) -> String {
    let (things, arrows) = (graph.nodes.len(), graph.edges.len());
    t!(
        "{title}: a graph with {things} items and {arrows} arrows. The arrows are listed below.",
        title = tr(graph.title),
        things,
        arrows
    )
}

/// Describes an edge, such as `T1 missed x from T2`.
fn in_words(graph: &DependencyGraph, edge: &GraphEdge) -> String {
    let name = |place: u16| graph.nodes.get(usize::from(place)).map_or("?", |(name, _)| name);
    format!("{} {} {}", name(edge.ends.0), edge.label, name(edge.ends.1))
}

/// Returns the arrows between visible nodes, merging edges that have the same source and target.
fn arrows<'a>(graph: &'a DependencyGraph, ring: &Ring) -> Vec<Arrow<'a>> {
    let mut arrows: Vec<Arrow<'a>> = Vec::new();
    for edge in &graph.edges {
        if let Some(known) = arrows.iter_mut().find(|arrow| arrow.edge.ends == edge.ends) {
            known.labels.push(&edge.label);
            if edge.lit && !known.edge.lit {
                known.edge = edge;
            }
            continue;
        }
        let (from, to) = (ring.seat(edge.ends.0), ring.seat(edge.ends.1));
        if let (Some(from), Some(to)) = (from, to)
            && edge.ends.0 != edge.ends.1
        {
            arrows.push(Arrow { edge, labels: vec![&edge.label], curve: Curve::between(from, to) });
        }
    }
    arrows
}

fn line(arrow: &Arrow<'_>) -> Html {
    let class = class!("graph-edge", arrow.edge.lit.then_some("lit"));
    let lit = arrow.edge.lit.then_some("true");
    html! {
        <g {class} data-lit={lit}>
            <title>{ arrow.labels.join(", ") }</title>
            <path class="line" d={arrow.curve.path()} />
            <path class="head" d={arrow.curve.head(if arrow.edge.lit { 11.0 } else { 7.0 })} />
        </g>
    }
}

fn node(graph: &DependencyGraph, arrows: &[Arrow<'_>], seat: &RingNode) -> Html {
    let (name, colour) = &graph.nodes[usize::from(seat.node)];
    let lit = arrows.iter().any(|arrow| arrow.edge.lit && arrow.edge.ends.0 == seat.node);
    let outline = |class: &'static str, by: f64| {
        let (width, height) = (seat.width + 2.0 * by, ring::HEIGHT + 2.0 * by);
        html! { <rect {class} x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx={px(8.0 + by)} /> }
    };
    html! {
        <g key={seat.node.to_string()} class={class!("graph-node", tone_class(*colour))} transform={translate(seat.x, seat.y)}>
            <title>{ name }</title>
            if lit { { outline("around", 3.5) } }
            { outline("body", 0.0) }
            <text y="4.5" text-anchor="middle">{ ring::short(name) }</text>
        </g>
    }
}

fn label(label: &Label) -> Html {
    let class = class!("graph-label", label.lit.then_some("lit"));
    html! { <text {class} x={px(label.x)} y={px(label.y + 4.0)} text-anchor="middle">{ &label.text }</text> }
}
