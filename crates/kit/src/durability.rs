//! Durability: once a client has been told that its data is stored, some node always has it.
//!
//! A fault that destroys data also destroys the nodes' record of it. So the monitor keeps its own list of
//! what was acknowledged, and can report a loss when it happens, without waiting for a read.

use netsplit_sim::{NodeId, PropertyReport, SharedVec};
use netsplit_text::msg;
use std::fmt::Display;

netsplit_sim::story! {
    all STORY;
    LOST "kit.data-lost" "{0} was told that {1} is stored, but the last copy has been lost.";
}

/// The description of durability in a lab's table of properties.
pub const ABOUT: &str =
    msg!("An acknowledged write is never lost. At least one node stores it until a later write replaces it.");

/// Remembers what has been acknowledged to which client. Cheap to clone.
///
/// An item's `Display` names it in the middle of a sentence, as in `x←1` or `the payment of €40`.
#[derive(Clone, Debug)]
pub struct DurabilityMonitor<T> {
    acknowledged: SharedVec<(NodeId, T)>,
    /// How many of the items have been looked for at least once.
    checked: usize,
}

impl<T: Clone> Default for DurabilityMonitor<T> {
    fn default() -> Self {
        DurabilityMonitor { acknowledged: SharedVec::new(), checked: 0 }
    }
}

impl<T: Clone + Display> DurabilityMonitor<T> {
    /// Records that `client` has been told that `item` is stored.
    pub fn acknowledge(&mut self, client: NodeId, item: T) {
        self.acknowledged.push((client, item));
    }

    /// The items that must still exist, oldest first.
    pub fn items(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.acknowledged.iter().map(|(_, item)| item)
    }

    /// Stops watching items that are allowed to disappear, because they were overwritten, deleted or consumed.
    pub fn release(&mut self, is_obsolete: impl Fn(&T) -> bool) {
        let Some(first) = self.items().position(&is_obsolete) else { return };
        let before = self.clone();
        self.acknowledged.truncate(first);
        for (index, entry) in (first..).zip(before.acknowledged.iter_from(first)) {
            if is_obsolete(&entry.1) {
                self.checked -= usize::from(index < before.checked);
            } else {
                self.acknowledged.push(entry.clone());
            }
        }
    }

    /// Looks for the items that are new since the last check. An acknowledgement can outlive the data while it
    /// is in flight.
    pub fn check_new(&mut self, has_copy: impl Fn(&T) -> bool, property: usize, report: &mut PropertyReport) {
        let first_new = std::mem::replace(&mut self.checked, self.acknowledged.len());
        let lost = self.acknowledged.iter_from(first_new).find(|(_, item)| !has_copy(item)).cloned();
        let Some((client, item)) = lost else { return };
        let line = LOST.fill_placeholders([client.into(), item.to_string().into()]);
        report.add_story_line(line.clone());
        report.add_violation(property, &[client], line);
        self.release(|item| !has_copy(item));
    }

    /// Looks for every item. Call it whenever a node might have discarded data: after a crash or a wipe, and
    /// after it has truncated or replaced what it stores.
    pub fn check_all(&mut self, has_copy: impl Fn(&T) -> bool, property: usize, report: &mut PropertyReport) {
        self.checked = 0;
        self.check_new(has_copy, property, report);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lost(check: impl FnOnce(&mut PropertyReport)) -> Vec<String> {
        let mut report = PropertyReport::default();
        check(&mut report);
        report.violation_lines().map(|line| line.args[1].display_text(&[])).collect()
    }

    #[test]
    fn a_loss_is_reported_once_unless_the_item_was_released() {
        let mut monitor = DurabilityMonitor::default();
        (1..=3).for_each(|item| monitor.acknowledge(NodeId(0), item));
        assert!(lost(|report| monitor.check_new(|_| true, 0, report)).is_empty());
        monitor.release(|item| *item == 1);
        assert_eq!(lost(|report| monitor.check_all(|item| *item == 3, 0, report)), ["2"]);
        assert!(lost(|report| monitor.check_all(|item| *item == 3, 0, report)).is_empty());
    }

    #[test]
    fn releasing_an_old_item_does_not_hide_a_new_one() {
        let mut monitor = DurabilityMonitor::default();
        monitor.acknowledge(NodeId(0), 1);
        lost(|report| monitor.check_new(|_| true, 0, report));
        monitor.acknowledge(NodeId(0), 2);
        monitor.release(|item| *item == 1);
        assert_eq!(lost(|report| monitor.check_new(|_| false, 0, report)), ["2"]);
    }
}
