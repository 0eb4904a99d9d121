//! Isolation levels as what they forbid.

use super::Phenomenon;
use netsplit_text::msg;

/// An isolation level. The order is the usual one; by their definitions, repeatable read and snapshot isolation each
/// forbid something that the other lets happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// PL-1.
    ReadUncommitted,
    /// PL-2.
    ReadCommitted,
    /// PL-2.99.
    RepeatableRead,
    /// PL-SI.
    SnapshotIsolation,
    /// PL-3.
    Serializable,
    /// Serializable in an order that time does not contradict.
    StrictSerializable,
}

impl Level {
    /// Every level, the weakest first.
    pub const ALL: [Level; 6] = [
        Level::ReadUncommitted,
        Level::ReadCommitted,
        Level::RepeatableRead,
        Level::SnapshotIsolation,
        Level::Serializable,
        Level::StrictSerializable,
    ];

    /// Its name in words, marked for translation.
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

    /// Adya's name of it.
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

    /// Whether a history of this level may not show the phenomenon (Adya, §4 and Figure 4-1; Elle, `consistency_model`).
    pub fn forbids(self, phenomenon: Phenomenon) -> bool {
        match phenomenon {
            // Forbidden from PL-1 on. Adya's histories never have one version twice, nor a read of one that isn't
            // there.
            Phenomenon::G0 | Phenomenon::Duplicate | Phenomenon::Unwritten => true,
            // Forbidden from PL-2 on, as G1. Elle takes dirty updates and incompatible orders for signs of it.
            Phenomenon::DirtyUpdate
            | Phenomenon::G1a
            | Phenomenon::IncompatibleOrder
            | Phenomenon::G1b
            | Phenomenon::G1c => self >= Level::ReadCommitted,
            // Forbidden from PL-2.99 on, as cases of G2-item. None of them can be read from a snapshot.
            Phenomenon::Internal
            | Phenomenon::LostUpdate
            | Phenomenon::GSingle
            | Phenomenon::GNonadjacent => self >= Level::RepeatableRead,
            Phenomenon::G2Item => self >= Level::RepeatableRead && self != Level::SnapshotIsolation,
            Phenomenon::Process | Phenomenon::RealTime => self == Level::StrictSerializable,
        }
    }
}
