//! Draws a card. Its shapes are relative to the top-left corner of its body, so they stay the same while the
//! card moves.

mod bubble;
mod cells;
mod clock_face;
pub mod clock_room;
mod disc;
mod document;
mod footprint;
mod line;
mod line_size;
mod log;
mod meters;
mod outline;
mod parts;
mod person;
mod queue;
mod size;
mod table;
mod tally;
mod timeout;

pub use cells::{CELL_HEIGHT, COLOURS, cell, cell_width, clock_cells, clock_corner, clock_text, clock_width};
pub use footprint::with_footprints;
pub use log::{LogGrid, LogWindow};
pub use meters::clock_error;
pub use parts::{duration, note, note_text};
pub use size::{CardSize, fitted, fitted_layout};
pub use tally::Tally;
pub use timeout::TimeoutRing;

use super::layout::{Detail, Spot};
use super::primitives::geometry::{Point, Rect};
use super::primitives::icons;
use super::primitives::kind::{Kind, Sign};
use super::primitives::measures::{GAP, HAIR, SMALL_CORNER, TAP_TARGET, USUAL_NAME};
use super::primitives::shape::{Align, Shapes, Style, Text, card_tone, hue};
use super::primitives::text::{CONDENSED, Font};
use crate::numbers::px;
use netsplit_sim::{ByzantineFault, Card, CardForm, Health, Icon, Part, Tone};
use netsplit_text::{t, tr};
use size::{HEADER, PADDING_X, PADDING_Y, PART_GAP};
use std::ops::Range;

/// The radius of a card's corners, in px.
pub const CORNER: f64 = 8.0;
/// The distance from a header's left edge to the middle of its icon, and to the title after the icon.
const ICON_MIDDLE: f64 = 14.0;
const AFTER_ICON: f64 = 28.0;
/// The side of the coloured square behind a header's icon.
const SWATCH: f64 = 19.0;
/// The scale of a header's icon, and of the badge on a smaller form.
const ICON_SCALE: f64 = 0.9;
const BADGE_SCALE: f64 = 0.75;
/// The radius of the ring around a header's icon, and how much an icon shrinks to fit inside a ring.
const RING: f64 = 9.0;
const IN_RING: f64 = 0.7;
/// The radius of the disc behind a crashed node's cross or an hourglass, and the cross's scale, for an icon of scale 1.
const CRASH_RADIUS: f64 = 10.5;
const CRASH_SCALE: f64 = 0.8;
/// On a crowded stage, a timeout is hidden while more than this share of it is left.
const AMPLE: f64 = 0.55;

/// What a card's drawing depends on, besides the card itself.
#[derive(Clone, Copy)]
pub struct CardContext<'a> {
    /// The node's short name, such as `n1`. Empty for a card that isn't a node.
    pub name: &'a str,
    /// All of the picture's cards, whose names must still differ when they are shortened.
    pub peers: &'a [Card],
    pub health: Health,
    /// What the card says about the node's disk, if it has stalled.
    pub stall: Option<&'static str>,
    pub fault: Option<&'static ByzantineFault>,
    /// Whether a fault keeps the node waiting.
    pub is_unserved: bool,
    /// The same card a moment earlier, so that changes can be highlighted.
    pub earlier: Option<&'a Card>,
    /// The time shown, in µs.
    pub time: f64,
    pub grid: &'a LogGrid,
    /// The card's measurements among the others of its picture, which make the names in lines equally wide.
    pub size: Option<&'a CardSize>,
}

impl CardContext<'_> {
    /// Returns as much of a name as fits in `room` px once it is condensed.
    fn condensed_name(self, name: &str, font: Font, room: f64) -> String {
        self.fitted_name(name, font, room / CONDENSED)
    }

    fn fitted_name(self, name: &str, font: Font, room: f64) -> String {
        font.fitted_name(name, &mut self.peers.iter().map(|peer| peer.title.as_str()), room)
    }

    /// Whether a card's title is its node's name. A lab sizes its cards for any other title.
    fn is_titled_by_name(self, card: &Card) -> bool {
        card.title == self.name
    }
}

