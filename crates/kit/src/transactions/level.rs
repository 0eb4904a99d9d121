//! Isolation levels, defined by the phenomena that they forbid.

use super::Phenomenon;
use netsplit_text::msg;

/// An isolation level. The variants are in the conventional order, although, strictly speaking, repeatable
/// read and snapshot isolation are incomparable: each forbids something that the other allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Adya's level PL-1.
    ReadUncommitted,
    /// Adya's level PL-2.
    ReadCommitted,
    /// Adya's level PL-2.99.
    RepeatableRead,
    /// Adya's level PL-SI.
    SnapshotIsolation,
    /// Adya's level PL-3.
    Serializable,
    /// Serializable in an order that is consistent with real time.
    StrictSerializable,
}

impl Level {
    /// All levels, from weakest to strongest.
    pub const ALL: [Level; 6] = [
        Level::ReadUncommitted,
        Level::ReadCommitted,
        Level::RepeatableRead,
        Level::SnapshotIsolation,
        Level::Serializable,
        Level::StrictSerializable,
    ];

    /// Returns the level's English name, marked for translation.
    pub fn name(self) -> &'static str {
        match self {
            Level::ReadUncommitted => msg!("read uncommitted"),
            Level::ReadCommitted => msg!("read committed"),
            Level::RepeatableRead => msg!("repeatable read"),
            Level::SnapshotIsolation => msg!("snapshot isolation"),
            Level::Serializable => msg!("serializable"),
            Level::StrictSerializable => msg!("strict serializable"),
        }
    }

    /// Returns Adya's name for the level, such as `PL-2`.
    pub fn code(self) -> &'static str {
        match self {
            Level::ReadUncommitted => "PL-1",
            Level::ReadCommitted => "PL-2",
            Level::RepeatableRead => "PL-2.99",
            Level::SnapshotIsolation => "PL-SI",
            Level::Serializable => "PL-3",
            Level::StrictSerializable => "PL-SS",
        }
    }

    /// Returns whether this level forbids `phenomenon` (Adya, §4 and Figure 4-1; Elle, `consistency_model`).
    pub fn forbids(self, phenomenon: Phenomenon) -> bool {
        match phenomenon {
            // Forbidden at PL-1 and above. Adya's histories never contain a duplicate version or a read of a
            // nonexistent version.
            Phenomenon::G0 | Phenomenon::Duplicate | Phenomenon::Unwritten => true,
            // Forbidden at PL-2 and above, as G1. Elle treats dirty updates and incompatible orders as
            // evidence of G1.
            Phenomenon::DirtyUpdate
            | Phenomenon::G1a
            | Phenomenon::IncompatibleOrder
            | Phenomenon::G1b
            | Phenomenon::G1c => self >= Level::ReadCommitted,
            // Forbidden at PL-2.99 and above, as special cases of G2-item. Snapshot isolation also rules them
            // all out.
            Phenomenon::Internal
            | Phenomenon::LostUpdate
            | Phenomenon::GSingle
            | Phenomenon::GNonadjacent => self >= Level::RepeatableRead,
            Phenomenon::G2Item => self >= Level::RepeatableRead && self != Level::SnapshotIsolation,
            Phenomenon::Process | Phenomenon::RealTime => self == Level::StrictSerializable,
        }
    }
}
