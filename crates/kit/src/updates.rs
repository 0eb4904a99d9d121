//! What a log of updates looks like: cells beside its server, and a panel with a row for each.

use super::kv::Update;
use super::log::{Entry, Log};
use netsplit_sim::{LogCell, LogGridRow, LogIndexMarker, NodeId, NodeView, Panel};
use netsplit_text::{msg, tn};

/// Cells beside a node.
const CELLS: u64 = 5;

/// Columns of the panel.
const COLUMNS: u64 = 60;

/// A server's log, as it is shown.
#[derive(Clone, Copy, Debug)]
pub struct LogDisplay<'a> {
    /// The log.
    pub log: &'a Log<Update>,
    /// Up to where clients have their answers, as far as the server knows.
    pub answered: u64,
    /// What is printed in the cell of an update, of its place and its entry.
    pub number: fn(u64, &Entry<Update>) -> u64,
}

impl LogDisplay<'_> {
    /// Puts the last few beside the node.
    pub fn view(self, out: &mut NodeView) {
        let last = self.log.last_index();
        out.cells = self.cells(last.saturating_sub(CELLS) + 1);
        out.cells_total = last;
        out.cells_summary = tn!(last, "{n} update", "{n} updates");
    }

    /// From this one on, in order.
    fn cells(self, first: u64) -> Vec<LogCell> {
        let cell = |(index, entry): (u64, &Entry<Update>)| {
            let (epoch, value) = ((self.number)(index, entry), entry.command.to_string());
            LogCell { index, mark: "", epoch, value, committed: index <= self.answered }
        };
        (first..).zip(self.log.from(first)).map(cell).collect()
    }
}

/// The logs of all servers, which are the first nodes: a row a server, a column an update.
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
