//! A small line chart. The panel of the same chart has the full axes and the measurements.

use crate::numbers::number;
use crate::stage::geometry::{Point, Rect, path};
use crate::stage::shape::{Align, Shapes, tone_class};
use crate::stage::text::Font;
use netsplit_sim::LineChart;
use netsplit_text::{marked, tr};

/// The height of the row of names above the curves, and of the axis title below them, in px.
const TEXT_ROW: f64 = 17.0;

pub fn draw(out: &mut Shapes, chart: &LineChart, rect: Rect) {
    let points = || chart.curves.iter().flat_map(|curve| &curve.points);
    let start = points().map(|point| point.0).reduce(f64::min).unwrap_or(0.0);
    let span = points().map(|point| point.0 - start).fold(chart.x.1, f64::max).max(1e-9);
    let top = points().map(|point| point.1).fold(chart.y.1, f64::max).max(1e-9);
    let scale = marked(number(top, u32::from(top < 10.0)));
    let left = Font::Small.width(&scale).max(24.0) + 5.0;
    let plot = Rect::new(
        rect.at.x + left,
        rect.at.y + TEXT_ROW + 6.0,
        rect.width - left,
        rect.height - 2.0 * TEXT_ROW - 6.0,
    );
    let [top_left, _, bottom_right, origin] = plot.corners();
    out.path(path(&[top_left, origin, bottom_right], false), ("rule", ""));
    out.text(&scale, (top_left + Point::new(-5.0, 3.0), Align::End), Font::Small, ("muted", ""));
    out.text("0", (origin + Point::new(-5.0, -3.0), Align::End), Font::Small, ("muted", ""));
    let across = Font::Small.fitted(tr(chart.x.0), plot.width);
    out.text(
        &across,
        (bottom_right + Point::new(0.0, TEXT_ROW / 2.0 + 1.0), Align::End),
        Font::Small,
        ("muted", ""),
    );
    let mut at = rect.at + Point::new(0.0, TEXT_ROW / 2.0);
    let title = Font::SmallBold.fitted(tr(chart.y.0), rect.width);
    at.x += out.text(&title, (at, Align::Start), Font::SmallBold, ("muted", "")) + 12.0;
    for curve in &chart.curves {
        let place = |(x, y): &(f64, f64)| {
            origin + Point::new((x - start) / span * plot.width, -y / top * plot.height)
        };
        out.path(
            path(&curve.points.iter().map(place).collect::<Vec<_>>(), false),
            ("curve", tone_class(curve.tone)),
        );
        if at.x + Font::SmallBold.width(tr(curve.name)) <= rect.right() {
            at.x += out.text(
                tr(curve.name),
                (at, Align::Start),
                Font::SmallBold,
                ("toned", tone_class(curve.tone)),
            ) + 12.0;
        }
    }
}
