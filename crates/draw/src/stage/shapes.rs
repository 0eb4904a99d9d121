//! The shapes used to draw nodes, messages and the legend.

use super::geometry::{Point, path};
use super::look::sign;
use crate::numbers::{number, px, translate};
use netsplit_sim::{GlyphShape, MessageRole};
use yew::prelude::*;

/// Returns the SVG transform that positions and scales a mark.
fn placed(x: f64, y: f64, scale: f64) -> String {
    format!("{} scale({})", translate(x, y), number(scale, 2))
}

/// Defines the hatch pattern that fills crashed nodes.
pub fn hatch() -> Html {
    html! {
        <defs>
            <pattern id="stage-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                <rect class="hatch-ground" width="6" height="6" /><path class="hatch-line" d="M0 0V6" />
            </pattern>
        </defs>
    }
}

/// Draws a node's outline: a circle, or a square for a client.
pub fn body(shape: GlyphShape, radius: f64, hatched: bool) -> Html {
    let fill = hatched.then_some("url(#stage-hatch)");
    let class = if hatched { "body" } else { "body plain" };
    if shape == GlyphShape::Square {
        let (corner, side) = (number(-0.88 * radius, 2), number(1.76 * radius, 2));
        let round = number(radius * 0.3, 2);
        return html! {
            <rect {class} x={corner.clone()} y={corner} width={side.clone()} height={side} rx={round} fill={fill} />
        };
    }
    html! { <circle {class} r={number(radius, 2)} fill={fill} /> }
}

/// Draws a role's symbol at the vertical position `y`, scaled by `scale`.
pub fn role_sign(shape: GlyphShape, y: f64, scale: f64) -> Html {
    let Some(outline) = sign(shape) else { return Html::default() };
    let class = if shape == GlyphShape::Hand { "sign hand" } else { "sign" };
    html! { <path {class} d={outline} transform={placed(0.0, y, scale)} /> }
}

/// Draws the ✕ on a crashed node.
pub fn crash_mark(at: f64, scale: f64) -> Html {
    html! {
        <path class="mark-crash" d="M-7 -7L7 7M7 -7L-7 7" transform={placed(at, -at, scale)} />
    }
}

/// Draws the snowflake on a paused node.
pub fn pause_mark(at: f64, scale: f64) -> Html {
    html! {
        <g class="mark-pause" transform={placed(at, -at, scale)}>
            <circle r="11" />
            <path d="M0 -8V8M-6.9 -4L6.9 4M-6.9 4L6.9 -4M-2.5 -7.5L0 -5L2.5 -7.5M-2.5 7.5L0 5L2.5 7.5M-7.8 -1.6L-4.3 -2.5L-5.2 -5.9M7.8 1.6L4.3 2.5L5.2 5.9M-7.8 1.6L-4.3 2.5L-5.2 5.9M7.8 -1.6L4.3 -2.5L5.2 -5.9" />
        </g>
    }
}

/// Draws the mask on a Byzantine node.
pub fn byzantine_mark(at: f64, scale: f64) -> Html {
    html! {
        <g class="mark-byzantine" transform={placed(-at, -at, scale)}>
            <path d="M-12 -6Q0 -11 12 -6Q12 8 5 6Q0 2 -5 6Q-12 8 -12 -6Z" />
            <ellipse cx="-5" cy="-1.5" rx="3" ry="2" /><ellipse cx="5" cy="-1.5" rx="3" ry="2" />
        </g>
    }
}

/// Draws a message: a dot for a request, a diamond for a reply and a hollow diamond for a rejection.
pub fn dot(form: MessageRole, size: f64) -> Html {
    match form {
        MessageRole::Request => html! { <circle class="dot" r={number(size, 2)} /> },
        MessageRole::Reply | MessageRole::Rejection => {
            let d = size * 1.08;
            let class = if form == MessageRole::Reply { "dot" } else { "dot hollow" };
            let d = px(d);
            html! { <path {class} d={format!("M-{d} 0L0 -{d}L{d} 0L0 {d}Z")} /> }
        }
    }
}

/// Draws an arrow along a polyline.
pub fn arrow(points: &[Point], class: AttrValue) -> Html {
    const HEAD: f64 = 11.0;
    let [first, .., tip] = *points else { return Html::default() };
    let shaft =
        &points[..points.iter().rposition(|point| point.distance(tip) >= HEAD).map_or(1, |last| last + 1)];
    let back = (shaft.last().copied().unwrap_or(first) - tip).unit() * HEAD;
    let (base, wing) = (tip + back, back.turned() * 0.5);
    html! {
        <g {class}>
            <path class="shaft" d={path(&[shaft, &[base]].concat(), false)} />
            <path class="head" d={path(&[tip, base + wing, base - wing], true)} />
        </g>
    }
}

/// Draws the ✕ that marks a lost message.
pub fn lost_mark(size: f64) -> Html {
    let d = px(size * 0.72);
    html! {
        <g class="lost-mark">
            <circle r={number(size, 2)} />
            <path d={format!("M-{d} -{d}L{d} {d}M{d} -{d}L-{d} {d}")} />
        </g>
    }
}
