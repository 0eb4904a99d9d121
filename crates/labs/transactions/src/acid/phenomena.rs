//! Detects the phenomena of Berenson et al. 1995 in a history of reads and writes.
//!
//! The paper defines them as patterns in a single-version history, such as `r1[x]…w2[x]…w1[x]…c1`. Here each
//! read records which version it saw, so a pattern counts only if it made a difference: in this example, T1
//! did not see T2's write. The paper treats snapshot isolation in the same way, by moving all of a
//! transaction's reads to its start (4.2).

use super::history::{Action, HistoryEvent, ReadMethod};
use super::statement::{Row, Tx};
use netsplit_text::msg;

/// The phenomena, in the order of the paper's Table 4.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phenomenon {
    /// P0: `w1[x]…w2[x]…(c1 or a1)`.
    DirtyWrite,
    /// P1: `w1[x]…r2[x]…(c1 or a1)`.
    DirtyRead,
    /// P4C: `rc1[x]…w2[x]…w1[x]…c1`, where `rc` is a read through a cursor that stays on x.
    CursorLostUpdate,
    /// P4: `r1[x]…w2[x]…w1[x]…c1`.
    LostUpdate,
    /// P2 in its strict reading, A2: `r1[x]…w2[x]…c2…r1[x]`.
    FuzzyRead,
    /// P3: `r1[P]…w2[y in P]…(c1 or a1)`, where y is a newly inserted row.
    Phantom,
    /// A5A: `r1[x]…w2[x]…w2[y]…c2…r1[y]…(c1 or a1)`.
    ReadSkew,
    /// A5B: `r1[x]…r2[y]…w1[y]…w2[x]…(c1 and c2)`.
    WriteSkew,
}

impl Phenomenon {
    pub const ALL: [Phenomenon; 8] = [
        Phenomenon::DirtyWrite,
        Phenomenon::DirtyRead,
        Phenomenon::CursorLostUpdate,
        Phenomenon::LostUpdate,
        Phenomenon::FuzzyRead,
        Phenomenon::Phantom,
        Phenomenon::ReadSkew,
        Phenomenon::WriteSkew,
    ];

