//! A container for the contents of a set, a queue or a long string. A checker keeps a state for every
//! operation, so copies must share nearly all their memory, and the cost of comparing or hashing them must
//! not depend on their length.
//!
//! This is an immutable treap (Raimund Seidel and Cecilia Aragon, *Randomized Search Trees*, 1996). An item's
//! priority is its hash, so equal contents always produce the same shape.

use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A sorted set that is cheap to clone, change, compare and hash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Items<T: Eq>(Option<Rc<Node<T>>>);

#[derive(Debug, PartialEq, Eq)]
struct Node<T: Eq> {
    /// The sum of all priorities in this subtree. It is the first field so that comparing unequal trees fails
    /// fast.
    sum: u64,
    priority: u64,
    item: T,
    less: Items<T>,
    greater: Items<T>,
}

impl<T: Eq> Default for Items<T> {
    fn default() -> Self {
        Items(None)
    }
}

impl<T: Eq> Hash for Items<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.sum().hash(hasher);
    }
}

impl<T: Eq> Items<T> {
    fn sum(&self) -> u64 {
        self.0.as_ref().map_or(0, |node| node.sum)
    }
}

impl<T: Clone + Ord + Hash> Items<T> {
    /// Returns the smallest item.
    pub fn first(&self) -> Option<&T> {
        self.0.as_ref().map(|node| node.less.first().unwrap_or(&node.item))
    }

    /// Returns the largest item.
    pub fn last(&self) -> Option<&T> {
        self.0.as_ref().map(|node| node.greater.last().unwrap_or(&node.item))
    }

    /// Visits the items in ascending order.
    pub fn visit(&self, visit: &mut impl FnMut(&T)) {
        if let Some(node) = &self.0 {
            node.less.visit(visit);
            visit(&node.item);
            node.greater.visit(visit);
        }
    }

    #[must_use]
    pub fn with(&self, item: T) -> Self {
        let mut hasher = twox_hash::XxHash64::with_seed(0);
        item.hash(&mut hasher);
        let (less, greater) = self.split(&item);
        let single = Items::tree(hasher.finish(), item, Items(None), Items(None));
        less.join(&single).join(&greater)
    }

    #[must_use]
    pub fn without(&self, item: &T) -> Self {
        let (less, greater) = self.split(item);
        less.join(&greater)
    }

    fn tree(priority: u64, item: T, less: Self, greater: Self) -> Self {
        let sum = priority.wrapping_add(less.sum()).wrapping_add(greater.sum());
        Items(Some(Rc::new(Node { sum, priority, item, less, greater })))
    }

    /// Splits the set into the items less than `at` and the items greater than `at`.
    fn split(&self, at: &T) -> (Self, Self) {
        let Some(node) = &self.0 else { return (Items(None), Items(None)) };
        match at.cmp(&node.item) {
            Ordering::Equal => (node.less.clone(), node.greater.clone()),
            Ordering::Less => {
                let (less, between) = node.less.split(at);
                (less, node.above(between, node.greater.clone()))
            }
            Ordering::Greater => {
                let (between, greater) = node.greater.split(at);
                (node.above(node.less.clone(), between), greater)
            }
        }
    }

    /// Joins this set with `greater`, whose items must all be greater than the items in this set.
    fn join(&self, greater: &Self) -> Self {
        match (&self.0, &greater.0) {
            (None, _) => greater.clone(),
            (_, None) => self.clone(),
            (Some(low), Some(high)) if low.priority >= high.priority => {
                low.above(low.less.clone(), low.greater.join(greater))
            }
            (_, Some(high)) => high.above(self.join(&high.less), high.greater.clone()),
        }
    }
}

impl<T: Clone + Ord + Hash> Node<T> {
    /// Builds a tree with this node's item at the root and the given subtrees.
    fn above(&self, less: Items<T>, greater: Items<T>) -> Items<T> {
        Items::tree(self.priority, self.item.clone(), less, greater)
    }
}
