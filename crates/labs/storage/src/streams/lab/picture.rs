//! The dataflow from the sources to the sink. The operator lists its windows in the order of time, and the
//! watermark is a line that moves down through them. A value has the colour of its window wherever it appears.

use crate::streams::input::{Event, LENGTH, Sum, WINDOWS, clock, span};
use crate::streams::windows::Windows;
use crate::streams::{Body, Message, OPERATOR, Role, SINK, SOURCES, Task};
use netsplit_sim::{
    Block, Card, Cell, CellState, Icon, Log, NodeId, Note, Part, Payload, PayloadContent, Picture,
    PictureContext, Row, Tone,
};
use netsplit_text::t;

type World<'a> = PictureContext<'a, Task>;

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
            let is_late = windows(world).is_some_and(|windows| windows.has_fired(event.window()));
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
    if let Role::Operator(operator) = role(world, OPERATOR)? { Some(&operator.windows) } else { None }
}

fn hue(window: u8) -> u64 {
    u64::from(window) + 1
}

fn event_cell(event: &Event) -> Cell {
    Cell::new(event.value.to_string(), hue(event.window()))
}

fn sum_cell(Sum { window, value }: Sum) -> Cell {
    // A cell has no room to repeat the hour.
    let above = format!("{}–{:02}", clock(window * LENGTH), (window + 1) * LENGTH);
    Cell { above, ..Cell::new(format!("Σ {value}"), hue(window)) }
}

fn source_card(world: &World, id: NodeId) -> Card {
    let offset = if let Some(Role::Source(source)) = role(world, id) { source.offset } else { 0 };
    let parts = vec![Part::Note(Note::new(t!("offset {offset}", offset)))];
    Card { icon: Icon::None, status: String::new(), width: 96, parts, ..world.card(id) }
}

fn operator_card(world: &World) -> Card {
    let node = world.node(OPERATOR);
    let note = match role(world, OPERATOR) {
        _ if node.state.is_none_or(|task| task.attempt == 0) => Note::toned(t!("state lost"), Tone::Bad),
        Some(Role::Operator(operator)) if operator.ahead.is_some() => {
            let is_holding = operator.held.iter().any(|body| matches!(body, Body::Event(_)));
            let text =
                if is_holding { t!("aligning barriers, holding events") } else { t!("has 1 of 2 barriers") };
            Note::toned(text, Tone::Candidate)
        }
        _ => Note::new(match node.disk.states.last() {
            Some((number, _)) => t!("state saved for checkpoint {number}", number),
            None => t!("adds up each window").to_owned(),
        }),
    };
    let empty = Windows::default();
    let windows = windows(world).unwrap_or(&empty);
    let mut parts: Vec<Part> = (0..WINDOWS as u8).map(|window| window_row(windows, window)).collect();
    let watermark = windows.watermark();
    parts.insert((watermark / LENGTH).into(), Part::Divider(t!("watermark {time}", time = clock(watermark))));
    // A compact card shows only its first part, which must therefore keep its height.
    parts.insert(0, Part::Note(note));
    let status =
        if world.config.event_time { t!("Event-time windows") } else { t!("Processing-time windows") }
            .to_owned();
    Card { icon: Icon::None, status, width: 328, parts, ..world.card(OPERATOR) }
}

fn window_row(windows: &Windows, window: u8) -> Part {
    let cells = windows.events.iter().filter(|event| event.window() == window).map(event_cell).collect();
    let (sum, has_fired) = (windows.sum(window), windows.has_fired(window));
    let state = match sum {
        0 => t!("empty"),
        _ if has_fired => t!("fired"),
        _ => t!("open"),
    };
    Part::Row(Row {
        cells,
        tone: has_fired.then_some(Tone::Good),
        suffix: state.to_owned(),
        is_large: true,
        ..Row::new(span(window), if sum == 0 { String::new() } else { format!("Σ {sum}") })
    })
}

fn sink_card(world: &World) -> Card {
    let disk = world.node(SINK).disk;
    let pending = if let Some(Role::Sink(sink)) = role(world, SINK) { &sink.pending[..] } else { &[] };
    let cell = |(index, sum): (u64, &Sum)| Cell {
        index: Some(index),
        state: if index > disk.published.len() as u64 { CellState::Pending } else { CellState::Solid },
        ..sum_cell(*sum)
    };
    let cells = (1..).zip(disk.published.iter().chain(pending)).map(cell).collect();
    let note = match (pending, &disk.published[..]) {
        ([], []) => t!("no sums yet"),
        ([], _) => t!("published"),
        _ => t!("not published yet"),
    };
    let status =
        if disk.completed == 0 { String::new() } else { t!("checkpoint {number}", number = disk.completed) };
    let parts = vec![Part::Log(Log { cells, marks: Vec::new() }), Part::Note(Note::new(note))];
    Card { icon: Icon::None, status, width: 172, parts, ..world.card(SINK) }
}
