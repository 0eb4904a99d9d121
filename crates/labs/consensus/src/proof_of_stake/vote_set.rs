//! A set of votes. It holds hundreds, of which an event needs only the newest or those of one validator.

use super::Vote;
use netsplit_sim::{NodeId, SortedSet};
use serde::Serialize;

/// Votes, sorted by validator and then by the height of their target.
#[derive(Clone, Debug, Default, Serialize)]
pub struct VoteSet(SortedSet<Vote>);

impl VoteSet {
    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn contains(&self, vote: &Vote) -> bool {
        self.0.contains(vote)
    }

    pub fn insert(&mut self, vote: Vote) {
        self.0.insert(vote, ());
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Vote> {
        self.0.iter().map(|(vote, ())| vote)
    }

    pub fn cast_by(&self, validator: NodeId) -> impl Iterator<Item = &Vote> {
        let own = self.by_validator().find(|own| own[0].0.by == validator);
        own.unwrap_or_default().iter().map(|(vote, ())| vote)
    }

    /// Returns the votes whose target has at least this height.
    pub fn since(&self, height: u64) -> impl Iterator<Item = &Vote> {
        let is_older = move |(vote, ()): &(Vote, ())| vote.target_height < height;
        self.by_validator().flat_map(move |own| &own[own.partition_point(is_older)..]).map(|(vote, ())| vote)
    }

    /// Removes the votes whose target is below this height.
    pub fn forget_before(&mut self, height: u64) {
        if self.by_validator().any(|own| own[0].0.target_height < height) {
            self.0.retain(|vote, ()| vote.target_height >= height);
        }
    }

    /// Returns the votes that aren't among `others`.
    pub fn except<'a>(&self, others: impl Iterator<Item = &'a Vote>) -> Vec<Vote> {
        let all = self.0.iter().as_slice();
        let mut is_kept = vec![true; all.len()];
        for place in others.filter_map(|other| all.binary_search_by(|(vote, ())| vote.cmp(other)).ok()) {
            is_kept[place] = false;
        }
        self.iter().zip(is_kept).filter_map(|(vote, is_kept)| is_kept.then_some(*vote)).collect()
    }

    /// Returns a slice for each validator that has any votes.
    fn by_validator(&self) -> impl Iterator<Item = &[(Vote, ())]> {
        let mut rest = self.0.iter().as_slice();
        std::iter::from_fn(move || {
            let validator = rest.first()?.0.by;
            rest.split_off(..rest.partition_point(|(vote, ())| vote.by == validator))
        })
    }
}
