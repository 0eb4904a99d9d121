//! The latest messages as a sequence diagram, with a lane from each node's card. Unlike a space-time diagram,
//! it says what each message was, and can gather the messages of a phase in a band.

mod cut;
mod steps;
mod votes;

pub use steps::Steps;

use super::partitions::{self, Partition};
use crate::stage::figures::arrows::{arrow, claim_pill, claim_words, pill_area, plate_area};
use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::{Arrow, Kind, Lifeline};
use crate::stage::primitives::measures::{GAP, HAIR, PADDING, SPACE};
use crate::stage::primitives::shape::{Shapes, ink, tone_or_grey};
use crate::stage::primitives::text::Font;
use crate::stage::route::Route;
use crate::stage::route::progress::{is_shown, message_dot};
use crate::stage::space::Space;
use netsplit_sim::{Card, DeliveryStatus, Health, LossReason, MessageRecord, NodeId, Note, Tone};
use netsplit_text::t;
use steps::{Content, Step};

/// The places along its arrow at which a message's label can stand, best first.
const LABEL_PLACES: [f64; 5] = [0.5, 0.35, 0.65, 0.22, 0.78];
/// Marks where the name of a band can break.
const SOFT_HYPHEN: char = '\u{ad}';
/// How far a band reaches above the first lane, and below the last.
const BAND_MARGIN_ABOVE: f64 = 34.0;
const BAND_MARGIN_BELOW: f64 = 38.0;
const BAND_CORNER: f64 = 7.0;
/// A band that is narrower than this has no room for a bold name.
const NARROW_BAND: f64 = 64.0;
/// The least width at which a band's caption wraps.
const CAPTION_MIN: f64 = 200.0;
/// The scale of a cross in a band, and elsewhere.
const CROSS_IN_BAND: f64 = 0.7;
const CROSS: f64 = 1.1;
const NOTE_RADIUS: f64 = 5.0;

/// The labels and the marks on the diagram, which lie above its lines.
struct Words<'a> {
    shapes: Shapes,
    space: &'a mut Space,
    layout: &'a Layout,
    /// The area of the tally, at whose edge the arrows of votes end.
    tally: Option<Rect>,
    /// Whether a marked message has been labelled. One label explains them all.
    has_named_mark: bool,
}

impl Words<'_> {
    /// Writes a note near a point, at the first of the offsets that is free. They count in halves of its size.
    fn write(&mut self, note: &Note, near: Point, offsets: &[(f64, f64)]) {
        let width = Font::SmallBold.width(&note.text) + GAP;
        let height = Font::SmallBold.height();
        let area = |(x, y): &(f64, f64)| {
            let offset = Point::new(x * (width / 2.0 + PADDING), y * (height / 2.0 + PADDING));
            Rect::around(near + offset, width, height).pushed_inside(self.layout.size, HAIR)
        };
        let lines = std::slice::from_ref(&note.text);
        claim_words(self.space, lines, offsets.iter().map(area), Font::SmallBold, ink(note.tone, ""));
    }
}

