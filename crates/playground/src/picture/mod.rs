//! A program's own picture: the cards from `look`, the figures from `figure`, and what `carries` puts on
//! messages.
//!
//! The picture is asked for only when it is drawn, in calls of its own. It therefore costs a search nothing,
//! isn't charged to the run's steps, and can't change a run: a mistake in it is only a hint in the editor.

mod arrangement;
mod card;
mod field;
mod figures;
mod parts;
mod simple;

use crate::manifest::declaration_line;
use crate::mistake::Mistake;
use crate::node::{Message, Node, check_size};
use crate::program::Program;
use crate::sandbox::{self, Environment, Request};
use card::Looks;
use field::Field;
use netsplit_sim::{Figure, Micros, NodeId, Payload, PayloadContent, Picture, PictureContext};

type World<'a> = PictureContext<'a, Node>;

/// The maximum size of what `look`, `figure` or `carries` returns, as JSON.
const REPLY_BYTES_MAX: usize = 100_000;
/// The most cells that a message shows.
const CARRIED_CELLS_MAX: usize = 3;
const NOTHING: &str = "null";

/// Returns the program's picture. It has simple cards if those show all that the program has asked for.
pub fn picture(world: &World) -> Picture {
    let replies: Vec<_> =
        world.ids().map(|node| (node, first_look(world, node), look(world, node))).collect();
    let looks = replies.iter().map(|(node, first, current)| Looks {
        node: *node,
        first: Field::new("look", first),
        current: Field::new("look", current),
    });
    let looks: Vec<Looks> = looks.collect();
    // Programs that are older than these cards can return anything, such as all the fields of a node.
    for look in looks.iter().flat_map(|look| [&look.current, &look.first]).filter(|look| look.is_object()) {
        if let Err(mistake) = look.check_object(&card::FIELDS, "") {
            world.config.program.note_picture_mistake(mistake, "look");
            return simple::picture(world);
        }
    }
    let figures = figures(world);
    let is_simple = |name: String| card::FIELDS[..card::SIMPLE_FIELDS].contains(&name.as_str());
    let has_payloads = || ask(world, world.config.request("hasCarries"), 0, Some("carries")) == "true";
    if figures.is_empty() && looks.iter().flat_map(Looks::names).all(is_simple) && !has_payloads() {
        return simple::picture(world);
    }
    let mut picture =
        Picture { figures, ..Picture::new(looks.iter().map(|look| look.card(world)).collect()) };
    arrangement::arrange(&mut picture, &looks.iter().map(Looks::group).collect::<Vec<_>>());
    picture
}

/// Calls the sandbox, and returns `null` on a mistake. If `export` is given, the mistake is reported as its.
fn ask(world: &World, request: Request, now: Micros, export: Option<&str>) -> String {
    let program = world.config.program;
    let json = sandbox::call(program.source, request, Environment { now, seed: 0 }).result.clone();
    let checked =
        json.and_then(|json| check_size(json.len(), REPLY_BYTES_MAX, "picture-size").map(|()| json));
    checked.unwrap_or_else(|mistake| {
        if let Some(export) = export {
            program.note_picture_mistake(mistake, export);
        }
        NOTHING.to_owned()
    })
}

fn first_look(world: &World, node: NodeId) -> String {
    let mut request = world.config.request("firstLook");
    request.number(node.0.into());
    ask(world, request, 0, None)
}

fn look(world: &World, node: NodeId) -> String {
    let node = world.node(node);
    let Some(now) = node.disk.last_event else { return NOTHING.to_owned() };
    let mut request = world.config.request(if node.state.is_some() { "liveLook" } else { "crashedLook" });
    request.number(node.me.0.into()).json(&node.disk.json);
    if let Some(state) = node.state {
        request.json(&state.memory);
    }
    // `look` can rely on the node's memory, so it isn't a mistake if it fails without any.
    ask(world, request, now, node.state.map(|_| "look"))
}

