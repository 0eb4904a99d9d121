//! A node keeps everything on disk, so after a restart it carries on as if it had only been slow.

use super::link::Link;
use super::post_set::PostSet;
use super::{Place, Post, PostId};
use netsplit_sim::SharedVec;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub struct Disk {
    /// The link to each node, including a possible sequencer.
    pub links: Vec<Link>,
    /// The member's own posts.
    pub written: SharedVec<Post>,
    pub received: PostSet,
    /// The hold-back queue.
    pub queue: Vec<Held>,
    /// The posts that a member has delivered, or that the sequencer has numbered, in that order.
    pub chat: SharedVec<Post>,
    /// The delivered posts as a set. Its vector is CBCAST's VT(p).
    pub delivered: PostSet,
    /// The sequencer's numbers that arrived before their posts.
    pub early_orders: Vec<(PostId, Place)>,
    /// The highest number that a sequencer has given out, or that a member has proposed or seen agreed.
    pub highest: u32,
    /// The proposals for each of the member's own posts that has no agreed priority yet.
    pub proposals: Vec<(PostId, Vec<Place>)>,
}

/// A post that has been received but not delivered.
#[derive(Clone, Debug, Serialize)]
pub struct Held {
    pub post: Post,
    /// The post's place in a total order, which might be only a proposal.
    pub place: Option<Place>,
    pub is_final: bool,
}

impl Disk {
    pub fn new(members: usize) -> Self {
        Disk {
            links: vec![Link::default(); members + 1],
            written: SharedVec::new(),
            received: PostSet::new(members),
            queue: Vec::new(),
            chat: SharedVec::new(),
            delivered: PostSet::new(members),
            early_orders: Vec::new(),
            highest: 0,
            proposals: Vec::new(),
        }
    }

    pub fn held_mut(&mut self, id: PostId) -> Option<&mut Held> {
        self.queue.iter_mut().find(|held| held.post.id == id)
    }
}
