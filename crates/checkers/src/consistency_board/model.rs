//! Consistency models as what they insist on.

use crate::sessions::Guarantee;
use netsplit_kit::transactions::Level;
use netsplit_text::msg;

/// A promise about what the clients of a store are told. For single operations, or for transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consistency {
    /// Transactions in one order that time does not contradict (Papadimitriou 1979).
    StrictSerializable,
    /// Transactions in one order (Papadimitriou 1979).
    Serializable,
    /// Each transaction reads from one moment, and no two that write the same overlap (Berenson 1995).
    SnapshotIsolation,
    /// Nobody reads what was not committed (Adya 1999, PL-2).
    ReadCommitted,
    /// Every key as if there were one copy (Herlihy and Wing 1990).
    Linearizable,
    /// One order with each client's own (Lamport 1979).
    Sequential,
    /// What follows from something is seen with it, and all writes have one order: causal convergence (Bouajjani 2017).
    Causal,
    /// One of the session guarantees (Terry 1994).
    Session(Guarantee),
    /// All copies agree some day (Terry 1995).
    Eventual,
}

use Consistency::{
    Causal, Eventual, Linearizable, ReadCommitted, Sequential, Serializable, Session, SnapshotIsolation,
    StrictSerializable,
};
use Guarantee::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};

impl Consistency {
    /// Every model, the stronger before the weaker.
    pub const ALL: [Consistency; 12] = [
        StrictSerializable,
        Serializable,
        SnapshotIsolation,
        ReadCommitted,
        Linearizable,
        Sequential,
        Causal,
        Session(ReadYourWrites),
        Session(MonotonicReads),
        Session(MonotonicWrites),
        Session(WritesFollowReads),
        Eventual,
    ];

    /// Its place among [`Consistency::ALL`].
    pub fn place(self) -> usize {
        Consistency::ALL.iter().position(|model| *model == self).unwrap_or(0)
    }

    /// Its name in addresses and files.
    pub fn id(self) -> &'static str {
        match self {
            StrictSerializable => "strict-serialisable",
            Serializable => "serialisable",
            SnapshotIsolation => "snapshot-isolation",
            ReadCommitted => "read-committed",
            Linearizable => "linearizable",
            Sequential => "sequential",
            Causal => "causal",
            Session(ReadYourWrites) => "read-your-writes",
            Session(MonotonicReads) => "monotonic-reads",
            Session(MonotonicWrites) => "monotonic-writes",
            Session(WritesFollowReads) => "writes-follow-reads",
            Eventual => "eventual",
        }
    }

    /// Its name in words, marked for translation.
    pub fn name(self) -> &'static str {
        match self {
            StrictSerializable => Level::StrictSerializable.name(),
            Serializable => Level::Serializable.name(),
            SnapshotIsolation => Level::SnapshotIsolation.name(),
            ReadCommitted => Level::ReadCommitted.name(),
            Linearizable => msg!("linearizable"),
            Sequential => msg!("sequential"),
            Causal => msg!("causal"),
            Session(guarantee) => guarantee.name(),
            Eventual => msg!("eventual"),
        }
    }

    /// Its name above a verdict, which says what else the verdict depends on.
    pub fn full_name(self) -> &'static str {
        if let Session(guarantee) = self { guarantee.full_name() } else { self.name() }
    }

    /// What it promises, marked for translation.
    pub fn about(self) -> &'static str {
        match self {
            StrictSerializable => {
                msg!(
                    "Transactions appear to run one at a time, in real-time order: a transaction that ends \
                     before another begins comes first."
                )
            }
            Serializable => msg!(
                "Transactions appear to run one at a time, in an order that needn't match real time. So \
                 reads can be stale."
            ),
            SnapshotIsolation => msg!(
                "Each transaction reads from one snapshot, and its writes take effect together. If two \
                 concurrent transactions write the same key, only the first to commit succeeds."
            ),
            ReadCommitted => msg!(
                "A transaction reads only committed data (no dirty reads), but reading a key again can \
                 return a different value."
            ),
            Linearizable => msg!(
                "Every operation appears to take effect at a single instant between its request and its \
                 reply, as if there were only one copy of the data."
            ),
            Sequential => msg!(
                "All operations appear to run one at a time, in an order that respects each client's own. It \
                 needn't match real time, so reads can be stale."
            ),
            Causal => msg!(
                "A client that sees a write also sees everything that the write depends on. Conflicts are \
                 settled by a single order of all writes, across all keys, that respects these dependencies \
                 (causal convergence)."
            ),
            Session(guarantee) => guarantee.about(),
            Eventual => msg!(
                "If writes stop, all replicas eventually converge to the same data. Until then, a read can \
                 return any value written so far, or none."
            ),
        }
    }

    /// Whether what was over before something began must come before it.
    pub fn respects_real_time(self) -> bool {
        self.rules().time
    }

    pub(super) fn rules(self) -> Rules {
        match self {
            StrictSerializable => Rules { time: true, ..TRANSACTIONS },
            Serializable => TRANSACTIONS,
            SnapshotIsolation => Rules { grain: Atomicity::Snapshots, ..TRANSACTIONS },
            ReadCommitted => Rules { infer: Infer::Nothing, ..TRANSACTIONS },
            Linearizable => Rules { time: true, ..OPERATIONS },
            Sequential => OPERATIONS,
            Causal => Rules { infer: Infer::Seen, ..OPERATIONS },
            Session(ReadYourWrites) => {
                Rules { own: Own { write_read: Sees, write_write: Before, ..FREE }, ..GUARANTEE }
            }
            Session(MonotonicReads) => Rules { own: Own { read_read: Sees, ..FREE }, ..GUARANTEE },
            Session(MonotonicWrites) => {
                Rules { own: Own { read_read: Sees, write_write: Before, ..FREE }, ..GUARANTEE }
            }
            Session(WritesFollowReads) => {
                Rules { own: Own { read_read: Before, read_write: Before, ..FREE }, ..GUARANTEE }
            }
            Eventual => Rules { infer: Infer::Nothing, ..OPERATIONS },
        }
    }
}

