//! The four session guarantees, and the models just above and below them: causal and eventual consistency.
//!
//! Source: Douglas Terry and others, *Session Guarantees for Weakly Consistent Replicated Data*, 1994. A session is
//! what one process does, in its order. A read *sees* the write whose value it returns, and maybe others; on each key
//! it returns the one that comes last in the order of writes, which all servers share. The guarantees say what else
//! it sees, and how writes are ordered:
//!
//! - **read your writes**: what the session wrote before;
//! - **monotonic reads**: what earlier reads of the session saw;
//! - **writes follow reads**: a write comes after what its session read before, and is not seen without it;
//! - **monotonic writes**: a write comes after what its session wrote before, and is not seen without it.
//!
//! Monotonic reads are judged alone. The two guarantees about writes show only to a client whose reads are monotonic, so they
//! are judged in that company. Read your writes needs to know which of a session's writes is the last, so its company is
//! monotonic writes. Such a guarantee is violated if no order of writes explains the history with it and its company. If not
//! even the company alone can be explained, it is unknown, unless the history has nothing that could break it.
//!
//! All four together are causal convergence (Ahmed Bouajjani and others, *On Verifying Causal Consistency*, 2017).
//!
//! Decided for registers, if no value is written twice to a key, as only then a read tells which write it returns.
//! A write of unknown outcome comes after what its session did before; nothing need come after it.

use super::history::{History, Op};
use netsplit_kit::model::{Answer, Call, Datum, Model};
use netsplit_sim::SortedMap;
use netsplit_text::{msg, t, tr};
use std::collections::BTreeMap;

/// What sessions may be promised.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// Reads see the session's writes.
    ReadYourWrites,
    /// Reads see what earlier ones saw.
    MonotonicReads,
    /// Writes come after what was read.
    WritesFollowReads,
    /// Writes come after the session's earlier ones.
    MonotonicWrites,
}

use Guarantee::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};

impl Guarantee {
    /// All four.
    pub const ALL: [Guarantee; 4] = [ReadYourWrites, MonotonicReads, WritesFollowReads, MonotonicWrites];

    /// Its name: `read your writes`.
    pub fn name(self) -> &'static str {
        match self {
            ReadYourWrites => msg!("read your writes"),
            MonotonicReads => msg!("monotonic reads"),
            WritesFollowReads => msg!("writes follow reads"),
            MonotonicWrites => msg!("monotonic writes"),
        }
    }

    /// Its name above a verdict, which says what else the verdict depends on.
    pub fn full_name(self) -> &'static str {
        match self {
            ReadYourWrites | MonotonicReads => self.name(),
            WritesFollowReads => msg!("writes follow reads (with monotonic reads)"),
            MonotonicWrites => msg!("monotonic writes (with monotonic reads)"),
        }
    }

    /// What it promises, marked for translation.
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

    /// The guarantee that it is judged with.
    pub fn company(self) -> Option<Guarantee> {
        match self {
            MonotonicReads => None,
            ReadYourWrites => Some(MonotonicWrites),
            WritesFollowReads | MonotonicWrites => Some(MonotonicReads),
        }
    }

    /// Whether it restricts a later step of a session because of an earlier one; each is told by whether it writes.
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

/// How a guarantee stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GuaranteeVerdict {
    /// Some order of the writes explains the history.
    Holds,
    /// None does, because of these operations, as places in the history.
    Violated(Vec<usize>),
    /// It cannot be told, and why.
    Unknown(UnknownReason),
}

/// Why a guarantee cannot be judged. Operations are places in the history.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UnknownReason {
    /// The objects are no registers.
    #[error("{}", t!("Netsplit can judge this only for registers (reads, writes, compare-and-set)"))]
    Model,
    /// Two writes of one value to one key.
    #[error(
        "{}",
        t!("Netsplit can't match reads with writes, because the same value was written to a key twice. Give \
            each write a different value")
    )]
    WrittenTwice(usize, usize),
    /// A read of what nobody wrote.
    #[error("{}", t!("Netsplit can't judge this, because a read returned a value that was never written"))]
    NeverWritten(usize),
    /// A read of null from a key that is also deleted, which is a write of null.
    #[error(
        "{}",
        t!("Netsplit can't judge this, because a read of null might have seen a delete or the initial state")
    )]
    Deleted,
    /// The company is violated already.
    #[error(
        "{}",
        t!(
            "Netsplit can't judge this, because “{guarantee}” is already violated",
            guarantee = tr(.0.name())
        )
    )]
    Company(Guarantee),
    /// Too much to look at.
    #[error("{}", t!("Netsplit stopped searching after {count} steps. Try a shorter history", count = .0))]
    Limit(u64),
}

/// Judges all four; `limit` is the number of steps for each before it is given up.
pub fn judge(history: &History, limit: u64) -> [(Guarantee, GuaranteeVerdict); 4] {
    Guarantee::ALL.map(|guarantee| (guarantee, judge_one(history, guarantee, limit)))
}

/// Judges one guarantee, in at most `limit` steps.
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

/// Judges causal convergence, in at most `limit` steps.
pub fn causal(history: &History, limit: u64) -> GuaranteeVerdict {
    match eventual(history) {
        GuaranteeVerdict::Holds => together(history, &Guarantee::ALL, limit),
        other => other,
    }
}

/// Judges what a finite history can show of eventual consistency: no read returns a value before some write of it has begun.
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

