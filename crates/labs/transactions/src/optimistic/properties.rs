//! Checks the rows for atomicity and durability, and the transactions for isolation. A write counts from its commit
//! point, whether or not the client ever hears of that.

use super::history::{Committed, History};
use super::{
    Config, Lock, Node, ROWS, Row, Step, Timestamp, Transaction, Version, account, other_row, story,
};
use netsplit_sim::SharedMap;
use netsplit_sim::prelude::*;

netsplit_sim::properties! {
    ATOMICITY "Atomicity":
        "Once a transaction has committed its write to one row, its write to the other row is either \
         committed or still locked. (§2.2)";
    SNAPSHOT_READS "Snapshot Reads":
        "A transaction sees every write that was committed before its start timestamp. (§2.2)";
    NO_LOST_UPDATE "No Lost Update":
        "No transaction overwrites a value that it hasn't read. If two concurrent transactions write the \
         same row, at most one of them commits. (§2.2)";
    SERIALIZABILITY "Serializability":
        "The results are the same as if the finished transactions had run one after another. Percolator \
         itself doesn't guarantee this, because it doesn't validate reads.";
    PROGRESS "Progress":
        "As long as clients are waiting, some transaction eventually finishes. However, an individual \
         transaction can abort again and again.", eventually 5_000 * MS;
    DURABILITY "Durability":
        "A committed write is never lost. Its shard stores it until a later write replaces it.", durability;
}

/// The number of each row's newest version.
type Newest = [usize; 2];

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// When each open transaction began, and what had been committed by then.
    open: SortedMap<NodeId, (Micros, Newest)>,
    /// When a transaction last finished.
    progress: Micros,
    /// The transactions whose clients have asked to commit, by start timestamp and client.
    committing: SharedMap<(Timestamp, NodeId), (Transaction, Newest)>,
    /// The latest commit that has been noticed in each row.
    receipts: [Option<(Lock, Timestamp)>; 2],
    pub(super) history: History,
    /// Of the transactions that have read each row since its last commit, the one with the highest start timestamp.
    readers: [Option<Transaction>; 2],
    /// The version of each row whose loss was reported last.
    lost: Newest,
    /// The latest transaction whose result violates a property.
    pub wrong: Option<Transaction>,
}

impl Properties for Node {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let rows = ROWS.map(|row| &seen.nodes[row.index()].disk.row);
        let node = &seen.nodes[seen.node.index()];
        if ROWS.contains(&seen.node) {
            check_atomicity(rows, report);
            monitors.observe_commit(seen.node, &node.disk.row, report);
            for row in ROWS {
                monitors.check_durability(row, rows[row.index()], report);
            }
        } else if let Some(txn) = node.state.as_ref().and_then(|state| state.open) {
            match monitors.open.get(&seen.node) {
                None => {
                    let earlier = ROWS.map(|row| monitors.history.newest(row));
                    monitors.open.insert(seen.node, (seen.when.at, earlier));
                }
                Some(&(_, earlier)) if txn.step == Step::Commit => {
                    monitors.committing.insert((txn.start, txn.client), (txn, earlier));
                }
                Some(_) => {}
            }
        } else if let Some((_, earlier)) = monitors.open.remove(&seen.node)
            && node.state.is_some()
            && let Some(txn) = node.disk.finished
        {
            monitors.progress = seen.when.at;
            if txn.commit.is_none() {
                monitors.check_isolation(&txn, earlier, report);
            }
        }
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.assume_disks_survive(&["shard", "oracle"]);
    }

    /// If locks expire while their owners are still committing, the clients can keep rolling each other back.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        // In a queue, each crashed client holds up the others for two lifetimes and one retry.
        let is_queue_short = 2 * config.clients * (2 * config.lifetime + 200 * MS) <= 5_000 * MS;
        network.loss == 0
            && 10 * network.delay_max <= config.lifetime
            && (!config.pessimistic || is_queue_short)
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.open.iter().map(|(_, (began, _))| monitors.progress.max(*began)).min()
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let (client, _) =
            monitors.open.iter().min_by_key(|(_, (began, _))| *began).filter(|_| property == PROGRESS)?;
        Some(sentence!(story::STUCK, *client))
    }
}

fn check_atomicity(rows: [&Row; 2], report: &mut PropertyReport) {
    for row in ROWS {
        let other = rows[other_row(row).index()];
        for (lock, _) in rows[row.index()].receipts.iter().filter(|(lock, _)| lock.has_secondary) {
            let mut later = other
                .receipts
                .iter()
                .filter(|(receipt, _)| receipt.owner == lock.owner && receipt.has_secondary);
            if other.held() != Some(*lock) && !later.any(|(receipt, _)| receipt.start >= lock.start) {
                let line = sentence!(story::HALF, lock.owner, account(row), account(other_row(row)));
                report.add_violation(ATOMICITY, &ROWS, line);
            }
        }
    }
}

