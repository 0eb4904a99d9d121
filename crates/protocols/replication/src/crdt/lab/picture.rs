//! The picture of CRDTs: each device's replica of the note, with every later edit in its author's colour.

use crate::crdt::operation::brief;
use crate::crdt::text::{Run, Stamp};
use crate::crdt::{Disk, Message, Note, Operation, Replica, Text, Update};
use netsplit_sim::{
    Block, Card, Cell, CellState, Group, Icon, NodeId, Part, Payload, PayloadContent, Picture,
    PictureContext, Row, Tone,
};
use netsplit_text::{msg, t, tn, tr};

type World<'a> = PictureContext<'a, Replica>;

const DEVICES: [(&str, Icon); 4] = [
    (msg!("Laptop"), Icon::Laptop),
    (msg!("Phone"), Icon::Phone),
    (msg!("Tablet"), Icon::Phone),
    (msg!("Desktop"), Icon::Laptop),
];
/// More letters than a card can show.
const LETTERS_MAX: usize = 120;
/// With more tombstones than this, they would crowd out the text, so none is shown.
const TOMBSTONES_MAX: usize = 8;

pub fn title(device: NodeId) -> Option<String> {
    DEVICES.get(device.index()).map(|(name, _)| tr(name).to_owned())
}

fn colour(device: NodeId) -> u64 {
    u64::from(device.0) + 1
}

pub fn picture(world: &World) -> Picture {
    let mut picture = Picture::new(world.ids().map(|device| card(world, device)).collect());
    for device in world.ids() {
        (0..device.0).for_each(|other| picture.add_link(NodeId(other), device));
    }
    let caption =
        if world.config.sends_state() { t!("State-based CRDT") } else { t!("Operation-based CRDT") };
    let heading =
        picture.add_group(Group { is_heading: true, tone: Some(Tone::Follow), ..Group::new(caption) });
    let two_rows = |is_above: fn(&NodeId) -> bool| {
        let below = world.ids().filter(|device| !is_above(device));
        Block::column([Block::row(world.ids().filter(is_above)), Block::row(below)])
    };
    let layouts = match world.config.devices {
        2 => vec![Block::row(world.ids()), Block::column(world.ids())],
        // The scenarios take the phone offline, so it gets a side of the stage to itself.
        3 => vec![
            Block::row([Block::column([NodeId(0), NodeId(2)]), NodeId(1).into()]),
            two_rows(|device| device.0 != 1),
        ],
        _ => vec![two_rows(|device| device.0 < 2)],
    };
    picture.arrangements = layouts.into_iter().map(|devices| devices.in_group(heading)).collect();
    picture
}

fn card(world: &World, device: NodeId) -> Card {
    let node = world.node(device);
    let original = original(world);
    let mut parts = vec![Part::Document { stretches: stretches(&node.disk.note.text, original), lines: 3 }];
    let held_back = node.state.and_then(|replica| replica.held_back.first()).map(|operation| Row {
        cells: vec![Cell { state: CellState::Pending, ..edit(operation) }],
        ..Row::new(t!("held back"), "")
    });
    let mut below: Vec<Row> = held_back.into_iter().chain(rows(world, &node.disk.note)).collect();
    if below.is_empty() && world.config.devices == 2 {
        below.extend(edits_with_ids(node.disk, original));
    } else if below.is_empty() {
        below.extend(latest_edit(node.disk, device));
    }
    parts.extend(below.into_iter().map(Part::Row));
    parts.resize(4, Part::Row(Row::default()));
    let (status, tone) = status(world, device);
    let (icon, hue) = (DEVICES[device.index()].1, Some(colour(device)));
    let width = if world.config.devices == 2 { 230 } else { 166 };
    Card { icon, status, tone: Some(tone), hue, width, parts, ..world.card(device) }
}

/// Returns the letters of the text that all devices started from, if there is one.
fn original(world: &World) -> Option<Run> {
    let mut firsts = world.ids().filter_map(|device| world.node(device).disk.log.get(0));
    let first = firsts.next().filter(|first| matches!(first.update, Update::Insert { .. }))?;
    firsts
        .all(|other| other.dot == first.dot)
        .then(|| Run { first: first.stamp, length: first.update.length() })
}

fn id(stamp: Stamp) -> String {
    format!("{}@{}", stamp.count, title(stamp.node).unwrap_or_default())
}

/// Returns a row for each of the last two edits since the original text. An insertion has its first letter's id.
fn edits_with_ids(disk: &Disk, original: Option<Run>) -> impl Iterator<Item = Row> {
    let latest = disk.log.iter_from(disk.log.len().saturating_sub(2));
    latest.filter(move |operation| original.is_none_or(|run| run.first != operation.stamp)).map(|operation| {
        Row { cells: vec![edit(operation)], ..Row::new(t!("ID {id}", id = id(operation.stamp)), "") }
    })
}