/// Whether one order of the writes explains the history under all these guarantees.
fn together(history: &History, under: &[Guarantee], limit: u64) -> GuaranteeVerdict {
    match Reads::of(history).and_then(|reads| Sight::new(history, &reads, under).contradiction(limit)) {
        Ok(None) => GuaranteeVerdict::Holds,
        Ok(Some(found)) => GuaranteeVerdict::Violated(found),
        Err(why) => GuaranteeVerdict::Unknown(why),
    }
}

/// Whether some session has two steps that the guarantee ties. A read that found nothing restricts nothing after it.
fn can_break(history: &History, guarantee: Guarantee) -> bool {
    // By session: whether it has read a value, and whether it has written one.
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

/// Which write each operation returns the value of.
struct Reads {
    from: Vec<Source>,
}

/// Where what an operation returns comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    /// It returns nothing: it is no read.
    NoRead,
    /// Nobody had written.
    Unwritten,
    /// From this write.
    Write(usize),
}

/// What an operation read.
fn read(op: &Op) -> Option<&Datum> {
    match (&op.call, &op.answer) {
        (Call::Read, Some(Answer::Value(value))) => Some(value),
        (Call::Cas(from, _), Some(Answer::Done)) => Some(from),
        _ => None,
    }
}

/// What an operation wrote, or may have.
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

/// The last write to a key that an operation is or sees.
enum Newest {
    /// It is on another key: what it sees must be looked at.
    Elsewhere,
    /// There is none.
    None,
    /// This one.
    Write(usize),
}

/// What reads see and how writes are ordered under some guarantees.
struct Sight<'a> {
    history: &'a History,
    reads: &'a Reads,
    /// For each operation those that it sees with it.
    sees: Vec<Vec<usize>>,
    /// For each operation those that come after it in the order of writes, and the read that says so.
    before: Vec<Vec<(usize, usize)>>,
}

impl<'a> Sight<'a> {
    fn new(history: &'a History, reads: &'a Reads, under: &[Guarantee]) -> Self {
        let all = history.operations.len();
        let (sees, before) = (vec![Vec::new(); all], vec![Vec::new(); all]);
        let mut sight = Sight { history, reads, sees, before };
        // The newest read and the newest write of each session.
        let mut sessions: SortedMap<u32, (Option<usize>, Option<usize>)> = SortedMap::default();
        for (place, op) in history.operations.iter().enumerate() {
            let newest = sessions.get_or_insert_default(op.process);
            let (last_read, last_write) = *newest;
            sight.add(place, last_read, last_write, under);
            if op.answer.is_some() {
                let (reads, writes) = (read(op).is_some(), written(op).is_some());
                *newest = (
                    if reads { Some(place) } else { last_read },
                    if writes { Some(place) } else { last_write },
                );
            }
        }
        sight
    }

    /// Adds an operation and what ties it to the newest read and write of its session.
    fn add(
        &mut self,
        place: usize,
        last_read: Option<usize>,
        last_write: Option<usize>,
        under: &[Guarantee],
    ) {
        let op = &self.history.operations[place];
        let (is_read, is_write) = (read(op).is_some(), written(op).is_some());
        let follow = under.contains(&WritesFollowReads);
        if let Source::Write(writer) = self.reads.from[place] {
            self.sees[place].push(writer);
            // A compare-and-set comes after what it replaced; with reads to be followed, any read does.
            if is_write || follow {
                self.before[writer].push((place, place));
            }
        }
        let tie = |sight: &mut Self, guarantee, applies: bool, earlier: Option<usize>, ordered: bool| {
            let Some(earlier) = earlier.filter(|_| applies && under.contains(&guarantee)) else { return };
            sight.sees[place].push(earlier);
            if ordered {
                sight.before[earlier].push((place, place));
            }
        };
        tie(self, ReadYourWrites, is_read, last_write, false);
        tie(self, MonotonicReads, is_read, last_read, follow);
        tie(self, WritesFollowReads, is_write, last_read, true);
        tie(self, MonotonicWrites, is_write, last_write, true);
    }

    /// The operations that contradict each other, if some do.
    fn contradiction(mut self, limit: u64) -> Result<Option<Vec<usize>>, UnknownReason> {
        let mut steps = 0;
        // When each operation was last visited, by the place of the read.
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
                            // It sees a write, but returns that there was none.
                            _ => return Ok(Some(vec![seen.min(reader), seen.max(reader)])),
                        },
                    }
                }
            }
        }
        Ok(self.cycle())
    }

    /// Which write to the key of `reader` comes last among those that `seen` is or sees. An operation on the same key
    /// tells: it is a write, and what it sees comes before it; or it is a read, and returned the last.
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

    /// Operations each of which comes before the next, and the last before the first; with the reads that say so.
    fn cycle(&self) -> Option<Vec<usize>> {
        let on_it = self.on_a_cycle()?;
        // The shortest way back to it.
        let mut came_from: Vec<Option<(usize, usize)>> = vec![None; self.before.len()];
        let mut queue = std::collections::VecDeque::from([on_it]);
        while let (Some(place), None) = (queue.pop_front(), came_from[on_it]) {
            for (next, because) in &self.before[place] {
                if came_from[*next].is_none() {
                    came_from[*next] = Some((place, *because));
                    queue.push_back(*next);
                }
            }
        }
        let (mut found, mut at) = (Vec::new(), on_it);
        while let Some((place, because)) = came_from[at] {
            found.extend([place, because]);
            at = place;
            if at == on_it {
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

    /// An operation that comes before itself: what is left when everything that comes after nothing is taken away,
    /// again and again, has such operations, and one is found by going back far enough.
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
