//! Two panels: one shows the replicas' logs side by side, and the other shows the votes that each replica has
//! received.

use super::view::cells;
use crate::pbft::{Config, Pbft, Phase};
use netsplit_sim::{LogGridRow, LogIndexMarker, NodeId, NodeState, Panel, Value};
use netsplit_text::{msg, t};

const COLUMNS: u64 = 60;
/// The number of recent sequence numbers shown in the table of votes.
const NUMBERS: usize = 3;

/// Builds the log panel, with one row per replica and one column per sequence number.
pub fn log(slots: &[NodeState<Pbft>], config: &Config) -> Panel {
    let replicas = &slots[..slots.len().min(config.replicas() as usize)];
    let longest = replicas.iter().filter_map(|slot| Some(cells(&slot.disk).next()?.index)).max().unwrap_or(0);
    let first = longest.saturating_sub(COLUMNS) + 1;
    let row = |(place, slot): (usize, &NodeState<Pbft>)| {
        let mut cells: Vec<_> = cells(&slot.disk).take_while(|cell| cell.index >= first).collect();
        cells.reverse();
        let h = slot.disk.low_water_mark();
        let marks = (h >= first).then_some(LogIndexMarker { name: "h", index: h }).into_iter().collect();
        LogGridRow { node: NodeId::from(place), cells, marks }
    };
    Panel::Grid { title: msg!("Requests"), first, rows: replicas.iter().enumerate().map(row).collect() }
}

/// Builds the table of votes: whose PREPAREs and COMMITs each replica has logged for the latest sequence
/// numbers.
pub fn certificates(slots: &[NodeState<Pbft>], config: &Config) -> Panel {
    let replicas = || slots.iter().enumerate().take(config.replicas() as usize);
    let mut numbers: Vec<u64> = Vec::new();
    for (n, _) in
        replicas().flat_map(|(_, slot)| slot.disk.log.iter()).filter(|(_, entry)| !entry.votes.is_empty())
    {
        if let Err(place) = numbers.binary_search_by(|known| n.cmp(known)) {
            numbers.insert(place, *n);
        }
    }
    let row = |n: u64, place: usize, slot: &NodeState<Pbft>| {
        let entry = slot.disk.log.get(&n)?;
        let d = &entry.pre_prepare()?.d;
        let executed = slot.disk.executed.get(n as usize - 1).and_then(Option::as_ref);
        let stands = if executed.is_some_and(|executed| executed.skipped) {
            t!("skipped")
        } else if n <= slot.disk.last_executed {
            t!("executed")
        } else if entry.voters(Phase::Prepare, d).count() >= config.two_f() {
            t!("prepared")
        } else {
            t!("accepted")
        };
        Some(vec![
            n.into(),
            NodeId::from(place).into(),
            d.to_string().into(),
            Value::from(entry.voters(Phase::Prepare, d)),
            Value::from(entry.voters(Phase::Commit, d)),
            stands.into(),
        ])
    };
    let numbers = numbers.into_iter().take(NUMBERS);
    let rows = numbers
        .flat_map(|n| replicas().filter_map(move |(place, slot)| row(n, place, slot)).collect::<Vec<_>>());
    let head = vec![
        "n",
        msg!("replica"),
        msg!("request"),
        msg!("PREPARE from"),
        msg!("COMMIT from"),
        msg!("status"),
    ];
    Panel::Table { title: msg!("Votes"), head, rows: rows.collect() }
}
