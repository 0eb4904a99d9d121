//! Draws the figures of an exercise. Figures don't handle events themselves: each element carries its name in
//! `data-name` for the page to look up.

mod arrow;
mod axes;
mod graph;
mod history;
mod ring;
mod space_time;
mod table;

use crate::{Drag, Figure};
use netsplit_draw::class::class;
use netsplit_draw::export::picture;
use netsplit_draw::numbers::px;
use yew::prelude::*;

/// The width of a figure on paper and on large screens, in px.
pub const WIDE: f64 = 640.0;
/// The width of a figure on a phone, in px.
pub const NARROW: f64 = 350.0;
/// The CSS class of every drawing.
const CLASS: &str = "exercise-figure";

/// A point or a size, in px.
type Point = (f64, f64);

/// The highlights and notes that show the reader's work on a figure. Elements are identified by name.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Marks {
    /// The elements that the current part of the exercise asks about.
    pub focus: Vec<String>,
    /// The elements mentioned in the explanation of a wrong answer.
    pub blamed: Vec<String>,
    /// The elements that can be clicked.
    pub options: Vec<String>,
    /// The elements that the reader has selected.
    pub chosen: Vec<String>,
    /// The reader's notes, as pairs of element name and text.
    pub notes: Vec<(String, String)>,
    /// The element that can be dragged, if any.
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

/// Returns a figure's size and SVG elements, or `None` for a table.
fn drawing(figure: &Figure, marks: &Marks, width: f64) -> Option<(Point, Html)> {
    match figure {
        Figure::Table(_) => None,
        Figure::SpaceTime(diagram) => Some(space_time::drawing(diagram, marks, width)),
        Figure::History(history) => Some(history::drawing(history, marks, width)),
        Figure::Ring(ring) => Some(ring::drawing(ring, marks)),
        Figure::Graph(graph) => Some(graph::drawing(graph, marks)),
    }
}

/// Renders a figure to fit within `width` px.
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

/// Renders a figure as an SVG file. Returns `None` for a table.
pub(super) fn svg(figure: &Figure) -> Option<String> {
    let (size, elements) = drawing(figure, &Marks::default(), WIDE)?;
    Some(picture(elements, size, (CLASS, &super::STYLES), &figure.description().join(" ")))
}

/// Returns the tick under `point` in a history figure. The coordinates are fractions of the figure's width
/// and height.
pub fn tick_at(figure: &Figure, width: f64, point: Point) -> Option<f64> {
    let Figure::History(history) = figure else { return None };
    Some(history::tick_at(history, width, point))
}

/// Draws text centred vertically on `y`. The CSS class determines the horizontal alignment.
fn label(class: &'static str, (x, y): Point, text: &str) -> Html {
    html! { <text {class} x={px(x)} y={px(y + 4.5)}>{ text.to_owned() }</text> }
}

fn line(class: &'static str, from: Point, to: Point) -> Html {
    html! { <path {class} d={format!("M{} {}L{} {}", px(from.0), px(from.1), px(to.0), px(to.1))} /> }
}

/// Draws a circle with a name inside.
fn disc(name: &str, (x, y): Point, radius: f64) -> Html {
    html! { <><circle class="shape" cx={px(x)} cy={px(y)} r={px(radius)} />{ label("name", (x, y), name) }</> }
}

/// Returns the point at distance `radius` from `centre`. `turn` is the angle clockwise from the top, as a
/// fraction of a full turn.
fn on_circle(centre: Point, radius: f64, turn: f64) -> Point {
    let angle = turn * std::f64::consts::TAU;
    (centre.0 + radius * libm::sin(angle), centre.1 - radius * libm::cos(angle))
}
