//! Chooses some of several things in every way, or in a random sample of the ways.

use netsplit_sim::{NodeId, RandomStream, SortedSet};

/// Subsets of `0..count`, each in ascending order.
pub struct Subsets {
    pub chosen: Vec<Vec<usize>>,
    /// Whether there are further ones.
    pub is_sample: bool,
}

impl Subsets {
    /// Returns the subsets with `size` members, or a sample of `most` if there are more. The sample is always the same.
    pub fn of_size(size: usize, count: usize, most: usize) -> Self {
        let first: Vec<_> = in_order(size, count).take(most + 1).collect();
        if first.len() <= most {
            return Subsets { chosen: first, is_sample: false };
        }
        let mut random = RandomStream::new(size as u64, NodeId(0));
        let mut sample = SortedSet::default();
        while sample.len() < most {
            sample.insert(at_random(size, count, &mut random), ());
        }
        Subsets { chosen: sample.into_iter().map(|(subset, ())| subset).collect(), is_sample: true }
    }

    /// Like [`Subsets::of_size`], for the smaller side of a split. Of two equal halves, only one is returned.
    pub fn smaller_sides(size: usize, count: usize, most: usize) -> Self {
        if 2 * size < count {
            return Subsets::of_size(size, count, most);
        }
        let mut halves = Subsets::of_size(size - 1, count - 1, most);
        for half in &mut halves.chosen {
            *half = std::iter::once(0).chain(half.iter().map(|member| member + 1)).collect();
        }
        halves
    }
}

fn in_order(size: usize, count: usize) -> impl Iterator<Item = Vec<usize>> {
    let first = (size <= count).then(|| (0..size).collect::<Vec<_>>());
    std::iter::successors(first, move |previous| {
        let movable = (0..size).rfind(|place| previous[*place] < count - size + place)?;
        let moved = (previous[movable] + 1..).take(size - movable);
        Some(previous[..movable].iter().copied().chain(moved).collect())
    })
}

fn at_random(size: usize, count: usize, random: &mut RandomStream) -> Vec<usize> {
    let mut subset = Vec::new();
    for member in 0..count {
        let remaining = (count - member) as u64;
        if random.random_in_range(1, remaining) <= (size - subset.len()) as u64 {
            subset.push(member);
        }
    }
    subset
}
