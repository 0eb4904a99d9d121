//! Durability: once data has been acknowledged or committed, a copy of it always exists.
//!
//! A fault that destroys data also destroys the nodes' record of it. So the monitor keeps its own list of
//! what must survive, and can report a loss when it happens, without waiting for a read.

use netsplit_sim::{MonitorContext, NodeId, PropertyReport, Protocol, SharedVec, StoryLine, Value};
use netsplit_text::msg;

netsplit_sim::story! {
    all STORY;
    LOST "kit.data-lost" "{0} was told that {1} is stored, but no copy is left.";
}

/// The description of durability in a lab's table of properties.
pub const ABOUT: &str = msg!(
    "A write that has been acknowledged or read is never lost. A copy of it exists until a later write \
     replaces it."
);

/// Something that must survive.
pub trait Durable: Clone {
    /// Whether the loss appears in the story as well as in the verdict.
    const IS_NARRATED: bool = true;

    /// Describes the item's loss, which was noticed after something happened at `node`.
    fn loss(&self, node: NodeId) -> Loss;
}

/// The sentence that reports a loss, and the nodes involved.
#[derive(Debug)]
pub struct Loss {
    pub nodes: Vec<NodeId>,
    pub line: StoryLine,
}

impl Loss {
    /// The loss of something that was acknowledged to `client`, such as `x←1` or `the payment of €40`.
    pub fn acknowledged(client: NodeId, what: impl Into<Value>) -> Self {
        Loss { nodes: vec![client], line: LOST.fill_placeholders([client.into(), what.into()]) }
    }
}

/// What is left of an item. `true` converts to `Stored`, and `false` to `Gone`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copies {
    /// A copy will last until the monitor is next [unsettled](DurabilityMonitor::unsettle).
    Stored,
    /// Any event can destroy the remaining copies, so every check has to look for them.
    Transient,
    Gone,
}

impl From<bool> for Copies {
    fn from(is_stored: bool) -> Self {
        if is_stored { Copies::Stored } else { Copies::Gone }
    }
}

impl Copies {
    /// Looks for a transient copy if there is no other.
    #[must_use]
    pub fn or_transient(self, exists: impl FnOnce() -> bool) -> Self {
        if self == Copies::Gone && exists() { Copies::Transient } else { self }
    }

    /// Looks for a message that carries the item if there is no other copy. The lab must then check after every
    /// event at a possible receiver, and in [`netsplit_sim::Properties::check_after_message_loss`].
    #[must_use]
    pub fn or_in_flight<P: Protocol>(
        self,
        seen: &MonitorContext<P>,
        carries: impl Fn(&P::Message) -> bool,
    ) -> Self {
        self.or_transient(|| seen.in_flight().any(carries))
    }
}

/// Remembers what must survive, and reports the first loss. Cheap to clone.
#[derive(Clone, Debug)]
pub struct DurabilityMonitor<T> {
    items: SharedVec<T>,
    /// How many of the oldest items are known to be stored. Checks skip them.
    settled: usize,
    has_lost: bool,
}

impl<T> Default for DurabilityMonitor<T> {
    fn default() -> Self {
        DurabilityMonitor { items: SharedVec::default(), settled: 0, has_lost: false }
    }
}

impl<T: Durable> DurabilityMonitor<T> {
    /// Records that `item` must survive from now on.
    pub fn watch(&mut self, item: T) {
        self.items.push(item);
    }

    /// The items that must still exist, oldest first.
    pub fn items(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.items.iter()
    }

    pub fn has_lost(&self) -> bool {
        self.has_lost
    }

    /// Stops watching items that are allowed to disappear, because they were overwritten, deleted or consumed.
    pub fn release(&mut self, is_obsolete: impl Fn(&T) -> bool) {
        let Some(first) = self.items().position(&is_obsolete) else { return };
        let rest: Vec<_> = self.items.iter_from(first).cloned().collect();
        let settled = self.settled;
        self.items.truncate(first);
        for (index, item) in (first..).zip(rest) {
            if is_obsolete(&item) {
                self.settled -= usize::from(index < settled);
            } else {
                self.items.push(item);
            }
        }
    }

    /// Makes the next check look for every item. Call it whenever a node might have discarded data: after a
    /// crash or a wipe, and after it has truncated or replaced what it stores.
    pub fn unsettle(&mut self) {
        self.settled = 0;
    }

    /// Looks for the items that aren't known to be stored, after something has happened at `node`. That includes
    /// new items, because an acknowledgement can outlive the data while it is in flight.
    pub fn check<C: Into<Copies>>(
        &mut self,
        node: NodeId,
        find: impl Fn(&T) -> C,
        property: usize,
        report: &mut PropertyReport,
    ) {
        if self.has_lost || self.settled == self.items.len() {
            return;
        }
        for (index, item) in (self.settled..).zip(self.items.iter_from(self.settled)) {
            match find(item).into() {
                Copies::Stored => self.settled += usize::from(index == self.settled),
                Copies::Transient => {}
                Copies::Gone => {
                    self.has_lost = true;
                    let Loss { nodes, line } = item.loss(node);
                    if T::IS_NARRATED {
                        report.add_story_line(line.clone());
                    }
                    return report.add_violation(property, &nodes, line);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Durable for u64 {
        fn loss(&self, node: NodeId) -> Loss {
            Loss::acknowledged(node, *self)
        }
    }

    fn lost<C: Into<Copies>>(monitor: &mut DurabilityMonitor<u64>, find: impl Fn(&u64) -> C) -> Vec<String> {
        let mut report = PropertyReport::default();
        monitor.check(NodeId(0), find, 0, &mut report);
        report.violation_lines().map(|line| line.args[1].display_text(&[])).collect()
    }

    #[test]
    fn a_loss_is_reported_once_unless_the_item_was_released() {
        let mut monitor = DurabilityMonitor::default();
        (1..=3).for_each(|item| monitor.watch(item));
        assert!(lost(&mut monitor, |_| true).is_empty());
        monitor.release(|item| *item == 1);
        monitor.unsettle();
        assert_eq!(lost(&mut monitor, |item| *item == 3), ["2"]);
        assert!(lost(&mut monitor, |item| *item == 3).is_empty());
    }

    #[test]
    fn releasing_an_old_item_does_not_hide_a_new_one() {
        let mut monitor = DurabilityMonitor::default();
        monitor.watch(1);
        lost(&mut monitor, |_| true);
        monitor.watch(2);
        monitor.release(|item| *item == 1);
        assert_eq!(lost(&mut monitor, |_| false), ["2"]);
    }

    #[test]
    fn an_item_with_only_a_transient_copy_is_looked_for_again() {
        let mut monitor = DurabilityMonitor::default();
        (1..=3).for_each(|item| monitor.watch(item));
        assert!(lost(&mut monitor, |item| Copies::from(*item != 2).or_transient(|| true)).is_empty());
        assert_eq!(lost(&mut monitor, |_| false), ["2"]);
    }
}
