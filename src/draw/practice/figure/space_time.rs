//! A space-time diagram.

use super::axes::Axes;
use super::{Marks, Point, arrow, disc, label, line};
use crate::practice::figure::{Event, SpaceTime};
use yew::prelude::*;

const RADIUS: f64 = 14.0;
/// The narrowest column in which an event can still be tapped, px.
const STEP_MIN: f64 = 44.0;
/// The width of a character in a note, px.
const CHARACTER: f64 = 7.3;

fn axes(diagram: &SpaceTime, width: f64) -> Axes {
    let events = &diagram.events;
    let (lanes, length) = (diagram.lanes.len(), f64::from(events.last().map_or(1, |event| event.column + 1)) + 0.25);
    let step = Axes::widest_step(width, length).min(76.0);
    let half_note = |event: &Event| event.note.chars().count() as f64 * CHARACTER / 2.0;
    let collide = |a: &Event, b: &Event| {
        a.lane == b.lane && a.column < b.column && half_note(a) + half_note(b) + 4.0 > f64::from(b.column - a.column) * step
    };
    if step >= STEP_MIN && !events.iter().any(|a| events.iter().any(|b| collide(a, b))) {
        return Axes { is_vertical: false, step, pitch: 80.0, margin: 0.0, lanes, length };
    }
    // Notes stand to the right of their events, so the lanes move to the left.
    let pitch = (width / lanes as f64).min(140.0);
    Axes { is_vertical: true, step: 36.0, pitch, margin: RADIUS + 6.0 - pitch / 2.0, lanes, length }
}

pub fn drawing(diagram: &SpaceTime, marks: &Marks, width: f64) -> (Point, Html) {
    let axes = axes(diagram, width);
    let at = |event: &Event| axes.point(f64::from(event.column) + 0.5, event.lane, 0.0);
    let lane = |(index, name): (usize, &String)| {
        html! { <>{ label("lane", axes.name_point(index), name) }{ line("axis", axes.point(0.0, index, 0.0), axes.point(axes.length, index, 0.0)) }</> }
    };
    let message = |(from, to): &(usize, usize)| arrow(at(&diagram.events[*from]), at(&diagram.events[*to]), RADIUS + 1.0, 0.0);
    let event = |event: &Event| {
        let (x, y) = at(event);
        let (note, written) = if axes.is_vertical {
            let (x, below) = (x + RADIUS + 5.0, if event.note.is_empty() { 0.0 } else { 14.0 });
            (label("note beside", (x, y), &event.note), ("note written beside", (x, y + below)))
        } else {
            (label("note", (x, y - RADIUS - 10.0), &event.note), ("note written", (x, y + RADIUS + 11.0)))
        };
        html! {
            <g class={marks.class("event", &event.name)} data-name={event.name.clone()}>
                { disc(&event.name, (x, y), RADIUS) }
                if !event.note.is_empty() { { note } }
                { for marks.note(&event.name).map(|text| label(written.0, written.1, text)) }
            </g>
        }
    };
    let elements = html! {
        <>
            { for diagram.lanes.iter().enumerate().map(lane) }
            { for diagram.messages.iter().map(message) }
            { for diagram.events.iter().map(event) }
        </>
    };
    let (width, height) = axes.size();
    ((if axes.is_vertical { width - axes.margin } else { width }, height), elements)
}