/// The rules of a guarantee without its company (see [`crate::sessions`]), for those that are another's company.
pub(super) fn alone(company: Guarantee) -> Rules {
    match company {
        MonotonicWrites => Rules { own: Own { write_write: Before, ..FREE }, ..GUARANTEE },
        other => Session(other).rules(),
    }
}

/// What takes effect at one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Atomicity {
    /// Each step.
    Steps,
    /// A whole bar.
    Transactions,
    /// All that a bar reads, and later all that it writes.
    Snapshots,
}

/// What follows from what was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Infer {
    /// There is one order of everything: a read returns the last write before it.
    OneOrder,
    /// There is one order of writes: a read returns the last of those that it sees.
    Seen,
    /// Only that it was written.
    Nothing,
}

/// How what a client does is tied to what it did before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tie {
    /// Not at all.
    Free,
    /// It sees it.
    Sees,
    /// It sees it, and comes after it in the order of writes.
    Before,
}
use Tie::{Before, Free, Sees};

/// The ties within what a client does, by what came first and what later.
#[derive(Clone, Copy, Debug)]
pub(super) struct Own {
    read_read: Tie,
    read_write: Tie,
    write_read: Tie,
    write_write: Tie,
}

impl Own {
    /// How a later step is tied to an earlier one; each is told by whether it writes.
    pub fn tie(self, earlier: bool, later: bool) -> Tie {
        match (earlier, later) {
            (false, false) => self.read_read,
            (false, true) => self.read_write,
            (true, false) => self.write_read,
            (true, true) => self.write_write,
        }
    }
}

/// What a model insists on.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rules {
    pub grain: Atomicity,
    pub infer: Infer,
    /// Whether what was over before something began comes before it.
    pub time: bool,
    pub own: Own,
}

const FREE: Own = Own { read_read: Free, read_write: Free, write_read: Free, write_write: Free };
const STRICT: Own = Own { read_read: Before, read_write: Before, write_read: Before, write_write: Before };
const OPERATIONS: Rules = Rules { grain: Atomicity::Steps, infer: Infer::OneOrder, time: false, own: STRICT };
const GUARANTEE: Rules = Rules { infer: Infer::Seen, own: FREE, ..OPERATIONS };
const TRANSACTIONS: Rules = Rules { grain: Atomicity::Transactions, own: FREE, ..OPERATIONS };
