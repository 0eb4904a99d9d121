//! A history: one lane per client, and one bar per operation, from its request to its reply.
//!
//! Time runs steadily while an operation is open, but long waits and pauses are shortened. Which operations
//! overlap is never changed.

use super::FigureContext;
use crate::stage::layout::lifelines::Lifelines;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::{Kind, Lifeline};
use crate::stage::primitives::measures::{GAP, PADDING, SPACE};
use crate::stage::primitives::shape::{Align, Shapes, hue, ink, tone_class};
use crate::stage::primitives::text::Font;
use netsplit_sim::{CardForm, OperationBar};
use netsplit_text::t;

/// The length and the thickness of the bar for one round trip, in px, if time runs across and if it runs down.
const BAR_LENGTH_ACROSS: f64 = 116.0;
const BAR_THICKNESS_ACROSS: f64 = 54.0;
const BAR_LENGTH_DOWN: f64 = 38.0;
const BAR_THICKNESS_DOWN: f64 = 112.0;
/// The most room that a pause and a wait take, in round trips.
const LONGEST_PAUSE: f64 = 0.3;
const LONGEST_WAIT: f64 = 2.0;
/// What is left of a pause on a crowded lane, in round trips.
const TIGHTEST_PAUSE: f64 = 0.06;
/// The room at the end of a lane, for its arrowhead and its name, in px, if time runs across and if it runs down.
const TIP_ACROSS: f64 = 34.0;
const TIP_DOWN: f64 = 22.0;
const BAR_CORNER: f64 = 6.0;
/// The distance between a bar's side and its text.
const BAR_PADDING: f64 = 3.0;

fn font(lanes: &Lifelines) -> Font {
    if lanes.is_tall { Font::SmallBold } else { Font::Bold }
}

pub fn draw(out: &mut Shapes, bars: &[OperationBar], rect: Rect, cx: FigureContext) {
    let is_person = |card: usize| cx.picture.cards[card].form == CardForm::Person;
    let lanes = &Lifelines::from_cards(cx.layout, rect, cx.picture.cards.len(), &is_person);
    let Lifelines { is_tall, span, .. } = *lanes;
    for across in lanes.shown() {
        lanes.draw_plain(out, across, [Kind::Lifeline(Lifeline::Up), Kind::Ornament("lifeline-head")]);
    }
    if let Some(last) = lanes.shown().last() {
        let at = if is_tall {
            Point::new(last - PADDING, span.1 - PADDING)
        } else {
            Point::new(span.1, last + SPACE - 1.0)
        };
        out.text(t!("time"), at, Align::End, Font::Small, ("muted", ""));
    }
    let (length, thickest) = if is_tall {
        (BAR_LENGTH_DOWN, BAR_THICKNESS_DOWN)
    } else {
        (BAR_LENGTH_ACROSS, BAR_THICKNESS_ACROSS)
    };
    let apart = lanes.shown().zip(lanes.shown().skip(1)).map(|(a, b)| b - a).fold(f64::MAX, f64::min);
    let breadth = lanes.across(Point::new(cx.layout.size.0, cx.layout.size.1));
    let to_edge = lanes.shown().map(|lane| lane.min(breadth - lane)).fold(thickest, f64::min);
    let thickness = thickest.min(apart.min(2.0 * to_edge) - GAP);
    let network = cx.moment.world.network_config();
    let round_trip = (network.delay_min + network.delay_max).max(1) as f64;
    let placed = |pause| places(bars, cx.moment.time_us, round_trip, pause, lanes, thickness);
    let room = (span.1 - span.0 - GAP - TIP_DOWN) / length;
    let pause = if is_tall { fitting_pause(room, &|pause| placed(pause).1) } else { LONGEST_PAUSE };
    let (places, now) = placed(pause);
    let start = (span.0 + GAP).min(span.1 - if is_tall { TIP_DOWN } else { TIP_ACROSS } - now * length);
    for (operation, (from, to)) in bars.iter().zip(places) {
        let from = (start + from * length).max(span.0);
        let to = start + to * length;
        if let Some(spot) = cx.layout.spot(operation.client).filter(|_| to >= from + 2.0) {
            let rect = lanes.bar((from, to), lanes.across(spot.middle()), thickness);
            draw_bar(out, operation, rect, font(lanes), is_tall || to - from >= length - 0.5);
        }
    }
}