/// A card as it appears at one instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CardDrawing {
    /// Where the card is on the stage.
    pub body: Rect,
    /// The area on the stage that no part of the card leaves.
    pub room: Rect,
    pub detail: Detail,
    /// The radius of the body's corners.
    pub corner: f64,
    /// The CSS class of the card's colour.
    pub tone: &'static str,
    /// Whether the card is drawn as a person, and so has no outline.
    pub is_person: bool,
    /// Whether the sentence below the stage is about this card.
    pub is_subject: bool,
    /// The outline and the fill, which the reader clicks.
    pub ground: Shapes,
    pub contents: Shapes,
    /// The index and the area of each part that is drawn, relative to the card. [`part_of`] looks an index up.
    pub parts: Vec<(usize, Rect)>,
    /// Where the card's log is, if it shows one.
    pub log: Option<LogWindow>,
    /// Where the tally in the card's body or header is on the stage, if it has one.
    pub tally: Option<Rect>,
    /// Where the card's timeout is drawn, if it has one.
    pub timeout: Option<TimeoutRing>,
    /// Opaque areas outside the body, such as a speech bubble.
    pub attachments: Vec<Rect>,
    /// The room for the node's vector clock, relative to the card. It has no height if the card shows none.
    pub clock: Rect,
    /// The node's vector clock in words, if the reader has switched clocks on and it is shown.
    pub spoken_clock: Option<String>,
}

impl CardDrawing {
    pub fn new(card: &Card, spot: &Spot, detail: Detail, cx: CardContext) -> Self {
        let tone = card_tone(cx.fault.map(|_| Tone::Byzantine).or(card.tone), cx.health);
        let mut out =
            CardDrawing { body: spot.body, room: spot.room, detail, corner: CORNER, tone, ..Self::default() };
        let room = spot.room.moved(spot.body.at * -1.0);
        match card.form {
            CardForm::Disc => disc::draw(&mut out, card, detail, cx),
            _ if detail >= Detail::Dot => out.dot(card, detail, cx),
            _ if detail == Detail::Line => line::draw(&mut out, card, room, cx),
            CardForm::Box if detail == Detail::Outline => outline::draw(&mut out, card, cx),
            CardForm::Person | CardForm::Crowd => person::draw(&mut out, card, room, detail, cx),
            CardForm::Box | CardForm::Sheet => out.boxed(card, room, detail, cx),
        }
        out
    }

    /// Returns the body relative to its own corner.
    pub fn outline(&self) -> Rect {
        Rect::new(0.0, 0.0, self.body.width, self.body.height)
    }

    /// Returns the arrowhead with which a lesson or the reader's request points at the card.
    pub fn pointer(&self) -> Shapes {
        /// The length of the pointer at a card, and half its width, in px.
        const POINTER_LENGTH: f64 = 13.0;
        const POINTER_WING: f64 = 8.0;
        // A bubble or another card can be right above, so the pointer comes from the left.
        // At the stage's edge, it reaches further into the card.
        let tip = Point::new(GAP.max(POINTER_LENGTH - self.body.at.x), self.outline().middle().y);
        let mut out = Shapes::default();
        out.arrowhead(tip - Point::new(1.0, 0.0), tip, POINTER_LENGTH, POINTER_WING, ("pointer", ""));
        out
    }

    /// Returns every line of text on the card, starting with its name.
    pub fn texts(&self) -> impl Iterator<Item = &Text> {
        self.contents.texts().into_iter()
    }

    /// Returns the bounds of the card's text on the stage.
    pub fn text_bounds(&self) -> impl Iterator<Item = Rect> {
        self.texts().map(|text| text.bounds().moved(self.body.at))
    }

    /// Draws how much of the card's timeout is left at `time`, in the stage's coordinates. A crowded stage shows only
    /// the rings that are running out.
    pub fn draw_timeout(&self, out: &mut Shapes, card: &Card, time: f64, is_crowded: bool) {
        let Some((timeout, ring)) = card.timeout.zip(self.timeout) else { return };
        let left = ((timeout.due as f64 - time) / timeout.whole.max(1) as f64).clamp(0.0, 1.0);
        if !is_crowded || left <= AMPLE || self.detail == Detail::Outline {
            ring.draw(out, self.body.at, left, self.tone);
        }
    }

    /// Keeps a place for the ring if the card has a timeout, and returns how much an icon in that place has to shrink.
    fn place_timeout(&mut self, card: &Card, at: Point, radius: f64) -> f64 {
        self.timeout = card.timeout.map(|_| TimeoutRing::new(at, radius));
        if self.timeout.is_some() { IN_RING } else { 1.0 }
    }

    /// Fills the whole body in one style, and outlines it.
    fn fill(&mut self, style: Style, edge: Style) {
        let outline = self.outline();
        self.ground.rect(outline, self.corner, ("body", ""));
        self.ground.rect(outline, self.corner, style);
        self.ground.rect(outline, self.corner, edge);
    }

