//! The figures of exercises, as data. `draw::practice` draws them.

use super::form::{Answer, Drag, Form, Handle};
use super::words::list;
use netsplit_text::t;

/// A figure. Questions refer to the things in it by their names, which are short and unique.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Figure {
    /// Logs, schedules, the states of replicas.
    Table(Table),
    /// Events and the messages between them.
    SpaceTime(SpaceTime),
    /// Operations of clients over time.
    History(History),
    /// Nodes and keys on a hash ring.
    Ring(Ring),
    /// Nodes joined by arrows.
    Graph(Graph),
}

/// A table. The headings of its rows and columns are their names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// What it shows.
    pub caption: String,
    /// The headings of the columns. The first stands above the headings of the rows.
    pub columns: Vec<String>,
    /// Each row's heading, and a cell for each further column.
    pub rows: Vec<(String, Vec<Cell>)>,
}

/// A cell of a table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    /// What it says; empty for a blank.
    pub text: String,
    /// Cells with the same shade have the same colour, such as the log entries of one term.
    pub shade: Option<u32>,
}

impl<T: Into<String>> From<T> for Cell {
    fn from(text: T) -> Self {
        Cell { text: text.into(), shade: None }
    }
}

/// A space-time diagram, with up to four lanes and twelve columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpaceTime {
    /// The names of the processes.
    pub lanes: Vec<String>,
    /// The events, ordered by column.
    pub events: Vec<Event>,
    /// The indices of the events that send and receive each message.
    pub messages: Vec<(usize, usize)>,
}

/// An event in a space-time diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// One to three characters.
    pub name: String,
    /// The index of its lane.
    pub lane: usize,
    /// Its place in time, from 0. A message arrives in a later column than it was sent.
    pub column: u32,
    /// Up to ten characters to print beside it, such as its clocks. Each word gets a line.
    pub note: String,
}

/// A history, with up to four clients and 24 ticks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History {
    /// The names of the clients.
    pub clients: Vec<String>,
    /// Where the time axis ends.
    pub ticks: u32,
    /// The operations.
    pub bars: Vec<Bar>,
}

/// An operation in a history. It lasts at least three ticks, to leave room for its label.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// One or two characters.
    pub name: String,
    /// The index of its client.
    pub client: usize,
    /// The tick at which it was invoked.
    pub start: u32,
    /// The tick at which it returned.
    pub end: u32,
    /// Up to ten characters: `write x=1`.
    pub label: String,
}

/// A hash ring. Positions grow clockwise from the top.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ring {
    /// The number of positions.
    pub size: u32,
    /// The name and position of each node, or of each of its virtual nodes.
    pub nodes: Vec<(String, u32)>,
    /// The name and position of each key.
    pub keys: Vec<(String, u32)>,
}

/// A directed graph with up to five nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Graph {
    /// Their names.
    pub nodes: Vec<String>,
    /// The indices of each arrow's tail and head.
    pub arrows: Vec<(usize, usize)>,
}

impl Figure {
    /// The names of the things in it.
    pub fn names(&self) -> Vec<&String> {
        match self {
            Figure::Table(table) => table.columns.iter().chain(table.rows.iter().map(|row| &row.0)).collect(),
            Figure::SpaceTime(diagram) => diagram.events.iter().map(|event| &event.name).collect(),
            Figure::History(history) => history.bars.iter().map(|bar| &bar.name).collect(),
            Figure::Ring(ring) => ring.nodes.iter().chain(&ring.keys).map(|point| &point.0).collect(),
            Figure::Graph(graph) => graph.nodes.iter().collect(),
        }
    }

    /// The tick at which the handle of a bar is, if the bar is in this figure.
    pub fn position(&self, drag: &Drag) -> Option<u32> {
        let Figure::History(history) = self else { return None };
        let bar = history.bars.iter().find(|bar| bar.name == drag.name)?;
        Some(if drag.handle == Handle::End { bar.end } else { bar.start })
    }

    /// Shows an answer that is given in the figure: moves what was dragged, or draws the arrows.
    pub fn show_answer(&mut self, form: &Form, answer: &Answer) {
        match (self, form, &answer[..]) {
            (Figure::History(history), Form::Drag(drag), &[to]) => {
                for bar in history.bars.iter_mut().filter(|bar| bar.name == drag.name) {
                    (bar.start, bar.end) = match drag.handle {
                        Handle::Whole => (to, to + bar.end - bar.start),
                        Handle::End => (bar.start, to),
                    };
                }
            }
            (Figure::Graph(graph), Form::Arrows(nodes), _) if graph.nodes == *nodes => {
                let all = Form::arrows(nodes.len());
                graph.arrows = answer.iter().filter_map(|index| all.get(*index as usize)).copied().collect();
            }
            _ => {}
        }
    }

    /// Everything that it shows, as lines of text for readers who can't see it.
    pub fn description(&self) -> Vec<String> {
        match self {
            Figure::Table(table) => table.description(),
            Figure::SpaceTime(diagram) => diagram.description(),
            Figure::History(history) => history.bars.iter().map(|bar| history.describe(bar)).collect(),
            Figure::Ring(ring) => ring.description(),
            Figure::Graph(graph) => graph.description(),
        }
    }
}

impl Table {
    fn description(&self) -> Vec<String> {
        let row = |(heading, cells): &(String, Vec<Cell>)| {
            cells.iter().fold(heading.clone(), |line, cell| format!("{line} | {}", cell.text))
        };
        [self.caption.clone(), self.columns.join(" | ")]
            .into_iter()
            .chain(self.rows.iter().map(row))
            .collect()
    }
}

impl SpaceTime {
    fn description(&self) -> Vec<String> {
        let with_note = |event: &Event| match &*event.note {
            "" => event.name.clone(),
            note => format!("{} ({note})", event.name),
        };
        let lane = |(index, process): (usize, &String)| {
            let events = list(self.events.iter().filter(|event| event.lane == index).map(with_note));
            t!("The events on {process}, in order: {events}.", process, events)
        };
        let message = |(from, to): &(usize, usize)| {
            let (from, to) = (&self.events[*from].name, &self.events[*to].name);
            t!("A message sent at {from} is received at {to}.", from, to)
        };
        self.lanes.iter().enumerate().map(lane).chain(self.messages.iter().map(message)).collect()
    }
}

impl History {
    fn describe(&self, bar: &Bar) -> String {
        let (Bar { name, label, start, end, .. }, client) = (bar, &self.clients[bar.client]);
        t!(
            "Operation {name} ({label}) by {client} runs from time {start} to {end}.",
            name,
            client,
            label,
            start,
            end
        )
    }
}

impl Ring {
    fn description(&self) -> Vec<String> {
        let placed =
            |points: &[(String, u32)]| list(points.iter().map(|(name, at)| format!("{name} ({at})")));
        vec![
            t!("Positions on the ring run clockwise from 0 to {last}.", last = self.size - 1),
            t!("Nodes and their positions: {nodes}.", nodes = placed(&self.nodes)),
            t!("Keys and their positions: {keys}.", keys = placed(&self.keys)),
        ]
    }
}

impl Graph {
    fn description(&self) -> Vec<String> {
        let arrow = |(from, to): &(usize, usize)| {
            t!("An arrow points from {from} to {to}.", from = self.nodes[*from], to = self.nodes[*to])
        };
        let nodes = t!("The nodes of the graph are {nodes}.", nodes = list(&self.nodes));
        [nodes].into_iter().chain(self.arrows.iter().map(arrow)).collect()
    }
}
