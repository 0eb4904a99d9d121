//! A history: one lane per client, and one bar per operation, from its request to its reply.
//!
//! Time runs steadily while an operation is open, but long waits and pauses are shortened. Which operations
//! overlap is never changed.

use super::FigureContext;
use crate::stage::geometry::{Point, Rect, path};
use crate::stage::shape::{Align, Shapes, hue, ink, tone_class};
use crate::stage::text::Font;
use netsplit_sim::{CardForm, OperationBar};
use netsplit_text::t;

/// The length and the thickness of the bar for one round trip, in px, if time runs across and if it runs down.
const BAR_ACROSS: (f64, f64) = (116.0, 54.0);
const BAR_DOWN: (f64, f64) = (38.0, 112.0);
/// The most room that a pause and a wait take, in round trips.
const LONGEST: (f64, f64) = (0.3, 2.0);
/// The room at the end of a lane, for its arrowhead and its name, in px, if time runs across and if it runs down.
const TIP: (f64, f64) = (34.0, 22.0);

/// The lanes' extent and direction.
#[derive(Clone, Copy)]
struct Lanes {
    is_tall: bool,
    span: (f64, f64),
    bar: (f64, f64),
}

impl Lanes {
    fn font(self) -> Font {
        if self.is_tall { Font::SmallBold } else { Font::Bold }
    }

    /// Returns the lines of a bar's text, if the bar is `width` px wide.
    fn lines(self, bar: &OperationBar, width: f64) -> Vec<String> {
        self.font().two_lines(&bar.text, width - 6.0)
    }

    /// Returns the point with these coordinates along and across the direction of time.
    fn point(self, along: f64, across: f64) -> Point {
        if self.is_tall { Point::new(across, along) } else { Point::new(along, across) }
    }
}

pub fn draw(out: &mut Shapes, bars: &[OperationBar], rect: Rect, cx: FigureContext) {
    let is_person = |card: usize| cx.picture.cards[card].form == CardForm::Person;
    let heads = cx.layout.shown().filter(|(card, _)| is_person(card.index())).map(|(_, spot)| spot.middle());
    let heads: Vec<Point> = heads.collect();
    let is_tall = heads.iter().all(|head| head.y < rect.at.y);
    let across = |head: Point| if is_tall { head.x } else { head.y };
    let apart = heads.windows(2).map(|pair| across(pair[1]) - across(pair[0])).fold(f64::MAX, f64::min);
    let (span, bar) = if is_tall {
        ((rect.at.y, rect.bottom()), BAR_DOWN)
    } else {
        ((rect.at.x, rect.right()), BAR_ACROSS)
    };
    let breadth = across(Point::new(cx.layout.size.0, cx.layout.size.1));
    let to_edge = heads.iter().map(|head| across(*head).min(breadth - across(*head))).fold(bar.1, f64::min);
    let lanes = Lanes { is_tall, span, bar: (bar.0, bar.1.min(apart.min(2.0 * to_edge) - 4.0)) };
    for (nth, head) in heads.iter().enumerate() {
        lane(out, lanes, across(*head), nth + 1 == heads.len());
    }
    let network = cx.player.world().network_config();
    let round_trip = (network.delay_min + network.delay_max).max(1) as f64;
    let (places, now) = places(bars, cx.player.playhead_time_us(), round_trip, lanes);
    let start = (span.0 + 4.0).min(span.1 - if is_tall { TIP.1 } else { TIP.0 } - now * bar.0);
    for (operation, (from, to)) in bars.iter().zip(places) {
        if let Some(spot) = cx.layout.spot(operation.client) {
            draw_bar(
                out,
                operation,
                (start + from * bar.0, start + to * bar.0),
                across(spot.middle()),
                lanes,
            );
        }
    }
}

