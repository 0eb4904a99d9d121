//! Draws a node's disc, epoch, cells and caption, without making them interactive.

use super::geometry::Rect;
use super::labels::text_width;
use super::layout::{CELL, CellDisplay, Layout, Spot};
use super::look::{
    Caption, Emphasis, NodeLook, hue, strip_grows_left, strip_width, summary_rect, tone_class,
};
use super::shapes;
use crate::class::class;
use crate::numbers::{number, px, translate};
use netsplit_sim::{GlyphShape, Health, LogCell};
use netsplit_text::t;
use yew::prelude::*;

/// Draws a node's disc, with its rings, name and status marks.
pub fn disc(look: &NodeLook, spot: &Spot, selected: bool, unit: f64) -> Html {
    let radius = spot.radius;
    let up = look.health == Health::Up;
    let rings = html! {
        <g key="rings">
            <circle class="hit" r={number(radius + 2.0, 2)} />
            <circle class="focus" r={number(spot.rim() + 1.5, 2)} />
            if look.timed && up { <circle class="track" r={px(f64::midpoint(radius, spot.rim()))} /> }
            if look.caption.is_some() && up && !look.timed { <circle class="noted" r={number(spot.rim(), 2)} /> }
            if look.lit == Emphasis::Pointed { <circle class="pointer" r={number(spot.rim() + 5.0, 2)} /> }
            if selected { <circle class="selected" r={number(spot.rim() + 3.5, 2)} /> }
        </g>
    };
    let at = radius * 0.74;
    let scale = (radius / 32.0).max(0.6);
    html! {
        <>
            { rings }
            { shapes::body(look.glyph.shape, radius, look.health == Health::Crashed) }
            { words(look, radius, unit) }
            if look.health == Health::Crashed { { shapes::crash_mark(at, scale) } }
            if look.health == Health::Paused { { shapes::pause_mark(at, scale) } }
            if look.lie.is_some() { { shapes::byzantine_mark(at, scale) } }
        </>
    }
}

/// Draws the parts of a node that are separate from its disc: the epoch, the cells and the caption.
pub fn beside(look: &NodeLook, spot: &Spot, layout: &Layout, selected: bool, text: Option<&Caption>) -> Html {
    html! {
        <>
            { epoch(look, spot, layout.unit) }
            { strip(look, spot, layout, selected) }
            { for text.map(|text| caption(text, layout.unit)) }
        </>
    }
}

/// The vertical positions of a node's role symbol, name and epoch. Parts that don't fit are omitted.
struct Lines {
    /// The vertical position and scale of the role symbol.
    sign: Option<(f64, f64)>,
    name: f64,
    epoch: Option<f64>,
    /// The factor by which the text is shrunk to keep the epoch clear of the name.
    letters: f64,
}

fn lines(look: &NodeLook, radius: f64, unit: f64) -> Lines {
    let signed =
        look.health != Health::Crashed && !matches!(look.glyph.shape, GlyphShape::Plain | GlyphShape::Square);
    let dated = look.glyph.epoch.is_some() && radius >= 17.0 * unit.min(1.3);
    let roomy = radius >= 24.0;
    let scale = radius / 32.0;
    // A small node has room for a crown or a hand on its rim, but a tick or a star would blend into the rim.
    let is_worn = matches!(look.glyph.shape, GlyphShape::Crown | GlyphShape::Hand);
    let inside = roomy || !(is_worn || dated);
    let (name, epoch) = match (dated, signed && inside) {
        (true, true) => (10.0, 24.0),
        (true, false) => (1.0, 17.0),
        (false, true) => (14.0, 0.0),
        (false, false) => (5.0, 0.0),
    };
    let sign = match (inside, is_worn) {
        (true, _) => (-14.0 * scale, scale),
        (false, true) => (-radius - 1.0, 0.6),
        (false, false) => (-radius - 7.0, 0.6),
    };
    // The epoch's text is 9 px high, and larger in presenter mode.
    let letters = if dated { ((epoch - name) * scale / (9.0 * unit + 1.5)).min(1.0) } else { 1.0 };
    Lines { sign: signed.then_some(sign), name: name * scale, epoch: dated.then_some(epoch * scale), letters }
}

/// Returns the SVG transform that moves text to `x`, `y` and scales it by `size`.
fn placed(x: f64, y: f64, size: f64) -> String {
    if size < 0.995 { format!("{} scale({})", translate(x, y), number(size, 2)) } else { translate(x, y) }
}

/// Estimates the width of a name in a 15 px font.
fn width(name: &str) -> f64 {
    let letter = |letter| match letter {
        'm' | 'w' => 15.0,
        'f' | 'i' | 'j' | 'l' | 'r' | 't' => 6.0,
        _ => 9.6,
    };
    name.chars().map(letter).sum()
}

/// Draws the role symbol and the name, shrinking the name if it wouldn't fit on the disc.
fn words(look: &NodeLook, radius: f64, unit: f64) -> Html {
    let lines = lines(look, radius, unit);
    let roomy = radius >= 24.0;
    let (class, large) = if roomy { ("name", 1.0) } else { ("name small", 0.8) };
    // Limit how far the name shrinks, because illegible text is worse than a name that overflows its disc.
    let fits = (1.66 * radius / (width(&look.name) * large * unit)).max(0.6 / large);
    let size = lines.letters.min(fits);
    html! {
        <g class="words">
            { for lines.sign.map(|(y, scale)| shapes::role_sign(look.glyph.shape, y, scale)) }
            <text {class} transform={placed(0.0, lines.name, size)}>{ &look.name }</text>
        </g>
    }
}

