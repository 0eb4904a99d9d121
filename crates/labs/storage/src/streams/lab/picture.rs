//! The dataflow from the sources to the sink. The operator lists its windows in the order of time, and the
//! watermark is a line that moves down through them. A value has the colour of its window wherever it appears.

use crate::streams::input::{Event, LENGTH, Sum, WINDOWS, Window, clock, span};
use crate::streams::windows::Windows;
use crate::streams::{Body, Message, OPERATOR, Role, SINK, SOURCES, Task};
use netsplit_sim::{
    Block, Card, Cell, CellState, Icon, Log, NodeId, Note, Part, Payload, PayloadContent, Picture,
    PictureContext, Row, Tone,
};
use netsplit_text::{t, tn};
use std::ops::Range;

type World<'a> = PictureContext<'a, Task>;

/// The stream has no end, so only this many of the latest sums are listed.
pub const SUMS_MAX: usize = 16;

/// How many events fit into a window's row as cells, and as one addition.
const CELLS_MAX: usize = 4;
const TERMS_MAX: usize = 6;

pub fn picture(world: &World) -> Picture {
    let [a, b] = SOURCES.map(|source| source_card(world, source));
    let mut picture = Picture::new(vec![a, b, operator_card(world), sink_card(world)]);
    for (from, to) in [(SOURCES[0], OPERATOR), (SOURCES[1], OPERATOR), (OPERATOR, SINK)] {
        picture.add_arrow(from, to);
    }
    picture.arrangements = vec![
        Block::row([Block::column(SOURCES), OPERATOR.into(), SINK.into()]),
        Block::column([Block::row(SOURCES), OPERATOR.into(), SINK.into()]),
    ];
    picture
}

pub fn payload(message: &Message, world: &World) -> Option<Payload> {
    let cell = match message.body {
        Body::Event(event) => {
            // A replayed event isn't late for windows that are about to be rolled back.
            let is_current = world.node(OPERATOR).state.is_some_and(|task| task.attempt == message.attempt);
            let is_late =
                is_current && windows(world).is_some_and(|windows| windows.has_fired(event.window()));
            let note = is_late.then(|| Note::toned(t!("late event"), Tone::Bad));
            Cell { above: clock(event.time), note, ..event_cell(&event) }
        }
        Body::Sum(sum) => sum_cell(sum),
        // On one line, it would be wider than the gap between two cards.
        Body::Watermark(time) => {
            Cell { above: t!("watermark").to_owned(), text: clock(time), ..Cell::default() }
        }
        // A trigger would seem to flow against the stream.
        Body::Trigger(_) => return Some(PayloadContent::Hidden.into()),
        _ => return None,
    };
    Some(PayloadContent::Cells(vec![cell]).into())
}

fn role<'a>(world: &World<'a>, node: NodeId) -> Option<&'a Role> {
    world.node(node).state.map(|task| &task.role)
}

fn windows<'a>(world: &World<'a>) -> Option<&'a Windows> {
    Some(&world.node(OPERATOR).state?.operator()?.windows)
}

/// Returns the newest windows. They move back for a late event, or to keep a lagging watermark in view.
pub fn shown_windows(windows: &Windows) -> Range<Window> {
    let newest = windows.events.iter().map(Event::window).fold(WINDOWS - 1, Window::max);
    let latest = windows.events.last().map_or(0, Event::window);
    let first = (newest + 1 - WINDOWS).min(windows.watermark() / LENGTH).min(latest);
    first..first + WINDOWS
}

fn hue(window: Window) -> u64 {
    u64::from(window % WINDOWS) + 1
}

fn event_cell(event: &Event) -> Cell {
    Cell::new(event.value.to_string(), hue(event.window())).legend("event")
}

fn sum_cell(Sum { window, value }: Sum) -> Cell {
    // A cell has no room to repeat the hour.
    let above = format!("{}–{:02}", clock(window * LENGTH), (window + 1) * LENGTH % 60);
    Cell { above, ..Cell::new(format!("Σ {value}"), hue(window)).legend("sum") }
}

fn source_card(world: &World, id: NodeId) -> Card {
    let note = match world.node(id).state.filter(|task| task.attempt > 0).and_then(Task::offset) {
        Some(offset) => Note::new(t!("offset {offset}", offset)).legend("offset"),
        None => Note::toned(t!("state lost"), Tone::Bad),
    };
    let parts = vec![Part::Note(note)];
    Card { icon: Icon::None, status: String::new(), width: 96, parts, ..world.card(id) }
}

