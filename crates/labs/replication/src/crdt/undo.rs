//! Local undo, which reverses this device's edits and leaves other devices' edits alone. An undo is
//! replicated like any other operation.

use super::{Operation, Update};
use serde::Serialize;
use std::rc::Rc;

/// Text operations that are undone together, such as the letters of one word.
pub type Step = Vec<Rc<Operation>>;

/// The undo and redo stacks.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Undo {
    done: Vec<Step>,
    undone: Vec<Step>,
}

impl Undo {
    /// Records a local text edit.
    pub fn record(&mut self, operation: &Rc<Operation>) {
        self.undone.clear();
        match self.done.last_mut() {
            Some(step) if step.last().is_some_and(|last| continues_step(last, operation)) => {
                step.push(operation.clone());
            }
            _ => self.done.push(vec![operation.clone()]),
        }
    }

    /// Pops the next step to undo, or to redo if `again` is true.
    pub fn take(&mut self, again: bool) -> Option<Step> {
        if again { self.undone.pop() } else { self.done.pop() }
    }

    /// Pushes the operations that reversed a step onto the opposite stack.
    pub fn put(&mut self, again: bool, step: Step) {
        if again { self.done.push(step) } else { self.undone.push(step) }
    }

    /// Whether undo and redo are possible.
    pub fn possible(&self) -> (bool, bool) {
        (!self.done.is_empty(), !self.undone.is_empty())
    }
}

/// Whether `next` continues the same step: it types more of the same word, or deletes an adjacent letter.
fn continues_step(last: &Operation, next: &Operation) -> bool {
    match (&last.update, &next.update) {
        (Update::Insert { text: before, .. }, Update::Insert { after, text }) => {
            let end = last.stamp.count + last.update.length() - 1;
            let behind = after.is_some_and(|after| after.count == end && after.node == last.stamp.node);
            let begins_word = before.ends_with(char::is_whitespace) && !text.starts_with(char::is_whitespace);
            behind && !begins_word
        }
        (Update::Delete { letters: before, .. }, Update::Delete { letters, .. }) => {
            let [(one, two)] = before.iter().zip(letters).collect::<Vec<_>>()[..] else { return false };
            let alone = one.length == 1 && two.length == 1 && one.first.node == two.first.node;
            alone && one.first.count.abs_diff(two.first.count) == 1
        }
        _ => false,
    }
}

/// The inverse of a text operation. Text deleted without tombstones can't be restored.
pub fn reverse(operation: &Operation, marked: bool) -> Option<Update> {
    match &operation.update {
        Update::Insert { text, .. } => {
            let letters = vec![super::Run { first: operation.stamp, length: operation.update.length() }];
            Some(Update::Delete { letters, text: text.clone() })
        }
        Update::Delete { letters, text } if marked => {
            Some(Update::Restore { deletion: operation.dot, letters: letters.clone(), text: text.clone() })
        }
        Update::Restore { letters, text, .. } => {
            Some(Update::Delete { letters: letters.clone(), text: text.clone() })
        }
        _ => None,
    }
}
