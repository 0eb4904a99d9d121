//! A plot: large curves and thresholds, each labelled in place.

use crate::numbers::number;
use crate::stage::primitives::geometry::{Point, Rect, path};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR, PADDING};
use crate::stage::primitives::shape::{Align, Shapes, ink, tone_or_grey};
use crate::stage::primitives::text::Font;
use netsplit_sim::{Plot, PlotAxis, PlotCurve, Tone};
use netsplit_text::{marked, t};

/// The height of the title above the curves, and of the labels below them, in px.
const TEXT_ABOVE: f64 = 30.0;
const TEXT_BELOW: f64 = 20.0;
/// The greatest height of the area that the curves are drawn in, in px.
const HEIGHT_MAX: f64 = 250.0;
/// The height of the title, and the distance between two labels.
const LINE: f64 = 18.0;
/// The radius of a dot on a curve, and of the one at its end.
const DOT: f64 = 3.0;
const END_DOT: f64 = 4.0;

/// The area that the curves are drawn in, and the values at its edges.
struct Frame {
    area: Rect,
    x: (f64, f64),
    y: (f64, f64),
}

impl Frame {
    fn place(&self, (x, y): (f64, f64)) -> Point {
        let share =
            |value: f64, (low, high): (f64, f64)| ((value - low) / (high - low).max(1e-9)).clamp(0.0, 1.0);
        let area = self.area;
        Point::new(area.at.x + share(x, self.x) * area.width, area.bottom() - share(y, self.y) * area.height)
    }

    /// Returns the points of a curve, clipped to the width of the plot.
    fn visible(&self, points: &[(f64, f64)]) -> Vec<(f64, f64)> {
        let mut visible = Vec::new();
        for (nth, (x, y)) in points.iter().copied().enumerate() {
            let (last_x, last_y) = points[nth.saturating_sub(1)];
            for edge in [self.x.0, self.x.1].into_iter().filter(|edge| last_x < *edge && *edge < x) {
                visible.push((edge, last_y + (y - last_y) * (edge - last_x) / (x - last_x)));
            }
            if (self.x.0..=self.x.1).contains(&x) {
                visible.push((x, y));
            }
        }
        visible
    }
}

/// Labels that keep out of each other's way. They are drawn last, above the curves.
struct Labels {
    room: Rect,
    taken: Vec<Rect>,
    shapes: Shapes,
}

impl Labels {
    /// Writes a label that starts at `start`, or at the first free place that is some `step`s away from there.
    fn add(&mut self, text: &str, tone: Option<Tone>, start: Point, step: Point) {
        let font = if tone.is_some() { Font::SmallBold } else { Font::Small };
        let bounds = Rect::new(start.x, start.y - font.height() / 2.0, font.width(text), font.height());
        let places = [0.0, 1.0, -1.0, 2.0, -2.0, 3.0, -3.0, 4.0, -4.0]
            .map(|steps| bounds.moved(step * steps).pushed_into(&self.room, 0.0));
        let is_free = |place: &Rect| !place.overlaps_any(&self.taken);
        let Some(place) = places.into_iter().find(is_free) else { return };
        let style = (if tone.is_some() { "toned halo" } else { "muted halo" }, ink(tone, "").1);
        self.shapes.text(text, Point::new(place.at.x, place.middle().y), Align::Start, font, style);
        self.taken.push(place.widened(GAP - 1.0));
    }
}

pub fn draw(out: &mut Shapes, plot: &Plot, rect: Rect, time: f64) {
    let rect = Rect::around(rect.middle(), rect.width, rect.height.min(HEIGHT_MAX + TEXT_ABOVE + TEXT_BELOW));
    let font = if Font::Bold.width(&plot.title) <= rect.width { Font::Bold } else { Font::SmallBold };
    out.text(
        &font.fitted(&plot.title, rect.width),
        rect.at + Point::new(0.0, LINE / 2.0),
        Align::Start,
        font,
        ("", ""),
    );
    let names = plot.curves.iter().map(|curve| Font::SmallBold.width(&curve.name)).fold(0.0, f64::max);
    let room = Rect::new(rect.at.x, rect.at.y + LINE, rect.width, rect.height - LINE);
    let height = rect.height - TEXT_ABOVE - TEXT_BELOW;
    let area =
        Rect::new(rect.at.x + HAIR, rect.at.y + TEXT_ABOVE, rect.width - names - PADDING - GAP, height);
    let (x, first, last) = match &plot.x {
        PlotAxis::Recent(span) => {
            let ago = t!("{seconds} s ago", seconds = span / 1_000_000);
            ((time - *span as f64, time), ago, t!("now").to_owned())
        }
        PlotAxis::Range { name, start, end } => ((*start, *end), marked(number(*start, 2)), name.clone()),
    };
    let mut frame = Frame { area, x, y: plot.y };
    for curve in plot.curves.iter().filter(|_| plot.zooms_out) {
        for (_, y) in frame.visible(&curve.points) {
            frame.y = (frame.y.0.min(y), frame.y.1.max(y));
        }
    }
    let mut labels = Labels { room, taken: Vec::new(), shapes: Shapes::default() };
    let [top_left, _, bottom_right, origin] = area.corners();
    out.path(path(&[top_left, origin, bottom_right], false), (Kind::Axis, ""));
    for curve in &plot.curves {
        draw_curve(out, curve, &frame, &mut labels);
    }
    for (value, note) in &plot.levels {
        let start = frame.place((x.0, *value));
        out.line(start, Point::new(area.right(), start.y), (Kind::Level, tone_or_grey(note.tone)));
        labels.add(&note.text, note.tone, start + Point::new(GAP, -LINE / 2.0), Point::new(0.0, LINE));
    }
    let below = Point::new(0.0, TEXT_BELOW - PADDING);
    let (events, words) = &plot.events;
    let dots: Vec<Point> = events
        .iter()
        .filter(|at| (x.0..=x.1).contains(*at))
        .map(|at| frame.place((*at, frame.y.0)))
        .collect();
    for dot in &dots {
        out.circle(*dot, DOT, (Kind::EventDot, "tone-follow"));
    }
    if let Some(dot) = dots.last() {
        let start = *dot + below - Point::new(Font::SmallBold.width(words) / 2.0, 0.0);
        labels.add(words, Some(Tone::Follow), start, Point::default());
    }
    labels.add(&first, None, origin + below, Point::default());
    labels.add(
        &last,
        None,
        bottom_right + below - Point::new(Font::Small.width(&last), 0.0),
        Point::default(),
    );
    out.group(Vec::new(), labels.shapes);
}

fn draw_curve(out: &mut Shapes, curve: &PlotCurve, frame: &Frame, labels: &mut Labels) {
    let mut places: Vec<Point> = frame.visible(&curve.points).into_iter().map(|it| frame.place(it)).collect();
    let tone = tone_or_grey(curve.tone);
    let (Some(&start), Some(&end)) = (places.first(), places.last()) else { return };
    out.path(path(&places, false), (Kind::Curve, tone));
    if curve.is_filled {
        let zero = frame.place((0.0, 0.0)).y;
        places.extend([Point::new(end.x, zero), Point::new(start.x, zero)]);
        out.path(path(&places, true), (Kind::Ornament("plot-area"), tone));
    }
    out.circle(end, END_DOT, (Kind::CurveEnd, tone));
    labels.add(&curve.name, curve.tone, end + Point::new(PADDING + 1.0, 0.0), Point::new(0.0, -PADDING));
}
