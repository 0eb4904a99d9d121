//! Keys, shards and the numbered configurations that assign shards to groups.

use super::Config;
use netsplit_sim::NodeId;
use serde::Serialize;
use std::fmt;

pub const KEYS: u8 = 26;
/// Splitting stops at this many shards.
pub const SHARDS_MAX: usize = 16;

/// A letter of the alphabet, counting from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Key(pub u8);

impl Key {
    pub fn parse(text: &str) -> Option<Key> {
        let [letter] = text.trim().as_bytes() else { return None };
        letter.is_ascii_alphabetic().then(|| Key(letter.to_ascii_uppercase() - b'A'))
    }
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", char::from(b'A' + self.0))
    }
}

/// The keys of one shard, including both ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Range {
    pub first: Key,
    pub last: Key,
}

impl Range {
    pub fn contains(self, key: Key) -> bool {
        (self.first..=self.last).contains(&key)
    }
}

impl fmt::Display for Range {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.first == self.last { self.first.fmt(f) } else { write!(f, "{}–{}", self.first, self.last) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Shard {
    pub range: Range,
    pub owner: NodeId,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Configuration {
    /// Starts at 1.
    pub number: u32,
    /// The groups that can own shards. There is always at least one.
    pub members: Vec<NodeId>,
    /// In the order of their keys. Every key is in exactly one of them.
    pub shards: Vec<Shard>,
}

impl Configuration {
    /// Divides the keys evenly among all groups but the last, which is left to join later.
    pub fn first(config: &Config) -> Self {
        let count = config.shards;
        let members = config.groups - 1;
        let start = |nth: u64| (nth * u64::from(KEYS) / count) as u8;
        let shard = |nth: u64| Shard {
            range: Range { first: Key(start(nth)), last: Key(start(nth + 1) - 1) },
            owner: NodeId(1 + (nth * members / count) as u16),
        };
        let members = config.group_ids().take(members as usize).collect();
        Configuration { number: 1, members, shards: (0..count).map(shard).collect() }
    }

    fn index_of(&self, key: Key) -> usize {
        self.shards.partition_point(|shard| shard.range.last < key)
    }

    pub fn shard_of(&self, key: Key) -> Shard {
        self.shards[self.index_of(key)]
    }

    pub fn count(&self, group: NodeId) -> usize {
        self.shards.iter().filter(|shard| shard.owner == group).count()
    }

    pub fn assign(&mut self, key: Key, owner: NodeId) {
        let index = self.index_of(key);
        self.shards[index].owner = owner;
    }

    /// Starts a new shard at a key, and returns both halves. Returns `None` if a shard already starts there, or
    /// if there are too many.
    pub fn split(&mut self, at: Key) -> Option<[Range; 2]> {
        let index = self.index_of(at);
        let whole = self.shard_of(at);
        if whole.range.first == at || self.shards.len() >= SHARDS_MAX {
            return None;
        }
        let halves = [Range { last: Key(at.0 - 1), ..whole.range }, Range { first: at, ..whole.range }];
        self.shards[index].range = halves[0];
        self.shards.insert(index + 1, Shard { range: halves[1], ..whole });
        Some(halves)
    }

    /// Spreads the shards evenly over the members with the fewest moves, and returns the number of moves. If the
    /// shards don't divide evenly, the groups that already have the most keep the extra ones.
    pub fn rebalance(&mut self) -> u32 {
        let mut members = self.members.clone();
        members.sort_by_key(|group| std::cmp::Reverse(self.count(*group)));
        let share = self.shards.len() / members.len();
        let extra = self.shards.len() % members.len();
        let quota = |group: NodeId| {
            members
                .iter()
                .position(|member| *member == group)
                .map_or(0, |nth| share + usize::from(nth < extra))
        };
        let mut moves = 0;
        for index in (0..self.shards.len()).rev() {
            let owner = self.shards[index].owner;
            if self.count(owner) > quota(owner)
                && let Some(taker) = members.iter().find(|group| self.count(**group) < quota(**group))
            {
                self.shards[index].owner = *taker;
                moves += 1;
            }
        }
        moves
    }
}
