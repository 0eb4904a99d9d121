//! Consistency models, defined by the ordering rules they impose.

use crate::sessions::Guarantee;
use netsplit_kit::transactions::Level;
use netsplit_text::msg;

/// A consistency model: a guarantee about the results that a store's clients can observe, for single
/// operations or for transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consistency {
    /// Transactions have a total order that respects real time (Papadimitriou 1979).
    StrictSerializable,
    /// Transactions have a total order (Papadimitriou 1979).
    Serializable,
    /// Each transaction reads from one snapshot, and transactions that write the same key never overlap
    /// (Berenson 1995).
    SnapshotIsolation,
    /// Transactions read only committed data (Adya 1999, PL-2).
    ReadCommitted,
    /// Every key behaves as if there were a single copy (Herlihy and Wing 1990).
    Linearizable,
    /// Operations have a total order that respects each client's program order (Lamport 1979).
    Sequential,
    /// Causal convergence: a write is visible only if its causes are also visible, and all writes have a
    /// total order (Bouajjani 2017).
    Causal,
    /// One of the session guarantees (Terry 1994).
    Session(Guarantee),
    /// All replicas eventually converge (Terry 1995).
    Eventual,
}

use Consistency::{
    Causal, Eventual, Linearizable, ReadCommitted, Sequential, Serializable, Session, SnapshotIsolation,
    StrictSerializable,
};
use Guarantee::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};

impl Consistency {
    /// All models, with stronger models before weaker ones.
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

    /// Returns the model's index in [`Consistency::ALL`].
    pub fn place(self) -> usize {
        Consistency::ALL.iter().position(|model| *model == self).unwrap_or(0)
    }

    /// Returns the identifier used for the model in URLs and files.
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

    /// Returns the model's display name, marked for translation.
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

    /// Returns the name shown above a verdict. This name also mentions any other guarantee that the verdict
    /// depends on.
    pub fn full_name(self) -> &'static str {
        if let Session(guarantee) = self { guarantee.full_name() } else { self.name() }
    }

    /// Returns a description of the model's guarantee, marked for translation.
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

    /// Returns whether an operation that completed before another began must be ordered first.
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

/// Returns the rules of a companion guarantee in isolation, ignoring any companion that it has in turn (see
/// [`crate::sessions`]).
pub(super) fn alone(company: Guarantee) -> Rules {
    match company {
        MonotonicWrites => Rules { own: Own { write_write: Before, ..FREE }, ..GUARANTEE },
        other => Session(other).rules(),
    }
}

/// The unit that takes effect atomically.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Atomicity {
    /// Each step takes effect separately.
    Steps,
    /// A whole bar takes effect in one instant.
    Transactions,
    /// A bar performs all its reads at one instant and all its writes at a later one.
    Snapshots,
}

/// The conclusions that a model draws from the value of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Infer {
    /// All operations have a total order, and a read returns the last write before it.
    OneOrder,
    /// Writes have a total order, and a read returns the last write visible to it.
    Seen,
    /// A read implies only that the value it returned was written at some point.
    Nothing,
}

/// The constraint between a client's operation and an earlier operation by the same client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tie {
    /// No constraint.
    Free,
    /// The earlier operation is visible to the later one.
    Sees,
    /// The earlier operation is visible to the later one, and also precedes it in the write order.
    Before,
}
use Tie::{Before, Free, Sees};

/// The constraints between two operations by the same client, for each combination of reads and writes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Own {
    read_read: Tie,
    read_write: Tie,
    write_read: Tie,
    write_write: Tie,
}

impl Own {
    /// Returns the constraint between an earlier and a later step. Each argument is `true` for a write and
    /// `false` for a read.
    pub fn tie(self, earlier: bool, later: bool) -> Tie {
        match (earlier, later) {
            (false, false) => self.read_read,
            (false, true) => self.read_write,
            (true, false) => self.write_read,
            (true, true) => self.write_write,
        }
    }
}

/// The ordering rules that a model imposes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rules {
    pub grain: Atomicity,
    pub infer: Infer,
    /// Whether the order must respect real time.
    pub time: bool,
    pub own: Own,
}

const FREE: Own = Own { read_read: Free, read_write: Free, write_read: Free, write_write: Free };
const STRICT: Own = Own { read_read: Before, read_write: Before, write_read: Before, write_write: Before };
const OPERATIONS: Rules = Rules { grain: Atomicity::Steps, infer: Infer::OneOrder, time: false, own: STRICT };
const GUARANTEE: Rules = Rules { infer: Infer::Seen, own: FREE, ..OPERATIONS };
const TRANSACTIONS: Rules = Rules { grain: Atomicity::Transactions, own: FREE, ..OPERATIONS };
