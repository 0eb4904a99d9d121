//! The ACID properties, checked after every event. The rows must hold all the effects of committed
//! transactions and nothing else, and must satisfy the constraint. Transactions must not interfere more than
//! their isolation level allows.
//!
//! Isolation is checked by looking for cycles in Adya's dependency graph (`netsplit_kit::transactions`). The detector
//! reports dirty reads, dirty writes and violations of cursor stability directly, without the graph.

use super::deadlock::cycle_text;
use super::disk::Image;
use super::history::{Action, History, HistoryEvent, ReadMethod};
use super::parameters::Dataset;
use super::phenomena::{Occurrence, Phenomenon, PhenomenonDetector, Variant, WatchedTransaction};
use super::statement::{Datum, Row, Tx};
use super::{Acid, Config, DATABASE, Database, Disk, Level, Record, constraint, param, story};
use netsplit_kit::durability::{DurabilityMonitor, Durable, Loss};
use netsplit_kit::transactions::{self, Anomaly, Dependency, Edge, Graph};
use netsplit_sim::SharedVec;
use netsplit_sim::prelude::*;
use std::rc::Rc;

netsplit_sim::properties! {
    ATOMIC "Atomic": "Every transaction takes effect completely or not at all.";
    CONSISTENT "Consistent":
        "No account is overdrawn. In the doctor scenarios, at least one doctor is on call. \
         Changes by transactions that are still open don't count. At isolation levels below \
         serializable, concurrent transactions can violate this.";
    MONEY "Total Money": "Without uncommitted changes, the balances add up to the initial total plus all committed changes.";
    ISOLATED "Isolated": "The anomalies that the isolation level rules out never occur.";
    DEADLOCK "No Deadlock":
        "Transactions are never left waiting for each other in a cycle. A deadlock that the database \
         detects and breaks doesn't count.";
    DURABLE "Durable":
        "Once the database has committed a transaction, no crash can undo it.", durability;
}

/// Once the graph has more transactions than this, it is rebuilt from only the transactions that can still be
/// part of a cycle.
const GRAPH_MAX: usize = 16;

/// A row's writer and value.
type RowVersion = (Option<Tx>, Option<Datum>);

#[derive(Clone, Copy)]
struct CommittedVersion {
    row: Row,
    tx: Tx,
    value: Option<Datum>,
}

impl Durable for CommittedVersion {
    const IS_NARRATED: bool = false;

    fn loss(&self, _: NodeId) -> Loss {
        let line = sentence!(story::LOST, DATABASE, self.row, self.tx);
        Loss { nodes: vec![DATABASE], line }
    }
}

#[derive(Clone, Default)]
pub struct Monitors {
    /// The number of history events processed so far.
    processed: usize,
    detector: PhenomenonDetector,
    /// Each row's last committed version.
    expected: Rc<Vec<RowVersion>>,
    /// Like `expected`, but doesn't adapt to damage.
    durable: DurabilityMonitor<CommittedVersion>,
    /// Transactions that have committed changes.
    committed: SharedVec<Tx>,
    /// The expected sum of all rows.
    total: i64,
    /// The dependencies between committed transactions.
    pub graph: Rc<Graph>,
    /// The transactions in the graph.
    members: Rc<Vec<Tx>>,
    /// The number of occurrences of each phenomenon, in the order of Table 4.
    pub occurrences: [u32; Phenomenon::ALL.len()],
    /// The number of read-only anomalies: cycles of three or more transactions, one of them read-only. Table
    /// 4 doesn't list these.
    pub read_only_anomalies: u32,
    /// The number of other cycles of three or more transactions.
    pub long_cycles: u32,
    /// The latest phenomenon, and the transaction that completed it.
    pub last_phenomenon: Option<(Phenomenon, Tx)>,
    /// The last anomaly in the graph.
    pub last_anomaly: Option<Rc<Anomaly>>,
}

