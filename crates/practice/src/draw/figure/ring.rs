//! A hash ring, with the nodes drawn outside the circle and the keys inside it.

use super::{Marks, Point, label, line, on_circle};
use crate::figure::Ring;
use netsplit_draw::numbers::px;
use netsplit_text::t;
use yew::prelude::*;

const SIDE: f64 = 390.0;
const CENTRE: Point = (SIDE / 2.0, SIDE / 2.0);
const RADIUS: f64 = 146.0;

pub fn drawing(ring: &Ring, marks: &Marks) -> (Point, Html) {
    let point = |kind: &str, (name, position): &(String, u32), distance: f64, radius: f64| {
        let turn = f64::from(*position) / f64::from(ring.size);
        let (on_ring, (x, y)) = (on_circle(CENTRE, RADIUS, turn), on_circle(CENTRE, RADIUS + distance, turn));
        html! {
            <g class={marks.class(kind, name)} data-name={name.clone()}>
                { line("stalk", on_ring, (x, y)) }
                <circle class="foot" cx={px(on_ring.0)} cy={px(on_ring.1)} r="3" />
                <circle class="shape" cx={px(x)} cy={px(y)} r={px(radius)} />
                { label("name", (x, y - 6.0), name) }
                { label("tick", (x, y + 6.0), &position.to_string()) }
            </g>
        }
    };
    let elements = html! {
        <>
            <circle class="axis" cx={px(CENTRE.0)} cy={px(CENTRE.1)} r={px(RADIUS)} />
            { line("axis", on_circle(CENTRE, RADIUS - 6.0, 0.0), on_circle(CENTRE, RADIUS + 6.0, 0.0)) }
            { label("tick", (CENTRE.0, CENTRE.1 - 8.0), &t!("Positions 0 to {last}", last = ring.size - 1)) }
            { label("tick", (CENTRE.0, CENTRE.1 + 8.0), t!("clockwise from the top")) }
            { for ring.keys.iter().map(|key| point("key", key, -25.0, 15.0)) }
            { for ring.nodes.iter().map(|node| point("node", node, 28.0, 19.0)) }
        </>
    };
    ((SIDE, SIDE), elements)
}
