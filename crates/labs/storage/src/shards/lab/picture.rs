//! The key space as a strip that is coloured by owner, above the groups with the shards that they really have.

use crate::shards::group::Group;
use crate::shards::map::{Key, SHARDS_MAX, Shard};
use crate::shards::{CONTROLLER, Disk, Message, Node};
use netsplit_kit::store_picture;
use netsplit_sim::{
    Block, Bubble, Card, Cell, CellState, Icon, Log, Message as _, NodeId, Note, Outcome, Part, Payload,
    PayloadContent, Picture, PictureContext, Row, Tone,
};
use netsplit_text::t;

type World<'a> = PictureContext<'a, Node>;

/// The most characters of a value that a shard has room for.
const VALUE_MAX: usize = 4;
/// With up to this many shards, the map has room for the groups' full names.
const NAMED_MAX: usize = 5;

pub fn picture(world: &World) -> Picture {
    let card = |node: NodeId| match world.node(node).disk {
        Disk::Controller(_) => controller_card(world),
        Disk::Group(group) => group_card(world, node, group),
        Disk::Client(client) => client_card(world, node, client.serial),
    };
    let mut picture = Picture::new(world.ids().map(card).collect());
    let groups: Vec<_> = world.config.group_ids().collect();
    let clients: Vec<_> = world.config.client_ids().collect();
    let (upper, lower) = groups.split_at(groups.len().div_ceil(2));
    let row = |nodes: &[NodeId]| Block::row(nodes.iter().copied());
    let side = |first: usize| Block::row(clients.iter().copied().skip(first).step_by(2)).tight();
    let flanked = Block::row([side(0), row(lower), side(1)]);
    let stacked = |last: Block| Block::column([CONTROLLER.into(), row(upper), last]);
    picture.arrangements = vec![
        stacked(flanked.clone()),
        stacked(flanked.tight()),
        Block::column([CONTROLLER.into(), row(upper).tight(), row(lower).tight(), row(&clients).tight()])
            .tight(),
        // A low stage has room for only one line of groups.
        Block::column([Block::row([side(0), CONTROLLER.into(), side(1)]).tight(), row(&groups)]),
    ];
    picture
}

pub fn payload(message: &Message) -> Option<Payload> {
    let shard = match message {
        Message::Handover(shard) => shard,
        // A dot without a line or a name would only distract from the hand-over.
        Message::Done { .. } => return Some(PayloadContent::Hidden.into()),
        _ => return None,
    };
    let note = Some(Note::toned(t!("migrating"), Tone::Candidate));
    let cell = match shard.data.iter().collect::<Vec<_>>()[..] {
        [(key, value)] if value.chars().count() <= VALUE_MAX => {
            Cell { above: message.label(), ..Cell::new(format!("{key}={value}"), hue(shard.to)) }
        }
        _ => Cell::new(message.label(), hue(shard.to)),
    };
    Some(PayloadContent::Cells(vec![Cell { note, ..cell }]).into())
}

/// A group has the same colour here as in a vector clock.
fn hue(group: NodeId) -> u64 {
    u64::from(group.0) + 1
}

fn short_name(group: NodeId) -> String {
    t!("G{number}", number = group.0)
}

fn controller_card(world: &World) -> Card {
    let map = world.node(CONTROLLER).disk.configuration();
    let cell = |(index, shard): (u64, &Shard)| Cell {
        above: if map.shards.len() <= NAMED_MAX { world.title(shard.owner) } else { short_name(shard.owner) },
        index: Some(index),
        ..Cell::new(shard.range.to_string(), hue(shard.owner))
    };
    let strip =
        |shards: &[Shard]| Part::Log(Log { cells: (1..).zip(shards).map(cell).collect(), marks: Vec::new() });
    let mut parts: Vec<Part> = map.shards.chunks(SHARDS_MAX / 2).map(strip).collect();
    // A blank row of the same height keeps room for the shards that splits will add.
    parts.resize(2, Part::Row(Row { is_large: true, ..Row::default() }));
    let status = t!("shard map, config {number}", number = map.number);
    Card { icon: Icon::Fork, tone: None, status, width: 348, parts, ..world.card(CONTROLLER) }
}

