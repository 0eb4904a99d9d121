//! Draws messages in flight: as the cells that they deliver, as pills with their names, or as dots.
//!
//! A pill replaces the dot only on the part of the route where it hides nothing, so a message leaves its sender
//! as a dot, shows its name on the way, and arrives as a dot.

use super::card::{CELL_HEIGHT, cell, cell_width, clock_cells, clock_width};
use super::cut_line::CutLine;
use super::geometry::{Point, Rect};
use super::in_flight::Flight;
use super::route::Route;
use super::shape::{Align, Shape, Shapes, hue, tone_class};
use super::text::Font;
use crate::class::class;
use crate::numbers::{number, within};
use netsplit_sim::{Cell, DeliveryStatus, LossReason, MessageRole, PayloadContent, sorted_indices};
use netsplit_text::t;

/// The most messages that show words at the same time, on a wide and on a narrow stage.
const LABELS_MAX: (usize, usize) = (3, 2);
/// The same limit for vector clocks, held messages and cells with one character, which the reader has to compare.
const COMPARED_MAX: usize = 5;
/// A stage is narrow if it is less wide than this, in px.
const NARROW: f64 = 520.0;
/// The room that a message's words keep from other text, in px.
const AIR: f64 = 4.0;
/// The most cells that one message shows, and that all messages show together.
const CELLS_MAX: (usize, usize) = (3, 24);
const PILL_HEIGHT: f64 = 20.0;
/// The height of a cell with two lines, in px.
const TALL_CELL: f64 = 36.0;

/// A message as it is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Token {
    /// What the reader can click.
    pub bounds: Rect,
    pub shapes: Shapes,
}

impl Token {
    /// Returns whether the message shows neither words nor cells.
    pub fn is_dot(&self) -> bool {
        matches!(self.shapes.0[..], [Shape::Circle(..) | Shape::Icon(..) | Shape::Rect(..)])
    }
}

/// A message to draw.
pub struct Wanted<'a> {
    pub flight: &'a Flight,
    pub content: PayloadContent,
    /// The message's vector clock, if the reader has switched clocks on.
    pub clock: Option<Vec<u32>>,
    /// The size of the log's cell in which the message's first cell will land, if it travels from log to log.
    pub slot: Option<(f64, f64)>,
    /// Whether the reader has selected the message or points at it.
    pub is_chosen: bool,
}

impl Wanted<'_> {
    fn name(&self) -> &str {
        if let PayloadContent::Text(text) = &self.content { text } else { &self.flight.label }
    }
}

/// Keeps track of the room that messages and their words take.
pub struct Placer<'a> {
    pub stage: Rect,
    /// Cards and other solid things, which no words cover.
    pub solids: &'a [Rect],
    pub cuts: &'a [CutLine],
    /// All text on the stage. The words of each message are added as it is placed.
    pub texts: Vec<Rect>,
    /// The places of the notable messages, which words beside another message keep clear of.
    pub dots: Vec<Rect>,
}

