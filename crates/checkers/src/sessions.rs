//! Checks the four session guarantees and the models just above and below them, causal and eventual
//! consistency.
//!
//! Source: Douglas Terry et al., *Session Guarantees for Weakly Consistent Replicated Data*, 1994. A session
//! is the sequence of one process's operations. A read *sees* the write whose value it returns, and possibly
//! other writes. For each key, it returns the last visible write in the write order, which all servers share.
//! The guarantees constrain visibility and the write order:
//!
//! - **read your writes**: a read sees the session's earlier writes;
//! - **monotonic reads**: a read sees every write that the session's earlier reads saw;
//! - **writes follow reads**: a write follows the writes its session has read, and is never visible without
//!   them;
//! - **monotonic writes**: a write follows its session's earlier writes, and is never visible without them.
//!
//! Monotonic reads is checked on its own; the others each need a companion guarantee. The two write
//! guarantees are only observable with monotonic reads, so that is their companion. Read your writes depends
//! on which of a session's writes is last, so its companion is monotonic writes. A guarantee is violated if
//! no write order satisfies both it and its companion. If the companion alone is violated, the verdict is
//! unknown, unless nothing in the history could break the guarantee.
//!
//! Together, the four amount to causal convergence (Ahmed Bouajjani et al., *On Verifying Causal
//! Consistency*, 2017).
//!
//! Only registers are supported, and no value may be written to a key twice, so that each read identifies its
//! write. A write with an unknown outcome follows its session's earlier operations, but no operation has to
//! follow it.

use super::history::{History, Op};
use netsplit_kit::model::{Answer, Call, Datum, Model};
use netsplit_sim::SortedMap;
use netsplit_text::{msg, t, tr};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// Reads see the session's writes.
    ReadYourWrites,
    /// Reads see every write that the session's earlier reads saw.
    MonotonicReads,
    /// Writes are ordered after the writes that the session has read.
    WritesFollowReads,
    /// Writes are ordered after the session's earlier writes.
    MonotonicWrites,
}

use Guarantee::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};

impl Guarantee {
    pub const ALL: [Guarantee; 4] = [ReadYourWrites, MonotonicReads, WritesFollowReads, MonotonicWrites];

    /// Returns the display name, such as `read your writes`.
    pub fn name(self) -> &'static str {
        match self {
            ReadYourWrites => msg!("read your writes"),
            MonotonicReads => msg!("monotonic reads"),
            WritesFollowReads => msg!("writes follow reads"),
            MonotonicWrites => msg!("monotonic writes"),
        }
    }

    /// Returns the name shown above a verdict. The name mentions monotonic reads if the verdict depends on
    /// that guarantee.
    pub fn full_name(self) -> &'static str {
        match self {
            ReadYourWrites | MonotonicReads => self.name(),
            WritesFollowReads => msg!("writes follow reads (with monotonic reads)"),
            MonotonicWrites => msg!("monotonic writes (with monotonic reads)"),
        }
    }

    /// Returns a description of the guarantee, marked for translation.
    pub fn about(self) -> &'static str {
        match self {
            ReadYourWrites => {
                msg!("A client always sees its own earlier writes, in the order in which it made them.")
            }
            MonotonicReads => msg!("Once a client has seen a write, all its later reads see that write too."),
            WritesFollowReads => msg!(
                "A client's write comes after every write that the client has already seen. Only a client with \
                 monotonic reads can notice a violation."
            ),
            MonotonicWrites => msg!(
                "All replicas apply a client's writes in the order in which they were made. Only a client with \
                 monotonic reads can notice a violation."
            ),
        }
    }

    /// Returns the companion guarantee that is checked along with this one, if any.
    pub fn company(self) -> Option<Guarantee> {
        match self {
            MonotonicReads => None,
            ReadYourWrites => Some(MonotonicWrites),
            WritesFollowReads | MonotonicWrites => Some(MonotonicReads),
        }
    }

    /// Returns whether the guarantee constrains a later step of a session because of an earlier one. Each
    /// argument is `true` for a write and `false` for a read.
    pub fn ties(self, earlier: bool, later: bool) -> bool {
        (earlier, later)
            == match self {
                ReadYourWrites => (true, false),
                MonotonicReads => (false, false),
                WritesFollowReads => (false, true),
                MonotonicWrites => (true, true),
            }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GuaranteeVerdict {
    /// Some order of the writes explains the history.
    Holds,
    /// No write order explains the history. Contains the history indices of the conflicting operations.
    Violated(Vec<usize>),
    Unknown(UnknownReason),
}

/// The reason why a guarantee can't be checked. Operations are identified by their index in the history.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UnknownReason {
    /// The objects aren't registers.
    #[error("{}", t!("Netsplit can judge this only for registers (reads, writes, compare-and-set)"))]
    Model,
    /// These two operations write the same value to the same key.
    #[error(
        "{}",
        t!("Netsplit can't match reads with writes, because the same value was written to a key twice. Give \
            each write a different value")
    )]
    WrittenTwice(usize, usize),
    /// This read returned a value that was never written.
    #[error("{}", t!("Netsplit can't judge this, because a read returned a value that was never written"))]
    NeverWritten(usize),
    /// A read returned null for a key that the history also deletes (by writing null), so the read's source
    /// is ambiguous.
    #[error(
        "{}",
        t!("Netsplit can't judge this, because a read of null might have seen a delete or the initial state")
    )]
    Deleted,
    /// The companion guarantee is already violated.
    #[error(
        "{}",
        t!(
            "Netsplit can't judge this, because “{guarantee}” is already violated",
            guarantee = tr(.0.name())
        )
    )]
    Company(Guarantee),
    /// The search gave up after this many steps.
    #[error("{}", t!("Netsplit stopped searching after {count} steps. Try a shorter history", count = .0))]
    Limit(u64),
}

