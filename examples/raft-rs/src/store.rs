//! Raft's persistent state (Figure 2), as plain data that the simulator can copy and hash.

use raft::eraftpb::{self, HardState};
use raft::storage::MemStorage;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Entry {
    pub index: u64,
    pub term: u64,
    /// `None` in the empty entry with which a leader begins its term.
    pub value: Option<u64>,
}

impl From<&eraftpb::Entry> for Entry {
    fn from(entry: &eraftpb::Entry) -> Self {
        let value = entry.get_data().try_into().ok().map(u64::from_le_bytes);
        Entry { index: entry.index, term: entry.term, value }
    }
}

impl From<&Entry> for eraftpb::Entry {
    fn from(entry: &Entry) -> Self {
        let data = entry.value.into_iter().flat_map(u64::to_le_bytes).collect();
        eraftpb::Entry { index: entry.index, term: entry.term, data, ..Default::default() }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Store {
    pub term: u64,
    pub vote: u64,
    pub commit: u64,
    pub log: Vec<Entry>,
}

impl Store {
    /// Writes what a `Ready` asks for. New entries replace the log from their first index onwards.
    pub fn write(&mut self, hard_state: Option<&HardState>, entries: &[Entry]) {
        if let Some(state) = hard_state {
            self.term = state.term;
            self.vote = state.vote;
            self.commit = state.commit;
        }
        if let Some(first) = entries.first() {
            self.log.retain(|entry| entry.index < first.index);
            self.log.extend(entries);
        }
    }

    pub fn to_storage(&self, servers: u64) -> MemStorage {
        let storage = MemStorage::new_with_conf_state((1..=servers, []));
        let Store { term, vote, commit, .. } = *self;
        storage.wl().set_hardstate(HardState { term, vote, commit, ..Default::default() });
        let entries: Vec<_> = self.log.iter().map(Into::into).collect();
        storage.wl().append(&entries).expect("the log has no gaps");
        storage
    }
}
