//! All the branches of a timeline, one of which is shown.

use super::branch::Branch;
use super::memory::INACTIVE_BRANCHES_BYTES;
use super::retention::{DETAILED_EVENTS_MAX, DETAILED_MEMOISED_EVENTS_MAX};
use super::undo::UndoHistory;
use crate::lab::EventCost;
use netsplit_sim::When;

pub struct Branches {
    /// A branch's parent always has a lower index.
    all: Vec<Branch>,
    current: usize,
    /// The read-only branch, if any. Acting on it forks a new branch.
    read_only: Option<usize>,
}

impl Branches {
    pub(super) fn new(first: Branch) -> Self {
        Branches { all: vec![first], current: 0, read_only: None }
    }

    pub fn all(&self) -> &[Branch] {
        &self.all
    }

    /// Returns the branch being displayed.
    pub fn current(&self) -> &Branch {
        &self.all[self.current]
    }

    pub(crate) fn current_mut(&mut self) -> &mut Branch {
        &mut self.all[self.current]
    }

    pub fn current_index(&self) -> usize {
        self.current
    }

    /// Whether the current branch is read-only, for example because it belongs to a lesson.
    pub fn is_current_read_only(&self) -> bool {
        self.read_only == Some(self.current)
    }

    pub(crate) fn read_only_index(&self) -> Option<usize> {
        self.read_only
    }

    /// Returns the last instant that two branches share.
    pub(crate) fn fork_point(&self, a: usize, b: usize) -> Option<When> {
        if a == b {
            return Some(When { at: u64::MAX, events: u64::MAX });
        }
        let (parent, when) = self.all[a.max(b)].parent?;
        self.fork_point(a.min(b), parent).map(|before| before.min(when))
    }

    pub(super) fn make_current_read_only(&mut self) {
        self.read_only = Some(self.current);
    }

    /// Adds a branch and returns its index.
    pub(super) fn push(&mut self, branch: Branch) -> usize {
        self.all.push(branch);
        self.all.len() - 1
    }

    /// Adds `others` before and after the only branch, which gets the index `place`.
    pub(super) fn surround(&mut self, mut others: Vec<Branch>, place: usize) {
        others.insert(place, self.all.remove(0));
        self.all = others;
        self.current = place;
    }

    pub(super) fn truncate(&mut self, count: usize) {
        self.all.truncate(count);
    }

    pub(super) fn select(&mut self, index: usize) {
        self.current = index;
    }

    /// Shrinks the other branches so that their combined details don't exceed the limit for the current
    /// branch, and their worlds fit into their share of the memory. The read-only branch keeps the most,
    /// because a lesson returns to it after every task, and then the newest ones.
    pub(super) fn shrink_others(&mut self, history: &mut UndoHistory) {
        let (mut events, mut bytes) = match self.current().setup.lab.capabilities.event_cost {
            EventCost::Memoised => (DETAILED_MEMOISED_EVENTS_MAX / 2, INACTIVE_BRANCHES_BYTES / 2),
            EventCost::Negligible | EventCost::SlowEveryTime => {
                (DETAILED_EVENTS_MAX, INACTIVE_BRANCHES_BYTES)
            }
        };
        let read_only = self.read_only.filter(|index| *index < self.all.len());
        let others = (0..self.all.len()).rev().filter(|index| Some(*index) != read_only);
        for index in read_only.into_iter().chain(others).filter(|index| *index != self.current) {
            let memo_bytes = self.all[index].memo_bytes_beyond(&self.all[self.current]);
            let branch = &mut self.all[index];
            events = branch.free_details_beyond(events);
            bytes = branch.free_worlds_beyond(bytes, memo_bytes);
            // The worlds in the undo history would keep the memo alive.
            if branch.is_freed() && branch.has_slow_events() {
                history.free_worlds_of(index);
            }
        }
    }
}
