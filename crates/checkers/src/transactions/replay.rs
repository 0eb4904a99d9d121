//! Replays transactions in the order that the search found, and compares every read with the result its
//! client received. A history passes only if the replay succeeds, so a bug in the inference or the search
//! can't let an invalid history through.

use super::events::{Event, Part};
use super::{End, History, Objects, Step, Transaction};
use std::collections::BTreeMap;

/// Returns whether `order` contains every committed transaction and explains all their reads.
pub fn explains(history: &History, order: &[&Event], real_time: bool) -> bool {
    let mut store = vec![Vec::new(); history.keys.len()];
    // The 1-based position in the order at which each key was last written, and at which each transaction
    // took its snapshot.
    let mut written = vec![0; store.len()];
    let mut snapshots = vec![0; history.transactions.len() + 1];
    let mut committed = 0;
    let mut last_begun = 0;
    for (place, Event { number, transaction, part, .. }) in (1_usize..).zip(order) {
        let is_too_late = real_time && transaction.completed < last_begun;
        if transaction.end == End::Aborted || is_too_late {
            return false;
        }
        last_begun = last_begun.max(transaction.invoked);
        if *part != Part::Commit {
            snapshots[*number as usize] = place;
            if transaction.end == End::Committed && !reads_right(history.objects, transaction, &store) {
                return false;
            }
        }
        if *part == Part::Snapshot {
            continue;
        }
        committed += usize::from(transaction.end == End::Committed);
        for step in &transaction.steps {
            let Step::Write(key, value) = step else { continue };
            let before = std::mem::replace(&mut written[*key as usize], place);
            // Of two concurrent writers, only the first can commit.
            if before != place && before > snapshots[*number as usize] {
                return false;
            }
            store[*key as usize].push(*value);
        }
    }
    committed == history.committed().count()
}

/// Returns whether a transaction's reads match the contents of the store plus its own earlier writes.
fn reads_right(objects: Objects, transaction: &Transaction, store: &[Vec<u32>]) -> bool {
    let mut own: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
    transaction.steps.iter().all(|step| match step {
        Step::Write(key, value) => {
            own.entry(*key).or_default().push(*value);
            true
        }
        Step::Read(key, seen) => {
            let mut written = store[*key as usize].iter().chain(own.get(key).into_iter().flatten());
            match objects {
                Objects::Lists => written.eq(seen),
                Objects::Registers => written.next_back() == seen.last(),
            }
        }
    })
}
