//! Renders a dependency graph as SVG, with nodes on a ring and arrows between them. Anomalies are highlighted
//! by both colour and shape (thick lines, solid arrowheads, a second outline). Colours are set by CSS
//! classes, so that each theme can define its own.

mod curve;
mod labels;
mod ring;
#[cfg(test)]
mod tests;

use super::class::class;
use super::stage::geometry::Point;
use super::stage::shape::{Align, Shapes, tone_class};
use curve::Curve;
use netsplit_sim::{DependencyGraph, GraphEdge};
use netsplit_text::{t, tn, tr};
use ring::{Ring, Vertex};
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
    let hidden = (graph.nodes.len() - ring.vertices.len()) as u64;
    let mut out = Shapes::default();
    // Highlighted arrows are drawn on top.
    let by = |lit: bool| arrows.iter().filter(move |arrow| arrow.edge.lit == lit);
    for arrow in by(false).chain(by(true)) {
        line(&mut out, arrow);
    }
    for vertex in &ring.vertices {
        node(&mut out, graph, &arrows, vertex);
    }
    for label in labels::place(&ring, &arrows, WIDTH) {
        let style = ("graph-label", if label.lit { "lit" } else { "" });
        out.label(&label.text, (label.middle + Point::new(0.0, 4.0), Align::Middle), style);
    }
    html! {
        <>
            { out.image("graph", (WIDTH, ring.height), spoken(graph)) }
            if hidden > 0 { <p class="hint">{ tn!(hidden, "and {n} more", "and {n} more") }</p> }
            if let Some(told) = &graph.caption { <p class="graph-told">{ told }</p> }
            <ul class="unseen">{ for graph.edges.iter().map(|edge| html! { <li>{ in_words(graph, edge) }</li> }) }</ul>
        </>
    }
}

/// Summarises the graph in a sentence, for screen readers.
fn spoken(graph: &DependencyGraph) -> String {
    let things = graph.nodes.len();
    let arrows = graph.edges.len();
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
        let from = ring.vertex(edge.ends.0);
        let to = ring.vertex(edge.ends.1);
        if let (Some(from), Some(to)) = (from, to)
            && edge.ends.0 != edge.ends.1
        {
            arrows.push(Arrow { edge, labels: vec![&edge.label], curve: Curve::between(from, to) });
        }
    }
    arrows
}

fn line(out: &mut Shapes, Arrow { edge, labels, curve }: &Arrow<'_>) {
    let mut shapes = Shapes::titled(labels.join(", "));
    let end = curve.at(1.0);
    let size = if edge.lit { 11.0 } else { 7.0 };
    shapes.path(curve.path(), ("line", ""));
    shapes.arrowhead(end, end + curve.towards(1.0), (size + 1.0, size * 0.45), ("head", ""));
    let mut attributes = vec![("class", class!("graph-edge", edge.lit.then_some("lit")).to_string())];
    attributes.extend(edge.lit.then(|| ("data-lit", "true".to_owned())));
    out.group(attributes, shapes);
}

fn node(out: &mut Shapes, graph: &DependencyGraph, arrows: &[Arrow<'_>], vertex: &Vertex) {
    let (name, colour) = &graph.nodes[usize::from(vertex.node)];
    let mut shapes = Shapes::titled(name.clone());
    let body = vertex.body();
    if arrows.iter().any(|arrow| arrow.edge.lit && arrow.edge.ends.0 == vertex.node) {
        shapes.rect(body.inflated(3.5), 11.5, ("around", ""));
    }
    shapes.rect(body, 8.0, ("body", ""));
    shapes.label(&ring::short(name), (vertex.middle + Point::new(0.0, 4.5), Align::Middle), ("", ""));
    out.group(vec![("class", format!("graph-node {}", tone_class(*colour)))], shapes);
}