impl Properties for Acid {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        if seen.node != DATABASE {
            return;
        }
        let slot = &seen.nodes[DATABASE.index()];
        let config = seen.config;
        if monitors.expected.is_empty() {
            monitors.begin(&Disk::initial(config));
        }
        // A transaction that starts to wait leaves no event in the history.
        if let Some(Acid::Database(database)) = &slot.state {
            check_no_deadlock(database, report);
        } else {
            monitors.check_disk(&slot.disk, report);
        }
        if seen.is_wipe {
            check_consistent(&[], sentence!(story::NOBODY_LEFT, DATABASE), config, report);
            check_money(&[], monitors.total, config, report);
        }

        let history = &slot.disk.history;
        if history.len() == monitors.processed {
            return;
        }
        for event in history.iter_from(monitors.processed) {
            monitors.on_event(*event, config, report);
        }
        monitors.processed = history.len();
        if let Some(Acid::Database(database)) = &slot.state {
            monitors.check_rows(database, history, config, report);
        }
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(&["database"]);
        // Lost updates break the total. Write skew breaks only a constraint that spans several rows.
        match (config.isolation, config.keeps) {
            (Level::RepeatableRead | Level::Serializable, _) | (Level::Snapshot, Dataset::Accounts) => {}
            (_, Dataset::Accounts) => run.give_up(&[MONEY], &[param::isolation.key]),
            (_, Dataset::Doctors) => run.give_up(&[CONSISTENT], &[param::isolation.key]),
        }
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != MONEY || config.keeps == Dataset::Accounts
    }
}

impl Monitors {
    pub(super) fn committed_value(&self, row: Row) -> Option<Datum> {
        self.expected.get(row.index()).and_then(|(_, value)| *value)
    }

    pub(super) fn begin(&mut self, disk: &Disk) {
        self.expected = Rc::new(disk.pages.iter().map(|page| (None, page.image.value)).collect());
        self.total = sum(&self.expected);
    }

    fn on_event(&mut self, event: HistoryEvent, config: &Config, report: &mut PropertyReport) {
        for found in self.detector.on_event(event) {
            self.occurrences[found.phenomenon as usize] += 1;
            self.last_phenomenon = Some((found.phenomenon, found.tx));
            narrate_phenomenon(&found, config.isolation, report);
        }
        if event.action == Action::Committed {
            self.commit(event.tx, config, report);
        }
    }

    /// Adds a committed transaction's writes to the expected state, and checks the properties that depend on
    /// them.
    fn commit(&mut self, tx: Tx, config: &Config, report: &mut PropertyReport) {
        let Some(watched) = self.detector.transaction(tx) else { return };
        let expected = Rc::make_mut(&mut self.expected);
        for change in &watched.writes {
            let (writer, value) = &mut expected[change.row.index()];
            if self.detector.is_later(change.row, *writer, tx) {
                *writer = Some(tx);
                *value = Some(config.stored(Datum::Euros(change.number)));
                self.durable.release(|old| old.row == change.row);
                self.durable.watch(CommittedVersion { row: change.row, tx, value: *value });
            }
            self.total += change.number - change.from;
        }
        if !watched.writes.is_empty() {
            self.committed.push(tx);
            check_consistent(expected, sentence!(story::NOBODY, tx), config, report);
            check_money(expected, self.total, config, report);
        }
        self.check_isolated(tx, config, report);
    }

    /// After a crash, checks that each row's last committed version is in its page or in the forced log.
    fn check_disk(&mut self, disk: &Disk, report: &mut PropertyReport) {
        let unforced = (disk.log.len() - disk.log.forced()) as usize;
        let is_stored = |&CommittedVersion { row, tx, value }: &CommittedVersion| {
            let image = Image { value, by: Some(tx) };
            let is_copy = |record: &Record| match *record {
                Record::Update { row: changed, after, .. } => (changed, after) == (row, image),
                _ => false,
            };
            disk.pages[row.index()].image == image || disk.log.iter().rev().skip(unforced).any(is_copy)
        };
        self.durable.unsettle();
        self.durable.check(DATABASE, is_stored, DURABLE, report);
    }