fn figures(world: &World) -> Vec<Figure> {
    let program = world.config.program;
    let first = ask(world, world.config.request("firstFigure"), 0, None);
    let mut request = world.config.request("liveFigure");
    request.list(|states| {
        for node in world.ids().map(|node| world.node(node)) {
            if let Some(state) = node.state {
                states.list(|own| _ = own.number(node.me.0.into()).json(&node.disk.json).json(&state.memory));
            }
        }
    });
    request.json(world.monitors.notes());
    let times: Option<Vec<Micros>> = world.ids().map(|node| world.node(node).disk.last_event).collect();
    let now = times.and_then(|times| times.into_iter().max());
    let current = now.map_or(NOTHING.to_owned(), |now| ask(world, request, now, Some("figure")));
    let (first, current) = (Field::new("figure", &first), Field::new("figure", &current));
    if let Err(mistake) = current.check_object(&figures::FIELDS, r#"{ note: "…" }"#) {
        program.note_picture_mistake(mistake, "figure");
    }
    let entries = [first.entries(), current.entries()].concat();
    let has_room = |name: &&str| {
        let is_switch = matches!(*name, "spaceTime" | "bus");
        entries.iter().any(|(known, field)| known == name && !(is_switch && field.is_absent()))
    };
    let figure = |name: &str| {
        let read = |field: &Field| figures::figure(name, field, &node_names(world));
        let blank = |mistake| {
            program.note_picture_mistake(mistake, "figure");
            read(&Field::new("", NOTHING))
        };
        read(&current.get(name)).or_else(blank).ok()
    };
    figures::FIELDS.into_iter().filter(has_room).filter_map(figure).collect()
}

pub fn payload(message: &Message, world: &World) -> Option<Payload> {
    // Most programs don't export it, and a call for each message in flight would slow them down.
    if !world.config.program.source.contains("carries") {
        return None;
    }
    let mut request = world.config.request("carried");
    request.json(&message.json).json(&serde_json::to_string(message.kind.name).ok()?);
    let json = ask(world, request, 0, Some("carries"));
    let content = carried(&Field::new("carries", &json).present()?, world);
    content
        .map_err(|mistake| world.config.program.note_picture_mistake(mistake, "carries"))
        .ok()
        .map(Into::into)
}

fn carried(field: &Field, world: &World) -> Result<PayloadContent, Mistake> {
    if !field.is_object() && !field.is_list() {
        return Ok(PayloadContent::Text(field.text(parts::NAME_CHARS_MAX)));
    }
    field
        .check_object(&["text", "cells", "vectorClock", "dot", "minor", "hidden"], r#"{ cells: ["x=5"] }"#)?;
    let mut cells = parts::cells(&field.get("cells"))?;
    cells.truncate(CARRIED_CELLS_MAX);
    let has = |name| !field.get(name).is_absent();
    Ok(match () {
        () if has("hidden") => PayloadContent::Hidden,
        () if has("minor") => PayloadContent::Minor,
        () if !cells.is_empty() => PayloadContent::Cells(cells),
        () if has("vectorClock") => {
            PayloadContent::VectorClock(parts::vector_clock(&field.get("vectorClock"), &node_names(world))?)
        }
        () if has("text") => PayloadContent::Text(field.get("text").text(parts::NAME_CHARS_MAX)),
        () if has("dot") => PayloadContent::Dot,
        () => PayloadContent::Label,
    })
}

fn node_names(world: &World) -> Vec<&'static str> {
    world.config.program.manifest.nodes.iter().map(|(name, _)| name.as_str()).collect()
}

impl Program {
    /// Returns the first mistake in any picture of this program so far.
    pub fn picture_mistake(&self) -> Option<&Mistake> {
        self.picture_mistake.get()
    }

    /// Records a mistake in what `export` has returned. The function has finished by then, so the line is a
    /// guess: the first one from its declaration onwards that sets the faulty field.
    fn note_picture_mistake(&self, mistake: Mistake, export: &str) {
        self.picture_mistake.get_or_init(|| {
            let declaration = declaration_line(self.source, export);
            let field = mistake.details.first().and_then(|path| path.split(['.', '[']).nth(1));
            let mut lines = self.source.lines().zip(1..).skip_while(|(_, line)| *line < declaration);
            let found = field.and_then(|field| {
                let key = format!("{field}:");
                lines.find_map(|(text, line)| text.contains(&key).then_some(line))
            });
            mistake.or_at_line(found.unwrap_or(declaration))
        });
    }
}
