//! The database's cards: the rows with the locks on them, and the end of the write-ahead log.

use super::{World, hue};
use crate::acid::{
    self, Acid, DATABASE, Database, Datum, Disk, Mode, Phenomenon, Record, Target, Transaction, Tx,
};
use netsplit_sim::{Card, CardForm, Cell, CellState, Icon, Note, Part, Row, Tone};
use netsplit_text::t;

/// How many log records are shown. A transfer writes three.
const RECORDS: u64 = 3;

pub fn card(world: &World) -> Card {
    let node = world.node(DATABASE);
    let shown = |row| match node.state {
        Some(Acid::Database(database)) => in_memory(database, node.disk, row),
        _ => on_disk(node.disk, row),
    };
    let large = |row| Part::Row(Row { is_large: true, ..row });
    let mut parts: Vec<Part> = acid::Row::all().filter_map(shown).map(large).collect();
    let list_length = parts.len() as u16;
    let missing = acid::Row::COUNT - parts.len();
    parts.push(Part::Note(anomaly(world)));
    // Rows can be inserted later.
    parts.extend((0..missing).map(|_| large(Row::default())));
    let status = t!("isolation: {level}", level = world.config.isolation.label().text());
    Card {
        icon: Icon::Database,
        status,
        width: 350,
        parts,
        subject: Some(0..2),
        list_length,
        ..world.card(DATABASE)
    }
}

fn on_disk(disk: &Disk, row: acid::Row) -> Option<Row> {
    let value = disk.pages.get(row.index())?.image.value?;
    Some(Row {
        suffix: t!("on disk").to_owned(),
        ..Row::new(row.title(), value.to_string()).legend("on-disk")
    })
}

/// Returns a row as the running database has it, unless it neither exists nor is about to.
fn in_memory(database: &Database, disk: &Disk, row: acid::Row) -> Option<Row> {
    let image = database.rows[row.index()].image;
    let mut cells = Vec::new();
    for open in &database.open {
        if let Some((_, value)) = open.writes.iter().find(|(written, _)| *written == row) {
            let cell =
                Cell::new(t!("{tx} sees {value}", tx = open.tx, value), hue(open.client)).legend("private");
            cells.push(Cell { state: CellState::Pending, ..cell });
        }
    }
    if image.value.is_none() && cells.is_empty() {
        return None;
    }

    let lock = lock(database, row);
    let waiter = waiter(database, row);
    let writer = image.by.and_then(|tx| database.transaction(tx));
    let now = image.value.map_or_default(|value| value.to_string());
    // A phone has room for only one remark beside the lock.
    let (value, suffix) = match writer.and_then(|writer| value_before(writer, row, disk)) {
        _ if writer.is_none() || waiter.is_some() => (now, ""),
        Some(before) => (format!("{before} → {now}"), ""),
        None => (now, t!("uncommitted")),
    };
    Some(Row {
        is_locked: lock.is_some(),
        cells: lock.into_iter().chain(waiter).chain(cells).collect(),
        suffix: suffix.to_owned(),
        ..Row::new(row.title(), value).legend("row")
    })
}

/// Returns the value that a row had before `writer` first changed it.
fn value_before(writer: &Transaction, row: acid::Row, disk: &Disk) -> Option<Datum> {
    let image = disk.log.from(writer.first).find_map(|record| match *record {
        Record::Update { tx, row: written, before, .. } if tx == writer.tx && written == row => Some(before),
        _ => None,
    });
    image?.value
}

fn covers(target: Target, row: acid::Row) -> bool {
    target == Target::Row(row) || target == Target::Every
}

/// Names the first transaction that waits for a lock on a row.
fn waiter(database: &Database, row: acid::Row) -> Option<Cell> {
    let tx =
        database.open.iter().find_map(|open| covers(open.pending?.request?.on, row).then_some(open.tx))?;
    let text = t!("{tx} waits", tx);
    Some(Cell { text, state: CellState::Missing, legend: "waiter", ..Cell::default() })
}

