//! A waterfall: one bar per span, each below its parent.

use crate::stage::geometry::{Point, Rect};
use crate::stage::shape::{Align, Shapes, tone_class};
use crate::stage::text::Font;
use netsplit_sim::SpanWaterfall;

/// The least and the greatest height of a row, in px.
const ROW: (f64, f64) = (16.0, 26.0);
/// The width of the column of names, and the indentation per level, in px.
const NAMES: (f64, f64) = (110.0, 8.0);

/// Draws as many of the first bars as fit in `rect`.
pub fn draw(out: &mut Shapes, waterfall: &SpanWaterfall, rect: Rect, titles: &[String]) {
    let bars = &waterfall.bars[..waterfall.bars.len().min((rect.height / ROW.0) as usize)];
    let start = bars.iter().map(|bar| bar.from).min().unwrap_or(0);
    let span = (bars.iter().map(|bar| bar.to).max().unwrap_or(0) - start).max(1) as f64;
    let height = (rect.height / bars.len().max(1) as f64).min(ROW.1);
    let x = |time: i64| rect.at.x + NAMES.0 + (time - start) as f64 / span * (rect.width - NAMES.0);
    for (nth, bar) in bars.iter().enumerate() {
        let (y, indent) = (rect.at.y + height * (nth as f64 + 0.5), NAMES.1 * f64::from(bar.level.min(4)));
        let name = Font::Small
            .fitted(titles.get(bar.node.index()).map_or("", String::as_str), NAMES.0 - indent - 6.0);
        out.text(&name, (Point::new(rect.at.x + indent, y), Align::Start), Font::Small, ("", ""));
        let width = (x(bar.to) - x(bar.from)).max(2.0);
        out.rect(
            Rect::new(x(bar.from), y - height / 2.0 + 2.0, width, height - 4.0),
            3.0,
            ("solid", tone_class(bar.tone)),
        );
    }
}
