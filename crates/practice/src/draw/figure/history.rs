//! Draws a history, with one lane per client and one bar per operation.

use super::axes::Axes;
use super::{Marks, Point, label, line};
use crate::Handle;
use crate::figure::{Bar, History};
use netsplit_draw::numbers::px;
use yew::prelude::*;

/// The smallest tick spacing at which the shortest bar still has room for its label, in px.
const STEP_MIN: f64 = 24.0;
/// The space reserved for tick numbers, in px.
const NUMBERS: f64 = 24.0;

/// Returns the space reserved for the caption, in px.
fn top(history: &History) -> f64 {
    if history.caption.is_empty() { 0.0 } else { 22.0 }
}

/// Returns the tick under a point, whose coordinates are fractions of the figure's width and height.
pub fn tick_at(history: &History, width: f64, (x, y): Point) -> f64 {
    let axes = axes(history, width);
    let above = top(history) / axes.size().1;
    axes.time_at((x, y * (1.0 + above) - above))
}

fn axes(history: &History, width: f64) -> Axes {
    let (lanes, length) = (history.clients.len(), f64::from(history.ticks) + 0.5);
    let step = Axes::widest_step(width, length).min(36.0);
    if step >= STEP_MIN {
        return Axes { is_vertical: false, step, pitch: 58.0, margin: NUMBERS, lanes, length };
    }
    Axes {
        is_vertical: true,
        step: 16.0,
        pitch: ((width - NUMBERS) / lanes as f64).min(110.0),
        margin: NUMBERS,
        lanes,
        length,
    }
}

pub fn drawing(history: &History, marks: &Marks, width: f64) -> (Point, Html) {
    let axes = axes(history, width);
    let edge = axes.pitch / 2.0;
    let tick = |tick: u32| {
        let [number, first, last] = [(0, -edge - NUMBERS / 2.0), (0, -edge), (axes.lanes - 1, edge)]
            .map(|(lane, aside)| axes.point(tick.into(), lane, aside));
        html! { <>{ label("tick", number, &tick.to_string()) }{ line("grid", first, last) }</> }
    };
    let elements = html! {
        <>
            { for (0..=history.ticks).map(tick) }
            { for history.clients.iter().enumerate().map(|(lane, name)| label("lane", axes.name_point(lane), name)) }
            { for history.bars.iter().map(|bar| bar_view(bar, &axes, marks)) }
        </>
    };
    let ((width, height), top) = (axes.size(), top(history));
    if history.caption.is_empty() {
        return ((width, height), elements);
    }
    let caption = label("name", (width / 2.0, top / 2.0), &history.caption);
    (
        (width, height + top),
        html! { <>{ caption }<g transform={format!("translate(0 {})", px(top))}>{ elements }</g></> },
    )
}

fn bar_view(bar: &Bar, axes: &Axes, marks: &Marks) -> Html {
    let (start, end) = (f64::from(bar.start), f64::from(bar.end));
    let half = axes.pitch / 2.0 - if axes.is_vertical { 2.0 } else { 8.0 };
    let (x, y) = axes.point(start, bar.client, -half);
    let (width, height) = axes.turned(((end - start) * axes.step, 2.0 * half));
    let middle = (x + width / 2.0, y + height / 2.0);
    let has_grip = marks.drag_of(&bar.name).is_some_and(|drag| drag.handle == Handle::End);
    let name = marks
        .notes_at(&bar.name)
        .last()
        .map_or_else(|| bar.name.clone(), |note| format!("{} ({note})", bar.name));
    html! {
        <g class={marks.class("bar", &bar.name)} data-name={bar.name.clone()}>
            <rect class="shape" x={px(x)} y={px(y)} width={px(width)} height={px(height)} rx="5" />
            { label("name", (middle.0, middle.1 - 8.0), &name) }
            { label("operation", (middle.0, middle.1 + 8.0), &bar.label) }
            if has_grip { { line("grip", axes.point(end, bar.client, -half / 2.0), axes.point(end, bar.client, half / 2.0)) } }
        </g>
    }
}
