//! Displays a server's log of updates, both in its card and in a panel with one row per server.

use super::kv::Update;
use super::log::{Entry, Log};
use netsplit_sim::{Cell, CellState, LogCell, LogGridRow, LogIndexMarker, NodeId, Panel, Part};
use netsplit_text::msg;

const COLUMNS: u64 = 60;

/// A server's log, with the details needed to display it.
#[derive(Clone, Copy, Debug)]
pub struct LogDisplay<'a> {
    pub log: &'a Log<Update>,
    /// The highest index that has been acknowledged to clients, as far as the server knows.
    pub answered: u64,
    /// Computes the number shown in an update's cell from the update's index and entry.
    pub number: fn(u64, &Entry<Update>) -> u64,
}

impl LogDisplay<'_> {
    /// Returns the end of the log as a part of a card. Updates that aren't `answered` are drawn as pending.
    pub fn part(self) -> Part {
        let first = self.log.last_index().saturating_sub(netsplit_sim::Log::TAIL) + 1;
        let cells = (first..).zip(self.log.from(first)).map(|(index, entry)| Cell {
            state: if index <= self.answered { CellState::Solid } else { CellState::Pending },
            ..cell(entry, index, (self.number)(index, entry))
        });
        Part::Log(netsplit_sim::Log::new(cells.collect()))
    }

    /// Returns the cells for the entries from index `first` onwards.
    fn cells(self, first: u64) -> Vec<LogCell> {
        let cell = |(index, entry): (u64, &Entry<Update>)| {
            let epoch = (self.number)(index, entry);
            let value = entry.command.to_string();
            LogCell { index, mark: "", epoch, value, committed: index <= self.answered }
        };
        (first..).zip(self.log.from(first)).map(cell).collect()
    }
}

/// Returns the cell for the update at `index` in a log.
pub fn cell(entry: &Entry<Update>, index: u64, hue: u64) -> Cell {
    let text = entry.command.to_string();
    Cell { index: Some(index), details: text.clone(), ..Cell::new(text, hue).legend("update") }
}

/// Builds a panel with one row per server and one column per update. The servers must be the first nodes of
/// the run.
pub fn panel(title: &'static str, servers: &[LogDisplay]) -> Panel {
    let longest = servers.iter().map(|server| server.log.last_index()).max().unwrap_or(0);
    let first = longest.saturating_sub(COLUMNS) + 1;
    let row = |(place, server): (usize, &LogDisplay)| {
        let mark = LogIndexMarker { name: msg!("answered"), index: server.answered };
        let marks = if server.answered > 0 { vec![mark] } else { Vec::new() };
        LogGridRow { node: NodeId::from(place), cells: server.cells(first), marks }
    };
    Panel::Grid { title, first, rows: servers.iter().enumerate().map(row).collect() }
}
