//! Isolation phenomena, named as in the literature.

use netsplit_text::msg;

/// A kind of isolation anomaly. The variants are ordered from most to least severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phenomenon {
    /// A read of a value that no transaction wrote.
    Unwritten,
    /// A single write that appears twice (Elle).
    Duplicate,
    /// A cycle of transactions that overwrite each other's writes (Adya, G0).
    G0,
    /// A write that builds on an aborted write (Elle).
    DirtyUpdate,
    /// A read of a value that an aborted transaction wrote (Adya, G1a).
    G1a,
    /// Reads that no single order of writes can explain (Elle).
    IncompatibleOrder,
    /// A read of an intermediate value, which its writer later overwrote (Adya, G1b).
    G1b,
    /// A cycle of write and read dependencies (Adya, G1c).
    G1c,
    /// A read that contradicts the same transaction's earlier reads or writes (Elle).
    Internal,
    /// A transaction reads an old version and then overwrites a newer version that it never saw (Berenson,
    /// P4).
    LostUpdate,
    /// A cycle with exactly one anti-dependency (Adya, G-single).
    GSingle,
    /// A cycle with several anti-dependencies, no two of them consecutive (Elle, G-nonadjacent).
    GNonadjacent,
    /// A cycle with two consecutive anti-dependencies (Adya, G2-item).
    G2Item,
    /// A cycle that relies on the order in which a client ran its transactions.
    Process,
    /// A cycle that relies on the real-time order of transactions.
    RealTime,
}

impl Phenomenon {
    /// Returns the short name used in the literature, such as `G1c`, or the title if there is no short name.
    pub fn name(self) -> &'static str {
        match self {
            Phenomenon::G0 => "G0",
            Phenomenon::G1a => "G1a",
            Phenomenon::G1b => "G1b",
            Phenomenon::G1c => "G1c",
            Phenomenon::LostUpdate => "P4",
            Phenomenon::GSingle => "G-single",
            Phenomenon::GNonadjacent => "G-nonadjacent",
            Phenomenon::G2Item => "G2-item",
            other => other.title(),
        }
    }

    /// Returns the phenomenon's descriptive name, marked for translation.
    pub fn title(self) -> &'static str {
        match self {
            Phenomenon::Unwritten => msg!("garbage read"),
            Phenomenon::Duplicate => msg!("duplicate write"),
            Phenomenon::G0 => msg!("dirty write"),
            Phenomenon::DirtyUpdate => msg!("dirty update"),
            Phenomenon::G1a => msg!("aborted read"),
            Phenomenon::IncompatibleOrder => msg!("incompatible orders"),
            Phenomenon::G1b => msg!("intermediate read"),
            Phenomenon::G1c => msg!("circular information flow"),
            Phenomenon::Internal => msg!("internal inconsistency"),
            Phenomenon::LostUpdate => msg!("lost update"),
            Phenomenon::GSingle => msg!("read skew"),
            Phenomenon::GNonadjacent => msg!("long fork"),
            Phenomenon::G2Item => msg!("write skew"),
            Phenomenon::Process => msg!("client order violation"),
            Phenomenon::RealTime => msg!("real-time violation"),
        }
    }
}
