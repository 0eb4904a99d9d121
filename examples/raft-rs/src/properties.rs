//! The five guarantees in Figure 3 of the Raft paper. The monitors keep their own history, which no crash erases.

use crate::message::raft_id;
use crate::store::Entry;
use crate::{Config, Server};
use netsplit_harness::prelude::*;
use raft::StateRole;
use std::cell::RefCell;
use std::collections::BTreeMap;

properties! {
    ELECTION_SAFETY "Election Safety": "No term has two leaders. (§5.2)";
    APPEND_ONLY "Leader Append-Only": "A leader's log only grows during its term. (§5.3)";
    LOG_MATCHING "Log Matching": "Logs with the same term at an index agree up to that index. (§5.3)";
    COMPLETENESS "Leader Completeness": "A leader has every entry that was committed in an earlier term. (§5.4)";
    STATE_MACHINE "State Machine Safety": "All servers apply the same entry at each index. (§5.4.3)";
    NO_PANIC "No Panic": "None of the library's own assertions fails.";
}

impl Properties for Server {
    type Monitors = History;
    const PROPERTIES: &[PropertyDescription] = PROPERTIES;

    fn check_after_event(history: &mut History, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let Some(server) = &seen.nodes[seen.node.index()].state else { return };
        let id = raft_id(seen.node);
        for (property, violation) in [
            (ELECTION_SAFETY, history.check_election(id, server)),
            (APPEND_ONLY, history.check_append_only(id, server)),
            (LOG_MATCHING, history.check_log_matching(id, server)),
            (COMPLETENESS, history.check_completeness(id, server)),
            (STATE_MACHINE, history.check_applied(id, server)),
            (NO_PANIC, server.panic.as_ref().map(|message| format!("n{id} panics: {message}"))),
        ] {
            if let Some(violation) = violation {
                report.add_violation(property, &[seen.node], violation.into());
            }
        }
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != NO_PANIC || config.report_panics
    }
}

#[derive(Clone, Default)]
pub struct History {
    /// The leader of each term.
    leaders: BTreeMap<u64, u64>,
    /// The log of each leader, by its term and id.
    leader_logs: BTreeMap<(u64, u64), Vec<Entry>>,
    /// Each server's log when it was last checked.
    logs: BTreeMap<u64, Vec<Entry>>,
    /// Every entry that any log has held, with its predecessor, by index and term.
    entries: BTreeMap<(u64, u64), (Entry, Option<Entry>)>,
    /// The committed entries, each with the term in which it was committed.
    committed: Vec<(Entry, u64)>,
    applied: Vec<Entry>,
}

/// Each check records what is new about a server, and describes the violation if there is one.
impl History {
    fn check_election(&mut self, id: u64, server: &Server) -> Option<String> {
        let term = term_as_leader(server)?;
        let first = *self.leaders.entry(term).or_insert_with(|| {
            COVERAGE.with_borrow_mut(|coverage| coverage.elections += 1);
            id
        });
        (first != id).then(|| format!("n{first} and n{id} have both won term {term}."))
    }

    fn check_append_only(&mut self, id: u64, server: &Server) -> Option<String> {
        let term = term_as_leader(server)?;
        let before = self.leader_logs.insert((term, id), server.store.log.clone())?;
        (!server.store.log.starts_with(&before))
            .then(|| format!("n{id} has lost entries that it had as the leader of term {term}."))
    }

    /// By induction, it is enough that an index and a term determine an entry and its predecessor.
    fn check_log_matching(&mut self, id: u64, server: &Server) -> Option<String> {
        let checked = self.logs.entry(id).or_default();
        let log = &server.store.log;
        let unchanged = checked.iter().zip(log).take_while(|(old, new)| old == new).count();
        if unchanged < checked.len().min(log.len()) {
            COVERAGE.with_borrow_mut(|coverage| coverage.log_conflicts += 1);
        }
        checked.truncate(unchanged);
        for &entry @ Entry { index, term, .. } in &log[unchanged..] {
            let link = (entry, checked.last().copied());
            if *self.entries.entry((index, term)).or_insert(link) != link {
                return Some(format!(
                    "n{id}'s log differs from another that also had term {term} at index {index}."
                ));
            }
            checked.push(entry);
        }
        None
    }

    fn check_completeness(&mut self, id: u64, server: &Server) -> Option<String> {
        let store = &server.store;
        let new = store.log.iter().skip(self.committed.len()).take_while(|entry| entry.index <= store.commit);
        self.committed.extend(new.map(|entry| (*entry, store.term)));
        let term = term_as_leader(server)?;
        let mut committed = self.committed.iter().enumerate();
        let (_, (lost, then)) =
            committed.find(|(place, (entry, then))| *then < term && store.log.get(*place) != Some(entry))?;
        Some(format!(
            "n{id} leads term {term} without entry {}, which was committed in term {then}.",
            lost.index
        ))
    }

    fn check_applied(&mut self, id: u64, server: &Server) -> Option<String> {
        for entry in server.applied.iter().skip(self.applied.len()) {
            COVERAGE
                .with_borrow_mut(|coverage| coverage.proposals_applied += u64::from(entry.value.is_some()));
            self.applied.push(*entry);
        }
        let (own, first) = server.applied.iter().zip(&self.applied).find(|(own, first)| own != first)?;
        Some(format!("n{id} applies {own:?} where {first:?} was applied before."))
    }
}

fn term_as_leader(server: &Server) -> Option<u64> {
    (server.role == StateRole::Leader).then_some(server.store.term)
}

/// What the searches on this thread have seen. A cluster that does nothing is safe too, so the tests check this.
#[derive(Debug, Default, PartialEq)]
pub struct Coverage {
    /// Terms that had a leader.
    pub elections: u64,
    /// Each counts once, however many servers apply it.
    pub proposals_applied: u64,
    /// How often a server had to replace entries.
    pub log_conflicts: u64,
}

thread_local!(static COVERAGE: RefCell<Coverage> = RefCell::default());

impl Coverage {
    /// Returns the counts, and starts again from zero.
    pub fn take() -> Self {
        COVERAGE.take()
    }
}
