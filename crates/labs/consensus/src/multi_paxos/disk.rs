//! The state that survives a crash, and the initial contents of the disks.

use super::parameters::Preset;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_kit::log;
use netsplit_kit::quorum::Tally;
use netsplit_sim::SortedMap;
use netsplit_text::t;
use serde::Serialize;
use std::fmt;

/// A command and the number of the proposal that carried it.
pub type Entry = log::Entry<Command>;

/// The chosen commands, in slot order.
pub type Log = log::Log<Command>;

/// A command that can be chosen for a slot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Command {
    /// Fills a slot and changes nothing, so that later slots can be executed (§3).
    Noop,
    /// An operation on the store.
    Op {
        /// The client request that this operation came from, if any.
        origin: Option<RequestId>,
        op: Op,
    },
    /// A reconfiguration: the new set of members, which takes effect α slots later.
    Members(Tally),
}

impl Command {
    /// Returns the client request that this command came from, if any.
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

/// A server's persistent state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// The highest proposal number that the server has promised or accepted.
    pub promised: u64,
    /// The latest proposal accepted for each slot whose chosen command the server hasn't learned yet.
    pub accepted: SortedMap<u64, Entry>,
    /// The chosen commands from slot 1 up to the first gap.
    pub log: Log,
    /// The chosen commands after the first gap, by slot.
    pub beyond: SortedMap<u64, Entry>,
}

impl Disk {
    /// Returns the first slot whose chosen command the server hasn't learned.
    pub fn first_unknown_slot(&self) -> u64 {
        self.log.last_index() + 1
    }

    /// Returns the entry chosen for `slot`, if the server has learned it.
    pub fn chosen(&self, slot: u64) -> Option<&Entry> {
        self.log.get(slot).or_else(|| self.beyond.get(&slot))
    }

    /// Records that `entry` was chosen for `slot`. Returns `false` if the slot was already known.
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

/// The proposal number that the previous leader (n5) used in the preset with gaps.
const OLD: u64 = 5;

/// Builds a disk for the example in §3. The new leader has learned slots 1 to 134, 138 and 139. One other
/// server has accepted a command for slot 135, and another for slot 140.
fn gaps(place: u64) -> Disk {
    let written = |slot: u64| Entry {
        term: OLD,
        command: Command::Op { origin: None, op: Op::write("x", &slot.to_string()) },
    };
    let mut disk = Disk { promised: OLD, log: (1..=134).map(written).collect(), ..Disk::default() };
    // Slots 138 and 139 can only have been chosen if the other servers accepted them.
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

/// Returns the initial disk of the server with index `place`.
pub fn initial(preset: Preset, place: u64) -> Disk {
    if preset == Preset::WithGaps { gaps(place) } else { Disk::default() }
}
