//! The cluster map lists the nodes and their weights. All nodes and clients with the same map compute the
//! same owner for a key.

use super::schemes::{key_position, ring_position};
use super::{Config, KEYS};
use netsplit_sim::NodeId;
use serde::Serialize;
use std::ops::RangeInclusive;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Member {
    pub node: NodeId,
    /// The node's share of the keys, relative to the others.
    pub weight: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Map {
    /// Increases with every change.
    pub epoch: u32,
    /// Sorted by node.
    pub members: Vec<Member>,
    /// The disks that have replaced wiped ones, as pairs of node and serial number.
    pub new_disks: Vec<(NodeId, u32)>,
    pub layout: Option<Rc<Layout>>,
}

/// An example's own numbers, which take the place of hashes.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct Layout {
    /// The number of positions on the ring.
    pub size: u32,
    /// The number of each key, from k1 on.
    pub keys: Vec<u32>,
    /// The numbers of each node's points, indexed by id.
    pub points: Vec<Vec<u32>>,
}

impl Layout {
    /// Returns the ring position that is shown as `number`.
    fn position(&self, number: u32) -> u64 {
        ((u64::from(number) << 32).div_ceil(self.size.into())) << 32
    }
}

impl Map {
    pub fn first(config: &Config) -> Self {
        let member = |nth| Member { node: NodeId(nth as u16), weight: 1 };
        Map { epoch: 1, members: (1..=config.nodes).map(member).collect(), ..Map::default() }
    }

    pub fn keys(&self) -> RangeInclusive<u16> {
        1..=self.layout.as_ref().map_or(KEYS, |layout| layout.keys.len() as u16)
    }

    /// Returns the number that an example has given a key.
    pub fn key_number(&self, key: u16) -> Option<u32> {
        self.layout.as_ref()?.keys.get(usize::from(key) - 1).copied()
    }

    pub fn key_position(&self, key: u16) -> u64 {
        let given = self.layout.as_ref().zip(self.key_number(key));
        given.map_or_else(|| key_position(key.into()), |(layout, number)| layout.position(number))
    }

    /// Returns the ring positions of a member's points, of which it has `usual` unless they are given. Their number
    /// is proportional to the member's weight.
    pub fn points(&self, member: Member, usual: u64) -> impl Iterator<Item = u64> {
        let layout = self.layout.as_deref();
        let given = layout.map_or(&[][..], |layout| &layout.points[member.node.index()]);
        let count = if given.is_empty() { usual } else { given.len() as u64 };
        (0..count * u64::from(member.weight)).map(move |nth| match layout.zip(given.get(nth as usize)) {
            Some((layout, number)) => layout.position(*number),
            None => ring_position(member.node, nth),
        })
    }

    /// Returns a node's weight, which is 0 if the node isn't in the map.
    pub fn weight(&self, node: NodeId) -> u32 {
        self.members.iter().find(|member| member.node == node).map_or(0, |member| member.weight)
    }

    /// Returns the next epoch's map, in which `node` has the given weight. A weight of 0 removes the node.
    #[must_use]
    pub fn with_weight(&self, node: NodeId, weight: u32) -> Self {
        let mut members: Vec<Member> =
            self.members.iter().copied().filter(|member| member.node != node).collect();
        if weight > 0 {
            members.push(Member { node, weight });
            members.sort_by_key(|member| member.node);
        }
        Map { epoch: self.epoch + 1, members, new_disks: self.new_disks.clone(), layout: self.layout.clone() }
    }
}
