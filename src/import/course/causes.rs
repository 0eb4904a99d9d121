//! Lines that probably explain a violation. A log is too vague for them to count as findings by themselves.

use super::facts::{Facts, Role};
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

#[derive(Default)]
pub struct Causes {
    logs: BTreeMap<u16, FollowerLog>,
    truncations: Vec<Truncation>,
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
        if let Some(earlier) = facts.vote_from_term.filter(|of| *of < term && role == Some(Role::Candidate)) {
            self.stale_votes.insert((lane, term), (earlier, event));
        }
    }

    /// A vote from an earlier term that might have made this server the leader.
    pub fn of_election(&self, builder: &Builder, lane: u16, term: u64) -> Option<Cause> {
        let (earlier, event) = *self.stale_votes.get(&(lane, term))?;
        let message = t!(
            "While {node} was a candidate in term {term}, it received a vote from the earlier term {earlier}. It \
             must not count that vote, so check whether your code does (Raft paper, §5.1).",
            node = builder.run.lane(lane),
            term,
            earlier
        );
        Some(Cause { event, message })
    }

    /// A truncation that removed the entry at this index.
    pub fn of_lost_entry(&self, builder: &Builder, index: u64) -> Option<Cause> {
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
