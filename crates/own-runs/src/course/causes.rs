//! Lines that probably explain a violation. A log is too vague for them to count as findings by themselves.

use super::facts::{CommitIndex, Facts, Role};
use crate::Cause;
use crate::builder::Builder;
use netsplit_text::t;
use std::collections::BTreeMap;

/// How many of the latest truncations are searched for a lost entry.
const TRUNCATIONS_SEARCHED: usize = 100;

#[derive(Clone, Copy)]
struct FollowerLog {
    term: u64,
    last_index: u64,
    /// Once it has grown in a term, it matches that term's leader to its end, so no conflict can shorten it.
    has_grown: bool,
}

struct Truncation {
    event: u32,
    before: u64,
    now: u64,
}

/// A leader commits further than any leader before it.
struct Commit {
    event: u32,
    index: u64,
    term: u64,
}

#[derive(Default)]
pub struct Causes {
    logs: BTreeMap<u16, FollowerLog>,
    truncations: Vec<Truncation>,
    commits: Vec<Commit>,
    /// By term: the index of the first command that its leader received.
    first_commands: BTreeMap<u64, u64>,
    /// By candidate and term: the earlier term of a vote that it received, and the event.
    stale_votes: BTreeMap<(u16, u64), (u64, u32)>,
}

impl Causes {
    /// Takes note of a line, after which its server has this role and term.
    pub fn observe(&mut self, lane: u16, event: u32, role: Option<Role>, term: u64, facts: &Facts) {
        if facts.fault.is_some() || matches!(role, Some(Role::Candidate | Role::Leader)) {
            self.logs.remove(&lane);
        } else if let Some(now) = facts.last_index {
            let known = self.logs.get(&lane).copied();
            let settled = known.filter(|log| log.term == term && log.has_grown).map(|log| log.last_index);
            self.truncations.extend(settled.filter(|before| now < *before).map(|before| Truncation {
                event,
                before,
                now,
            }));
            let has_grown = settled.is_some() || known.is_some_and(|log| log.last_index < now);
            self.logs.insert(lane, FollowerLog { term, last_index: now, has_grown });
        }
        if role == Some(Role::Leader) {
            self.observe_leader(event, term, facts);
        }
        if let Some(earlier) = facts.vote_from_term.filter(|of| *of < term && role == Some(Role::Candidate)) {
            self.stale_votes.insert((lane, term), (earlier, event));
        }
    }

    fn observe_leader(&mut self, event: u32, term: u64, facts: &Facts) {
        if let Some(index) = facts.new_command_index {
            self.first_commands.entry(term).or_insert(index);
        }
        let is_new = |commit: &CommitIndex| {
            commit.is_update && self.commits.last().is_none_or(|last| last.index < commit.now)
        };
        if let Some(commit) = facts.commit.filter(is_new) {
            self.commits.push(Commit { event, index: commit.now, term });
        }
    }

    /// A vote from an earlier term that might have made this server the leader.
    pub fn of_election(&self, builder: &Builder, lane: u16, term: u64) -> Option<Cause> {
        let (earlier, event) = *self.stale_votes.get(&(lane, term))?;
        let message = t!(
            "While {node} was a candidate in term {term}, it received a stale vote from term \
                {earlier}. Check that your code ignores votes from earlier terms (Raft paper, §5.1).",
            node = builder.run.lane(lane),
            term,
            earlier
        );
        Some(Cause { event, message })
    }

    /// Why the committed entry at this index was replaced.
    pub fn of_lost_entry(&self, builder: &Builder, index: u64) -> Option<Cause> {
        self.truncation(builder, index).or_else(|| self.early_commit(builder, index))
    }

    /// Only a log that prints new commands can show that a leader had committed none of its own term.
    fn early_commit(&self, builder: &Builder, lost: u64) -> Option<Cause> {
        let &Commit { event, index, term } =
            self.commits.get(self.commits.partition_point(|commit| commit.index < lost))?;
        if self.first_commands.is_empty()
            || self.first_commands.get(&term).is_some_and(|first| *first <= index)
        {
            return None;
        }
        let message = t!(
            "As the leader of term {term}, {node} committed index {index}, but that entry seems to come from \
             an earlier term. A leader must count replicas only for entries of its current term (Raft paper, §5.4.2).",
            node = builder.run.lane(builder.run.event(event).lane),
            term,
            index
        );
        Some(Cause { event, message })
    }

    fn truncation(&self, builder: &Builder, index: u64) -> Option<Cause> {
        let mut latest = self.truncations.iter().rev().take(TRUNCATIONS_SEARCHED);
        let &Truncation { event, before, now } = latest.find(|cut| cut.now < index && index <= cut.before)?;
        let message = t!(
            "{node}'s last log index fell from {before} to {now} within a single term. A follower must not \
             delete entries unless they conflict with the leader's, so check whether a delayed \
             AppendEntries truncated the log (Raft paper, Figure 2).",
            node = builder.run.lane(builder.run.event(event).lane),
            before,
            now
        );
        Some(Cause { event, message })
    }
}
