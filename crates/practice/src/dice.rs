//! The random choices of a generator.

use netsplit_sim::{NodeId, RandomStream};
use std::ops::RangeInclusive;

/// Random choices that are the same on every machine.
pub struct Dice(RandomStream);

impl Dice {
    /// The dice of a seed, which fall differently for each `purpose`.
    pub fn new(seed: u64, purpose: &str) -> Self {
        let seed = twox_hash::XxHash64::oneshot(seed, purpose.as_bytes());
        Dice(RandomStream::new(seed, NodeId(0)))
    }

    /// A number in the range.
    pub fn number(&mut self, range: RangeInclusive<u32>) -> u32 {
        self.0.random_in_range((*range.start()).into(), (*range.end()).into()) as u32
    }

    /// An index into a list of this length, which must not be 0.
    pub fn index(&mut self, length: usize) -> usize {
        self.number(0..=length as u32 - 1) as usize
    }

    /// True in `percent` of 100 cases.
    pub fn chance(&mut self, percent: u32) -> bool {
        self.number(1..=100) <= percent
    }

    /// One of the items, or `None` if there are none.
    pub fn pick<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        (!items.is_empty()).then(|| items[self.index(items.len())].clone())
    }

    /// The items in a random order.
    pub fn shuffled<T>(&mut self, items: impl IntoIterator<Item = T>) -> Vec<T> {
        let mut items: Vec<T> = items.into_iter().collect();
        for last in (1..items.len()).rev() {
            items.swap(last, self.index(last + 1));
        }
        items
    }

    /// A seed for a run, small enough to keep its link short.
    pub fn seed(&mut self) -> u64 {
        self.number(1..=999_999).into()
    }
}