fn lane(out: &mut Shapes, lanes: Lanes, across: f64, is_named: bool) {
    let (start, end) = lanes.span;
    out.line(lanes.point(start, across), lanes.point(end - 8.0, across), ("lifeline", ""));
    let head =
        [(0.0, 0.0), (-9.0, 4.0), (-9.0, -4.0)].map(|(back, side)| lanes.point(end + back, across + side));
    out.path(path(&head, true), ("lifeline-head", ""));
    if is_named {
        let at =
            if lanes.is_tall { Point::new(across - 9.0, end - 8.0) } else { Point::new(end, across + 15.0) };
        out.text(t!("time"), (at, Align::End), Font::Small, ("muted", ""));
    }
}

/// Returns where each bar begins and ends, and where `now` is, in round trips after the first request.
fn places(bars: &[OperationBar], now: f64, round_trip: f64, lanes: Lanes) -> (Vec<(f64, f64)>, f64) {
    // The time of each request and reply, its bar, and whether it is the reply.
    let mut moments: Vec<(u64, usize, bool)> = Vec::new();
    for (nth, bar) in bars.iter().enumerate() {
        for (time, is_reply) in [(Some(bar.from), false), (bar.to, true)] {
            let Some(time) = time else { continue };
            moments.insert(moments.partition_point(|other| other.0 <= time), (time, nth, is_reply));
        }
    }
    let step = |micros: f64, open: u32| {
        (micros.max(0.0) / round_trip).min(if open == 0 { LONGEST.0 } else { LONGEST.1 })
    };
    let mut places = vec![(0.0, f64::MAX); bars.len()];
    let (mut place, mut open, mut last) = (0.0, 0, bars.first().map_or(now, |bar| bar.from as f64));
    for (time, nth, is_reply) in moments {
        place += step(time as f64 - last, open);
        last = time as f64;
        if is_reply {
            // Even the quickest operation needs room for its words.
            let lines =
                lanes.lines(&bars[nth], lanes.bar.1).len() + usize::from(!bars[nth].remark.text.is_empty());
            place = f64::max(place, places[nth].0 + if lanes.is_tall && lines > 2 { 1.3 } else { 1.0 });
            (places[nth].1, open) = (place, open - 1);
        } else {
            (places[nth].0, open) = (place, open + 1);
        }
    }
    place += step(now - last, open);
    (places.into_iter().map(|(from, to)| (from, to.min(place))).collect(), place)
}

fn draw_bar(out: &mut Shapes, bar: &OperationBar, (from, to): (f64, f64), across: f64, lanes: Lanes) {
    let (from, thickness) = (from.max(lanes.span.0), lanes.bar.1);
    if to < from + 2.0 {
        return;
    }
    let (corner, size) = (lanes.point(from, across - thickness / 2.0), lanes.point(to - from, thickness));
    let rect = Rect::new(corner.x, corner.y, size.x, size.y);
    let mut shapes = Shapes::default();
    shapes.rect(rect, 6.0, ("blank", ""));
    shapes.rect(
        rect,
        6.0,
        (if bar.to.is_some() { "cell" } else { "cell open" }, bar.hue.map_or("unowned", hue)),
    );
    if let Some(tone) = bar.remark.tone {
        shapes.rect(rect, 6.0, ("remarked", tone_class(tone)));
    }
    let (font, lines) = (lanes.font(), lanes.lines(bar, rect.width));
    let remark = if bar.remark.text.is_empty() { 0.0 } else { font.height() };
    let height = font.height() * lines.len() as f64;
    let is_whole = !lines.iter().any(|line| line.ends_with('…')) && font.width(&bar.remark.text) < rect.width;
    // A bar that is still growing, or is leaving the stage, shows no stumps of words.
    if height + remark <= rect.height - 2.0 && (is_whole || to - from >= lanes.bar.0 - 0.5) {
        shapes.lines(&lines, rect.middle() - Point::new(0.0, remark / 2.0), font, ("", ""));
        let below = (rect.middle() + Point::new(0.0, height / 2.0), Align::Middle);
        shapes.text(&font.fitted(&bar.remark.text, rect.width - 2.0), below, font, ink(bar.remark.tone, ""));
    }
    out.group(Vec::new(), shapes);
}
