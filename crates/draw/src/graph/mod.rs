//! A graph as SVG: things on a ring, arrows between them, and what is wrong among them lit by colour and by shape (thick
//! lines, full heads, a second outline). Colours are classes, so that both themes have their own.

mod curve;
mod labels;
mod ring;
#[cfg(test)]
mod tests;

use super::class::class;
use super::numbers::{px, translate};
use super::stage::look::tone_class;
use curve::Curve;
use labels::Label;
use netsplit_sim::{DependencyGraph, GraphEdge};
use netsplit_text::{t, tn, tr};
use ring::{Ring, RingNode};
use yew::prelude::*;

/// The width that it is drawn for, px; it is scaled to its place.
const WIDTH: f64 = 380.0;

/// An arrow that is drawn: all that leads from one thing to another.
struct Arrow<'a> {
    /// What says most: of several, one that is part of what is wrong.
    edge: &'a GraphEdge,
    /// What all of them say.
    labels: Vec<&'a str>,
    curve: Curve,
}

/// The graph, with what is to be said of it; all its arrows stand in a list for those who do not see them.
pub fn graph(graph: &DependencyGraph) -> Html {
    let ring = Ring::of(graph, WIDTH);
    let arrows = arrows(graph, &ring);
    let labels = labels::place(&ring, &arrows, WIDTH);
    let hidden = (graph.nodes.len() - ring.seats.len()) as u64;
    let size = (px(WIDTH), px(ring.height));
    // What is lit lies on top.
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

/// What is drawn, in a sentence.
fn spoken(graph: &DependencyGraph) -> String {
    let (things, arrows) = (graph.nodes.len(), graph.edges.len());
    t!(
        "{title}: a graph with {things} items and {arrows} arrows. The arrows are listed below.",
        title = tr(graph.title),
        things,
        arrows
    )
}

/// An arrow in words: `T1 missed x from T2`.
fn in_words(graph: &DependencyGraph, edge: &GraphEdge) -> String {
    let name = |place: u16| graph.nodes.get(usize::from(place)).map_or("?", |(name, _)| name);
    format!("{} {} {}", name(edge.ends.0), edge.label, name(edge.ends.1))
}

/// The arrows between things that are shown, one for each two ends.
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