pub fn draw(out: &mut Shapes, space: &mut Space, steps: &Steps, cards: &[Card], layout: &Layout) {
    let mut lines = Shapes::default();
    let mut shapes = Shapes::default();
    let tally = votes::draw_tally(&mut shapes, steps, cards);
    space.reserve(tally);
    space.reserve_words_in(&shapes);
    let mut words = Words { shapes, space, layout, tally, has_named_mark: false };
    if steps.has_bands() {
        bands(&mut lines, &mut words, steps);
    }
    for node in (0..steps.lanes.places.len()).map(NodeId::from) {
        lane(&mut lines, steps, node, layout);
    }
    cut::draw(&mut lines, steps);
    let partitions = partitions::visible(steps.moment, &steps.lanes, layout, &|when| steps.place_of(when));
    for partition in &partitions {
        partition.draw(&mut lines, &steps.lanes, layout);
    }
    let time = steps.moment.time_us;
    let events = steps.moment.when.events;
    // The newest steps get the first choice of room for their words.
    for (nth, step) in steps.all.iter().enumerate().rev() {
        let shows_all = steps.bypasses_inbox(nth);
        // An arrow whose start has scrolled away would begin in mid-air.
        let start = if steps.has_bands() { step.middle() } else { step.span.0 + GAP };
        for (_, sent) in step
            .messages()
            .iter()
            .filter(|(_, sent)| start >= steps.lanes.span.0 || is_shown(sent, time, events))
        {
            if let Some(route) = steps.route_in(nth, sent) {
                message(&mut lines, &mut words, steps, sent, &route, &partitions, shows_all);
            }
        }
        remark(&mut words, steps, step);
    }
    for start in partitions.iter().filter_map(|partition| partition.start(&steps.lanes)) {
        let before = if steps.lanes.is_tall { (0.0, -1.0) } else { (-1.0, 0.0) };
        words.write(&Note::toned(t!("cut begins"), Tone::Bad), start, &[before]);
    }
    if !steps.has_bands() {
        let end = steps.lanes.point(steps.lanes.span.1, steps.lanes.shown().fold(0.0, f64::max));
        let time = t!("time");
        let offset = if steps.lanes.is_tall { (-24.0, -8.0) } else { (-16.0, -13.0) };
        let area = Rect::around(end + Point::new(offset.0, offset.1), Font::Small.width(time), 14.0);
        claim_words(words.space, &[time.to_owned()], [area], Font::Small, ("muted", ""));
    }
    out.group(vec![("class", "sequence".to_owned())], lines);
    out.group(Vec::new(), words.shapes);
}

/// Draws a node's lane, which is dashed while the node is down.
fn lane(out: &mut Shapes, steps: &Steps, node: NodeId, layout: &Layout) {
    let (Some(across), Some(spot)) = (steps.lanes.of(node), layout.spot(node)) else { return };
    let start = steps.lanes.point(steps.lanes.along(spot.body.corners()[2]), across);
    let mut inboxes = steps.diagram.phases.iter().filter_map(|phase| steps.inbox_of(phase));
    let up = if inboxes.any(|inbox| inbox.node == node) { Lifeline::Highlighted } else { Lifeline::Up };
    let change = |step: &Step| match step.content {
        Content::Crash(who) if who == node => Some((step.middle(), up)),
        Content::Restart(who) if who == node => Some((step.middle(), Lifeline::Down)),
        _ => None,
    };
    let (first, last) = steps.lanes.span;
    let mut stretches: Vec<_> = steps.all.iter().filter_map(change).filter(|(end, _)| *end > first).collect();
    let is_down = steps.moment.frame.nodes[node.index()].health == Health::Crashed;
    stretches.push((last, if is_down { Lifeline::Down } else { up }));
    steps.lanes.draw(out, start, &stretches);
}

