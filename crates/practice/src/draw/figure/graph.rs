//! A directed graph, with its nodes on a circle.

use super::arrow::Arrow;
use super::{Marks, Point, disc, on_circle};
use crate::figure::Graph;
use yew::prelude::*;

const SIDE: f64 = 200.0;
const RADIUS: f64 = 20.0;

pub fn drawing(graph: &Graph, marks: &Marks) -> (Point, Html) {
    let count = graph.nodes.len() as f64;
    let at = |node: usize| {
        on_circle((SIDE / 2.0, SIDE / 2.0), SIDE / 2.0 - RADIUS - 3.0, (node as f64 - 0.5) / count)
    };
    let edge = |(from, to): &(usize, usize)| {
        let bend = if graph.arrows.contains(&(*to, *from)) { 12.0 } else { 0.0 };
        Arrow::new(at(*from), at(*to), RADIUS + 1.0, (bend, bend)).view("arrow")
    };
    let node = |(index, name): (usize, &String)| {
        html! { <g class={marks.class("node", name)} data-name={name.clone()}>{ disc(name, at(index), RADIUS) }</g> }
    };
    (
        (SIDE, SIDE),
        html! { <>{ for graph.arrows.iter().map(edge) }{ for graph.nodes.iter().enumerate().map(node) }</> },
    )
}