fn operator_card(world: &World) -> Card {
    let node = world.node(OPERATOR);
    let note = match role(world, OPERATOR) {
        _ if node.state.is_none_or(|task| task.attempt == 0) => {
            let text = if node.disk.states.is_empty() {
                t!("state lost")
            } else {
                t!("state lost, snapshot still on disk")
            };
            Note::toned(text, Tone::Bad)
        }
        Some(Role::Operator(operator)) if operator.ahead.is_some() => {
            let is_holding = operator.held.iter().any(|body| matches!(body, Body::Event(_)));
            let text =
                if is_holding { t!("aligning barriers, holding events") } else { t!("has 1 of 2 barriers") };
            Note::toned(text, Tone::Candidate)
        }
        _ => Note::new(match node.disk.states.last() {
            Some((number, _)) => t!("last snapshot: checkpoint {number}", number),
            None => t!("adds up each window").to_owned(),
        }),
    };
    let mut parts = window_rows(world);
    parts.insert(0, Part::Note(note));
    let status =
        if world.config.event_time { t!("Event-time windows") } else { t!("Processing-time windows") }
            .to_owned();
    Card {
        icon: Icon::None,
        status,
        width: 328,
        subject: Some(1..parts.len()),
        parts,
        ..world.card(OPERATOR)
    }
}

fn window_rows(world: &World) -> Vec<Part> {
    let node = world.node(OPERATOR);
    let empty = Windows::default();
    let live = windows(world).filter(|_| node.state.is_some_and(|task| task.attempt > 0));
    // An operator that has lost its state shows empty windows from the time of its checkpoint.
    let shown = shown_windows(live.or(node.disk.states.last().map(|(_, saved)| saved)).unwrap_or(&empty));
    let watermark = live.map(Windows::watermark);
    let place = (watermark.unwrap_or(0) / LENGTH).clamp(shown.start, shown.end) - shown.start;
    let mut rows: Vec<Part> = shown.map(|window| window_row(world, live.unwrap_or(&empty), window)).collect();
    let label = watermark.map_or_else(String::new, |time| t!("watermark {time}", time = clock(time)));
    rows.insert(place as usize, Part::Divider(label, "watermark"));
    rows
}

fn window_row(world: &World, windows: &Windows, window: Window) -> Part {
    let mut cells: Vec<Cell> =
        windows.events.iter().filter(|event| event.window() == window).map(event_cell).collect();
    // The stage would end the row with “+2”, which reads as one more term of the sum.
    if cells.len() > CELLS_MAX {
        let terms: Vec<&str> = cells.iter().map(|cell| cell.text.as_str()).collect();
        let text = if terms.len() > TERMS_MAX {
            tn!(terms.len() as u64, "{n} event", "{n} events")
        } else {
            terms.join("+")
        };
        cells = vec![Cell::new(text, hue(window))];
    }
    let sum = windows.sum(window);
    let has_fired = windows.has_fired(window);
    // Otherwise, the sink would seem to have more sums than the operator has sent.
    let count = sums_at_sink(world).filter(|sum| sum.window == window).count();
    let suffix = match sum {
        0 => t!("empty").to_owned(),
        _ if has_fired && count > 1 => t!("fired {count}×", count),
        _ if has_fired => t!("fired").to_owned(),
        _ => t!("open").to_owned(),
    };
    Part::Row(Row {
        cells,
        tone: has_fired.then_some(Tone::Good),
        suffix,
        is_large: true,
        ..Row::new(span(window), if sum == 0 { String::new() } else { format!("Σ {sum}") }).legend("window")
    })
}

/// Returns the published sums, followed by the pending ones.
fn sums_at_sink<'a>(world: &World<'a>) -> impl Iterator<Item = &'a Sum> + use<'a> {
    let sink = world.node(SINK);
    sink.disk.published.iter().chain(sink.state.map_or(&[][..], Task::pending))
}

fn sink_card(world: &World) -> Card {
    let disk = world.node(SINK).disk;
    let pending = world.node(SINK).state.map_or(&[][..], Task::pending);
    let cell = |(index, sum): (u64, &Sum)| Cell {
        index: Some(index),
        state: if index > disk.published.len() as u64 { CellState::Pending } else { CellState::Solid },
        ..sum_cell(*sum)
    };
    let older = disk.published.len().saturating_sub(SUMS_MAX);
    let cells = (1..).zip(sums_at_sink(world)).skip(older).map(cell).collect();
    let note = match (pending, &disk.published[..]) {
        ([], []) => t!("no sums yet"),
        ([], _) => t!("published"),
        _ => t!("dashed: unpublished"),
    };
    let status =
        if disk.completed == 0 { String::new() } else { t!("checkpoint {number}", number = disk.completed) };
    let parts = vec![Part::Log(Log::new(cells)), Part::Note(Note::new(note))];
    Card { icon: Icon::None, status, width: 172, parts, ..world.card(SINK) }
}
