//! Measures how many keys move when a node joins.

use crate::placement::Member;
use crate::placement::schemes::{Scheme, find_owner, hash};
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial};
use netsplit_sim::{NodeId, Unit};
use netsplit_text::msg;

netsplit_sim::config! {
    pub struct Moved {
        way: Scheme = Scheme::Ring, live, "Placement scheme",
            "The experiment compares all of these methods.";
        nodes: u64 = 9, 1..=100, Unit::Count, live, "Nodes",
            "Number of nodes before the new one joins.";
        points: u64 = 10, 1..=1_000, Unit::Count, live, "Points per node",
            "Number of virtual nodes that each node has on the hash ring.";
    }
    pub mod trial;
}

/// A salt that keeps the hash of a trial's key distinct from the hashes of its nodes.
const KEY_SALT: u64 = 500;

impl Trial for Moved {
    const ABOUT: About = About {
        id: "moved",
        title: "Keys that move when a node joins",
        about: "Modulo moves most of the keys. Consistent hashing (the hash ring) and rendezvous hashing \
            move only the keys that the new node takes over. CRUSH moves a few more: the new node's rack \
            gets heavier and takes keys from the other rack.",
        source: "Karger et al. 1997; Thaler and Ravishankar 1998",
        measures: &[Measure { key: "moved", label: msg!("Keys that move"), kind: Kind::Shares }],
        axis: trial::way.key,
        heading: None,
        points: &[0, 1, 2, 3],
        trials: 2_000,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        // Use different nodes and a different key in every trial.
        let node = |nth: u64| Member { node: NodeId((hash(seed, nth) % 60_000 + 1) as u16), weight: 1 };
        let mut members: Vec<Member> = (0..self.nodes).map(node).collect();
        let key = hash(seed, KEY_SALT);
        let place = |members: &[Member]| find_owner(key, members, self.way, self.points, 2);
        let before = place(&members);
        members.push(node(self.nodes));
        vec![Sample::Happened(place(&members) != before)]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        let share = 1.0 / (self.nodes + 1) as f64;
        match self.way {
            Scheme::Modulo => Some(PublishedFigure::Share(1.0 - share)),
            Scheme::Ring | Scheme::Rendezvous => Some(PublishedFigure::Share(share)),
            // A heavier rack also takes keys from the other racks, so the share depends on the rack layout.
            Scheme::Crush => None,
        }
    }

    fn label(&self) -> String {
        self.way.label().text().to_owned()
    }
}
