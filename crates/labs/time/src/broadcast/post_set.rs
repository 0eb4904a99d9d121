//! A set of posts that stays small, because each sender's posts mostly arrive in order.

use super::PostId;
use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub struct PostSet {
    /// For each sender, the number up to which the set has all posts.
    prefix: Vec<u32>,
    /// The posts that come after a gap.
    beyond: Vec<PostId>,
}

impl PostSet {
    pub fn new(members: usize) -> Self {
        PostSet { prefix: vec![0; members], beyond: Vec::new() }
    }

    pub fn contains(&self, id: PostId) -> bool {
        id.number <= self.prefix[id.sender.index()] || self.beyond.contains(&id)
    }

    /// Adds a post, and returns whether it is new.
    pub fn insert(&mut self, id: PostId) -> bool {
        if self.contains(id) {
            return false;
        }
        self.beyond.push(id);
        while let Some(place) = self.beyond.iter().position(|other| *other == self.first_missing(id.sender)) {
            self.beyond.remove(place);
            self.prefix[id.sender.index()] += 1;
        }
        true
    }

    pub fn count(&self) -> u32 {
        self.prefix.iter().sum::<u32>() + self.beyond.len() as u32
    }

    pub fn first_missing(&self, sender: NodeId) -> PostId {
        PostId { sender, number: self.prefix[sender.index()] + 1 }
    }

    /// Returns how many posts the set has from each sender, up to the first gap.
    pub fn vector(&self) -> &[u32] {
        &self.prefix
    }

    /// Returns a post that `vector` counts but the set lacks, from any sender except `but`.
    pub fn missing_from(&self, vector: &[u32], but: NodeId) -> Option<PostId> {
        let senders = (0..).map(NodeId).zip(vector).filter(|(sender, _)| *sender != but);
        senders
            .map(|(sender, count)| (self.first_missing(sender), count))
            .find_map(|(id, count)| (id.number <= *count).then_some(id))
    }
}
