//! Draws the arcs of the ring that each node owns. A node has the same hue as its arcs and the keys that it
//! stores, so a key that has yet to move to its new owner stands out against the arc that it lies on.

use super::Member;
use super::circle::{Circle, turn};
use crate::class::class;
use crate::numbers::px;
use crate::stage::geometry::{Point, path};
use crate::stage::shape::hue;
use crate::stage::text::Font;
use netsplit_sim::NodeId;
use yew::prelude::*;

/// The width of the arcs, in px.
const BAND: f64 = 18.0;
/// The radius of a key's dot, in px.
const KEY: f64 = 4.5;
/// The maximum number of rows of dots.
const ROWS: usize = 12;
/// How far the coloured disc behind a node extends beyond the node's rim, in px.
const DISC: f64 = 5.0;

/// The arc that ends at one of a node's points. `from` and `to` are fractions of the ring's length.
struct OwnedArc {
    from: f64,
    to: f64,
    owner: NodeId,
}

/// Returns each point's arc, which begins at the previous point. The first arc wraps around the top of the
/// ring.
fn owned_arcs(points: &[(u32, NodeId)], share: impl Fn(u32) -> f64) -> Vec<OwnedArc> {
    let mut from = points.last().map_or(0.0, |(at, _)| share(*at) - 1.0);
    let arc = |(at, owner): &(u32, NodeId)| {
        let to = share(*at);
        OwnedArc { from: std::mem::replace(&mut from, to), to, owner: *owner }
    };
    points.iter().map(arc).collect()
}

/// Draws the arcs, the points that bound them and the stored keys.
pub fn arcs(members: &[Member], circle: &Circle) -> Html {
    let Some(lister) = members.iter().find(|member| !member.view.points.is_empty()) else {
        return Html::default();
    };
    let arcs = owned_arcs(&lister.view.points, |at| circle.share(turn(at)));
    let band = BAND;
    let tick = |arc: &OwnedArc| {
        // When the arcs are short, ticks across the band would hide its hues.
        let inner = if arcs.len() as f64 * 6.0 < circle.length() { band / 2.0 } else { -band / 2.0 };
        path(&[circle.point(arc.to, inner), circle.point(arc.to, -band / 2.0 - 4.0)], false)
    };
    html! {
        <g>
            { for members.iter().map(|member| owner(member, &arcs, circle)) }
            <path class="points" d={arcs.iter().map(tick).collect::<String>()} />
            { stored_keys(members, circle, band) }
        </g>
    }
}

/// Draws a node's arcs and labels them with its name where there is room. Also draws a disc of the same hue
/// behind the node.
fn owner(member: &Member, arcs: &[OwnedArc], circle: &Circle) -> Html {
    let own = || arcs.iter().filter(|arc| arc.owner == member.node);
    if own().next().is_none() {
        return Html::default();
    }
    let band: String = own().map(|arc| path(&circle.arc(arc.from, arc.to), false)).collect();
    let has_room =
        |arc: &&OwnedArc| (arc.to - arc.from) * circle.length() > Font::SmallBold.width(&member.name) + 4.0;
    let name = |arc: &OwnedArc| {
        let at = circle.point(f64::midpoint(arc.from, arc.to), 0.0);
        html! { <text x={px(at.x)} y={px(at.y + 4.3)}>{ &member.name }</text> }
    };
    let plate = member.spot.body.inflated(DISC);
    html! {
        <g class={class!("owner", hue(member.node.0.into()))}>
            <path d={band} stroke-width={px(BAND)} />
            if member.is_shown() { <rect x={px(plate.at.x)} y={px(plate.at.y)} width={px(plate.width)} height={px(plate.height)} rx="12" /> }
            { for own().filter(has_room).map(name) }
        </g>
    }
}

/// Draws a dot for each stored key. The replicas of a key form a line that runs towards the centre.
fn stored_keys(members: &[Member], circle: &Circle, band: f64) -> Html {
    let is_clear = |at: &Point| members.iter().all(|member| member.spot.body.distance_to(*at) > DISC + KEY);
    let mut dots = Vec::new();
    for (nth, member) in members.iter().enumerate() {
        for key in &member.view.stored_keys {
            let earlier = members[..nth].iter().filter(|other| other.view.stored_keys.contains(key)).count();
            let share = circle.share(turn(*key));
            // A dot that would be hidden by a node moves further inwards.
            let place = |row: usize| circle.point(share, band / 2.0 + 3.0 + KEY * (1 + 2 * row) as f64);
            let at = (0..ROWS).map(place).filter(is_clear).nth(earlier).unwrap_or_else(|| place(earlier));
            let class = class!("stored", hue(member.node.0.into()));
            dots.push(html! { <circle {class} cx={px(at.x)} cy={px(at.y)} r={px(KEY)} /> });
        }
    }
    html! { <g>{ for dots.into_iter() }</g> }
}
