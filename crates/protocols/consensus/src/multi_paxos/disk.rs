//! What survives a crash, and what is on the disks at first.

use super::parameters::Preset;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_kit::log;
use netsplit_kit::quorum::Tally;
use netsplit_sim::SortedMap;
use netsplit_text::t;
use serde::Serialize;
use std::fmt;

/// A command, with the number of the proposal that brought it.
pub type Entry = log::Entry<Command>;

/// Commands in the order of their slots.
pub type Log = log::Log<Command>;

/// What a slot can hold.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Command {
    /// Fills a slot and changes nothing, so that later slots can be executed (§3).
    Noop,
    /// An operation on the store.
    Op {
        /// The client's request that it answers, if a client asked.
        origin: Option<RequestId>,
        /// The operation.
        op: Op,
    },
    /// These are the members, some slots further on.
    Members(Tally),
}

impl Command {
    /// Which client's request it is, if it is one.
    pub fn origin(&self) -> Option<RequestId> {
        match self {
            Command::Op { origin, .. } => *origin,
            Command::Noop | Command::Members(_) => None,
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Noop => f.write_str(t!("no-op")),
            Command::Op { op, .. } => op.fmt(f),
            Command::Members(_) => f.write_str(t!("new members")),
        }
    }
}

/// What a server keeps.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The highest number that it has promised, or accepted something with.
    pub promised: u64,
    /// What it has accepted, by slot, where it does not know what was chosen.
    pub accepted: SortedMap<u64, Entry>,
    /// What was chosen, from slot 1 on.
    pub log: Log,
    /// What was chosen beyond the first gap.
    pub beyond: SortedMap<u64, Entry>,
}

impl Disk {
    /// The first slot of which it does not know what was chosen.
    pub fn first_unknown_slot(&self) -> u64 {
        self.log.last_index() + 1
    }

    /// What was chosen in a slot, if it knows.
    pub fn chosen(&self, slot: u64) -> Option<&Entry> {
        self.log.get(slot).or_else(|| self.beyond.get(&slot))
    }

    /// Notes what was chosen in a slot; says whether that is new.
    pub fn learn(&mut self, slot: u64, entry: Entry) -> bool {
        if self.chosen(slot).is_some() {
            return false;
        }
        self.accepted.remove(&slot);
        self.beyond.insert(slot, entry);
        while let Some(next) = self.beyond.remove(&self.first_unknown_slot()) {
            self.log.push(next);
        }
        true
    }
}

/// The number with which the last server of five led before.
const OLD: u64 = 5;

/// The example of §3: the new leader knows what was chosen up to slot 134, and in 138 and 139. One of the others has accepted something in
/// slot 135, another in slot 140.
fn gaps(place: u64) -> Disk {
    let written = |slot: u64| Entry {
        term: OLD,
        command: Command::Op { origin: None, op: Op::write("x", &slot.to_string()) },
    };
    let mut disk = Disk { promised: OLD, log: (1..=134).map(written).collect(), ..Disk::default() };
    // They can only have been chosen if the others have accepted them.
    let later = if place == 0 { &mut disk.beyond } else { &mut disk.accepted };
    for slot in [138, 139] {
        later.insert(slot, written(slot));
    }
    match place {
        1 => disk.accepted.insert(135, written(135)),
        2 => disk.accepted.insert(140, written(140)),
        _ => {}
    }
    disk
}

/// The disk of the server at `place` when the run begins.
pub fn initial(preset: Preset, place: u64) -> Disk {
    if preset == Preset::WithGaps { gaps(place) } else { Disk::default() }
}