/// Draws a band behind the messages of each phase, with its name above the lanes and its caption below.
fn bands(out: &mut Shapes, words: &mut Words, steps: &Steps) {
    let top = steps.lanes.shown().fold(f64::MAX, f64::min);
    let bottom = steps.lanes.shown().fold(0.0, f64::max);
    let mut captions: Vec<(&str, Rect)> = Vec::new();
    for (nth, step) in steps.all.iter().enumerate() {
        let Some((_, first)) = step.messages().first() else { continue };
        let start = step.span.0.max(steps.lanes.span.0) + 1.0;
        let end = step.span.1.min(steps.lanes.span.1) - 1.0;
        if end < start + GAP {
            continue;
        }
        let corner = steps.lanes.point(start, (top - BAND_MARGIN_ABOVE).max(0.0));
        let size = steps.lanes.point(end, (bottom + BAND_MARGIN_BELOW).min(words.layout.size.1)) - corner;
        let area = Rect::new(corner.x, corner.y, size.x, size.y);
        out.rect(area, BAND_CORNER, (Kind::Region { is_toned: false }, ""));
        let name = steps.phase(first).map_or(first.style.kind.id(), |phase| &phase.name);
        // On narrow bands, bold names would run into each other.
        let font = if step.span.1 - step.span.0 < NARROW_BAND { Font::Small } else { Font::SmallBold };
        let fits = |line: &String| font.width(line) <= area.width + 1.0;
        let unbroken = name.replace(SOFT_HYPHEN, "");
        let in_full = steps.is_resent(nth).then(|| t!("{phase}, resent", phase = unbroken.as_str()));
        let mut lines = vec![in_full.filter(fits).unwrap_or(unbroken)];
        if !fits(&lines[0]) {
            lines = name.replace(SOFT_HYPHEN, "-").split_inclusive('-').map(str::to_owned).collect();
        }
        let room = Rect { height: top - 2.0 - area.at.y, ..area };
        if lines.iter().all(fits) && Font::SmallBold.height() * lines.len() as f64 <= room.height {
            out.lines(&lines, room.middle(), font, ("", ""));
            let size = Point::new(font.widest(&lines), font.height() * lines.len() as f64);
            words.space.reserve_words([Rect::around(room.middle(), size.x, size.y)]);
        }
        let caption =
            steps.inbox(first).filter(|_| !steps.bypasses_inbox(nth)).map_or("", |inbox| &inbox.caption);
        match captions.last_mut().filter(|(other, _)| *other == caption) {
            Some((_, shared)) => *shared = shared.union(area),
            None => captions.push((caption, area)),
        }
    }
    // Below low cards, a caption would reach into the next figure.
    words.space.reserve(words.layout.figures.iter().map(|(_, area)| *area).filter(|area| area.at.y > bottom));
    for (caption, area) in captions.into_iter().rev().filter(|(caption, _)| !caption.is_empty()) {
        let lines = Font::Small.two_lines(caption, area.width.max(CAPTION_MIN));
        let place = plate_area(&lines, Point::new(area.middle().x, bottom + SPACE + PADDING));
        let place = place.moved(Point::new((steps.lanes.span.1 - place.right()).min(0.0), 0.0));
        let place = place.pushed_inside(words.layout.size, HAIR);
        claim_words(words.space, &lines, [place], Font::Small, ("toned", "tone-follow"));
    }
}