/// Returns a row with the edit that a device has applied last.
fn latest_edit(disk: &Disk, device: NodeId) -> Option<Row> {
    let operation = disk.log.last()?;
    let name = if operation.dot.node == device { t!("own edit") } else { t!("merged in") };
    Some(Row { cells: vec![edit(operation)], ..Row::new(name, "") })
}

/// Says how a replica compares with the others.
fn status(world: &World, device: NodeId) -> (String, Tone) {
    let own = world.node(device).disk;
    let others = || world.ids().filter(|other| *other != device).map(|other| world.node(other).disk);
    let has_diverged = |other: &Disk| other.known == own.known && !other.note.looks_like(&own.note);
    let received: u32 = own.known.parts().map(|(_, count, later)| count + later.len() as u32).sum();
    let made = own.made + others().map(|other| other.made).sum::<u32>();
    match made.saturating_sub(received) {
        _ if others().any(has_diverged) => (t!("diverged").to_owned(), Tone::Bad),
        0 if made > 0 && others().all(|other| other.known == own.known) => {
            (t!("converged").to_owned(), Tone::Good)
        }
        0 => (String::new(), Tone::Follow),
        missing => (tn!(u64::from(missing), "{n} edit to merge", "{n} edits to merge"), Tone::Follow),
    }
}

/// Splits the text wherever the author changes, or tombstones begin or end. The original text stays plain.
fn stretches(text: &Text, original: Option<Run>) -> Vec<Cell> {
    let shows_tombstones = text.letters().filter(|letter| !text.shows(letter)).nth(TOMBSTONES_MAX).is_none();
    let mut cells: Vec<Cell> = Vec::new();
    for letter in text.letters().filter(|letter| shows_tombstones || text.shows(letter)).take(LETTERS_MAX) {
        let state = if text.shows(letter) { CellState::Solid } else { CellState::Lost };
        let hue = original.is_none_or(|run| !run.contains(letter.stamp)).then(|| colour(letter.stamp.node));
        match cells.last_mut().filter(|cell| (cell.hue, cell.state) == (hue, state)) {
            Some(cell) => cell.text.push(letter.letter),
            None => cells.push(Cell { text: letter.letter.into(), hue, state, ..Cell::default() }),
        }
    }
    cells
}

/// Returns a row for each of the counter, the register and the set that has been used.
fn rows(world: &World, note: &Note) -> impl Iterator<Item = Row> {
    let (guests, seats) = (note.guests.value(), world.config.seats);
    let entry = |device| match note.guests.entry(device) {
        (up, 0) => Cell::new(up.to_string(), colour(device)),
        (up, down) => Cell::new(format!("{up}−{down}"), colour(device)),
    };
    let counter = if seats > 0 {
        let tone = (guests > seats as i64).then_some(Tone::Bad);
        Some(Row { tone, ..Row::new(t!("guests"), t!("{count} of {all}", count = guests, all = seats)) })
    } else if world.config.sends_state() && world.config.once {
        // The entries are what a state-based counter sends and merges.
        Some(Row { cells: world.ids().map(entry).collect(), ..Row::new(t!("guests"), guests.to_string()) })
    } else {
        (guests != 0).then(|| Row::new(t!("guests"), guests.to_string()))
    };
    let register = note.title.value().map(|title| Row::new(t!("title"), title));
    let list = note.list.elements().collect::<Vec<_>>().join(", ");
    let set = (!list.is_empty()).then(|| Row::new(t!("list"), list));
    [counter, register, set].into_iter().flatten()
}

/// Shows an operation in its author's colour.
fn edit(operation: &Operation) -> Cell {
    let text = match &operation.update {
        Update::Insert { text, .. } | Update::Restore { text, .. } => {
            t!("insert “{text}”", text = brief(text))
        }
        Update::Delete { text, .. } => t!("delete “{text}”", text = brief(text)),
        Update::Increment(guests) => t!("guests {change}", change = format!("{guests:+}").replace('-', "−")),
        Update::Assign(title) => t!("title: {title}", title),
        Update::Add(item) => t!("add {item}", item),
        Update::Remove { element, .. } => t!("remove {item}", item = element),
    };
    Cell::new(text, colour(operation.dot.node))
}

pub fn payload(message: &Message) -> Option<Payload> {
    let content = match message {
        Message::Operations(edits) | Message::Missing(edits) if edits.len() == 1 => {
            PayloadContent::Cells(vec![edit(&edits[0])])
        }
        Message::Operations(edits) | Message::Missing(edits) => {
            PayloadContent::Text(tn!(edits.len() as u64, "{n} edit", "{n} edits"))
        }
        Message::Have(_) => PayloadContent::Hidden,
        Message::State(..) => return None,
    };
    Some(content.into())
}