impl Monitors {
    /// Returns the true time at which a client's open transaction began.
    pub fn open_since(&self, client: NodeId) -> Option<Micros> {
        self.open.get(&client).map(|(began, _)| *began)
    }

    /// A transfer counts for both rows as soon as its primary has committed.
    fn observe_commit(&mut self, row: NodeId, stored: &Row, report: &mut PropertyReport) {
        let newest = stored.receipts.last().copied();
        if std::mem::replace(&mut self.receipts[row.index()], newest) != newest
            && let Some((lock, _)) = newest
            && lock.primary == row
            && let Some(&(txn, earlier)) = self.committing.get(&(lock.start, lock.owner))
        {
            self.check_isolation(&txn, earlier, report);
        }
    }

    /// A row keeps a write's data from the prewrite onwards, so a secondary that is still locked has it too.
    fn check_durability(&mut self, row: NodeId, stored: &Row, report: &mut PropertyReport) {
        let newest = self.history.newest(row);
        if let Some(&Committed { version, writer: Some((client, start)), .. }) =
            self.history.rows[row.index()].last()
            && stored.data.get(&start) != Some(&version.euros)
            && std::mem::replace(&mut self.lost[row.index()], newest) != newest
        {
            let line = sentence!(story::LOST, client, version.commit, account(row));
            report.add_story_line(line.clone());
            report.add_violation(DURABILITY, &[row], line);
        }
    }

    /// Checks a transaction that has committed, or has finished without writing, and adds it to the history.
    fn check_isolation(&mut self, txn: &Transaction, earlier: Newest, report: &mut PropertyReport) {
        let reads = ROWS.map(|row| self.check_read(txn, row, earlier[row.index()], report));
        let writes = ROWS.map(|row| Some(Version { commit: txn.commit?, euros: txn.write(row)? }));
        for row in ROWS {
            let reader = &mut self.readers[row.index()];
            if let Some(Version { commit, .. }) = writes[row.index()] {
                if let Some(reader) = reader.take().filter(|reader| reader.start > commit) {
                    self.blame(&reader, SNAPSHOT_READS, row, missed(&reader, commit, row), report);
                }
            } else if reads[row.index()].is_some() && reader.is_none_or(|reader| reader.start < txn.start) {
                *reader = Some(*txn);
            }
        }

        if let Some(other) = self.history.closes_cycle(reads, writes) {
            let line = if other == txn.client {
                sentence!(story::OWN_CYCLE, other)
            } else {
                sentence!(story::CYCLE, other, txn.client)
            };
            self.blame(txn, SERIALIZABILITY, other, line, report);
        }
        self.history.add((txn.client, txn.start), reads, writes);
    }

    /// Returns the number of the version that a transaction has read in a row, which must be at least `earlier`.
    fn check_read(
        &mut self,
        txn: &Transaction,
        row: NodeId,
        earlier: usize,
        report: &mut PropertyReport,
    ) -> Option<usize> {
        let client = txn.client;
        let read = txn.read[row.index()]?;
        let Some(number) = self.history.number_of(row, read) else {
            let line =
                sentence!(story::UNCOMMITTED, client, story::euros(read.euros), account(row), read.commit);
            self.blame(txn, SNAPSHOT_READS, row, line.clone(), report);
            self.blame(txn, SERIALIZABILITY, row, line, report);
            return None;
        };

        let Some(next) = self.history.rows[row.index()].get(number + 1) else { return Some(number) };
        let commit = next.version.commit;
        if commit < txn.start {
            self.blame(txn, SNAPSHOT_READS, row, missed(txn, commit, row), report);
        } else if number < earlier {
            let line = sentence!(story::STALE, client, account(row), commit);
            self.blame(txn, SNAPSHOT_READS, row, line, report);
        }
        if txn.commit.is_some() && txn.write(row).is_some() {
            let line = sentence!(story::LOST_UPDATE, client, commit, account(row));
            self.blame(txn, NO_LOST_UPDATE, row, line, report);
        }
        Some(number)
    }

    fn blame(
        &mut self,
        txn: &Transaction,
        property: usize,
        other: NodeId,
        line: StoryLine,
        report: &mut PropertyReport,
    ) {
        report.add_violation(property, &[txn.client, other], line);
        self.wrong = Some(Transaction { unanswered: 0, ..*txn });
    }
}

fn missed(reader: &Transaction, commit: Timestamp, row: NodeId) -> StoryLine {
    sentence!(story::MISSED, reader.client, reader.start, commit, account(row))
}
