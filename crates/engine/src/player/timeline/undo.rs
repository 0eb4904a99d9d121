//! The undo history.

use super::memory::undo_steps_max;
use super::work::WorkSchedule;
use netsplit_sim::{Sim, TimedInput, When};
use std::rc::Rc;

const UNDO_MAX: usize = 100;

/// A saved state of a run. It can be restored as long as its branch's past, up to that state, stays as it is.
#[derive(Clone)]
pub struct Checkpoint {
    pub(super) branch: usize,
    pub(super) world: Rc<dyn Sim>,
    /// How many of the branch's inputs the world has received.
    pub(super) seen: usize,
    pub(super) later_inputs: Vec<TimedInput>,
    pub(super) work: Option<WorkSchedule>,
}

pub(super) struct Undo {
    pub branch: usize,
    /// The state of the run just before the action, if the action modified this branch instead of forking it.
    pub before: Option<Checkpoint>,
    pub cursor: When,
    /// The number of branches before the action.
    pub branches: usize,
    pub action: String,
}

/// The actions that can be undone, oldest first.
#[derive(Default)]
pub struct UndoHistory(Vec<Undo>);

impl UndoHistory {
    /// Describes the action that *Undo* would revert.
    pub fn last_action(&self) -> Option<&str> {
        self.0.last().map(|undo| undo.action.as_str())
    }

    /// Makes one action out of the last two, and names it after the second.
    pub(crate) fn join_last_two_actions(&mut self) {
        if let [.., first, second] = &mut self.0[..] {
            first.action = std::mem::take(&mut second.action);
            self.0.pop();
        }
    }

    pub(crate) fn rename_last_action(&mut self, action: &str) {
        if let Some(last) = self.0.last_mut() {
            action.clone_into(&mut last.action);
        }
    }

    pub(super) fn has_action_at(&self, when: When) -> bool {
        self.0.iter().any(|undo| undo.cursor == when)
    }

    /// Adds an entry for a run that has this `world` and this many `inputs`.
    pub(super) fn push(&mut self, undo: Undo, world: &dyn Sim, inputs: usize) {
        // Most entries hold a copy of the world, and in a swarm that copy is large.
        let most = undo_steps_max(world, inputs).min(UNDO_MAX);
        self.0.drain(..(self.0.len() + 1).saturating_sub(most));
        self.0.push(undo);
    }

    pub(super) fn pop(&mut self) -> Option<Undo> {
        self.0.pop()
    }

    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// Drops every entry that holds a world of this branch, and therefore all earlier entries too.
    pub(super) fn free_worlds_of(&mut self, branch: usize) {
        let last = self.0.iter().rposition(|undo| undo.branch == branch && undo.before.is_some());
        self.0.drain(..last.map_or(0, |place| place + 1));
    }
}