/// Checks all four guarantees, giving up on each after `limit` steps.
pub fn judge(history: &History, limit: u64) -> [(Guarantee, GuaranteeVerdict); 4] {
    Guarantee::ALL.map(|guarantee| (guarantee, judge_one(history, guarantee, limit)))
}

/// Checks one guarantee, giving up after `limit` steps.
pub fn judge_one(history: &History, guarantee: Guarantee, limit: u64) -> GuaranteeVerdict {
    let Some(company) = guarantee.company() else { return together(history, &[guarantee], limit) };
    let both = together(history, &[company, guarantee], limit);
    if !matches!(both, GuaranteeVerdict::Violated(_)) {
        return both;
    }
    if !can_break(history, guarantee) {
        return GuaranteeVerdict::Holds;
    }
    match together(history, &[company], limit) {
        GuaranteeVerdict::Holds => both,
        GuaranteeVerdict::Violated(_) => GuaranteeVerdict::Unknown(UnknownReason::Company(company)),
        unknown @ GuaranteeVerdict::Unknown(_) => unknown,
    }
}

/// Checks causal convergence, giving up after `limit` steps.
pub fn causal(history: &History, limit: u64) -> GuaranteeVerdict {
    match eventual(history) {
        GuaranteeVerdict::Holds => together(history, &Guarantee::ALL, limit),
        other => other,
    }
}

/// Checks the part of eventual consistency that a finite history can show: no read returns a value before a
/// write of that value has begun.
pub fn eventual(history: &History) -> GuaranteeVerdict {
    if !has_registers(history) {
        return GuaranteeVerdict::Unknown(UnknownReason::Model);
    }
    let mut first_written = BTreeMap::new();
    for op in &history.operations {
        if let Some(value) = written(op) {
            first_written.entry((op.key, value)).or_insert(op.invoked);
        }
    }
    let too_early = |op: &Op| {
        let value = read(op).filter(|value| **value != Datum::Null);
        value.is_some_and(|value| {
            first_written.get(&(op.key, value)).is_none_or(|begun| *begun > op.completed)
        })
    };
    let first = history.operations.iter().position(too_early);
    first.map_or(GuaranteeVerdict::Holds, |read| GuaranteeVerdict::Violated(vec![read]))
}

/// Checks whether a single write order explains the history under all the given guarantees.
fn together(history: &History, under: &[Guarantee], limit: u64) -> GuaranteeVerdict {
    match Reads::of(history).and_then(|reads| Constraints::new(history, &reads, under).contradiction(limit)) {
        Ok(None) => GuaranteeVerdict::Holds,
        Ok(Some(found)) => GuaranteeVerdict::Violated(found),
        Err(why) => GuaranteeVerdict::Unknown(why),
    }
}

/// Returns whether some session has two steps that the guarantee constrains. A read that found nothing places
/// no constraint on later steps.
fn can_break(history: &History, guarantee: Guarantee) -> bool {
    // For each session, whether it has read a value and whether it has written one.
    let mut sessions: SortedMap<u32, (bool, bool)> = SortedMap::default();
    history.operations.iter().any(|op| {
        let (has_read, has_written) = sessions.get_or_insert_default(op.process);
        let tied = |has_read: bool, has_written: bool, writes: bool| {
            has_read && guarantee.ties(false, writes) || has_written && guarantee.ties(true, writes)
        };
        let mut found = read(op).is_some() && tied(*has_read, *has_written, false);
        *has_read |= read(op).is_some_and(|value| *value != Datum::Null);
        found |= written(op).is_some() && tied(*has_read, *has_written, true);
        *has_written |= written(op).is_some() && op.answer.is_some();
        found
    })
}

