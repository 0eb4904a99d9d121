//! Displays a server's log of updates, both as cells next to the server and in a panel with one row per
//! server.

use super::kv::Update;
use super::log::{Entry, Log};
use netsplit_sim::{LogCell, LogGridRow, LogIndexMarker, NodeId, NodeView, Panel};
use netsplit_text::{msg, tn};

/// The maximum number of cells shown next to a node.
const CELLS: u64 = 5;

/// The maximum number of columns in the panel.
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
    /// Shows the last few updates next to the node.
    pub fn view(self, out: &mut NodeView) {
        let last = self.log.last_index();
        out.cells = self.cells(last.saturating_sub(CELLS) + 1);
        out.cells_total = last;
        out.cells_summary = tn!(last, "{n} update", "{n} updates");
    }

    /// Returns the cells for the entries from index `first` onwards.
    fn cells(self, first: u64) -> Vec<LogCell> {
        let cell = |(index, entry): (u64, &Entry<Update>)| {
            let (epoch, value) = ((self.number)(index, entry), entry.command.to_string());
            LogCell { index, mark: "", epoch, value, committed: index <= self.answered }
        };
        (first..).zip(self.log.from(first)).map(cell).collect()
    }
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
