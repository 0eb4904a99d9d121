//! What can go wrong between transactions, by the names that the literature gives it.

use netsplit_text::msg;

/// What can go wrong between transactions, the most severe first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phenomenon {
    /// A read of what nobody wrote.
    Unwritten,
    /// One write shows up twice (Elle).
    Duplicate,
    /// Writes that replace each other in a circle (Adya, G0).
    G0,
    /// A write upon one that was taken back (Elle).
    DirtyUpdate,
    /// A read of what was taken back (Adya, G1a).
    G1a,
    /// Reads that cannot come from one order of writes (Elle).
    IncompatibleOrder,
    /// A read of what its writer went on to replace (Adya, G1b).
    G1b,
    /// A circle of writes and of reads of them (Adya, G1c).
    G1c,
    /// A transaction that contradicts itself: a read that differs from what it read or wrote before (Elle).
    Internal,
    /// A write upon one that had not been seen, where an older version had been (Berenson, P4).
    LostUpdate,
    /// A circle in which one transaction missed what another wrote (Adya, G-single).
    GSingle,
    /// A circle of several that missed something, but no two in a row (Elle, G-nonadjacent).
    GNonadjacent,
    /// A circle in which two in a row missed what the next one wrote (Adya, G2-item).
    G2Item,
    /// A circle that closes only by the order in which a client did things.
    Process,
    /// A circle that closes only by the order in time.
    RealTime,
}

impl Phenomenon {
    /// The short name of the literature: `G1c`. Those that have none have their title.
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

    /// What it is called in words, marked for translation.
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