/// Draws the epoch. It is kept outside the node's button, so that it isn't part of the button's accessible
/// name.
fn epoch(look: &NodeLook, spot: &Spot, unit: f64) -> Html {
    let lines = lines(look, spot.radius, unit);
    let text = look.epoch().zip(lines.epoch).map(|(epoch, line)| {
        let class = class!("epoch", tone_class(look.glyph.tone), look.health.as_str());
        let transform = placed(spot.at.x, spot.at.y + line, lines.letters);
        html! { <text {class} {transform} aria-hidden="true">{ epoch }</text> }
    });
    html! { <g key="epoch">{ for text }</g> }
}

/// Draws a node's cells or their summary.
fn strip(look: &NodeLook, spot: &Spot, layout: &Layout, selected: bool) -> Html {
    match (spot.strip, layout.strips) {
        (Some(strip), CellDisplay::Cells) => cells(look, &strip, layout),
        (Some(strip), CellDisplay::Summary) => summary(look, &strip, spot, layout),
        (None, CellDisplay::Hidden) if selected && !look.summary.is_empty() => {
            summary(look, &summary_rect(spot, &look.summary, layout), spot, layout)
        }
        _ => Html::default(),
    }
}

fn cells(look: &NodeLook, strip: &Rect, layout: &Layout) -> Html {
    let unit = layout.unit;
    let left = strip_grows_left(strip, look, layout);
    let start = if left { strip.at.x + strip.width - strip_width(look, layout) } else { strip.at.x };
    let more = usize::from(look.more > 0);
    let (width, height) = ((CELL.0 - 2.0) * unit, (CELL.1 - 1.0) * unit);
    let place = |i: usize| translate(start + i as f64 * CELL.0 * unit, strip.at.y);
    let cell = |(i, cell): (usize, &LogCell)| {
        let class = class!("cell", hue(cell.epoch), (!cell.committed).then_some("open"));
        let (node, index, value) = (&look.name, cell.index, &cell.value);
        let epoch = cell.label();
        let title = if cell.committed {
            t!("{node}, #{index} ({epoch}): {value}, committed", node, index, epoch, value)
        } else {
            t!("{node}, #{index} ({epoch}): {value}, not committed yet", node, index, epoch, value)
        };
        html! {
            <g {class} key={cell.index.to_string()} transform={place(i + more)} data-cell={look.name.clone()}
                data-index={cell.index.to_string()} data-committed={cell.committed.to_string()}>
                <title>{ title }</title>
                <rect width={number(width, 2)} height={number(height, 2)} rx="4" />
                <text x={number(width / 2.0, 2)} y={number(height * 0.71, 2)}>{ cell.label() }</text>
            </g>
        }
    };
    html! {
        <g class="strip" key="strip">
            if more > 0 {
                <text class="more" transform={place(0)} x={number(width / 2.0, 2)} y={number(height * 0.71, 2)}>
                    { format!("+{}", look.more) }
                </text>
            }
            { for look.cells.iter().enumerate().map(cell) }
        </g>
    }
}

fn summary(look: &NodeLook, strip: &Rect, spot: &Spot, layout: &Layout) -> Html {
    let middle = strip.middle();
    let beside = (middle.y - spot.at.y).abs() < spot.radius;
    let text = within(&look.summary, strip.width, layout.unit);
    let (x, anchor) = match (beside, strip.at.x < spot.at.x) {
        (true, true) => (strip.at.x + strip.width, "end"),
        (true, false) => (strip.at.x, "start"),
        (false, _) => {
            let line = Rect::around(middle, text_width(text, layout.unit), strip.height);
            (line.pushed_inside(layout.size, 4.0).middle().x, "middle")
        }
    };
    html! {
        <text class="note" paint-order="stroke" key="strip" x={px(x)} y={px(middle.y + 4.0)} text-anchor={anchor}>
            { text }
        </text>
    }
}

/// Shortens a summary until it fits. Parts are dropped from the start, because the end changes most often.
fn within(summary: &str, room: f64, unit: f64) -> &str {
    let mut text = summary;
    // Allow some slack, because `text_width` overestimates.
    while text_width(text, unit) > 1.3 * room
        && let Some((_, rest)) = text.split_once(" · ")
    {
        text = rest;
    }
    text
}

fn caption(caption: &Caption, unit: f64) -> Html {
    let middle = caption.rect.middle();
    let says = &caption.says;
    html! {
        <text class="note" paint-order="stroke" key="caption" x={px(middle.x)} y={px(middle.y + 4.0 * unit)} text-anchor="middle">
            if let Some(name) = &says.name { <tspan class="named">{ name }</tspan> }
            { says.gap() }{ says.told.as_deref().unwrap_or_default() }
        </text>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_summary_that_is_too_long_drops_its_first_parts() {
        let shown = |text| within(text, 120.0, 1.0);
        assert_eq!(shown("snapshot to 6 · len 3 · commit 9"), "len 3 · commit 9");
        assert_eq!(shown("ausgeführt 0 · stabil 0"), "ausgeführt 0 · stabil 0");
        assert_eq!(shown("nothing here can be left out"), "nothing here can be left out");
    }
}
