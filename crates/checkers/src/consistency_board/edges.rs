//! The hierarchy of consistency models: which model implies which, with a minimal history that distinguishes
//! each pair.
//!
//! Based on Peter Bailis et al., *Highly Available Transactions: Virtues and Limitations*, 2014 (Figure 2),
//! and Paolo Viotti and Marko Vukolić, *Consistency in Non-Transactional Distributed Storage Systems*, 2016
//! (Figure 1).

use super::model::Consistency::{
    self, Causal, Eventual, Linearizable, ReadCommitted, Sequential, Serializable, Session,
    SnapshotIsolation, StrictSerializable,
};
use crate::sessions::Guarantee::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};
use netsplit_text::msg;

/// A pair of consistency models, one strictly stronger than the other.
#[derive(Clone, Copy, Debug)]
pub struct Edge {
    pub stronger: Consistency,
    pub weaker: Consistency,
    /// The name of the anomaly that distinguishes the two models.
    pub title: &'static str,
    /// A history that the weaker model allows and the stronger model forbids, in the format that
    /// [`super::read`] parses.
    pub board: &'static str,
}

/// The edges of the model hierarchy, except those implied by transitivity.
pub const EDGES: [Edge; 14] = [
    Edge {
        stronger: StrictSerializable,
        weaker: Serializable,
        title: msg!("Stale read"),
        board: "c1:0-3:x=1;c2:4-7:x?",
    },
    Edge {
        stronger: StrictSerializable,
        weaker: Linearizable,
        title: msg!("Fractured read"),
        board: "c1:0-7:x=1,y=2;c2:2-5:x?1,y?",
    },
    Edge {
        stronger: Serializable,
        weaker: SnapshotIsolation,
        title: msg!("Write skew"),
        board: "c1:0-6:x?,y=1;c2:1-7:y?,x=2",
    },
    Edge {
        stronger: SnapshotIsolation,
        weaker: ReadCommitted,
        title: msg!("Non-repeatable read"),
        board: "c1:2-5:x=1;c2:0-7:x?,x?1",
    },
    Edge {
        stronger: Linearizable,
        weaker: Sequential,
        title: msg!("Stale read"),
        board: "c1:0-3:x=1;c2:4-7:x?",
    },
    Edge {
        stronger: Sequential,
        weaker: Causal,
        title: msg!("Two stale reads"),
        board: "c1:0-3:x=1;c1:4-7:y?;c2:1-4:y=2;c2:5-8:x?",
    },
    Edge {
        stronger: Causal,
        weaker: Session(ReadYourWrites),
        title: msg!("Non-monotonic reads"),
        board: "c1:0-3:x=1;c2:4-6:x?1;c2:7-9:x?",
    },
    Edge {
        stronger: Causal,
        weaker: Session(MonotonicReads),
        title: msg!("Own write missing"),
        board: "c1:0-3:x=1;c1:4-7:x?",
    },
    Edge {
        stronger: Causal,
        weaker: Session(MonotonicWrites),
        title: msg!("Own write missing"),
        board: "c1:0-3:x=1;c1:4-7:x?",
    },
    Edge {
        stronger: Causal,
        weaker: Session(WritesFollowReads),
        title: msg!("Own write missing"),
        board: "c1:0-3:x=1;c1:4-7:x?",
    },
    Edge {
        stronger: Session(ReadYourWrites),
        weaker: Eventual,
        title: msg!("Own write missing"),
        board: "c1:0-3:x=1;c1:4-7:x?",
    },
    Edge {
        stronger: Session(MonotonicReads),
        weaker: Eventual,
        title: msg!("Non-monotonic reads"),
        board: "c1:0-3:x=1;c2:4-6:x?1;c2:7-9:x?",
    },
    Edge {
        stronger: Session(MonotonicWrites),
        weaker: Eventual,
        title: msg!("The second overtakes the first"),
        board: "c1:0-3:x=1;c1:4-7:x=2;c2:5-8:x?2;c2:9-12:x?1",
    },
    Edge {
        stronger: Session(WritesFollowReads),
        weaker: Eventual,
        title: msg!("Effect before cause"),
        board: "c1:0-3:x=1;c2:4-6:x?1;c2:7-9:x=2;c3:8-11:x?2;c3:12-15:x?1",
    },
];