    fn dot(&mut self, card: &Card, detail: Detail, cx: CardContext) {
        let outline = self.outline();
        let is_round = card.form == CardForm::Box;
        self.corner = if is_round { outline.height / 2.0 } else { SMALL_CORNER.min(outline.height / 4.0) };
        self.fill(("header", ""), ("edge", ""));
        let corner = Point::new(outline.width - HAIR, 1.0);
        if detail == Detail::Dot {
            // So few letters read as initials, as in `S1`.
            let name = cx.fitted_name(&card.title, Font::SmallBold, outline.width).replace('…', "");
            self.contents.text(&name, outline.middle(), Align::Middle, Font::SmallBold, ("", ""));
        }
        self.badge(card, if detail == Detail::Dot { corner } else { outline.middle() }, cx);
    }

    /// Draws the icon only if it is news, such as a crown or a crash. Returns whether it is.
    fn badge(&mut self, card: &Card, at: Point, cx: CardContext) -> bool {
        let is_news = is_icon_news(card, cx);
        if is_news {
            self.icon(card, at, BADGE_SCALE, cx);
        }
        is_news
    }

    fn icon(&mut self, card: &Card, at: Point, scale: f64, cx: CardContext) {
        let Some((data, is_filled)) = symbol(card, cx) else { return };
        if cx.health == Health::Crashed {
            self.contents.circle(at, CRASH_RADIUS * scale, (Kind::Sign(Sign::Filled), "tone-bad"));
            self.contents.icon(data, at, CRASH_SCALE * scale, (Kind::Sign(Sign::Reversed), ""));
        } else if data == icons::HOURGLASS {
            self.contents.circle(at, CRASH_RADIUS * scale, (Kind::Unserved, ""));
            self.contents.icon(data, at, scale / ICON_SCALE, (Kind::Ornament("hourglass"), ""));
        } else {
            let paint = if is_filled { Sign::Filled } else { Sign::Stroked };
            self.contents.icon(data, at, scale, (Kind::Sign(paint), ""));
        }
    }

    fn boxed(&mut self, card: &Card, room: Rect, detail: Detail, cx: CardContext) {
        let outline = self.outline();
        self.ground.rect(outline, CORNER, ("body", ""));
        let has_header = card.form == CardForm::Box;
        if has_header {
            self.header(card, cx);
        }
        self.ground.rect(outline, CORNER, edge_style(card, cx));
        self.clock = clock_room::at_bottom(card.clock_entries, outline, detail);
        let top = if has_header { HEADER } else { 0.0 } + PADDING_Y;
        let inside = Rect::new(PADDING_X, top, outline.width - 2.0 * PADDING_X, 0.0);
        self.parts(card, size::shown_parts(card, detail), inside, detail, cx);
        self.queue(card, room, cx);
        self.footer(card, room, detail, cx);
    }

    /// Draws the queue, if the layout has left room for it in front of the body.
    fn queue(&mut self, card: &Card, room: Rect, cx: CardContext) {
        if let Some(waiting) = card.queue.as_ref().filter(|_| self.detail.shows_subject()) {
            let lane = Rect::new(room.at.x, 0.0, -room.at.x, self.body.height);
            queue::draw(&mut self.contents, waiting, lane, self.detail == Detail::Line, cx.time);
        }
    }

    /// Draws some of the parts from the top of `inside` downwards.
    fn parts(&mut self, card: &Card, shown: Range<usize>, inside: Rect, detail: Detail, cx: CardContext) {
        let mut rect = inside;
        let hidden = if detail == Detail::Full {
            0
        } else {
            usize::from(card.list_length).saturating_sub(shown.len())
        };
        let end = shown.end;
        for nth in shown {
            rect.height = size::height_at(&card.parts[nth], card, detail);
            if hidden > 0 && nth + 1 == end {
                let rest = t!("+{count} more", count = hidden);
                let at = Point::new(rect.right(), rect.middle().y);
                let room = Font::Small.width(&rest) * CONDENSED;
                rect.width -=
                    self.contents.text_within(&rest, room, at, Align::End, Font::Small, ("muted", ""))
                        + 3.0 * GAP;
            }
            let part = &*size::at_detail(&card.parts[nth], detail);
            let earlier = cx.earlier.and_then(|earlier| earlier.parts.get(nth));
            if !part.is_blank() {
                parts::draw(self, part, earlier, rect, cx);
                self.parts.push((nth, rect));
            }
            rect.at.y += rect.height + PART_GAP;
        }
    }