impl Placer<'_> {
    /// Returns one token per message, in the same order.
    pub fn tokens(mut self, wanted: &[Wanted]) -> Vec<Token> {
        let mut tokens = vec![Token::default(); wanted.len()];
        let (mut labelled, mut cells): (Vec<&Flight>, usize) = (Vec::new(), 0);
        let mut spelled_out: Vec<&Wanted> = Vec::new();
        // With few messages in flight, even those with the same label can all show it.
        let is_quiet = wanted.iter().filter(|wanted| !wanted.flight.face.routine).count() <= 2;
        for nth in sorted_indices(wanted.iter().map(rank)) {
            let (Wanted { flight, content, is_chosen, .. }, token) = (&wanted[nth], &mut tokens[nth]);
            let is_repeat = |other: &&Flight| {
                // Cells are labelled only with the kind of their message.
                let has_cells = matches!(content, PayloadContent::Cells(_)) && !flight.message_dot.gone;
                (other.label == flight.label || has_cells && other.face.kind == flight.face.kind)
                    && other.message_dot.gone == flight.message_dot.gone
            };
            let is_notable = !flight.face.routine && !flight.dim && *content != PayloadContent::Dot;
            let is_new =
                is_quiet && !matches!(content, PayloadContent::Cells(_)) || !labelled.iter().any(is_repeat);
            let most = if self.is_narrow() { LABELS_MAX.1 } else { LABELS_MAX.0 };
            let has_turn = labelled.len() < if flight.held { COMPARED_MAX } else { most };
            let can_speak = *is_chosen || is_notable && (flight.has_own_line || has_turn && is_new);
            let has_spoken = match content {
                _ if flight.message_dot.gone => {
                    lost(token, flight);
                    // Beside its cross, the words would lie on the message's own line.
                    (*is_chosen || can_speak && !flight.has_own_line)
                        && self.beside(token, &loss_words(&wanted[nth]), ("toned halo", "tone-bad"))
                }
                _ if (*is_chosen || labelled.len() < COMPARED_MAX)
                    && self.named_clock(token, &wanted[nth], can_speak) =>
                {
                    true
                }
                PayloadContent::Cells(carried) if !carried.is_empty() && cells < CELLS_MAX.1 => {
                    cells += 1;
                    if self.is_one_too_many(&wanted[nth], &spelled_out)
                        || !self.cells(token, &wanted[nth], carried)
                    {
                        square(token, flight, &carried[0]);
                        false
                    } else {
                        spelled_out.push(&wanted[nth]);
                        can_speak && self.caption(token, &wanted[nth], &carried[0])
                    }
                }
                // These dots are the subject, so they stay large even if they are routine.
                PayloadContent::Dot if !is_chosen => {
                    sized_dot(token, flight, 5.5);
                    false
                }
                PayloadContent::VectorClock(entries) => {
                    dot(token, flight);
                    (*is_chosen || labelled.len() < COMPARED_MAX) && self.clock(token, flight, entries)
                }
                _ => {
                    dot(token, flight);
                    can_speak && self.name(token, flight, wanted[nth].name())
                }
            };
            labelled.extend(has_spoken.then_some(*flight));
        }
        tokens
    }

    fn is_narrow(&self) -> bool {
        self.stage.width < NARROW
    }

    /// Returns whether other messages already show the same cells, or enough cells of this kind. Cells that
    /// land in a log are always shown.
    fn is_one_too_many(&self, wanted: &Wanted, spelled_out: &[&Wanted]) -> bool {
        let alike = || spelled_out.iter().filter(|other| other.flight.face.kind == wanted.flight.face.kind);
        let most = match &wanted.content {
            // Each receiver compares a cell's vector with its own, so the reader needs to see every copy.
            PayloadContent::Cells(cells) if cells[0].above.starts_with('[') => {
                return !wanted.is_chosen && alike().count() >= COMPARED_MAX;
            }
            PayloadContent::Cells(cells) if cells.len() == 1 && cells[0].text.len() == 1 => COMPARED_MAX,
            _ if self.is_narrow() => 1,
            _ => LABELS_MAX.0,
        };
        wanted.slot.is_none()
            && !wanted.is_chosen
            && (alike().count() >= most || alike().any(|other| other.content == wanted.content))
    }

    /// Writes the first cell's note beside a message's cells. Without a note, cells that go from log to log
    /// show the kind of their message.
    fn caption(&mut self, token: &mut Token, wanted: &Wanted, first: &Cell) -> bool {
        if let Some(note) = &first.note {
            let style = note.tone.map_or(("toned halo", ""), |tone| ("toned halo", tone_class(tone)));
            return self.beside(token, &note.text, style);
        }
        let has_room = wanted.slot.is_some() && self.is_clear_of_cards(&token.bounds);
        (wanted.is_chosen || has_room)
            && self.beside(token, wanted.flight.face.kind.text(), ("muted halo", ""))
    }

    fn is_clear_of_cards(&self, rect: &Rect) -> bool {
        rect.shared(&self.stage) >= rect.width * rect.height - 1e-6 && !rect.overlaps_any(self.solids)
    }

    fn is_clear_of_text(&self, rect: &Rect) -> bool {
        !rect.overlaps_any(&self.texts)
    }

    /// Returns the free place on a message's route that is nearest to the message.
    fn free_on_route(&self, flight: &Flight, width: f64, height: f64) -> Option<Rect> {
        let (now, route) = (flight.message_dot.share, &flight.route);
        let place = |share: f64| Rect::around(route.at(share), width, height);
        let is_free = |share: &f64| {
            self.is_clear_of_cards(&place(*share)) && self.is_clear_of_text(&place(*share).inflated(AIR))
        };
        let nearest = |a: &f64, b: &f64| (a - now).abs().total_cmp(&(b - now).abs());
        let share = Some(now).filter(is_free).or_else(|| Route::shares().filter(is_free).min_by(nearest))?;
        // Far from its dot, a pill would seem to be another message, unless its line says which one it is.
        let reach = if flight.has_own_line { 70.0 } else { 26.0 };
        Some(place(share)).filter(|rect| rect.distance_to(flight.message_dot.at) < reach)
    }

    fn take_on_route(&mut self, flight: &Flight, width: f64, height: f64) -> Option<Rect> {
        let rect = self.free_on_route(flight, width, height)?;
        self.texts.push(rect);
        Some(rect)
    }

    /// Shows a message's name on a pill, or else beside its dot. Returns whether there was room.
    fn name(&mut self, token: &mut Token, flight: &Flight, text: &str) -> bool {
        let Some(pill) = self.take_on_route(flight, Font::SmallBold.width(text) + 16.0, PILL_HEIGHT) else {
            return self.is_clear_of_text(&token.bounds) && self.beside(token, text, ("toned halo", ""));
        };
        token.shapes.0.clear();
        let (ground, ink) = if flight.face.form == MessageRole::Request {
            ("solid", "reversed")
        } else {
            ("outlined", "toned")
        };
        token.shapes.rect(pill, PILL_HEIGHT / 2.0, (ground, ""));
        token.shapes.text(text, (pill.middle(), Align::Middle), Font::SmallBold, (ink, ""));
        token.bounds = pill;
        true
    }

    /// Shows the clock that the reader has switched on, beside the message's name. Returns whether there is
    /// such a clock and room for it.
    fn named_clock(&mut self, token: &mut Token, wanted: &Wanted, can_speak: bool) -> bool {
        if !wanted.clock.as_ref().is_some_and(|entries| self.clock(token, wanted.flight, entries)) {
            return false;
        }
        let cells = std::mem::take(&mut token.shapes);
        token.shapes.group(vec![("class", "grey-clock".to_owned())], cells);
        if can_speak {
            self.beside(token, wanted.name(), ("toned halo", ""));
        }
        true
    }

    fn clock(&mut self, token: &mut Token, flight: &Flight, entries: &[u32]) -> bool {
        let Some(rect) = self.take_on_route(flight, clock_width(entries) + 4.0, 25.0) else { return false };
        token.shapes.0.clear();
        token.shapes.rect(rect, 6.0, ("outlined", ""));
        clock_cells(
            &mut token.shapes,
            &[],
            entries,
            &[],
            Rect::around(rect.middle(), rect.width - 4.0, 22.0),
        );
        token.bounds = rect;
        true
    }

    /// Puts words next to a token. Returns whether there was room.
    fn beside(&mut self, token: &mut Token, text: &str, style: super::shape::Style) -> bool {
        let font = if style.0.starts_with("muted") { Font::Small } else { Font::SmallBold };
        let (width, height, around) = (font.width(text), font.height(), token.bounds.inflated(AIR + 3.0));
        let (x, y) = (f64::midpoint(around.width, width), f64::midpoint(around.height, height));
        let ways = [
            (x, 0.0),
            (-x, 0.0),
            (0.0, -y),
            (0.0, y),
            (x * 0.8, -y),
            (-x * 0.8, -y),
            (x * 0.8, y),
            (-x * 0.8, y),
        ];
        let mut places =
            ways.into_iter().map(|(x, y)| Rect::around(around.middle() + Point::new(x, y), width, height));
        let is_free = |place: &Rect| {
            self.is_clear_of_cards(place)
                && self.is_clear_of_text(&place.inflated(AIR))
                && !place.overlaps_any(&self.dots)
        };
        // Words beyond a cut would suggest that the message got through. A cross lies on the cut itself.
        let is_cut_off = |place: &Rect| {
            let start = around.middle() + (place.middle() - around.middle()).unit() * 3.0;
            self.cuts.iter().any(|line| line.runs_through(*place) || line.crosses(start, place.middle()))
        };
        let Some(place) = places.find(|place| is_free(place) && !is_cut_off(place)) else { return false };
        token.shapes.text(text, (place.middle(), Align::Middle), font, style);
        self.texts.push(place);
        true
    }

    /// Draws the cells that a message carries, apart from any that would cover other text. Returns whether
    /// that leaves any.
    fn cells(&mut self, token: &mut Token, wanted: &Wanted, carried: &[Cell]) -> bool {
        let shown = &carried[..carried.len().min(CELLS_MAX.0)];
        // Only a cell that is bound for a slot has any business on a card, and not across its edge.
        let (dot, depth) = (wanted.flight.message_dot.at, 0.4 * wanted.slot.unwrap_or_default().1);
        let is_landing = self.solids.iter().any(|card| card.inflated(-depth).distance_to(dot) == 0.0);
        let own_height = if shown[0].above.is_empty() { CELL_HEIGHT } else { TALL_CELL };
        let size = |one: &Cell| match wanted.slot {
            // Between the cards of a phone there is little room, so a cell leaves out its upper line.
            Some((width, _)) if self.is_narrow() && !is_landing => (width, CELL_HEIGHT),
            slot => slot.unwrap_or((cell_width(one), own_height)),
        };
        let width = shown.iter().map(|one| size(one).0 + 3.0).sum::<f64>() - 3.0;
        let (first, height) = size(&shown[0]);
        let at = match wanted.slot {
            Some(_) if is_landing => Some(dot),
            _ => self.free_on_route(wanted.flight, width, height).map(|free| free.middle()),
        };
        let Some(at) = at else { return false };
        let left = at.x - if wanted.slot.is_some() && is_landing { first } else { width } / 2.0;
        let left = within(left, self.stage.at.x, self.stage.right() - width);
        token.bounds = Rect::new(left, at.y - height / 2.0, width, height);
        let (mut x, mut tiles, mut covered) = (left, Shapes::default(), None::<Rect>);
        for one in shown {
            let rect = Rect::new(x, token.bounds.at.y, size(one).0, height);
            let air = if wanted.slot.is_some() { -1.0 } else { 2.0 };
            if !one.text.is_empty() && self.is_clear_of_text(&rect.inflated(air)) {
                cell(&mut tiles, one, rect, true);
                covered = Some(covered.map_or(rect, |covered| covered.union(rect)));
            }
            x += rect.width + 3.0;
        }
        let Some(covered) = covered else { return false };
        token.bounds = covered;
        self.texts.push(covered);
        token.shapes.group(vec![("class", "carried".to_owned())], tiles);
        true
    }
}

