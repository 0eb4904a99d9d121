//! Checks internal consistency: a transaction's reads must agree with its own earlier reads and writes (the
//! axiom INT of Cerone, Bernardi and Gotsman, *A Framework for Transactional Consistency Models with Atomic
//! Visibility*, 2015).

use super::{Cases, History, Objects, Step, Transaction};
use netsplit_kit::transactions::Phenomenon;
use std::collections::BTreeMap;

/// What a transaction knows about an object's contents from its own reads and writes.
#[derive(Default)]
struct Known {
    /// Whether `values` is the object's entire contents rather than just a suffix.
    whole: bool,
    values: Vec<u32>,
}

impl Known {
    fn agrees(&self, seen: &[u32]) -> bool {
        if self.whole { seen == self.values } else { seen.ends_with(&self.values) }
    }
}

/// Checks a transaction's reads against its other steps.
pub fn judge(history: &History, number: u32, transaction: &Transaction, cases: &mut Cases) {
    let mut known: BTreeMap<u32, Known> = BTreeMap::new();
    for (place, step) in transaction.steps.iter().enumerate() {
        match step {
            Step::Write(key, value) => {
                let known = known.entry(*key).or_default();
                if history.objects == Objects::Registers {
                    *known = Known { whole: true, values: Vec::new() };
                }
                known.values.push(*value);
            }
            Step::Read(key, seen) => {
                let name = history.key(*key);
                let later = |step: &Step| matches!(step, Step::Write(other, value) if other == key && seen.contains(value));
                if transaction.steps[place..].iter().any(later) {
                    // The transaction reads its own write before making it. This is a cycle of length one,
                    // which Elle counts as G1c.
                    cases.between(Phenomenon::G1c, number, number, name);
                } else if known.get(key).is_some_and(|known| !known.agrees(seen)) {
                    cases.between(Phenomenon::Internal, number, number, name);
                }
                known.insert(*key, Known { whole: true, values: seen.clone() });
            }
        }
    }
}
