//! Draws messages in flight: as the cells that they deliver, as pills with their names, or as dots.
//!
//! Each different message is named first. Copies then get the same form where there is room, and otherwise stay
//! the mark that the named one bears.

mod cargo;
mod room;
mod words;

use super::geometry::{Point, Rect};
use super::in_flight::Flight;
use super::shape::{Shape, Shapes, hue, tone_class};
use crate::class::class;
use crate::numbers::number;
use netsplit_sim::{Cell, MessageRole, PayloadContent, sorted_indices};
use room::Fit;
pub use room::Placer;
use words::{MUTED, loss_words};

/// The most different messages that show words at the same time, on a wide and on a narrow stage.
const LABELS_MAX: (usize, usize) = (4, 3);
/// The same limit for vector clocks, held messages and cells with one character, which the reader has to compare.
const COMPARED_MAX: usize = 5;
/// The most copies of those messages that show words too, on a wide and on a narrow stage.
const COPIES_MAX: (usize, usize) = (4, 2);
/// The most kinds of minor message that are named.
const ASIDES_MAX: usize = 2;
/// The most messages for whose cells or copies room is sought.
const TRIED_MAX: usize = 24;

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
    /// Whether the message passes too quickly for a name in grey to be read.
    pub is_fleeting: bool,
}

impl Wanted<'_> {
    fn name(&self) -> &str {
        if let PayloadContent::Text(text) = &self.content { text } else { &self.flight.label }
    }

    fn is_minor(&self) -> bool {
        self.flight.face.routine || self.content == PayloadContent::Dot
    }

    /// Returns whether two messages would show the same.
    fn is_like(&self, other: &Wanted) -> bool {
        self.flight.message_dot.gone == other.flight.message_dot.gone
            && self.flight.face == other.flight.face
            && self.name() == other.name()
            && self.content == other.content
    }
}

/// The messages that show more than a mark so far.
#[derive(Default)]
struct Shown<'a> {
    with_words: Vec<&'a Wanted<'a>>,
    with_cells: Vec<&'a Wanted<'a>>,
    cells_tried: usize,
}

