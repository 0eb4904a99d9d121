//! A node's card, read from what `look` has returned.

use super::World;
use super::field::Field;
use super::names::Names;
use super::parts::{self, NAME_CHARS_MAX, TEXT_CHARS_MAX};
use crate::history::bubble;
use crate::mistake::Mistake;
use crate::node::HandlerName;
use netsplit_sim::{
    Bubble, Card, CardForm, ClockDial, HashRing, Icon, MS, Micros, NodeId, Note, Part, Queue, Tone,
};

/// The fields of a look. The first [`SIMPLE_FIELDS`] of them are all that a simple card needs, and only a node can
/// have the first [`NODE_FIELDS`].
#[rustfmt::skip]
pub const FIELDS: [&str; 35] = [
    "role", "term", "badge", "timeout", "dial", "title", "status", "icon", "shape", "tone", "colour", "color", "width",
    "group", "bubble", "queue", "log", "commit", "marks", "cells", "document", "rows", "value", "note", "tags",
    "tally", "gauge", "pieces", "table", "vectorClock", "changed", "footer", "lines", "divider", "tinted",
];
pub const SIMPLE_FIELDS: usize = 3;
pub const NODE_FIELDS: usize = 5;

const SHAPES: [(&str, CardForm); 5] = [
    ("box", CardForm::Box),
    ("sheet", CardForm::Sheet),
    ("disc", CardForm::Disc),
    ("person", CardForm::Person),
    ("crowd", CardForm::Crowd),
];

const ICONS: [(&str, Icon); 18] = [
    ("none", Icon::None),
    ("server", Icon::Server),
    ("database", Icon::Database),
    ("laptop", Icon::Laptop),
    ("phone", Icon::Phone),
    ("cross", Icon::Cross),
    ("crown", Icon::Crown),
    ("hand", Icon::Hand),
    ("star", Icon::Star),
    ("tick", Icon::Tick),
    ("bank", Icon::Bank),
    ("gear", Icon::Gear),
    ("pickaxe", Icon::Pickaxe),
    ("fork", Icon::Fork),
    ("document", Icon::Document),
    ("clock", Icon::Clock),
    ("eye", Icon::Eye),
    ("flag", Icon::Flag),
];
/// The parts whose height a program can choose.
const TALL_PARTS: [&str; 6] = ["cells", "document", "tags", "note", "footer", "vectorClock"];
const LINES_MAX: u64 = 6;
const DISC_WIDTH_MIN_PX: u16 = 36;
const WIDTH_MIN_PX: u16 = 60;
const NARROW_WIDTH_PX: u16 = 124;
const WIDTH_MAX_PX: u64 = 400;
const QUEUE_MAX: usize = 1_000;
/// The wait after which a request in a queue is red, unless the program says otherwise.
const TOO_LONG: Micros = 1_000 * MS;

/// What `look` has returned for one node, or `figure` for a card that isn't a node.
pub struct Looks<'a> {
    pub node: Option<NodeId>,
    pub name: String,
    /// The look just after `start`. Its fields reserve their room for the whole run.
    pub first: Field<'a>,
    pub current: Field<'a>,
}