    fn footer(&mut self, card: &Card, room: Rect, detail: Detail, cx: CardContext) {
        let height = size::footer_height(card, detail);
        let Some(footer) = card.footer.as_ref().filter(|_| height > 0.0) else { return };
        let above = if card.queue.is_some() { self.outline() } else { room };
        let rect = Rect::new(above.at.x, room.bottom() - height, above.width, height);
        self.parts.extend((!footer.is_blank()).then_some((card.parts.len(), rect)));
        match footer {
            Part::Note(note) => {
                // A second line hangs into the gap below, so that the first doesn't touch the card.
                parts::note(&mut self.contents, note, rect, true, cx.time);
            }
            Part::Tally(votes) => {
                let tally = Tally::new(votes, rect.width);
                let used = Rect::around(rect.middle(), tally.width, rect.height);
                tally.draw(&mut self.contents, Point::new(used.at.x, used.middle().y), cx.peers, true);
                self.attachments.push(used.moved(self.body.at));
            }
            Part::Tags { tags, .. } => {
                let below = Rect { height: height - PART_GAP, ..rect.moved(Point::new(0.0, PART_GAP)) };
                let plates = parts::flow_tags(&mut self.contents, tags, below.widened(-HAIR), true, cx);
                self.attachments.extend(plates.iter().map(|plate| plate.moved(self.body.at)));
            }
            other => parts::draw(self, other, None, rect, cx),
        }
    }

    fn header(&mut self, card: &Card, cx: CardContext) {
        let width = self.body.width;
        let height = self.body.height;
        let style = header_style(card, cx);
        // A card that is only as high as a finger needs is all header.
        let is_bare = size::shown_parts(card, self.detail).is_empty() && card.clock_entries == 0;
        let header = if is_bare && height <= TAP_TARGET { height } else { HEADER };
        if height <= header {
            self.ground.rect(self.outline(), CORNER, style);
        } else {
            let radius = px(CORNER);
            let straight = px(width - 2.0 * CORNER);
            let arc = format!("a{radius} {radius} 0 0 1 {radius}");
            let data = format!("M0 {0}V{radius}{arc} -{radius}h{straight}{arc} {radius}V{0}Z", px(HEADER));
            self.ground.path(data, style);
        }
        let y = f64::midpoint(header, 1.0);
        let has_icon = self.header_icon(card, Point::new(ICON_MIDDLE, y), cx);
        let left = if has_icon { AFTER_ICON } else { PADDING_X };
        let right = width - PADDING_X;
        let status = status(card, cx);
        let mut room = right - left;
        if cx.is_titled_by_name(card) && self.detail.shows_subject() {
            // A long name gives way to the role and the term, but a given one stays whole.
            let given =
                if card.extra_width > 0 { Font::Bold.width(&card.title) * CONDENSED + 1.0 } else { 0.0 };
            let kept = Font::SmallBold.last_pieces(&status, room - given.max(USUAL_NAME) - GAP - HAIR);
            room -= if kept.is_empty() { 0.0 } else { libm::ceil(Font::SmallBold.width(kept)) + GAP + HAIR };
        }
        let title = cx.condensed_name(&card.title, Font::Bold, room);
        let used =
            self.contents.text_within(&title, room, Point::new(left, y), Align::Start, Font::Bold, ("", ""));
        let rest = Rect::new(left + used + GAP + HAIR, 0.0, right - left - used - GAP - HAIR, header + 1.0);
        self.header_status(card, &status, rest, cx);
    }

    /// Draws the icon on the node's hue, inside its timeout's ring. Returns whether anything takes the icon's place.
    fn header_icon(&mut self, card: &Card, at: Point, cx: CardContext) -> bool {
        let shrink = self.place_timeout(card, at, RING);
        let has_icon = symbol(card, cx).is_some() || self.timeout.is_some();
        if let Some(number) = card.hue.filter(|_| !card.is_tinted && cx.health != Health::Crashed) {
            // Without an icon, the title leaves room for only a stripe.
            let stripe = Rect::around(Point::new(GAP, at.y), GAP, SWATCH - GAP);
            let swatch = if has_icon { Rect::around(at, SWATCH, SWATCH) } else { stripe };
            let corner = if self.timeout.is_some() { SWATCH } else { SMALL_CORNER };
            self.contents.rect(swatch, corner.min(swatch.width / 2.0), (Kind::Swatch, hue(number)));
        }
        self.icon(card, at, ICON_SCALE * shrink, cx);
        has_icon
    }

