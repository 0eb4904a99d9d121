//! Draws a hash ring: the circle, the arcs that nodes own, the successor arrows and the keys.

mod arcs;
mod circle;
mod successors;

use super::geometry::{Rect, path};
use super::layout::{Layout, Spot};
use super::text::Font;
use crate::numbers::px;
use circle::{Circle, turn};
use netsplit_sim::{Frame, HashRingView, Health, NodeFrame, NodeId, StagePosition};
use std::rc::Rc;
use yew::prelude::*;

/// The input to [`hash_ring`].
#[derive(PartialEq)]
pub struct HashRingProps {
    members: Vec<Member>,
    layout: Rc<Layout>,
}

/// A node that takes part in the ring.
#[derive(PartialEq)]
struct Member {
    node: NodeId,
    name: String,
    spot: Spot,
    /// The node's position as a fraction of a turn, if the node is drawn on the ring itself.
    turn: Option<f64>,
    is_crashed: bool,
    view: HashRingView,
}

impl Member {
    /// Returns `false` if a lesson has hidden the node.
    fn is_shown(&self) -> bool {
        self.spot.is_shown
    }
}

impl HashRingProps {
    /// Collects the ring's members from a frame. Most labs have none.
    pub fn of(frame: &Frame, names: &[String], layout: &Rc<Layout>) -> Self {
        let member = |(node, spot): (&NodeFrame, &Spot)| {
            Some(Member {
                view: node.view.hash_ring.clone()?,
                node: node.id,
                name: names.get(node.id.index())?.clone(),
                spot: *spot,
                turn: if let StagePosition::At(at) = node.place {
                    Some(f64::from(at) / 1000.0)
                } else {
                    None
                },
                is_crashed: node.health == Health::Crashed,
            })
        };
        let members = frame.nodes.iter().zip(&layout.spots).filter_map(member).collect();
        HashRingProps { members, layout: layout.clone() }
    }
}

/// Draws the ring, which must be layered beneath links, messages and nodes.
pub fn hash_ring(props: &HashRingProps) -> Html {
    let HashRingProps { members, layout } = props;
    if members.is_empty() {
        return Html::default();
    }
    let circle = Circle::new(members, layout);
    let wanted =
        members.iter().filter(|member| member.is_shown()).flat_map(|member| &member.view.wanted_keys);
    html! {
        <g class="hash-ring">
            <path class="outline" d={path(&circle.arc(0.0, 1.0), true)} />
            { arcs::arcs(members, &circle) }
            { successors::arrows(members, &circle) }
            { for wanted.map(|(at, name)| wanted_key(turn(*at), name, &circle)) }
        </g>
    }
}

/// Draws a pin on the ring for a key. The key's name goes further inwards, so that no node covers it.
fn wanted_key(turn: f64, name: &str, circle: &Circle) -> Html {
    let (width, height) = (Font::SmallBold.width(name) + 10.0, Font::SmallBold.height() + 2.0);
    let share = circle.share(turn);
    let (pin, end) = (circle.point(share, 0.0), circle.point(share, circle.clearance + 14.0));
    let inwards = (end - pin).unit();
    let reach = f64::midpoint(inwards.x.abs() * width, inwards.y.abs() * height);
    let plate = Rect::around(end + inwards * reach, width, height);
    let middle = plate.middle();
    html! {
        <g class="wanted">
            <path d={path(&[pin, middle], false)} />
            <circle cx={px(pin.x)} cy={px(pin.y)} r="5" />
            <rect x={px(plate.at.x)} y={px(plate.at.y)} width={px(width)} height={px(height)} rx="4" />
            <text x={px(middle.x)} y={px(middle.y + 4.0)}>{ name }</text>
        </g>
    }
}