/// Returns a message's priority for the room on the stage. Lower ranks go first.
fn rank(wanted: &Wanted) -> u64 {
    let flight = wanted.flight;
    match &wanted.content {
        _ if wanted.is_chosen => 0,
        PayloadContent::Cells(_) if !flight.message_dot.gone => 1,
        _ if flight.face.routine => 100,
        _ if flight.message_dot.gone || flight.face.form == MessageRole::Rejection => 2,
        // A pill near an end of its line goes first, or it would have to give way past the others and seem to
        // overtake them.
        _ if flight.has_own_line => {
            3 + (flight.message_dot.share.min(1.0 - flight.message_dot.share) * 100.0) as u64
        }
        _ => 3,
    }
}

fn dot(token: &mut Token, flight: &Flight) {
    sized_dot(token, flight, if flight.face.routine { 3.2 } else { 6.0 });
}

/// Draws a request as a disc, a reply as a diamond and a rejection as a hollow diamond.
fn sized_dot(token: &mut Token, flight: &Flight, radius: f64) {
    let at = flight.message_dot.at;
    match flight.face.form {
        MessageRole::Request => token.shapes.circle(at, radius, ("dot", "")),
        form => {
            let kind = if form == MessageRole::Reply { "dot" } else { "dot hollow" };
            token.shapes.icon("M-6.5 0L0 -6.5L6.5 0L0 6.5Z", at, radius / 6.0, (kind, ""));
        }
    }
    token.bounds = Rect::around(at, 2.0 * radius, 2.0 * radius);
}

