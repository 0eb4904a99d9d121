//! A strict partial order, stored as a bit matrix.

/// A strict partial order on indices that stays transitively closed as pairs are added.
#[derive(Clone, Debug)]
pub(super) struct Order {
    size: usize,
    /// One bitset of predecessors per element, packed into 64-bit words.
    before: Vec<u64>,
}

impl Order {
    /// Builds an order from `comes_before`, which must already be a strict partial order.
    pub fn new(size: usize, comes_before: impl Fn(usize, usize) -> bool) -> Self {
        let words = size.div_ceil(64);
        let mut order = Order { size, before: vec![0; size * words] };
        for later in 0..size {
            for earlier in (0..size).filter(|earlier| comes_before(*earlier, later)) {
                order.before[later * words + earlier / 64] |= 1 << (earlier % 64);
            }
        }
        order
    }

    fn words(&self) -> usize {
        self.size.div_ceil(64)
    }

    /// Returns whether `earlier` precedes `later`.
    pub fn has(&self, earlier: usize, later: usize) -> bool {
        self.before[later * self.words() + earlier / 64] >> (earlier % 64) & 1 == 1
    }

    /// Returns whether every predecessor of `later` is in the bitset `done`.
    pub fn is_ready(&self, later: usize, done: &[u64]) -> bool {
        let words = self.words();
        self.before[later * words..][..words].iter().zip(done).all(|(before, done)| before & !done == 0)
    }

    /// Returns the number of predecessors of `later`.
    pub fn count(&self, later: usize) -> u32 {
        let words = self.words();
        self.before[later * words..][..words].iter().map(|word| word.count_ones()).sum()
    }

    /// Orders `earlier` before `later`. Returns `false` if that would create a cycle.
    pub fn put(&mut self, earlier: usize, later: usize) -> bool {
        if earlier == later || self.has(later, earlier) {
            return false;
        }
        if self.has(earlier, later) {
            return true;
        }
        let words = self.words();
        let mut row = self.before[earlier * words..][..words].to_vec();
        row[earlier / 64] |= 1 << (earlier % 64);
        for element in 0..self.size {
            if element == later || self.has(later, element) {
                let target = &mut self.before[element * words..][..words];
                target.iter_mut().zip(&row).for_each(|(word, new)| *word |= new);
            }
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_order_is_transitive_and_rejects_cycles() {
        let mut order = Order::new(70, |earlier, later| later == 69 && earlier == 3);
        assert!(order.put(1, 2) && order.put(2, 3));
        assert!(order.has(1, 69) && !order.has(69, 1) && !order.has(0, 69));
        assert_eq!(order.count(69), 3);
        assert!(!order.put(69, 1) && !order.put(4, 4));
        assert!(!order.has(69, 1));
    }
}