/// Draws a message's arrow as far as the message has come.
fn message(
    out: &mut Shapes,
    words: &mut Words,
    steps: &Steps,
    sent: &MessageRecord,
    route: &Route,
    partitions: &[Partition],
    shows_all: bool,
) {
    let time = steps.moment.time_us;
    let events = steps.moment.when.events;
    let phase = steps.phase(sent);
    let inbox = steps.inbox(sent);
    let marked = phase.and_then(|phase| phase.marked.as_ref()).filter(|(tone, _)| *tone == sent.style.tone);
    let tone = (!steps.has_bands() || marked.is_some()).then_some(sent.style.tone);
    let crossing = partitions.iter().filter_map(|partition| partition.crossing(sent, route)).reduce(f64::min);
    let from = route.at(0.0);
    let reached = message_dot(sent, time, route, crossing, false).at;
    let is_flying = is_shown(sent, time, events);
    let is_lost = matches!(sent.fate, DeliveryStatus::Lost(_));
    let end = if is_flying || is_lost { reached } else { route.at(1.0) };
    let has_arrived = !is_flying && !is_lost;
    if inbox.is_some_and(|inbox| inbox.node != sent.name.to) {
        // Messages to other nodes usually appear only if the reader has to deliver them, or has dropped them.
        let is_by_hand =
            sent.fate == DeliveryStatus::Lost(LossReason::Dropped) || is_flying && sent.is_held();
        if !is_by_hand && !shows_all {
            return;
        }
        out.line(from, end, (Kind::Arrow(Arrow::Aside), tone_or_grey(tone)));
    } else if tone.is_none() && phase.is_some_and(|phase| phase.is_faint) {
        let mut faint = Shapes::default();
        arrow(&mut faint, &Route::Straight(from, end), None, has_arrived);
        out.group(vec![("class", "ample".to_owned())], faint);
    } else {
        if has_arrived && marked.is_some() && inbox.is_some_and(|inbox| inbox.ignores_marked) {
            let short = from.towards(end, 0.72);
            out.line(from, short, (Kind::Arrow(Arrow::Ignored), tone_or_grey(tone)));
            out.cross(short, CROSS_IN_BAND);
        } else {
            let tally = words.tally.filter(|area| inbox.is_some() && area.distance_to(end) < 1.0);
            let tip = tally.map_or(end, |area| area.exit(end, (from - end).unit()));
            arrow(out, &Route::Straight(from, tip), tone.or(inbox.map(|_| Tone::Follow)), has_arrived);
        }
        if let Some((_, label)) = marked.filter(|_| has_arrived && inbox.is_some() && !words.has_named_mark) {
            words.has_named_mark =
                claim_pill(words.space, label, [pill_area(label, from.towards(end, 0.25))], tone);
        }
    }
    // Until the message's token has gone, the token says what it is.
    if is_flying {
        return;
    }
    if is_lost {
        out.cross(end, if steps.has_bands() { CROSS_IN_BAND } else { CROSS });
    }
    if steps.has_bands() || from.distance(route.at(1.0)) < 60.0 {
        return;
    }
    if is_lost {
        let ahead = if (route.at(1.0) - from).x > 0.0 { 1.0 } else { -1.0 };
        words.write(&Note::toned(t!("lost"), Tone::Bad), end, &[(ahead, 0.0), (0.0, 1.0), (0.0, -1.0)]);
    }
    let label = steps.moment.names.with_titles(&sent.label);
    let mut places = LABEL_PLACES.map(|share| pill_area(&label, from.towards(end, share)));
    if !steps.diagram.cut.is_empty() {
        // In the middle, the label would hide where the arrow crosses the cut.
        places.rotate_right(2);
    }
    claim_pill(words.space, &label, places, tone);
}

/// Marks on a node's lane what the node did.
fn remark(words: &mut Words, steps: &Steps, step: &Step) {
    let (node, note) = match step.content {
        Content::Messages(..) => return,
        Content::Remark(node, note) => (node, note.clone()),
        Content::Crash(node) => (node, Note::toned(t!(verb: "crashes"), Tone::Bad)),
        Content::Restart(node) => (node, Note::new(t!("restarts"))),
    };
    let along = step.middle();
    let Some(across) = steps.lanes.of(node).filter(|_| along > steps.lanes.span.0) else { return };
    let at = steps.lanes.point(along, across);
    if matches!(step.content, Content::Crash(_)) {
        words.shapes.cross(at, CROSS);
    } else {
        words.shapes.circle(at, NOTE_RADIUS, (Kind::EventDot, tone_or_grey(note.tone)));
    }
    if steps.diagram.cut.contains(&(node, step.at)) {
        // More words would cover the cut, so only its first lane has them.
        if steps.diagram.cut.iter().all(|(other, _)| *other >= node) {
            words.write(&note, at, &[(-1.0, -1.0)]);
        }
        return;
    }
    // The side with fewer lanes has fewer arrows.
    let before = steps.lanes.shown().filter(|lane| *lane < across).count();
    let outer = if 2 * before + 1 < steps.lanes.shown().count() { -1.0 } else { 1.0 };
    if steps.lanes.is_tall {
        words.write(&note, at, &[(-outer, 0.0), (outer, 0.0)]);
    } else {
        words.write(
            &note,
            at,
            &[(0.0, outer), (0.8, outer), (-0.8, outer), (0.0, -outer), (0.0, 2.0 * outer)],
        );
    }
}
