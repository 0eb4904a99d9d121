//! What comes before what.

/// A strict order of numbered things that grows: whatever follows from what is known is known, too.
#[derive(Clone, Debug)]
pub(super) struct Order {
    size: usize,
    /// 64 a word: of each thing those that come before it.
    before: Vec<u64>,
}

impl Order {
    /// The order of a relation that is one already.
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

    /// Whether one comes before another.
    pub fn has(&self, earlier: usize, later: usize) -> bool {
        self.before[later * self.words() + earlier / 64] >> (earlier % 64) & 1 == 1
    }

    /// Whether all that come before one are among these, 64 a word.
    pub fn is_ready(&self, later: usize, done: &[u64]) -> bool {
        let words = self.words();
        self.before[later * words..][..words].iter().zip(done).all(|(before, done)| before & !done == 0)
    }

    /// How many come before one.
    pub fn count(&self, later: usize) -> u32 {
        let words = self.words();
        self.before[later * words..][..words].iter().map(|word| word.count_ones()).sum()
    }

    /// Puts one before another, and says whether that is possible: not if the other one comes first.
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
        for thing in 0..self.size {
            if thing == later || self.has(later, thing) {
                let known = &mut self.before[thing * words..][..words];
                known.iter_mut().zip(&row).for_each(|(known, new)| *known |= new);
            }
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_follows_is_known_and_no_circle_is_made() {
        let mut order = Order::new(70, |earlier, later| later == 69 && earlier == 3);
        assert!(order.put(1, 2) && order.put(2, 3));
        assert!(order.has(1, 69) && !order.has(69, 1) && !order.has(0, 69));
        assert_eq!(order.count(69), 3);
        assert!(!order.put(69, 1) && !order.put(4, 4));
        assert!(!order.has(69, 1));
    }
}