    /// Checks that every row holds its last committed version, unless an open transaction has changed it. A
    /// damaged row is checked against every property, but only once: afterwards, its actual contents become
    /// the expected state.
    fn check_rows(
        &mut self,
        database: &Database,
        history: &History,
        config: &Config,
        report: &mut PropertyReport,
    ) {
        let is_open = |by: Tx| database.transaction(by).is_some();
        let mut damaged = Vec::new();
        for (row, stored) in Row::all().zip(&database.rows) {
            let Image { by, value } = stored.image;
            if (by, value) == self.expected[row.index()] || by.is_some_and(is_open) {
                continue;
            }
            if let Some(tx) = by.filter(|by| !self.has_committed(*by)) {
                let line = sentence!(story::HALF, DATABASE, row, tx);
                report.add_violation(ATOMIC, &[DATABASE], line);
            }
            Rc::make_mut(&mut self.expected)[row.index()] = (by, value);
            damaged.push(row);
        }
        if damaged.is_empty() {
            return;
        }

        self.check_lost_writes(&damaged, database, history, report);
        check_consistent(&self.expected, sentence!(story::NOBODY_LEFT, DATABASE), config, report);
        check_money(&self.expected, self.total, config, report);
        self.total = sum(&self.expected);
    }

    /// Reports the committed writes that are missing from damaged rows, namely every write after the row's
    /// current version. A lost write violates the Durable property. It also violates Atomic if another write
    /// by the same transaction has survived.
    fn check_lost_writes(
        &self,
        damaged: &[Row],
        database: &Database,
        history: &History,
        report: &mut PropertyReport,
    ) {
        let mut is_reached = [false; Row::COUNT];
        let mut kept = Vec::new();
        let mut lost = Vec::new();
        // Scan back only as far as the previous recovery. That recovery ended with a checkpoint, so older
        // writes are safe. The newest event might be the current recovery, so don't stop there.
        let since_checkpoint = history
            .iter()
            .rev()
            .enumerate()
            .take_while(|(age, event)| *age == 0 || event.action != Action::Recovered);
        for (_, &HistoryEvent { tx, action }) in since_checkpoint {
            let Action::Wrote { row, value, .. } = action else { continue };
            let is_reached = &mut is_reached[row.index()];
            *is_reached |= database.rows[row.index()].image == Image { value: Some(value), by: Some(tx) };
            if *is_reached {
                kept.push((tx, row));
            } else if damaged.contains(&row) && self.has_committed(tx) {
                lost.push((tx, row));
            }
        }

        for (tx, row) in lost.into_iter().rev() {
            let line = sentence!(story::LOST, DATABASE, row, tx);
            report.add_violation(DURABLE, &[DATABASE], line);
            if let Some(&(_, other)) = kept.iter().find(|(by, _)| *by == tx) {
                let line = sentence!(story::PARTLY_LOST, DATABASE, row, tx, other);
                report.add_violation(ATOMIC, &[DATABASE], line);
            }
        }
    }

    fn has_committed(&self, tx: Tx) -> bool {
        self.committed.iter().rev().any(|committed| *committed == tx)
    }

    /// Adds the transaction's incoming and outgoing dependencies to the graph, and looks for a new cycle.
    fn check_isolated(&mut self, tx: Tx, config: &Config, report: &mut PropertyReport) {
        let Some(watched) = self.detector.transaction(tx) else { return };
        let level = config.isolation;
        let mut edges = self.pruned_dependencies(watched);
        let concurrent: Vec<&WatchedTransaction> = self.detector.other_committed(tx).collect();
        if self.members.len() > GRAPH_MAX {
            self.graph = Rc::default();
            self.members = Rc::default();
            let pairs = concurrent.iter().flat_map(|one| concurrent.iter().map(move |other| (one, other)));
            edges.extend(pairs.flat_map(|(one, other)| self.dependencies(one, other, level)));
        }
        for other in concurrent {
            edges.extend(self.dependencies(watched, other, level));
            edges.extend(self.dependencies(other, watched, level));
        }

        let graph = Rc::make_mut(&mut self.graph);
        let members = Rc::make_mut(&mut self.members);
        let mut closed: Option<Anomaly> = None;
        for edge in edges {
            for end in [edge.from, edge.to].map(Tx) {
                if !members.contains(&end) {
                    members.push(end);
                }
            }
            graph.add_dependency(edge.clone());
            // Rebuilding the graph closes its old cycles again, so count only cycles through this
            // transaction.
            let new = graph.closed_by(&edge).filter(|new| new.cycle.iter().any(|edge| edge.from == tx.0));
            closed = closed.into_iter().chain(new).min_by_key(|found| (found.phenomenon, found.cycle.len()));
        }

        let Some(anomaly) = closed else { return };
        if anomaly.cycle.len() > 2 {
            self.narrate_long_cycle(tx, &anomaly, report);
        }
        if definition_of(level).forbids(anomaly.phenomenon) {
            let cycle = anomaly.explain(|tx| Tx(tx).to_string());
            let line = sentence!(story::NOT_ISOLATED, config.isolation.label().text().to_owned(), cycle);
            report.add_violation(ISOLATED, &[DATABASE], line);
        }
        self.last_anomaly = Some(Rc::new(anomaly));
    }

