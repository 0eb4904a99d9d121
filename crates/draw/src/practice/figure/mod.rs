//! Drawings of an exercise's figures. They handle no events: each thing carries its name in `data-name`, for the page to look up.

mod arrow;
mod axes;
mod graph;
mod history;
mod ring;
mod space_time;
mod table;

use crate::class::class;
use crate::export::picture;
use crate::numbers::px;
use netsplit_practice::{Drag, Figure};
use yew::prelude::*;

/// The width that figures have on paper and on large screens, px.
pub const WIDE: f64 = 640.0;
/// The width that they have on a phone, px.
pub const NARROW: f64 = 350.0;
/// The class of every drawing.
const CLASS: &str = "exercise-figure";

/// A point or a size, px.
type Point = (f64, f64);

/// What a figure shows of the reader's work, by the names of things in it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Marks {
    /// What the current part asks about.
    pub focus: Vec<String>,
    /// What the explanation of a wrong answer mentions.
    pub blamed: Vec<String>,
    /// What can be clicked.
    pub options: Vec<String>,
    /// What has been clicked.
    pub chosen: Vec<String>,
    /// What the reader has written at a thing.
    pub notes: Vec<(String, String)>,
    /// What can be dragged.
    pub drag: Option<Drag>,
}

impl Marks {
    fn class(&self, kind: &str, name: &String) -> AttrValue {
        let if_in = |names: &[String], class| names.contains(name).then_some(class);
        let draggable = self.drag_of(name).map(|_| "draggable");
        class!(
            kind,
            if_in(&self.focus, "focus"),
            if_in(&self.blamed, "blamed"),
            if_in(&self.options, "option"),
            if_in(&self.chosen, "chosen"),
            draggable
        )
    }

    fn notes_at(&self, name: &str) -> impl Iterator<Item = &str> {
        self.notes.iter().filter(move |(known, _)| known == name).map(|(_, note)| note.as_str())
    }

    fn drag_of(&self, name: &str) -> Option<&Drag> {
        self.drag.as_ref().filter(|drag| drag.name == name)
    }
}

/// The size and the elements of a figure that isn't a table.
fn drawing(figure: &Figure, marks: &Marks, width: f64) -> Option<(Point, Html)> {
    match figure {
        Figure::Table(_) => None,
        Figure::SpaceTime(diagram) => Some(space_time::drawing(diagram, marks, width)),
        Figure::History(history) => Some(history::drawing(history, marks, width)),
        Figure::Ring(ring) => Some(ring::drawing(ring, marks)),
        Figure::Graph(graph) => Some(graph::drawing(graph, marks)),
    }
}

/// A figure, laid out to fit in `width` px.
pub fn figure_view(figure: &Figure, marks: &Marks, width: f64) -> Html {
    if let Figure::Table(table) = figure {
        return table::view(table, marks);
    }
    let ((width, height), elements) = drawing(figure, marks, width).unwrap_or_default();
    let (width, height) = (px(width), px(height));
    html! {
        <svg class={CLASS} viewBox={format!("0 0 {width} {height}")} {width} {height} role="img" aria-label={figure.description().join(" ")}>
            { elements }
        </svg>
    }
}

/// A figure as an SVG file, unless it's a table.
pub(super) fn svg(figure: &Figure) -> Option<String> {
    let (size, elements) = drawing(figure, &Marks::default(), WIDE)?;
    Some(picture(elements, size, (CLASS, &super::STYLES), &figure.description().join(" ")))
}

/// The tick under a point of a history, which is given as fractions of the figure's width and height.
pub fn tick_at(figure: &Figure, width: f64, point: Point) -> Option<f64> {
    let Figure::History(history) = figure else { return None };
    Some(history::axes(history, width).time_at(point))
}

/// Text whose middle is at this height. Where it starts depends on its class.
fn label(class: &'static str, (x, y): Point, text: &str) -> Html {
    html! { <text {class} x={px(x)} y={px(y + 4.5)}>{ text.to_owned() }</text> }
}

fn line(class: &'static str, from: Point, to: Point) -> Html {
    html! { <path {class} d={format!("M{} {}L{} {}", px(from.0), px(from.1), px(to.0), px(to.1))} /> }
}

/// A circle with a name in it.
fn disc(name: &str, (x, y): Point, radius: f64) -> Html {
    html! { <><circle class="shape" cx={px(x)} cy={px(y)} r={px(radius)} />{ label("name", (x, y), name) }</> }
}

/// The point so far from `centre`, at this fraction of a clockwise turn from the top.
fn on_circle(centre: Point, radius: f64, turn: f64) -> Point {
    let angle = turn * std::f64::consts::TAU;
    (centre.0 + radius * libm::sin(angle), centre.1 - radius * libm::cos(angle))
}
