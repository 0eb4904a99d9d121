//! The note, which consists of four independent CRDTs.

use super::{Config, Context, Counter, Operation, Register, Set, Text, Update};
use netsplit_kit::dotted_versions::VersionSet;
use netsplit_sim::{NodeId, Value, ran};
use serde::Serialize;

/// A replica of the note. Cheap to clone.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Note {
    /// The body of the note.
    pub text: Text,
    /// The number of guests.
    pub guests: Counter,
    pub title: Register,
    /// The list of things to bring.
    pub list: Set,
    /// The Lamport clock: the highest count in any timestamp seen.
    pub latest: u32,
}

impl Note {
    pub fn apply(&mut self, operation: &Operation, config: &Config) {
        let Operation { dot, stamp, update, .. } = operation;
        self.latest = (stamp.count + update.length() - 1).max(self.latest);
        match update {
            Update::Insert { after, text } => self.text.insert(*after, *stamp, text, config.by_stamp),
            Update::Delete { letters, .. } => self.text.delete(letters, *dot, config.marked),
            Update::Restore { deletion, .. } => self.text.restore(*deletion),
            // With the rule off, all devices share one entry.
            Update::Increment(by) => self.guests.add(if config.once { dot.node } else { NodeId(0) }, *by),
            Update::Assign(title) => self.title.assign(*stamp, title, config.by_stamp),
            Update::Add(element) => self.list.add(element, *dot),
            Update::Remove { element, seen } => self.list.remove(element, seen, config.by_tag),
        }
    }

    /// Merges another replica. `known` and `their_known` are the two version vectors.
    pub fn merge(&mut self, known: &VersionSet, theirs: &Note, their_known: &VersionSet, config: &Config) {
        self.text.merge(&theirs.text, config.by_stamp);
        self.guests.merge(&theirs.guests);
        self.title.merge(&theirs.title, config.by_stamp);
        self.list.merge(known, &theirs.list, their_known, config.by_tag);
        self.latest = theirs.latest.max(self.latest);
    }

    /// Whether both replicas look the same to a user.
    pub fn looks_like(&self, other: &Note) -> bool {
        self.guests.value() == other.guests.value()
            && self.title.value() == other.title.value()
            && self.list.elements().eq(other.list.elements())
            && self.text.read() == other.text.read()
    }
}

/// Reports the lines of pseudocode that [`Note::apply`] is about to run.
pub fn report_update(Operation { stamp, update, .. }: &Operation, cx: &mut Context) {
    match update {
        Update::Insert { .. } => {
            ran!(cx, "find");
            ran!(cx, "skip", stamp.count);
            ran!(cx, "insert");
        }
        Update::Delete { .. } => ran!(cx, "delete"),
        Update::Restore { .. } => ran!(cx, "restore"),
        Update::Increment(by) => ran!(cx, "count", Value::Int(*by)),
        Update::Assign(_) => ran!(cx, "assign", stamp.count, cx.disk.note.title.stamp().map(|old| old.count)),
        Update::Add(element) => ran!(cx, "add", &**element),
        Update::Remove { element, .. } => ran!(cx, "remove", &**element),
    }
}
