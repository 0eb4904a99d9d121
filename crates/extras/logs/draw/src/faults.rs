//! Draws each fault that lasts for a while as a bar on the lane for faults.

use super::diagram::Diagram;
use super::marks::LETTER;
use netsplit_draw::markup::{Element, Markup};
use netsplit_logs::{FaultInterval, shortened};

/// The space that a label leaves for the dot at each end of its bar, in px.
const PADDING: f64 = 9.0;
/// The height of the lowest bar that has room for a label, in px.
const LABELLED_HEIGHT_MIN: f64 = 12.0;

pub fn bars(diagram: &Diagram) -> Markup {
    let Diagram { run, geometry, .. } = diagram;
    let Some(y) = run.outside_lane.and_then(|lane| geometry.y(lane)) else { return Markup::default() };
    let rows = f64::from(run.faults.iter().map(|fault| fault.row + 1).max().unwrap_or(1));
    let height = ((geometry.lanes.gap - 2.0) / rows).clamp(2.0, 20.0);
    let end = run.extent().1;
    let placed = |fault: &FaultInterval| {
        let left = geometry.x(fault.from).max(-2.0);
        let right = geometry.x(fault.until.unwrap_or(end)).min(geometry.window.width + 2.0);
        let top = y + (f64::from(fault.row) - rows / 2.0) * height;
        (right > left).then(|| bar(diagram, fault, [left, top, right - left, height]))
    };
    run.faults.iter().filter_map(placed).collect()
}

fn bar(diagram: &Diagram, fault: &FaultInterval, [left, top, width, height]: [f64; 4]) -> Element {
    let (start, room) = room_for_label(diagram, left, width);
    let letters = ((room - 2.0 * PADDING) / LETTER) as usize;
    let full = fault.label();
    // The sides of a partition show by themselves what kind of fault it is.
    let label = if full.len() > letters && fault.nodes.contains('|') { &fault.nodes } else { &full };
    let label = (letters >= 5 && height >= LABELLED_HEIGHT_MIN).then(|| {
        Element::text_at(start + PADDING, top + height / 2.0 + 4.0)
            .class("own-bar-label")
            .child(shortened(label, letters).into_owned())
    });
    Element::new("g")
        .child(Element::new("title").child(fault.describe(diagram.run.axis)))
        .child(Element::rect(left, top, width, height).class("own-bars error"))
        .child(label)
}

/// Returns the start and width of the widest stretch of a bar that has no dots. If dots are everywhere, that is
/// the whole bar.
fn room_for_label(Diagram { run, geometry, .. }: &Diagram, left: f64, width: f64) -> (f64, f64) {
    let events = geometry.events(run, left, left + width).map(|event| run.event(event));
    let dots = events.filter(|event| Some(event.lane) == run.outside_lane).map(|event| geometry.x(event.at));
    let mut widest = (left, 0.0);
    let mut start = left;
    for end in dots.chain([left + width]) {
        if end - start > widest.1 {
            widest = (start, end - start);
        }
        start = end;
    }
    if 3.0 * widest.1 < width { (left, width) } else { widest }
}