/// A phone's lanes are short, so the pauses shrink before the oldest operation has to leave the stage.
fn fitting_pause(room: f64, length_with: &dyn Fn(f64) -> f64) -> f64 {
    let tight = length_with(TIGHTEST_PAUSE);
    let loose = length_with(LONGEST_PAUSE);
    if loose <= room {
        LONGEST_PAUSE
    } else if tight >= room {
        TIGHTEST_PAUSE
    } else {
        TIGHTEST_PAUSE + (LONGEST_PAUSE - TIGHTEST_PAUSE) * (room - tight) / (loose - tight)
    }
}

/// Returns where each bar begins and ends, and where `now` is, in round trips after the first request.
fn places(
    bars: &[OperationBar],
    now: f64,
    round_trip: f64,
    pause: f64,
    lanes: &Lifelines,
    thickness: f64,
) -> (Vec<(f64, f64)>, f64) {
    // The time of each request and reply, its bar, and whether it is the reply.
    let mut moments: Vec<(u64, usize, bool)> = Vec::new();
    for (nth, bar) in bars.iter().enumerate() {
        for (time, is_reply) in [(Some(bar.from), false), (bar.to, true)] {
            let Some(time) = time else { continue };
            moments.insert(moments.partition_point(|other| other.0 <= time), (time, nth, is_reply));
        }
    }
    let step = |micros: f64, open: u32| {
        (micros.max(0.0) / round_trip).min(if open == 0 { pause } else { LONGEST_WAIT })
    };
    let mut places = vec![(0.0, f64::MAX); bars.len()];
    let mut place = 0.0;
    let mut open = 0;
    let mut last = bars.first().map_or(now, |bar| bar.from as f64);
    for (time, nth, is_reply) in moments {
        place += step(time as f64 - last, open);
        last = time as f64;
        if is_reply {
            // Even the quickest operation needs room for its words.
            let lines = font(lanes).two_lines(&bars[nth].text, thickness - 2.0 * BAR_PADDING).len()
                + usize::from(!bars[nth].remark.text.is_empty());
            place = f64::max(place, places[nth].0 + if lanes.is_tall && lines > 2 { 1.3 } else { 1.0 });
            places[nth].1 = place;
            open -= 1;
        } else {
            places[nth].0 = place;
            open += 1;
        }
    }
    place += step(now - last, open);
    (places.into_iter().map(|(from, to)| (from, to.min(place))).collect(), place)
}

fn draw_bar(out: &mut Shapes, bar: &OperationBar, rect: Rect, font: Font, has_full_width: bool) {
    let mut shapes = Shapes::default();
    shapes.rect(rect, BAR_CORNER, (Kind::Ornament("blank"), ""));
    shapes.rect(
        rect,
        BAR_CORNER,
        (Kind::Operation { is_open: bar.to.is_none() }, bar.hue.map_or("unowned", hue)),
    );
    if let Some(tone) = bar.remark.tone {
        shapes.rect(rect, BAR_CORNER, (Kind::Ornament("remarked"), tone_class(tone)));
    }
    let room = rect.width - 2.0 * BAR_PADDING;
    let lines = if has_full_width {
        font.two_condensed_lines(&bar.text, room)
    } else {
        font.two_lines(&bar.text, room)
    };
    let remark = if bar.remark.text.is_empty() { 0.0 } else { font.height() };
    let height = font.height() * lines.len() as f64;
    let is_whole = lines.join(" ") == bar.text && font.width(&bar.remark.text) < rect.width;
    // A bar that is still growing, or is leaving the stage, shows no stumps of words.
    if height + remark <= rect.height - 2.0 && (is_whole || has_full_width) {
        shapes.lines_within(&lines, room, rect.middle() - Point::new(0.0, remark / 2.0), font, ("", ""));
        let below = rect.middle() + Point::new(0.0, height / 2.0);
        shapes.text_within(
            &bar.remark.text,
            rect.width - 2.0,
            below,
            Align::Middle,
            font,
            ink(bar.remark.tone, ""),
        );
    }
    out.group(Vec::new(), shapes);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_shrink_only_as_far_as_the_operations_need_their_room() {
        let three_bars = |pause: f64| 3.0 + 3.0 * pause;
        for (room, pause) in [(5.0, LONGEST_PAUSE), (3.6, 0.2), (2.0, TIGHTEST_PAUSE)] {
            assert!((fitting_pause(room, &three_bars) - pause).abs() < 0.001, "{room}");
        }
    }
}