fn has_registers(history: &History) -> bool {
    [Model::Register, Model::CasRegister, Model::KeyValue].contains(&history.model)
        && !history.operations.iter().any(|op| matches!(op.call, Call::Append(_)))
}

/// The write that each operation read from.
struct Reads {
    from: Vec<Source>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    /// The operation isn't a read.
    NoRead,
    /// The read found the initial, unwritten state.
    Unwritten,
    /// The read returned the value of the write at this index.
    Write(usize),
}

/// Returns the value that an operation read, if any.
fn read(op: &Op) -> Option<&Datum> {
    match (&op.call, &op.answer) {
        (Call::Read, Some(Answer::Value(value))) => Some(value),
        (Call::Cas(from, _), Some(Answer::Done)) => Some(from),
        _ => None,
    }
}

/// Returns the value that an operation wrote or might have written.
fn written(op: &Op) -> Option<&Datum> {
    match (&op.call, &op.answer) {
        (Call::Write(value), _) => Some(value),
        (Call::Cas(_, to), Some(Answer::Done) | None) => Some(to),
        _ => None,
    }
}

impl Reads {
    fn of(history: &History) -> Result<Self, UnknownReason> {
        if !has_registers(history) {
            return Err(UnknownReason::Model);
        }
        let mut writers: Vec<SortedMap<Datum, usize>> = vec![SortedMap::default(); history.keys.len()];
        for (place, op) in history.operations.iter().enumerate() {
            let Some(value) = written(op) else { continue };
            if let Some(other) = writers[op.key].get(value) {
                return Err(UnknownReason::WrittenTwice(*other, place));
            }
            writers[op.key].insert(value.clone(), place);
        }
        let from = |(place, op): (usize, &Op)| match read(op) {
            None => Ok(Source::NoRead),
            Some(value) => match (writers[op.key].get(value), value) {
                (Some(_), Datum::Null) => Err(UnknownReason::Deleted),
                (Some(writer), _) => Ok(Source::Write(*writer)),
                (None, Datum::Null) => Ok(Source::Unwritten),
                (None, _) => Err(UnknownReason::NeverWritten(place)),
            },
        };
        let from = history.operations.iter().enumerate().map(from).collect::<Result<_, _>>()?;
        Ok(Reads { from })
    }
}

/// The latest write to a key that is visible through a given operation.
enum Newest {
    /// The operation doesn't determine the write, so the search continues with the operations that it sees.
    Elsewhere,
    /// No write to the key is visible.
    None,
    /// The write at this index is the latest.
    Write(usize),
}

/// The visibility and write-order constraints that a set of guarantees imposes on a history.
struct Constraints<'a> {
    history: &'a History,
    reads: &'a Reads,
    /// For each operation, the operations that are directly visible to it.
    sees: Vec<Vec<usize>>,
    /// For each operation, its successors in the write order, each paired with the operation that implies the
    /// edge.
    before: Vec<Vec<(usize, usize)>>,
}

impl<'a> Constraints<'a> {
    fn new(history: &'a History, reads: &'a Reads, under: &[Guarantee]) -> Self {
        let count = history.operations.len();
        let mut constraints =
            Constraints { history, reads, sees: vec![Vec::new(); count], before: vec![Vec::new(); count] };
        // The latest read and the latest write of each session.
        let mut sessions: SortedMap<u32, (Option<usize>, Option<usize>)> = SortedMap::default();
        for (place, op) in history.operations.iter().enumerate() {
            let (last_read, last_write) = sessions.get_or_insert_default(op.process);
            constraints.add(place, *last_read, *last_write, under);
            if op.answer.is_some() && read(op).is_some() {
                *last_read = Some(place);
            }
            if op.answer.is_some() && written(op).is_some() {
                *last_write = Some(place);
            }
        }
        constraints
    }

    /// Adds an operation, with its constraints relative to the latest read and write of its session.
    fn add(
        &mut self,
        place: usize,
        last_read: Option<usize>,
        last_write: Option<usize>,
        under: &[Guarantee],
    ) {
        let op = &self.history.operations[place];
        let is_read = read(op).is_some();
        let is_write = written(op).is_some();
        let follow = under.contains(&WritesFollowReads);
        if let Source::Write(writer) = self.reads.from[place] {
            self.sees[place].push(writer);
            // A compare-and-set is ordered after the write it read from. With the writes-follow-reads
            // guarantee, so is every read.
            if is_write || follow {
                self.before[writer].push((place, place));
            }
        }
        let mut tie = |guarantee, earlier: Option<usize>, is_ordered: bool| {
            if let Some(earlier) = earlier
                && under.contains(&guarantee)
            {
                self.sees[place].push(earlier);
                if is_ordered {
                    self.before[earlier].push((place, place));
                }
            }
        };
        if is_read {
            tie(ReadYourWrites, last_write, false);
            tie(MonotonicReads, last_read, follow);
        }
        if is_write {
            tie(WritesFollowReads, last_read, true);
            tie(MonotonicWrites, last_write, true);
        }
    }

