//! Clock dials on nodes: a hand that turns once a second, and an arc that shows how far the clock is from the
//! true time.

use super::geometry::Point;
use super::layout::{Layout, Spot};
use super::look::{Emphasis, NodeLook, tone_class};
use crate::class::class;
use crate::numbers::{number, translate};
use netsplit_sim::{Health, Tone};
use yew::prelude::*;

/// The duration of one turn of the hand, in µs.
const ROUND: f64 = 1_000_000.0;

/// Draws the dials as they appear at `time`, in µs.
pub fn dials(looks: &[NodeLook], layout: &Layout, time: f64) -> Html {
    let shown = looks.iter().zip(&layout.spots);
    html! { <g class="dials">{ for shown.filter_map(|(look, spot)| dial(look, spot, time.max(0.0))) }</g> }
}

fn dial(look: &NodeLook, spot: &Spot, time: f64) -> Option<Html> {
    let dial = look.badges.iter().find_map(|badge| badge.dial)?;
    if look.health == Health::Crashed || look.lit == Emphasis::Hidden {
        return None;
    }
    let shows = dial.reading_at(time as u64) as f64 + time.fract();
    // An offset of more than half a turn would be unreadable.
    let off = ((shows - time) / ROUND).clamp(-0.49, 0.49);
    let truth = time / ROUND;
    let ring = spot.radius * 0.88;
    let at = |share: f64, radius: f64| {
        let (sin, cos) = libm::sincos(share * std::f64::consts::TAU);
        Point::new(radius * sin, -radius * cos)
    };
    let pair = |point: Point| format!("{} {}", number(point.x, 2), number(point.y, 2));
    let (from, to) = (pair(at(truth, ring)), pair(at(truth + off, ring)));
    let size = number(ring, 2);
    let arc = format!("M{from}A{size} {size} 0 0 {} {to}", u8::from(off > 0.0));
    let hand = truth + off;
    let hand = format!("M{}L{}", pair(at(hand, spot.radius * 0.66)), pair(at(hand, spot.radius * 0.98)));
    Some(html! {
        <g key={look.node.0} class={class!("dial", tone_class(Tone::Bad))} transform={translate(spot.at.x, spot.at.y)}>
            <path class="off" d={arc} />
            <path class="hand" d={hand} />
        </g>
    })
}
