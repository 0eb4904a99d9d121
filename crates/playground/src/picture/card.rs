//! A node's card, read from what `look` has returned.

use super::field::Field;
use super::parts::{self, NAME_CHARS_MAX, TEXT_CHARS_MAX};
use super::{World, node_names};
use crate::mistake::Mistake;
use crate::node::HandlerName;
use netsplit_kit::client::bubble;
use netsplit_sim::{Bubble, Card, CardForm, ClockDial, Icon, MS, Micros, NodeId, Part, Queue, Tone};

/// The fields of a look. The first [`SIMPLE_FIELDS`] of them are all that a simple card needs.
#[rustfmt::skip]
pub const FIELDS: [&str; 20] = [
    "role", "term", "badge", "status", "icon", "group", "bubble", "timeout", "queue", "log", "commit",
    "cells", "rows", "value", "note", "tally", "gauge", "dial", "pieces", "vectorClock",
];
pub const SIMPLE_FIELDS: usize = 3;

const ICONS: [(&str, Icon); 14] = [
    ("server", Icon::Server),
    ("database", Icon::Database),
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
const QUEUE_MAX: usize = 1_000;
/// The wait after which a request in a queue is red, unless the program says otherwise.
const TOO_LONG: Micros = 1_000 * MS;

/// What `look` has returned for one node.
pub struct Looks<'a> {
    pub node: NodeId,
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

    /// Returns the name of the node's group. A crashed node stays where it started.
    pub fn group(&self) -> Option<String> {
        let group = self.current.get("group").present().or_else(|| self.first.get("group").present());
        group.map(|group| group.text(NAME_CHARS_MAX))
    }

    pub fn card(&self, world: &World) -> Card {
        let mut card = world.card(self.node);
        let names = self.names();
        // Without a role or a kind, the status would only say that the node is a node.
        if card.status == "node" {
            card.status.clear();
        }
        if card.form == CardForm::Person {
            card.bubble = world.latest_operation(self.node).map(bubble);
        } else {
            card.width = if names.iter().any(|name| name == "log") { 200 } else { 176 };
        }
        for name in &names {
            if let Err(mistake) = self.add(&mut card, name, &self.current, world) {
                world.config.program.note_picture_mistake(mistake, "look");
                // Leave the part blank, so that the rest of the card stays where it is.
                _ = self.add(&mut card, name, &Field::new("", "null"), world);
            }
        }
        card
    }

    fn add(&self, card: &mut Card, name: &str, look: &Field, world: &World) -> Result<(), Mistake> {
        let field = look.get(name);
        match name {
            "status" if !field.is_absent() => card.status = field.text(TEXT_CHARS_MAX),
            "icon" => card.icon = field.choice(&ICONS)?.unwrap_or(card.icon),
            "bubble" if card.form == CardForm::Person => {
                let words = parts::note(&field)?;
                card.bubble = Some(Bubble { is_bad: words.tone == Some(Tone::Bad), text: words.text });
            }
            "bubble" if !field.is_absent() => return Err(Mistake::new("picture-bubble", &["look.bubble"])),
            "timeout" => {
                let timer = field.choice(&HandlerName::all(world.config))?;
                card.timeout = timer.and_then(|timer| world.countdown(self.node, timer));
            }
            "queue" => card.queue = Some(self.queue(&field, world)?),
            "tally" => card.footer = Some(parts::tally(&field)?),
            "rows" => card.parts.extend(parts::rows(&field, &self.first.get(name))?),
            _ => card.parts.extend(self.part(name, look, world)?),
        }
        Ok(())
    }

    fn part(&self, name: &str, look: &Field, world: &World) -> Result<Option<Part>, Mistake> {
        let field = look.get(name);
        Ok(Some(match name {
            "badge" => parts::badges(&field)?,
            "log" => parts::log(&field, &look.get("commit"))?,
            "cells" => Part::Cells { cells: parts::cells(&field)?, lines: 1 },
            "value" => parts::note(&field).map(|words| Part::Value(words.text, words.tone))?,
            "note" => Part::Note(parts::note(&field)?),
            "gauge" => parts::gauge(&field)?,
            "dial" => Part::ClockFace(field.present().map(|field| self.dial(&field, world)).transpose()?),
            "pieces" => parts::pieces(&field)?,
            // Zeros would be wrong for a node that has lost its clock in a crash.
            "vectorClock" if field.is_absent() => {
                Part::VectorClock { names: Vec::new(), entries: Vec::new(), changed: Vec::new() }
            }
            "vectorClock" => {
                let entries = parts::vector_clock(&field, &node_names(world))?;
                Part::VectorClock { names: Vec::new(), changed: vec![false; entries.len()], entries }
            }
            _ => return Ok(None),
        }))
    }

    fn queue(&self, field: &Field, world: &World) -> Result<Queue, Mistake> {
        let mut list = field.clone();
        if field.is_object() {
            field.check_object(&["arrivals", "tooLong"], "")?;
            list = field.get("arrivals");
        }
        let arrival = |time: &Field| Ok(world.true_time(self.node, time.time()?));
        let arrivals = list.items("[node.now]")?;
        let mut arrivals = arrivals.iter().take(QUEUE_MAX).map(arrival).collect::<Result<Vec<_>, _>>()?;
        arrivals.sort_unstable();
        let too_long = field.get("tooLong").present().map_or(Ok(TOO_LONG), |time| time.time())?;
        Ok(Queue { arrivals, too_long })
    }

    /// Turns a reading at the node's last event into a dial that keeps running at the rate of its clock.
    fn dial(&self, field: &Field, world: &World) -> Result<ClockDial, Mistake> {
        // Long enough to measure the rate to one ppm, and to reach a time that the clock hasn't jumped over.
        const SPAN: Micros = 1_000_000 * MS;
        let later = world.node(self.node).disk.last_event.unwrap_or(0) + SPAN;
        let [at, end] = [later, later + SPAN].map(|local| world.true_time(self.node, local));
        let rate = (SPAN as f64 / (end - at).max(1) as f64 - 1.0) * 1e6;
        let reading = field.number("node.now + offset")? * MS as f64;
        Ok(ClockDial { at, shows: reading as i64 + SPAN as i64, rate: rate.round() as i64 })
    }
}