    /// Returns a set of operations that contradict each other, if there is one.
    fn contradiction(mut self, limit: u64) -> Result<Option<Vec<usize>>, UnknownReason> {
        let mut steps = 0;
        // For each operation, the index of the last read whose search visited it.
        let mut visited = vec![usize::MAX; self.sees.len()];
        for reader in 0..self.sees.len() {
            if self.reads.from[reader] == Source::NoRead {
                continue;
            }
            let mut to_visit = vec![reader];
            while let Some(place) = to_visit.pop() {
                for at in 0..self.sees[place].len() {
                    let next = self.sees[place][at];
                    steps += 1;
                    if steps > limit {
                        return Err(UnknownReason::Limit(steps));
                    }
                    if std::mem::replace(&mut visited[next], reader) == reader {
                        continue;
                    }
                    match self.newest(reader, next) {
                        Newest::Elsewhere => to_visit.push(next),
                        Newest::None => {}
                        Newest::Write(seen) => match self.reads.from[reader] {
                            Source::Write(from) if from == seen => {}
                            Source::Write(from) => self.before[seen].push((from, reader)),
                            // The read sees a write but returned the initial state.
                            _ => return Ok(Some(vec![seen.min(reader), seen.max(reader)])),
                        },
                    }
                }
            }
        }
        Ok(self.cycle())
    }

    /// Returns the latest write to `reader`'s key that is visible through `seen`. If `seen` accesses the same
    /// key, it settles the question: a write follows everything it sees, and a read returned the latest
    /// write.
    fn newest(&self, reader: usize, seen: usize) -> Newest {
        let op = &self.history.operations[seen];
        if op.key != self.history.operations[reader].key {
            return Newest::Elsewhere;
        }
        match self.reads.from[seen] {
            _ if written(op).is_some() => Newest::Write(seen),
            Source::Write(from) => Newest::Write(from),
            Source::Unwritten => Newest::None,
            Source::NoRead => Newest::Elsewhere,
        }
    }

    /// Returns the operations on a cycle in the write order, along with the reads that imply its edges.
    fn cycle(&self) -> Option<Vec<usize>> {
        let start = self.on_a_cycle()?;
        // Find the shortest cycle through `start` by breadth-first search.
        let mut came_from: Vec<Option<(usize, usize)>> = vec![None; self.before.len()];
        let mut queue = std::collections::VecDeque::from([start]);
        while let (Some(place), None) = (queue.pop_front(), came_from[start]) {
            for (next, cause) in &self.before[place] {
                if came_from[*next].is_none() {
                    came_from[*next] = Some((place, *cause));
                    queue.push_back(*next);
                }
            }
        }
        let mut found = Vec::new();
        let mut at = start;
        while let Some((place, cause)) = came_from[at] {
            found.extend([place, cause]);
            at = place;
            if at == start {
                break;
            }
        }
        let mut sorted: Vec<usize> = Vec::new();
        for place in found {
            if let Err(at) = sorted.binary_search(&place) {
                sorted.insert(at, place);
            }
        }
        Some(sorted)
    }

    /// Returns an operation that lies on a cycle, if any. Operations without predecessors are removed
    /// repeatedly; walking backwards through the remaining ones must eventually reach a cycle.
    fn on_a_cycle(&self) -> Option<usize> {
        let mut waiting = vec![0_usize; self.before.len()];
        self.before.iter().flatten().for_each(|(next, _)| waiting[*next] += 1);
        let mut free: Vec<usize> = (0..waiting.len()).filter(|place| waiting[*place] == 0).collect();
        while let Some(place) = free.pop() {
            for (next, _) in &self.before[place] {
                waiting[*next] -= 1;
                if waiting[*next] == 0 {
                    free.push(*next);
                }
            }
        }
        let mut earlier = vec![None; waiting.len()];
        for (place, after) in self.before.iter().enumerate().filter(|(place, _)| waiting[*place] > 0) {
            for (next, _) in after {
                earlier[*next] = Some(place);
            }
        }
        let mut at = waiting.iter().position(|left| *left > 0)?;
        for _ in 0..waiting.len() {
            at = earlier[at]?;
        }
        Some(at)
    }
}