    /// Right-aligns the status in `rect`, and draws the header's tally in front of it.
    fn header_status(&mut self, card: &Card, status: &str, rect: Rect, cx: CardContext) {
        let votes = match &card.header_tally {
            Some(Part::Tally(votes)) if self.detail.shows_subject() => Some(votes),
            _ => None,
        };
        let reserved = votes.map_or(0.0, |votes| Tally::least_width(votes) + 2.0 * PADDING_X);
        let status = Font::SmallBold.last_pieces(status, rect.width - reserved);
        let end = Point::new(rect.right(), rect.middle().y);
        let used = self.contents.text(status, end, Align::End, Font::SmallBold, status_style(card, cx));
        let Some(votes) = votes else { return };
        let tally = Tally::new(votes, rect.width - used - 2.0 * PADDING_X);
        let area = Rect { width: tally.width, ..rect.moved(Point::new(PADDING_X, 0.0)) };
        tally.draw(&mut self.contents, Point::new(area.at.x, end.y), cx.peers, false);
        self.parts.push((card.parts.len() + 1, area));
        self.tally = Some(area.moved(self.body.at));
    }
}

/// Returns one of the parts of a card. The footer and the header's tally come after those of the body.
pub fn part_of(card: &Card, nth: usize) -> Option<&Part> {
    match nth.checked_sub(card.parts.len()) {
        None => card.parts.get(nth),
        Some(0) => card.footer.as_ref(),
        Some(_) => card.header_tally.as_ref(),
    }
}

/// Returns the path of the symbol for the node's state, or else for its kind, and whether it is filled.
fn symbol(card: &Card, cx: CardContext) -> Option<(&'static str, bool)> {
    match cx.health {
        Health::Crashed => Some((icons::CROSS, false)),
        Health::Up if cx.stall.is_some() => Some((icons::STALLED_DISK, false)),
        Health::Paused => Some((icons::PAUSE, false)),
        Health::Up if cx.fault.is_some() => Some((icons::MASK, false)),
        Health::Up if cx.is_unserved => Some((icons::HOURGLASS, true)),
        Health::Up => icons::outline(card.icon),
    }
}

/// Whether the symbol says more than what kind of node this is.
fn is_icon_news(card: &Card, cx: CardContext) -> bool {
    let is_notable = matches!(card.icon, Icon::Crown | Icon::Hand | Icon::Star | Icon::Tick);
    is_notable || cx.health != Health::Up || cx.stall.is_some() || cx.fault.is_some() || cx.is_unserved
}

/// Returns the card's status, with whatever has happened to its node.
fn status(card: &Card, cx: CardContext) -> String {
    let (own, condition) = match (cx.health, cx.stall, cx.fault) {
        (Health::Up, None, None) => return card.status.clone(),
        (Health::Up, None, Some(fault)) => (card.status.as_str(), tr(fault.label)),
        (health, stall, _) => (
            card.status.rsplit_once(" · ").map_or("", |(_, last)| last),
            stall.unwrap_or(tr(health.as_str())),
        ),
    };
    if own.is_empty() { condition.to_owned() } else { format!("{own} · {condition}") }
}

/// Returns the last piece of a status that fits in `room`, or an empty string.
fn status_piece(status: &str, room: f64) -> &str {
    let mut rest = status;
    while let Some((before, last)) = rest.rsplit_once(" · ") {
        if Font::SmallBold.width(last) <= room {
            return last;
        }
        rest = before;
    }
    Font::SmallBold.last_pieces(rest, room)
}

fn status_style(card: &Card, cx: CardContext) -> Style {
    (if tint(card, cx).is_some() { "" } else { "toned" }, "")
}

fn header_style(card: &Card, cx: CardContext) -> Style {
    tint(card, cx).map_or(("header", ""), |hue| ("header hued", hue))
}

/// Returns the fill of a form that has no room for a separate patch of the node's hue.
fn name_style(card: &Card, cx: CardContext) -> Style {
    let own = card.hue.filter(|_| cx.health != Health::Crashed && cx.fault.is_none());
    own.map_or(("header", ""), |number| ("header hued", hue(number)))
}

fn edge_style(card: &Card, cx: CardContext) -> Style {
    tint(card, cx).map_or(("edge", ""), |hue| ("edge hued", hue))
}

/// Returns the CSS class of a tinted card's hue. A crash or a fault keeps its own colour.
fn tint(card: &Card, cx: CardContext) -> Option<&'static str> {
    card.hue.filter(|_| card.is_tinted && cx.health != Health::Crashed && cx.fault.is_none()).map(hue)
}