/// Draws a message as a small square in the colour of a cell that it carries.
fn square(token: &mut Token, flight: &Flight, carried: &Cell) {
    token.bounds = Rect::around(flight.message_dot.at, 13.0, 13.0);
    token.shapes.rect(token.bounds, 3.0, ("cell small", carried.hue.map_or("", hue)));
}

fn lost(token: &mut Token, flight: &Flight) {
    let (at, scale) = (flight.message_dot.at, if flight.face.routine { 0.6 } else { 1.0 });
    token.shapes.cross(at, scale);
    token.bounds = Rect::around(at, 12.0, 12.0);
}

/// Says why a message is lost. A cut or a crash stops every message alike, so there the name doesn't matter.
fn loss_words(wanted: &Wanted) -> String {
    let label = wanted.name();
    match wanted.flight.fate {
        DeliveryStatus::Lost(LossReason::Cut) => t!("message blocked").to_owned(),
        DeliveryStatus::Lost(LossReason::Dead) => t!("receiver down").to_owned(),
        DeliveryStatus::Lost(LossReason::Dropped) => t!("{label} · dropped", label),
        _ => t!("{label} · lost", label),
    }
}

/// Adds a token to `out`, with the attributes that say which message it is.
pub fn draw(out: &mut Shapes, flight: &Flight, token: &Token, names: &[String], is_selected: bool) {
    let name = |node: netsplit_sim::NodeId| names.get(node.index()).cloned().unwrap_or_default();
    let dot = flight.message_dot;
    let class = class!(
        "mote",
        tone_class(flight.face.tone),
        (flight.face.routine && token.is_dot()).then_some("routine"),
        dot.gone.then_some("gone"),
        is_selected.then_some("chosen"),
        flight.dim.then_some("dimmed"),
    );
    let mut attributes = vec![
        ("class", class.to_string()),
        ("data-message", flight.number.to_string()),
        ("data-kind", flight.face.kind.id().to_owned()),
        ("data-from", name(flight.name.from)),
        ("data-to", name(flight.name.to)),
        ("data-fate", if flight.is_lost() { "lost" } else { "arrives" }.to_owned()),
    ];
    attributes.extend(dot.gone.then(|| ("opacity", number(0.25 + 0.75 * dot.left, 2))));
    let mut shapes = token.shapes.clone();
    if is_selected {
        shapes.rect(token.bounds.inflated(4.0), 10.0, ("selected", ""));
    }
    out.group(attributes, shapes);
}