/// Names the transactions that hold the strongest lock on a row.
fn lock(database: &Database, row: acid::Row) -> Option<Cell> {
    let locks = || database.locks.iter().filter(|lock| covers(lock.request.on, row));
    let mode = locks().map(|lock| lock.request.mode).max()?;
    let holds = |tx: Tx| locks().any(|lock| lock.tx == tx && lock.request.mode == mode);
    let holders: Vec<_> = database.open.iter().filter(|open| holds(open.tx)).collect();
    let names = holders.iter().map(|open| open.tx.to_string()).collect::<Vec<_>>().join(", ");
    let text = match mode {
        Mode::Exclusive => t!("write lock: {names}", names),
        Mode::Shared => t!("read lock: {names}", names),
    };
    Some(Cell {
        text,
        hue: (holders.len() == 1).then(|| hue(holders[0].client)),
        legend: if mode == Mode::Exclusive { "write-lock" } else { "read-lock" },
        ..Cell::default()
    })
}

/// Shows the newest log records. A crash takes those that haven't been forced to disk.
pub fn log_card(world: &World) -> Card {
    let node = world.node(DATABASE);
    let disk = node.disk;
    let forced = disk.log.forced();
    let end = if node.state.is_some() { disk.log.len() } else { forced };
    let first = end.saturating_sub(RECORDS);
    let cell = |(record, index): (&Record, u64)| {
        let text = match *record {
            Record::Update { tx, row, .. } => format!("{tx} write {row}"),
            Record::Undo { tx, row, .. } => format!("{tx} undo {row}"),
            Record::Commit(tx) => format!("{tx} commit"),
            Record::Abort(tx) => format!("{tx} abort"),
            Record::Checkpoint => t!("checkpoint").to_owned(),
        };
        let state = if index < forced { CellState::Solid } else { CellState::Pending };
        Cell { text, state, legend: "record", ..Cell::default() }
    };
    let mut cells: Vec<Cell> = disk.log.from(first).zip(first..end).map(cell).collect();
    // A phone shows only the cells, and an empty box wouldn't say what it is.
    if cells.is_empty() {
        let text = t!("the log is empty").to_owned();
        cells.push(Cell { text, state: CellState::Pending, legend: "log", ..Cell::default() });
    }
    let name = match first {
        0 => t!("write-ahead log").to_owned(),
        _ => t!("write-ahead log (last {count} of {all})", count = RECORDS, all = end),
    };
    let suffix = if forced < end { t!("dashed: in memory") } else { "" }.to_owned();
    let parts =
        vec![Part::Row(Row { suffix, ..Row::new(name, "").legend("log") }), Part::Cells { cells, lines: 1 }];
    Card { form: CardForm::Sheet, width: 350, parts, subject: Some(1..2), ..Card::default() }
}

/// Names the latest anomaly, until the clients have moved on to other transactions.
fn anomaly(world: &World) -> Note {
    let begun = u64::from(world.node(DATABASE).disk.begun);
    let is_recent = |(_, tx): &(Phenomenon, Tx)| begun < u64::from(tx.0) + 2 * world.config.clients;
    let Some((phenomenon, tx)) = world.monitors.last_phenomenon.filter(is_recent) else {
        return Note::default();
    };
    let name = match phenomenon {
        Phenomenon::DirtyWrite => t!("dirty write"),
        Phenomenon::DirtyRead => t!("dirty read"),
        Phenomenon::CursorLostUpdate | Phenomenon::LostUpdate => t!("lost update"),
        Phenomenon::FuzzyRead => t!("non-repeatable read"),
        Phenomenon::Phantom => t!("phantom"),
        Phenomenon::ReadSkew => t!("read skew"),
        Phenomenon::WriteSkew => t!("write skew"),
    };
    Note::toned(t!("Anomaly in {tx}: {name}", tx, name), Tone::Bad)
}