impl Placer<'_> {
    /// Returns one token per message, in the same order.
    pub fn tokens(mut self, wanted: &[Wanted]) -> Vec<Token> {
        let (mut tokens, mut shown) = (vec![Token::default(); wanted.len()], Shown::default());
        for nth in sorted_indices(wanted.iter().map(rank)) {
            if self.token(&mut tokens[nth], &wanted[nth], &mut shown) {
                shown.with_words.push(&wanted[nth]);
            }
        }
        if !self.is_terse {
            self.spell_out_copies(&mut tokens, wanted, &shown);
            self.name_minor_kinds(&mut tokens, wanted);
        }
        tokens
    }

    /// Draws one message. Returns whether it shows words.
    fn token<'a>(&mut self, token: &mut Token, wanted: &'a Wanted, shown: &mut Shown<'a>) -> bool {
        let Wanted { flight, content, is_chosen, .. } = wanted;
        let can_speak = *is_chosen || self.has_turn(wanted, &shown.with_words);
        let can_compare = *is_chosen || shown.with_words.len() < COMPARED_MAX;
        match content {
            _ if flight.message_dot.gone => {
                lost(token, flight);
                // Beside its cross, the words would lie on the message's own line.
                (*is_chosen || can_speak && !flight.has_own_line)
                    && self.beside(token, wanted.flight, &loss_words(wanted), ("toned halo", "tone-bad"))
            }
            _ if can_compare && self.named_clock(token, wanted, can_speak) => true,
            PayloadContent::Cells(carried) if !carried.is_empty() && shown.cells_tried < TRIED_MAX => {
                shown.cells_tried += 1;
                if !self.is_one_too_many(wanted, &shown.with_cells)
                    && self.cells(token, wanted, carried, false)
                {
                    shown.with_cells.push(wanted);
                    return can_speak && self.caption(token, wanted, &carried[0]);
                }
                square(token, flight, &carried[0]);
                let is_explained = shown.with_cells.iter().any(|other| other.flight.face == flight.face);
                can_speak && !is_explained && self.label(token, wanted.flight, flight.face.kind.text(), MUTED)
            }
            // These dots are the subject, so they stay large even if they are routine.
            PayloadContent::Dot if !is_chosen => {
                sized_dot(token, flight, 5.5);
                false
            }
            PayloadContent::VectorClock(entries) => {
                dot(token, flight);
                can_compare && self.clock(token, flight, entries)
            }
            _ => {
                dot(token, flight);
                can_speak && self.name(token, wanted)
            }
        }
    }

    /// Returns whether a message is worth words, given those that already have some.
    fn has_turn(&self, wanted: &Wanted, with_words: &[&Wanted]) -> bool {
        let flight = wanted.flight;
        let is_repeat = |other: &&Wanted| match (flight.message_dot.gone, other.flight.message_dot.gone) {
            (true, true) => loss_words(wanted) == loss_words(other),
            // Cells are labelled only with the kind of their message.
            (false, false) if matches!(wanted.content, PayloadContent::Cells(_)) => {
                other.flight.face.kind == flight.face.kind
            }
            _ => wanted.is_like(other),
        };
        let most = if flight.held { COMPARED_MAX } else { self.limit(LABELS_MAX) };
        !wanted.is_minor()
            && !flight.dim
            && (flight.has_own_line || with_words.len() < most && !with_words.iter().any(is_repeat))
    }

    fn spell_out_copies(&mut self, tokens: &mut [Token], wanted: &[Wanted], shown: &Shown) {
        let is_copy = |(token, wanted): &(&mut Token, &Wanted)| {
            token.is_dot()
                && !wanted.is_minor()
                && !wanted.flight.dim
                && !wanted.flight.message_dot.gone
                && shown.with_words.iter().chain(&shown.with_cells).any(|other| wanted.is_like(other))
        };
        let mut left = self.limit(COPIES_MAX);
        for (token, wanted) in tokens.iter_mut().zip(wanted).filter(is_copy).take(TRIED_MAX) {
            let mut full = Token::default();
            let fits = left > 0
                && match &wanted.content {
                    PayloadContent::Cells(carried) if !carried.is_empty() => {
                        self.cells(&mut full, wanted, carried, true)
                    }
                    PayloadContent::VectorClock(_) => false,
                    _ => self.pill(&mut full, wanted, Fit::Copy),
                };
            if fits {
                (*token, left) = (full, left - 1);
            }
        }
    }

    /// Names one message of each minor kind, unless the stage is busy.
    fn name_minor_kinds(&mut self, tokens: &mut [Token], wanted: &[Wanted]) {
        let mut kinds = Vec::new();
        // In a stream, the oldest and the newest message change all the time, but the roundest number lasts.
        for nth in sorted_indices(wanted.iter().map(|wanted| wanted.flight.number.reverse_bits())) {
            if kinds.len() == ASIDES_MAX || self.placed.len() > self.limit(LABELS_MAX) {
                return;
            }
            let (wanted @ Wanted { flight, .. }, token) = (&wanted[nth], &mut tokens[nth]);
            let is_legible = !wanted.is_fleeting && !flight.dim && !flight.message_dot.gone;
            if wanted.is_minor() && is_legible && token.is_dot() && !kinds.contains(&flight.face.kind) {
                kinds.push(flight.face.kind);
                self.aside(token, wanted);
            }
        }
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

fn sized_dot(token: &mut Token, flight: &Flight, radius: f64) {
    mark(&mut token.shapes, flight.face.form, flight.message_dot.at, radius);
    token.bounds = Rect::around(flight.message_dot.at, 2.0 * radius, 2.0 * radius);
}

/// Draws a request as a disc, a reply as a diamond and a rejection as a hollow diamond.
fn mark(out: &mut Shapes, form: MessageRole, at: Point, radius: f64) {
    const DIAMOND: &str = "M-6.5 0L0 -6.5L6.5 0L0 6.5Z";
    match form {
        MessageRole::Request => out.circle(at, radius, ("dot", "")),
        MessageRole::Reply => out.icon(DIAMOND, at, radius / 6.0, ("dot", "")),
        MessageRole::Rejection => out.icon(DIAMOND, at, radius / 6.0, ("dot hollow", "")),
    }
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
