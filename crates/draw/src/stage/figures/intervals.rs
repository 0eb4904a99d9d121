//! Intervals as bars above an axis, each with its caption and the values at its ends. Durations are shaded.

use super::arrows::{arrow, plate_area};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR, PADDING, SMALL_CORNER};
use crate::stage::primitives::shape::{Align, Shapes, Style, tone_class};
use crate::stage::primitives::text::Font;
use crate::stage::route::Route;
use netsplit_sim::{IntervalBar, IntervalChart};

/// The height of the title and the mark's name above the bars, and of the axis below them, in px.
const TEXT_ABOVE: f64 = 42.0;
const TEXT_BELOW: f64 = 22.0;

/// The height of a chart's only interval, in px.
const LONE_HEIGHT: f64 = 42.0;
/// The height of a line of small text.
const TEXT_HEIGHT: f64 = 14.0;
/// The distance between a text and a bar or a line beside it.
const CLEARANCE: f64 = 6.0;
/// The length of a mark on the axis.
const TICK: f64 = 5.0;
/// The room for a caption above a bar.
const CAPTION: f64 = 18.0;
const BAR_MAX: f64 = 32.0;
/// The greatest height of a chart with one bar.
const LONE_CHART: f64 = 176.0;
/// The greatest height of any other chart, and what each lane adds to it.
const CHART_HEIGHT_MAX: f64 = 120.0;
const HEIGHT_PER_LANE: f64 = 52.0;

/// The area above the axis, and where the mark's line crosses it.
#[derive(Clone, Copy)]
struct Plot {
    area: Rect,
    mark: f64,
}

impl Plot {
    fn x(self, share: f64) -> f64 {
        self.area.at.x + share * self.area.width
    }

    fn outline(self, bar: &IntervalBar, y: f64, height: f64) -> Rect {
        let left = self.x(bar.span.0);
        let right = self.x(bar.span.1);
        Rect::around(Point::new(f64::midpoint(left, right), y), (right - left).max(2.0), height)
    }

    /// Returns the place for words around `middle`, moved sideways if they would stick out.
    fn place(self, middle: Point, width: f64) -> Rect {
        let x = (middle.x - width / 2.0).min(self.area.right() - width).max(self.area.at.x);
        Rect::new(x, middle.y - TEXT_HEIGHT / 2.0, width, TEXT_HEIGHT)
    }

    fn write(self, out: &mut Shapes, text: &str, middle: Point, font: Font, style: Style) {
        out.text(text, self.place(middle, font.width(text)).middle(), Align::Middle, font, style);
    }

    /// Writes a bar's caption near `middle`, but beside the mark's line.
    fn caption(self, out: &mut Shapes, bar: &IntervalBar, mut middle: Point) {
        if bar.caption.is_empty() {
            return;
        }
        let width = Font::SmallBold.width(&bar.caption);
        if (middle.x - self.mark).abs() < width / 2.0 + CLEARANCE {
            middle.x = self.mark + (width / 2.0 + CLEARANCE).copysign(middle.x - self.mark);
        }
        let place = self.place(middle, width);
        // A caption that is too long for its side interrupts the line.
        if (place.at.x..place.right()).contains(&self.mark) {
            out.rect(place, 0.0, (Kind::Ornament("gap"), ""));
        }
        self.write(out, &bar.caption, middle, Font::SmallBold, ("toned", tone_class(bar.tone)));
    }
}

pub fn draw(out: &mut Shapes, chart: &IntervalChart, rect: Rect) {
    let is_alone = chart.ticks.is_empty() && chart.bars.iter().filter(|bar| bar.ends.is_some()).count() == 1;
    let lanes = chart.bars.len().max(2) as f64;
    let (most, headroom) =
        if is_alone { (LONE_CHART, TEXT_HEIGHT) } else { (CHART_HEIGHT_MAX + HEIGHT_PER_LANE * lanes, 0.0) };
    let rect = Rect::around(rect.middle(), rect.width, rect.height.min(most));
    let top = rect.at.y + TEXT_ABOVE + headroom;
    let bottom = rect.bottom() - TEXT_BELOW;
    let area = Rect::new(rect.at.x, top, rect.width, bottom - top);
    let plot = Plot { area, mark: area.at.x + chart.mark.0 * area.width };
    let at = |share: f64, y: f64| Point::new(plot.x(share), y);
    let is_large = is_alone && Font::Large.width(&chart.title) <= rect.width;
    plot.write(
        out,
        &chart.title,
        at(0.5, rect.at.y + PADDING),
        if is_large { Font::Large } else { Font::Bold },
        ("", ""),
    );
    for duration in chart.bars.iter().filter(|bar| bar.ends.is_none()) {
        out.rect(
            plot.outline(duration, area.middle().y, area.height),
            0.0,
            (Kind::Duration, tone_class(duration.tone)),
        );
    }
    arrow(out, &Route::Straight(at(0.0, bottom), at(1.0, bottom)), None, true);
    let (mark, name) = &chart.mark;
    out.line(at(*mark, top), at(*mark, bottom), (Kind::Instant, "tone-lead"));
    plot.write(out, name, at(*mark, top - PADDING - HAIR), Font::Bold, ("toned", "tone-lead"));
    for (share, name) in &chart.ticks {
        out.line(at(*share, bottom), at(*share, bottom + TICK), (Kind::Tick, ""));
        plot.write(out, name, at(*share, bottom + TEXT_HEIGHT), Font::Small, ("muted", ""));
    }
    let lane = (area.height - GAP) / lanes;
    for (nth, bar) in chart.bars.iter().enumerate() {
        let height = (lane - CAPTION).min(BAR_MAX);
        let end = top + lane * (nth + 1) as f64;
        match &bar.ends {
            Some(ends) if is_alone => {
                lone_interval(
                    out,
                    plot,
                    bar,
                    ends,
                    plot.outline(bar, bottom - LONE_HEIGHT / 2.0, LONE_HEIGHT),
                );
            }
            Some(ends) => interval(out, plot, bar, ends, plot.outline(bar, end - height / 2.0 - 2.0, height)),
            None if is_alone => countdown(out, plot, bar, plot.outline(bar, top + lane / 2.0, lane)),
            None => duration(out, plot, bar, plot.outline(bar, end - lane / 2.0, lane)),
        }
    }
}

