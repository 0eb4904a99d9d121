//! Gives the rows their places. Each row has its words to itself, so no text can cover another.

use super::Diagram;
use super::causal::Highlighter;
use super::paint::{self, Painted, Painter};
use super::rows::{Arrow, Band, Row, time};
use crate::stage::primitives::geometry::Point;
use crate::stage::primitives::measures::{GAP, PADDING};
use crate::stage::primitives::shape::Shapes;
use netsplit_sim::{Health, SortedMap, Trace};

pub use super::columns::{Columns, lanes_max};
pub use super::heads::{HEADS_HEIGHT, heads};

/// A row's shapes, relative to its top.
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedRow {
    /// Tells the row from all others, and stays the same while the diagram grows.
    pub key: String,
    pub top: f64,
    pub height: f64,
    pub shapes: Shapes,
}

/// The part of a diagram below its heads.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    pub columns: Columns,
    /// The lifelines, the tears and the arrows that slant, all of which lie beneath the rows.
    pub lines: Shapes,
    pub rows: Vec<PlacedRow>,
    pub height: f64,
    /// Where each event is on its lifeline.
    pub events: SortedMap<u64, Point>,
}

impl Layout {
    /// Lays out a diagram whose lifelines are at least `size.1` px long.
    pub fn new(diagram: &Diagram, size: (f64, f64), trace: &Trace, highlighter: &Highlighter) -> Self {
        let columns = Columns::new(diagram.lanes.len(), size.0);
        let mut out = Layout { columns, ..Layout::default() };
        let mut painter = Painter { columns, trace, highlighter, tears: &[] };
        let mut lines = Lines::new(diagram);
        let mut top = GAP;
        let mut shown_time = String::new();
        for row in &diagram.rows {
            let Painted { mut shapes, height, line, starts, events } = painter.row(row);
            if let Some(text) = time_of(row).filter(|text| columns.margin > 0.0 && *text != shown_time) {
                paint::time(&mut shapes, &text, columns, line, height);
                shown_time = text;
            }
            for (n, at) in events {
                out.events.insert(n, at + Point::new(0.0, top));
            }
            lines.add(&mut out.lines, &mut painter, row, top + line, starts.iter().map(|y| top + y));
            out.rows.push(PlacedRow { key: key(row), top, height, shapes });
            top += height;
        }
        out.height = (top + PADDING).max(size.1);
        let mut lifelines = lines.finish(&painter, out.height);
        lifelines.0.append(&mut out.lines.0);
        out.lines = lifelines;
        out
    }
}

/// Returns a row's time, with a plus if some of its events came later.
fn time_of(row: &Row) -> Option<String> {
    let has_time = !matches!(row, Row::Arrivals(_) | Row::Band(Band { tone: None, .. }));
    let [first, last] = row.instants().filter(|_| has_time).map(|(a, b)| [a, b].map(|it| time(it.at)))?;
    let end = first.find(char::is_whitespace).unwrap_or(first.len());
    Some(if first == last { first } else { [&first[..end], "+", &first[end..]].concat() })
}

fn key(row: &Row) -> String {
    match row {
        Row::Arrows(arrows) => format!("arrows {}", arrows[0].number),
        Row::Arrivals(arrows) => format!("arrivals {}", arrows[0].number),
        Row::Notes(notes) => {
            let note = &notes[0];
            format!("notes {} {} {}", note.lane, note.when, if note.is_event { "" } else { &note.text })
        }
        Row::Band(band) => match band.when {
            Some(when) => format!("band {when} {}", if band.tone.is_some() { &band.text } else { "" }),
            None => format!("summary {}", band.folded.end),
        },
    }
}

/// The lines that run through several rows, as far as they are known.
struct Lines {
    /// For each lane, where its node went down or came up, from the top.
    changes: Vec<Vec<(f64, bool)>>,
    /// Whether each node is up at the playhead, which decides if it doesn't change in any row.
    are_up: Vec<bool>,
    /// Where each arrow that slants has set off.
    starts: SortedMap<u64, f64>,
    /// Where the present tears begin.
    torn_since: f64,
}

impl Lines {
    fn new(diagram: &Diagram) -> Self {
        Lines {
            changes: vec![Vec::new(); diagram.lanes.len()],
            are_up: diagram.lanes.iter().map(|lane| lane.health == Health::Up).collect(),
            starts: SortedMap::default(),
            torn_since: 0.0,
        }
    }

    /// Takes note of a row whose first line is at `y`, and whose arrows are at the heights `levels`.
    fn add<'a>(
        &mut self,
        out: &mut Shapes,
        painter: &mut Painter<'a>,
        row: &'a Row,
        y: f64,
        levels: impl Iterator<Item = f64>,
    ) {
        let number = |(arrow, y): (&Arrow, f64)| (arrow.number, y);
        match row {
            Row::Arrows(arrows) => {
                for (number, y) in arrows.iter().zip(levels).filter(|(it, _)| it.is_slanted).map(number) {
                    self.starts.insert(number, y);
                }
            }
            Row::Arrivals(arrows) => {
                for (arrow, end) in arrows.iter().zip(levels) {
                    painter.arrow(out, arrow, self.starts.remove(&arrow.number).unwrap_or(0.0), end);
                }
            }
            Row::Notes(notes) => {
                for note in notes {
                    self.changes[note.lane].extend(note.health.map(|health| (y, health == Health::Up)));
                }
            }
            Row::Band(band) => {
                if let Some(tears) = &band.tears {
                    painter.draw_tears(out, self.torn_since, y);
                    painter.tears = tears;
                    self.torn_since = y;
                }
            }
        }
    }

    fn finish(self, painter: &Painter, bottom: f64) -> Shapes {
        let mut out = Shapes::default();
        painter.draw_tears(&mut out, self.torn_since, bottom);
        for (lane, changes) in self.changes.iter().enumerate() {
            let mut stretch = (0.0, changes.first().map_or(self.are_up[lane], |(_, is_up)| !is_up));
            for &next in changes.iter().chain(&[(bottom, true)]) {
                paint::lifeline(&mut out, painter.columns.x(lane), (stretch.0, next.0), stretch.1);
                stretch = next;
            }
        }
        out
    }
}