impl Looks<'_> {
    /// Returns the names of the fields that the card has room for, in the order in which they were written.
    pub fn names(&self) -> Vec<String> {
        let mut names = Vec::new();
        for (name, _) in self.first.entries().into_iter().chain(self.current.entries()) {
            if FIELDS.contains(&name.as_str()) && !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// Returns a field that the layout depends on. While it is blank, as after a crash, it keeps its first value.
    fn layout_field(&self, name: &str) -> Field<'_> {
        self.current.get(name).or(self.first.get(name))
    }

    pub fn group(&self) -> Option<String> {
        self.layout_field("group").present().map(|group| group.text(NAME_CHARS_MAX))
    }

    pub fn card(&self, world: &World) -> Card {
        let export = if self.node.is_some() { "look" } else { "figure" };
        let hint = |mistake| world.config.program.note_picture_mistake(mistake, export);
        let mut card = self.node.map_or_else(Card::default, |node| world.card(node));
        let title = self.layout_field("title").present();
        card.title = title.map_or(self.name.clone(), |title| title.text(NAME_CHARS_MAX));
        // Without a role or a kind, the status would only say that the node is a node.
        if card.status == "node" {
            card.status.clear();
        }
        card.form =
            self.layout_field("shape").choice(&SHAPES).map_err(hint).ok().flatten().unwrap_or(card.form);

        let names = self.names();
        match card.form {
            CardForm::Person | CardForm::Crowd => {
                card.bubble = self.node.and_then(|node| world.latest_operation(node)).map(bubble);
                card.width = NARROW_WIDTH_PX;
            }
            CardForm::Disc => make_disc(&mut card),
            // Such a card is only there for a figure, which needs the room.
            CardForm::Box if names.is_empty() && self.node.is_some() => card.width = NARROW_WIDTH_PX,
            CardForm::Box | CardForm::Sheet => {
                card.width = if names.iter().any(|name| name == "log") { 200 } else { 176 };
            }
        }

        for name in &names {
            if let Err(mistake) = self.add(&mut card, name, &self.current, world) {
                hint(mistake);
                // Leave the part blank, so that the rest of the card stays where it is.
                _ = self.add(&mut card, name, &Field::blank(), world);
            }
        }
        for part in card.parts.iter_mut().chain(&mut card.footer) {
            self.use_true_times(part, world);
        }
        card
    }

    /// Gives a node the colour of its arcs. On the ring itself, a card with nothing in it becomes a disc.
    pub fn adapt_to_ring(&self, card: &mut Card, ring: &HashRing) {
        let Some(node) = self.node else { return };
        let is_plain = card.parts.is_empty()
            && self.layout_field("shape").is_absent()
            && self.layout_field("width").is_absent();
        if is_plain && ring.nodes.iter().any(|member| member.node == node) {
            let status = self.current.get("status").present().map(|_| card.status.clone());
            make_disc(card);
            card.status = status.unwrap_or_else(|| card.title.clone());
        }
        if ring.points.iter().any(|(_, owner)| *owner == node) {
            card.hue.get_or_insert(u64::from(node.0) + 1);
        }
    }

    fn add(&self, card: &mut Card, name: &str, look: &Field, world: &World) -> Result<(), Mistake> {
        let field = look.get(name);
        match name {
            "status" if !field.is_absent() => card.status = field.text(TEXT_CHARS_MAX),
            "icon" => card.icon = field.choice(&ICONS)?.unwrap_or(card.icon),
            "tone" => card.tone = parts::tone(look)?.or(card.tone),
            "colour" | "color" => card.hue = parts::colour(look)?.filter(|hue| *hue > 0),
            "tinted" => card.is_tinted = field.is_true(),
            "width" => {
                let least = if card.form == CardForm::Disc { DISC_WIDTH_MIN_PX } else { WIDTH_MIN_PX };
                let width = self.layout_field(name).count(WIDTH_MAX_PX)?;
                card.width = width.map_or(card.width, |width| least.max(width as u16));
            }
            "lines" => {
                field.check_object(&TALL_PARTS, "{ cells: 2 }")?;
                field.entries().iter().try_for_each(|(_, lines)| lines.count(LINES_MAX).map(drop))?;
            }
            "bubble" if matches!(card.form, CardForm::Person | CardForm::Crowd) => {
                let words = parts::words(&field, TEXT_CHARS_MAX)?;
                card.bubble = Some(Bubble { is_bad: words.tone == Some(Tone::Bad), text: words.text });
            }
            "bubble" if !field.is_absent() => return Err(Mistake::new("picture-bubble", &[field.path()])),
            "timeout" => {
                let timer = field.choice(&HandlerName::all(world.config))?;
                card.timeout =
                    self.node.zip(timer).and_then(|(node, timer)| world.countdown(node, timer.into()));
            }
            "queue" => card.queue = Some(self.queue(&field, world)?),
            "footer" => card.footer = Some(self.note(name, &field)?),
            // There is room for only one part below the card.
            "tally" if self.names().iter().any(|name| name == "footer") => {
                // A blank row is as high as a tally.
                card.parts.extend(if field.is_absent() {
                    parts::rows(&field, &field)?
                } else {
                    vec![parts::tally(&field)?]
                });
            }
            "tally" => card.footer = Some(parts::tally(&field)?),
            "rows" => card.parts.extend(parts::rows(&field, &self.first.get(name))?),
            _ => card.parts.extend(self.part(name, look, world)?),
        }
        Ok(())
    }

    /// Returns the number of lines that the program has asked for in one of the [`TALL_PARTS`].
    fn lines(&self, name: &str) -> Option<u8> {
        self.layout_field("lines").get(name).count(LINES_MAX).ok()?.map(|lines| lines.max(1) as u8)
    }

    fn note(&self, name: &str, field: &Field) -> Result<Part, Mistake> {
        Ok(Part::Note(Note { has_two_lines: self.lines(name) > Some(1), ..parts::note(field)? }))
    }

    fn part(&self, name: &str, look: &Field, world: &World) -> Result<Option<Part>, Mistake> {
        let field = look.get(name);
        let lines = |default| self.lines(name).unwrap_or(default);
        Ok(Some(match name {
            "badge" => parts::badges(&field),
            "log" => parts::log(&field, &look.get("commit"), &look.get("marks"))?,
            "cells" => Part::Cells { cells: parts::cells(&field)?, lines: lines(1) },
            "document" => Part::Document { stretches: parts::document(&field)?, lines: lines(2) },
            "value" => {
                parts::words(&field, TEXT_CHARS_MAX).map(|words| Part::Value(words.text, words.tone, ""))?
            }
            "note" => self.note(name, &field)?,
            "tags" => Part::Tags { tags: parts::tags(&field)?, lines: lines(1) },
            "gauge" => parts::gauge(&field)?,
            "dial" => {
                let reading = self.node.zip(field.present());
                Part::ClockFace(reading.map(|(node, field)| dial(node, &field, world)).transpose()?)
            }
            "divider" => Part::Divider(parts::words(&field, NAME_CHARS_MAX)?.text, ""),
            "pieces" => parts::pieces(&field)?,
            "table" => parts::table(&field)?,
            "vectorClock" => {
                let nodes = Names::of_nodes(world);
                // Zeros would be wrong for a node that has lost its clock in a crash.
                let entries =
                    if field.is_absent() { Vec::new() } else { parts::vector_clock(&field, &nodes)? };
                let names = if lines(1) > 1 { nodes.all() } else { &[] };
                let names = names.iter().map(|name| (*name).to_owned()).collect();
                let changed = nodes.list(&look.get("changed"))?;
                let changed = (0..entries.len()).map(|nth| changed.contains(&nth.into())).collect();
                Part::VectorClock { names, entries, changed }
            }
            _ => return Ok(None),
        }))
    }

    /// Converts a reading of the node's own clock to simulated time.
    fn true_time(&self, local: Micros, world: &World) -> Micros {
        self.node.map_or(local, |node| world.true_time(node, local))
    }

    fn use_true_times(&self, part: &mut Part, world: &World) {
        let convert = |time: Micros| self.true_time(time, world);
        let notes = match part {
            Part::Note(note) => std::slice::from_mut(note),
            Part::Tags { tags, .. } => tags,
            Part::Gauge(gauge) => {
                gauge.running = gauge.running.map(|(from, until)| (convert(from), convert(until)));
                return;
            }
            _ => return,
        };
        for note in notes {
            note.since = note.since.map(convert);
            note.until = note.until.map(convert);
        }
    }

    fn queue(&self, field: &Field, world: &World) -> Result<Queue, Mistake> {
        let list = field.shorthand("arrivals", &["arrivals", "tooLong"])?;
        let arrival = |time: &Field| Ok(self.true_time(time.time()?, world));
        let arrivals = list.items("[node.now]")?;
        let mut arrivals = arrivals.iter().take(QUEUE_MAX).map(arrival).collect::<Result<Vec<_>, _>>()?;
        arrivals.sort_unstable();
        let too_long = field.get("tooLong").present().map_or(Ok(TOO_LONG), |time| time.time())?;
        Ok(Queue { arrivals, too_long })
    }
}

/// A disc shows only its status, so that has to name the node.
fn make_disc(card: &mut Card) {
    let width = (8 * card.title.chars().count() as u16 + 12).clamp(DISC_WIDTH_MIN_PX + 4, 100);
    card.form = CardForm::Disc;
    card.status = card.title.clone();
    card.width = width;
}

/// Turns a reading at the node's last event into a dial that keeps running at the rate of its clock.
fn dial(node: NodeId, field: &Field, world: &World) -> Result<ClockDial, Mistake> {
    // Long enough to measure the rate to one ppm, and to reach a time that the clock hasn't jumped over.
    const SPAN: Micros = 1_000_000 * MS;
    let later = world.node(node).disk.last_event.unwrap_or(0) + SPAN;
    let [at, end] = [later, later + SPAN].map(|local| world.true_time(node, local));
    let rate = (SPAN as f64 / (end - at).max(1) as f64 - 1.0) * 1e6;
    let reading = field.number("node.now + offset")? * MS as f64;
    Ok(ClockDial { at, shows: reading as i64 + SPAN as i64, rate: rate.round() as i64 })
}