    /// Counts and narrates a cycle of three or more transactions, which the pairwise detector can't find. The
    /// best-known example is the read-only anomaly (Fekete, O'Neil and O'Neil 2004).
    fn narrate_long_cycle(&mut self, tx: Tx, anomaly: &Anomaly, report: &mut PropertyReport) {
        let mut members = anomaly.cycle.iter().filter_map(|edge| self.detector.transaction(Tx(edge.from)));
        let reader = members.find(|watched| watched.writes.is_empty()).map(|watched| watched.tx);
        let (count, sentence, subject) = match reader {
            Some(reader) if anomaly.phenomenon == transactions::Phenomenon::G2Item => {
                (&mut self.read_only_anomalies, &story::READ_ONLY_ANOMALY, reader)
            }
            _ => (&mut self.long_cycles, &story::LONG_CYCLE, tx),
        };
        *count += 1;
        report.add_story_line(sentence!(sentence, subject, anomaly.describe()));
    }

    /// Returns a transaction's dependencies on older transactions that the detector has already pruned.
    fn pruned_dependencies(&self, watched: &WatchedTransaction) -> Vec<Edge> {
        let reads = watched.reads.iter().filter(|read| read.how != ReadMethod::Missed);
        let reads = reads.filter_map(|read| Some((read.by?, Dependency::WriteRead, read.row)));
        let writes =
            watched.writes.iter().filter_map(|write| Some((write.over?, Dependency::WriteWrite, write.row)));
        let ended = reads.chain(writes).filter(|(by, ..)| self.detector.transaction(*by).is_none());
        ended.map(|(by, how, row)| edge(by, watched.tx, how, row)).collect()
    }

    /// Returns the direct dependencies of `to` on `from`, based on the versions that they read and wrote
    /// (Adya 1999, 3.1).
    fn dependencies(&self, from: &WatchedTransaction, to: &WatchedTransaction, level: Level) -> Vec<Edge> {
        let detector = &self.detector;
        let wrote = |watched: &WatchedTransaction, row| watched.writes.iter().any(|change| change.row == row);
        let mut edges = Vec::new();
        for change in &from.writes {
            if wrote(to, change.row) && detector.is_later(change.row, Some(from.tx), to.tx) {
                edges.push(edge(from.tx, to.tx, Dependency::WriteWrite, change.row));
            }
            if to.reads.iter().any(|read| read.row == change.row && read.by == Some(from.tx)) {
                edges.push(edge(from.tx, to.tx, Dependency::WriteRead, change.row));
            }
        }
        for read in from.reads.iter().filter(|read| read.by != Some(from.tx) && read.by != Some(to.tx)) {
            // Repeatable read is defined in terms of item dependencies, so it guarantees nothing about
            // missing rows.
            let is_covered = read.how != ReadMethod::Missed || level != Level::RepeatableRead;
            if is_covered && wrote(to, read.row) && detector.is_later(read.row, read.by, to.tx) {
                edges.push(edge(from.tx, to.tx, Dependency::ReadWrite, read.row));
            }
        }
        edges
    }
}