    /// Returns the phenomenon's code and name, as given in the paper.
    pub const fn title(self) -> &'static str {
        match self {
            Phenomenon::DirtyWrite => msg!("P0 dirty write"),
            Phenomenon::DirtyRead => msg!("P1 dirty read"),
            Phenomenon::CursorLostUpdate => msg!("P4C cursor lost update"),
            Phenomenon::LostUpdate => msg!("P4 lost update"),
            Phenomenon::FuzzyRead => msg!("P2 fuzzy read"),
            Phenomenon::Phantom => msg!("P3 phantom"),
            Phenomenon::ReadSkew => msg!("A5A read skew"),
            Phenomenon::WriteSkew => msg!("A5B write skew"),
        }
    }

    /// Returns the variants of the phenomenon that can occur. Some levels prevent only one of these variants.
    pub const fn variants(self) -> &'static [Variant] {
        match self {
            Phenomenon::DirtyWrite => &[Variant::Named],
            Phenomenon::CursorLostUpdate => &[Variant::Cursor],
            Phenomenon::Phantom => &[Variant::Again, Variant::Relied],
            _ => &[Variant::Named, Variant::Cursor],
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Variant {
    /// Rows were read by name.
    Named,
    /// Rows were read through cursors that moved no more than necessary.
    Cursor,
    /// A repeated scan of all rows found a new row: the paper's strict reading, A3.
    Again,
    /// Two transactions each scanned all rows, and each inserted a row that the other's scan missed.
    Relied,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Occurrence {
    pub phenomenon: Phenomenon,
    pub variant: Variant,
    /// T1 in the pattern: the transaction that read or wrote something it should not have.
    pub tx: Tx,
    /// T2 in the pattern.
    pub other: Tx,
    /// The row on which the phenomenon was observed.
    pub row: Row,
}

#[derive(Clone, Debug)]
pub struct WatchedTransaction {
    pub tx: Tx,
    /// Whether the transaction has committed. If not, it is still open.
    pub committed: bool,
    /// The event numbers at which the transaction began and ended.
    life: (u32, u32),
    /// The transaction's reads, in order.
    pub reads: Vec<RowRead>,
    /// The transaction's writes, one per row, in the order the rows were first written.
    pub writes: Vec<RowWrite>,
    /// The number of times the transaction's cursor has moved.
    cursor: u32,
    /// The phenomena already reported for this transaction.
    found: Vec<Occurrence>,
}

#[derive(Clone, Copy, Debug)]
pub struct RowRead {
    pub row: Row,
    /// The transaction that wrote the version read, or `None` for the initial version.
    pub by: Option<Tx>,
    pub how: ReadMethod,
    pub number: i64,
}

#[derive(Clone, Copy, Debug)]
pub struct RowWrite {
    pub row: Row,
    /// The transaction whose version this write replaced.
    pub over: Option<Tx>,
    /// The writer of the version that the transaction read before this write, and how that version was read.
    /// `None` for a blind write.
    read: Option<(Option<Tx>, ReadMethod)>,
    /// The number of times the transaction's cursor had moved before this write.
    cursor: u32,
    /// The value that the write was based on: the value last read, or the row's previous value for a blind
    /// write.
    pub from: i64,
    /// The row's new value.
    pub number: i64,
}

/// Follows the transactions' events, and reports phenomena as they happen.
#[derive(Clone, Debug, Default)]
pub struct PhenomenonDetector {
    /// Open transactions, and the committed ones that can still end up on a dependency cycle.
    known: Vec<WatchedTransaction>,
    /// The version order of each row, as a list of writers.
    order: [Vec<Tx>; Row::COUNT],
    events: u32,
}

impl PhenomenonDetector {
    pub fn known(&self, tx: Tx) -> Option<&WatchedTransaction> {
        self.known.iter().find(|known| known.tx == tx)
    }

    /// Returns the other committed transactions that might form a cycle with `tx`.
    pub fn committed_beside(&self, tx: Tx) -> impl Iterator<Item = &WatchedTransaction> {
        self.known.iter().filter(move |known| known.committed && known.tx != tx)
    }

    /// Returns whether the version of `row` written by `than` is later than the one written by `version`.
    pub fn is_later(&self, row: Row, version: Option<Tx>, than: Tx) -> bool {
        let place = |tx: Tx| self.order[row.index()].iter().position(|by| *by == tx);
        place(than) > version.and_then(place)
    }

    /// Processes an event and returns the phenomena that it completes.
    pub fn on_event(&mut self, HistoryEvent { tx, action }: HistoryEvent) -> Vec<Occurrence> {
        self.events += 1;
        let found = match action {
            Action::Begun => self.begin(tx),
            Action::Read { row, by, value, how } => {
                let number = value.map_or(0, super::Datum::number);
                self.read(tx, RowRead { row, by, how, number })
            }
            Action::Wrote { row, over, before, value, cursor } => {
                let from = before.map_or(0, super::Datum::number);
                self.write(tx, RowWrite { row, over, read: None, cursor, from, number: value.number() })
            }
            Action::Committed => self.commit(tx),
            Action::Aborted => self.abort(tx),
            Action::Recovered => {
                *self = PhenomenonDetector::default();
                Vec::new()
            }
        };
        self.remember(tx, found)
    }

    /// Records newly found phenomena for `tx` and returns them, omitting any that were already reported.
    fn remember(&mut self, tx: Tx, mut found: Vec<Occurrence>) -> Vec<Occurrence> {
        let Some(known) = self.known.iter_mut().find(|known| known.tx == tx) else { return found };
        found.retain(|new| {
            !known.found.iter().any(|old| {
                (old.phenomenon, old.variant, old.other) == (new.phenomenon, new.variant, new.other)
            })
        });
        known.found.extend(&found);
        found
    }

    /// Returns whether `to` depends on `from`, that is, whether `to` read or replaced a version that `from`
    /// wrote, or replaced a version that `from` read.
    fn precedes(&self, from: &WatchedTransaction, to: &WatchedTransaction) -> bool {
        to.reads.iter().any(|read| read.by == Some(from.tx))
            || from.writes.iter().any(|change| self.is_later(change.row, Some(from.tx), to.tx))
            || from.reads.iter().any(|read| self.is_later(read.row, read.by, to.tx))
    }

    /// Forgets the transactions that no future cycle can pass through. A new edge into a committed
    /// transaction can come only from a transaction that overlapped with it. From there, however, a cycle can
    /// follow old edges to transactions that ended long ago.
    fn prune(&mut self) {
        let oldest = self.known.iter().filter(|known| !known.committed).map(|known| known.life.0).min();
        let oldest = oldest.unwrap_or(self.events);
        let (mut reached, mut unreached): (Vec<_>, Vec<_>) =
            self.known.iter().partition(|known| !known.committed || known.life.1 > oldest);
        while let Some(from) = reached.pop() {
            reached.extend(unreached.extract_if(.., |to| self.precedes(from, to)));
        }
        let forgotten: Vec<Tx> = unreached.iter().map(|known| known.tx).collect();
        self.known.retain(|known| !forgotten.contains(&known.tx));
        self.order.iter_mut().for_each(|order| order.retain(|by| !forgotten.contains(by)));
    }

    fn begin(&mut self, tx: Tx) -> Vec<Occurrence> {
        self.prune();
        self.known.push(WatchedTransaction {
            tx,
            committed: false,
            life: (self.events, 0),
            reads: Vec::new(),
            writes: Vec::new(),
            cursor: 0,
            found: Vec::new(),
        });
        Vec::new()
    }

    /// Records a read. Detects P1, P2 and A5A, and P3 on a repeated scan.
    fn read(&mut self, tx: Tx, read: RowRead) -> Vec<Occurrence> {
        let RowRead { row, by, how, .. } = read;
        let Some(known) = self.known(tx) else { return Vec::new() };
        let found = |phenomenon, variant, other| Occurrence { phenomenon, variant, tx, other, row };
        let mut all = Vec::new();
        if let Some(other) = by.filter(|by| *by != tx) {
            if self.known(other).is_some_and(|other| !other.committed) {
                all.push(found(Phenomenon::DirtyRead, variant(how), other));
            }
            // An atomic addition is meant to start from the current value, regardless of what the client read
            // earlier.
            let is_query = how != ReadMethod::Added;
            for before in known.reads.iter().filter(|before| is_query && before.by != Some(tx)) {
                match (before.row == row, before.how) {
                    (true, _) if before.by == by => {}
                    (true, ReadMethod::Missed) => all.push(found(Phenomenon::Phantom, Variant::Again, other)),
                    // A cursor that has moved on no longer protects its row.
                    (true, ReadMethod::Cursor(_))
                        if matches!(how, ReadMethod::Cursor(_)) && before.how != how => {}
                    (true, before) => {
                        let both = if before == how { variant(how) } else { Variant::Named };
                        all.push(found(Phenomenon::FuzzyRead, both, other));
                    }
                    (false, ReadMethod::Missed) => {}
                    (false, through) if self.has_replaced(other, *before) => {
                        all.push(found(Phenomenon::ReadSkew, variant(how).min(variant(through)), other));
                    }
                    _ => {}
                }
            }
        }
        if let Some(known) = self.known.iter_mut().find(|known| known.tx == tx) {
            if let ReadMethod::Cursor(place) = how {
                known.cursor = place;
            }
            known.reads.push(read);
        }
        all
    }

    /// Returns whether transaction `by` has committed a version of the row that is later than the one `read`
    /// saw.
    fn has_replaced(&self, by: Tx, read: RowRead) -> bool {
        let wrote = |known: &WatchedTransaction| {
            known.committed && known.writes.iter().any(|change| change.row == read.row)
        };
        self.known(by).is_some_and(wrote) && self.is_later(read.row, read.by, by)
    }

    /// Records a write and detects P0.
    fn write(&mut self, tx: Tx, mut change: RowWrite) -> Vec<Occurrence> {
        let row = change.row;
        let over = change.over;
        let open = over.filter(|by| *by != tx && self.known(*by).is_some_and(|other| !other.committed));
        let order = &mut self.order[row.index()];
        order.retain(|by| *by != tx);
        order.push(tx);
        let Some(known) = self.known.iter_mut().find(|known| known.tx == tx) else { return Vec::new() };
        if let Some(again) = known.writes.iter_mut().find(|before| before.row == row) {
            again.number = change.number;
        } else {
            let seen =
                |read: &&RowRead| read.row == row && read.by != Some(tx) && read.how != ReadMethod::Missed;
            let read = known.reads.iter().rfind(seen);
            // A cursor that is still on the row protects it, even if the row was last read in another way.
            let cursor = ReadMethod::Cursor(change.cursor);
            let stays = known.reads.iter().filter(seen).any(|read| read.how == cursor);
            change.read = read.map(|read| (read.by, if stays { cursor } else { read.how }));
            change.from = read.map_or(change.from, |read| read.number);
            known.writes.push(change);
        }
        let dirty = |other| Occurrence {
            phenomenon: Phenomenon::DirtyWrite,
            variant: Variant::Named,
            tx,
            other,
            row,
        };
        open.map(dirty).into_iter().collect()
    }

    /// Records a commit. Detects P4, P4C and A5B, and P3 where a transaction relied on the absence of a row.
    fn commit(&mut self, tx: Tx) -> Vec<Occurrence> {
        let now = self.events;
        let Some(known) = self.known.iter_mut().find(|known| known.tx == tx) else { return Vec::new() };
        known.committed = true;
        known.life.1 = now;
        let Some(known) = self.known(tx) else { return Vec::new() };
        let mut all = Vec::new();
        for change in &known.writes {
            let (Some((read, how)), Some(other)) = (change.read, change.over) else { continue };
            if read == Some(other) || self.known(other).is_some_and(|other| !other.committed) {
                continue;
            }
            let found = |phenomenon, variant| Occurrence { phenomenon, variant, tx, other, row: change.row };
            if how == ReadMethod::Cursor(change.cursor) {
                all.push(found(Phenomenon::CursorLostUpdate, Variant::Cursor));
                all.push(found(Phenomenon::LostUpdate, Variant::Cursor));
            } else {
                all.push(found(Phenomenon::LostUpdate, Variant::Named));
            }
        }
        for skew in self.committed_beside(tx).filter_map(|other| self.skew(known, other)) {
            // Missing a write and then overwriting it is a lost update, whatever other rows the two share.
            let is_lost_update = all.iter().any(|lost| (lost.other, lost.row) == (skew.other, skew.row));
            if skew.phenomenon != Phenomenon::WriteSkew || !is_lost_update {
                all.push(skew);
            }
        }
        all
    }

    /// Returns the reads by transaction `one` that missed a version written by `other`.
    fn missed<'a>(
        &self,
        one: &'a WatchedTransaction,
        other: &'a WatchedTransaction,
    ) -> impl Iterator<Item = &'a RowRead> + use<'a> {
        let later: Vec<&RowRead> = one
            .reads
            .iter()
            .filter(|read| read.by != Some(one.tx) && read.by != Some(other.tx))
            .filter(|read| self.has_replaced(other.tx, **read))
            .collect();
        later.into_iter()
    }

    /// Detects a write skew or phantom in which two transactions each missed the other's write, on different
    /// rows.
    fn skew(&self, one: &WatchedTransaction, other: &WatchedTransaction) -> Option<Occurrence> {
        let others: Vec<&RowRead> = self.missed(other, one).collect();
        let pairs = self.missed(one, other).flat_map(|x| others.iter().map(move |y| (x, *y)));
        let (x, y) = pairs.filter(|(x, y)| x.row != y.row).min_by_key(|(x, y)| x.how.max(y.how))?;
        let stays = |read: &RowRead, known: &WatchedTransaction| read.how == ReadMethod::Cursor(known.cursor);
        let (phenomenon, variant) = match x.how.max(y.how) {
            ReadMethod::Missed => (Phenomenon::Phantom, Variant::Relied),
            _ if stays(x, one) && stays(y, other) => (Phenomenon::WriteSkew, Variant::Cursor),
            _ => (Phenomenon::WriteSkew, Variant::Named),
        };
        Some(Occurrence { phenomenon, variant, tx: one.tx, other: other.tx, row: x.row })
    }

    /// Forgets an aborted transaction, as if its versions had never been written.
    fn abort(&mut self, tx: Tx) -> Vec<Occurrence> {
        self.known.retain(|known| known.tx != tx);
        self.order.iter_mut().for_each(|order| order.retain(|by| *by != tx));
        Vec::new()
    }
}

fn variant(how: ReadMethod) -> Variant {
    if matches!(how, ReadMethod::Cursor(_)) { Variant::Cursor } else { Variant::Named }
}