fn interval(out: &mut Shapes, plot: Plot, bar: &IntervalBar, [first, last]: &[String; 2], outline: Rect) {
    out.rect(outline, SMALL_CORNER, (Kind::Interval, tone_class(bar.tone)));
    let middle = outline.middle();
    let [left, right] = [outline.at.x, outline.right()].map(|x| Point::new(x, middle.y));
    let widths = [first, last].map(|end| Font::Small.width(end) + CLEARANCE + 1.0);
    let gap = Point::new(CLEARANCE, 0.0);
    if widths[0] + widths[1] < outline.width {
        out.text(first, left + gap, Align::Start, Font::Small, ("", ""));
        out.text(last, right - gap, Align::End, Font::Small, ("", ""));
    } else if left.x - widths[0] > plot.area.at.x && right.x + widths[1] < plot.area.right() {
        out.text(first, left - gap, Align::End, Font::Small, ("halo", ""));
        out.text(last, right + gap, Align::Start, Font::Small, ("halo", ""));
    } else {
        plot.write(out, &format!("{first}, {last}"), middle, Font::Small, ("halo", ""));
    }
    plot.caption(out, bar, Point::new(middle.x, outline.at.y - CAPTION / 2.0));
}

/// Draws the only interval of a chart without ticks. Its ends label the axis, so its caption can go inside.
fn lone_interval(out: &mut Shapes, plot: Plot, bar: &IntervalBar, ends: &[String; 2], outline: Rect) {
    let tone = tone_class(bar.tone);
    let axis = plot.area.bottom();
    let mut free = plot.area.at.x;
    for (x, name) in [outline.at.x, outline.right()].into_iter().zip(ends) {
        out.line(Point::new(x, outline.middle().y), Point::new(x, axis + TICK), (Kind::IntervalEnd, tone));
        let width = Font::Bold.width(name);
        let middle = Point::new(x.max(free + width / 2.0), axis + TEXT_HEIGHT);
        plot.write(out, name, middle, Font::Bold, ("toned", tone));
        free = middle.x + width / 2.0 + PADDING;
    }
    out.rect(outline, SMALL_CORNER, (Kind::Interval, tone));
    // Whether the mark lies within the interval is the point of this chart, so the bar must not hide it.
    let cut = plot.mark.max(outline.at.x).min(outline.right());
    out.line(Point::new(plot.mark, outline.at.y), Point::new(plot.mark, axis), (Kind::Instant, "tone-lead"));
    let before = cut - outline.at.x;
    let after = outline.right() - cut;
    let (x, width) = if before > after { (outline.at.x, before) } else { (cut, after) };
    if !write_inside(out, bar, Rect::new(x, outline.at.y, width, outline.height)) {
        let x = outline.right() + Font::SmallBold.width(&bar.caption) / 2.0 + CLEARANCE;
        plot.caption(out, bar, Point::new(x, outline.middle().y));
    }
}

/// Draws a duration as an arrow, which shows how far the only interval still has to move.
fn countdown(out: &mut Shapes, plot: Plot, bar: &IntervalBar, shade: Rect) {
    let y = shade.bottom() - GAP;
    if shade.width > TEXT_HEIGHT {
        arrow(
            out,
            &Route::Straight(Point::new(shade.at.x, y), Point::new(shade.right(), y)),
            Some(bar.tone),
            true,
        );
    }
    duration(out, plot, bar, Rect { height: shade.height - PADDING, ..shade });
}

/// Writes a duration's caption in its shade or, if that is too narrow, on its left.
fn duration(out: &mut Shapes, plot: Plot, bar: &IntervalBar, shade: Rect) {
    if !write_inside(out, bar, shade) {
        let x = shade.at.x - Font::SmallBold.width(&bar.caption) / 2.0 - CLEARANCE;
        plot.caption(out, bar, Point::new(x, shade.middle().y));
    }
}

/// Writes a caption in `room`, as large as it fits. Returns whether it does.
fn write_inside(out: &mut Shapes, bar: &IntervalBar, room: Rect) -> bool {
    [Font::Bold, Font::SmallBold].into_iter().any(|font| {
        let lines = font.two_lines(&bar.caption, room.width - PADDING);
        let fits = lines.join(" ") == bar.caption && plate_area(&lines, room.at).height <= room.height + GAP;
        if fits {
            out.lines(&lines, room.middle(), font, ("toned", tone_class(bar.tone)));
        }
        fits
    })
}