fn edge(from: Tx, to: Tx, how: Dependency, row: Row) -> Edge {
    Edge { from: from.0, to: to.0, how, key: row.name().to_owned() }
}

/// Returns the level whose definition is used to check cycles. The graph doesn't model cursors, so
/// `narrate_phenomenon` checks what cursor stability adds to read committed.
fn definition_of(level: Level) -> transactions::Level {
    match level {
        Level::ReadUncommitted => transactions::Level::ReadUncommitted,
        Level::ReadCommitted | Level::CursorStability => transactions::Level::ReadCommitted,
        Level::RepeatableRead => transactions::Level::RepeatableRead,
        Level::Snapshot => transactions::Level::SnapshotIsolation,
        Level::Serializable => transactions::Level::Serializable,
    }
}

/// Adds a phenomenon to the story, and reports a violation if the level forbids it. No level allows dirty
/// writes, and only read uncommitted allows dirty reads. Cursor stability also forbids any phenomenon in
/// which a row changes under a cursor (Berenson et al. 1995, 4.1).
fn narrate_phenomenon(found: &Occurrence, level: Level, report: &mut PropertyReport) {
    let Occurrence { phenomenon, variant, tx, other, row } = *found;
    let line = || {
        story::phenomenon(phenomenon, variant == Variant::Again).fill_placeholders([
            tx.into(),
            other.into(),
            row.into(),
        ])
    };

    let repeats_scans = matches!(level, Level::Snapshot | Level::Serializable);
    let is_forbidden = match phenomenon {
        // A cursor lost update is also reported as a plain lost update.
        Phenomenon::CursorLostUpdate => return,
        Phenomenon::DirtyWrite => true,
        Phenomenon::DirtyRead => level != Level::ReadUncommitted,
        // The graph has only committed transactions, so it misses what a client saw before it aborted or crashed.
        Phenomenon::FuzzyRead | Phenomenon::ReadSkew if repeats_scans || level == Level::RepeatableRead => {
            true
        }
        Phenomenon::Phantom => repeats_scans && variant == Variant::Again,
        Phenomenon::LostUpdate | Phenomenon::FuzzyRead | Phenomenon::WriteSkew => {
            variant == Variant::Cursor && level == Level::CursorStability
        }
        Phenomenon::ReadSkew => false,
    };
    report.add_story_line(line());
    if is_forbidden {
        report.add_violation(ISOLATED, &[DATABASE], line());
    }
}

/// The committed data must satisfy the constraint.
fn check_consistent(
    expected: &[RowVersion],
    no_doctor: StoryLine,
    config: &Config,
    report: &mut PropertyReport,
) {
    if constraint::satisfies_constraint(config.keeps, expected.iter().map(|(_, value)| *value)) {
        return;
    }
    let mut rows = Row::all().zip(expected).filter_map(|(row, (_, value))| Some((row, (*value)?)));
    let overdrawn = rows.find(|(_, value)| value.number() < 0);
    let line = match overdrawn {
        Some((row, value)) => sentence!(story::OVERDRAWN, row, value),
        None => no_doctor,
    };
    report.add_violation(CONSISTENT, &[DATABASE], line);
}

/// The balances must add up to the initial total plus the changes that committed transactions intended.
fn check_money(expected: &[RowVersion], total: i64, config: &Config, report: &mut PropertyReport) {
    let actual = sum(expected);
    if config.keeps == Dataset::Accounts && actual != total {
        let line = sentence!(story::MONEY, Datum::Euros(actual), Datum::Euros(total));
        report.add_violation(MONEY, &[DATABASE], line);
    }
}

fn sum(rows: &[RowVersion]) -> i64 {
    rows.iter().filter_map(|(_, value)| value.map(Datum::number)).sum()
}

fn check_no_deadlock(database: &Database, report: &mut PropertyReport) {
    let mut waiting = database.open.iter().filter(|open| open.pending.is_some());
    if let Some(cycle) = waiting.find_map(|open| database.cycle(open.tx)) {
        report.add_violation(DEADLOCK, &[DATABASE], sentence!(story::CIRCLE, cycle_text(&cycle)));
    }
}