fn group_card(world: &World, id: NodeId, group: &Group) -> Card {
    let mut cells = Vec::new();
    // With many shards, only the latest value fits.
    let has_room = group.configuration.shards.len() <= NAMED_MAX;
    for Shard { range, owner } in &group.configuration.shards {
        let stored = group.data.iter().map(|(key, _)| *key).filter(|_| has_room);
        let latest = group.latest.into_iter().chain(stored).find(|key| range.contains(*key));
        let text = match latest.and_then(|key| Some((key, group.data.get(&key)?))) {
            Some((key, value)) if value.chars().count() <= VALUE_MAX => format!("{range}: {key}={value}"),
            _ => range.to_string(),
        };
        let cell = Cell::new(text, hue(id));
        let moving = |note: Note| Cell { state: CellState::Pending, note: Some(note), ..cell.clone() };
        if group.incoming.contains(range) {
            cells.push(moving(Note::toned(t!("arriving"), Tone::Candidate)));
        } else if *owner == id {
            cells.push(cell);
        } else if group.outgoing.iter().any(|shard| shard.range == *range) {
            cells.push(if world.config.freeze {
                moving(Note::toned(t!("frozen"), Tone::Candidate))
            } else {
                Cell { note: Some(Note::toned(t!("not frozen"), Tone::Bad)), ..cell }
            });
        }
    }
    // Neighbours that are in the same state share one note, which leaves room for more shards.
    for nth in 1..cells.len() {
        if cells[nth].note == cells[nth - 1].note {
            cells[nth - 1].note = None;
        }
    }
    // On a phone, more than four groups have to stand three abreast.
    let is_crowded = world.config.groups > 4;
    let lines = if is_crowded || world.config.shards <= 3 * (world.config.groups - 1) { 2 } else { 3 };
    let is_member = group.configuration.members.contains(&id) || !cells.is_empty();
    let number = group.configuration.number;
    Card {
        icon: Icon::None,
        is_tinted: is_member,
        hue: is_member.then_some(hue(id)),
        tone: is_member.then_some(Tone::Follow),
        status: if is_member { t!("config {number}", number) } else { t!("spare").to_owned() },
        width: if is_crowded { 119 } else { 160 },
        parts: vec![Part::Cells { cells, lines }],
        ..world.card(id)
    }
}

fn client_card(world: &World, id: NodeId, serial: u32) -> Card {
    let bubble = world.latest_operation(id).map(|operation| match (&operation.ended, &operation.value) {
        (None, Some(value)) if operation.f == "append" => {
            Bubble::new(t!("Appending {value} to {key}", value, key = operation.key))
        }
        (Some((_, Outcome::Ok(_))), Some(value)) if operation.f == "append" => {
            Bubble::new(t!("Appended {value} to {key}", value, key = operation.key))
        }
        _ => Bubble {
            is_bad: world.monitors.misled == Some((id, serial)),
            ..store_picture::bubble(operation, false)
        },
    });
    // One entry of the cached map is shown: the one in use, or else a stale one, or else the latest.
    let owners =
        |key: Key| [id, CONTROLLER].map(|node| world.node(node).disk.configuration().shard_of(key).owner);
    let latest = world.latest_operation(id).and_then(|operation| Key::parse(&operation.key));
    let firsts = world.node(CONTROLLER).disk.configuration().shards.iter().map(|shard| shard.range.first);
    let stale = latest.into_iter().chain(firsts).find(|key| owners(*key)[0] != owners(*key)[1]);
    let is_waiting = world.latest_operation(id).is_some_and(|operation| operation.ended.is_none());
    let shown = if is_waiting { latest } else { stale.or(latest) };
    let entry = shown.filter(|_| world.node(id).state.is_some()).map_or_else(Note::default, |key| {
        let [cached, current] = owners(key);
        let entry = format!("{key}\u{a0}→\u{a0}{}", short_name(cached));
        if cached != current {
            Note::toned(t!("stale map: {entry}", entry), Tone::Bad)
        } else if is_waiting && world.network.blocks(id, cached) {
            let group = world.title(cached).replace(' ', "\u{a0}");
            Note::toned(t!("can't reach {group}", group), Tone::Bad)
        } else {
            Note::new(t!("cached map: {entry}", entry))
        }
    });

    Card {
        width: 88,
        bubble: bubble.filter(|_| world.node(id).state.is_some()),
        parts: vec![Part::Note(Note { has_two_lines: true, ..entry })],
        ..world.card(id)
    }
}
