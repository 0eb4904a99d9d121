//! The chain's properties, checked among the honest nodes.

use super::chain::allows;
use super::timestamps::{is_backdated, is_in_the_future};
use super::{Block, Chain, Node, story};
use netsplit_kit::blockchain::Entry;
use netsplit_kit::sha256::Hash;
use netsplit_sim::{
    Health, MonitorContext, NodeId, NodeState, Properties, PropertyDescription, PropertyReport, SortedSet,
    Value,
};

/// The number of blocks at the end of a chain that may differ without violating the common prefix property.
pub const DEPTH: u64 = 6;

netsplit_sim::properties! {
    LONGEST "Longest Valid Chain":
        "Honest nodes follow the valid chain with the most work. Each node compares the proof of work of \
         only those chains that it knows of.";
    PREFIX "Common Prefix":
        "Honest nodes agree on all but the newest blocks. Take the chains of any two honest nodes: without \
         its last six blocks, the shorter one is a prefix of the longer one. This holds with high \
         probability, provided that blocks spread quickly and honest miners have most of the hash rate.";
    THEFT "No Theft":
        "No coin is stolen or spent twice. No honest node accepts a payment that reuses a spent coin or \
         lacks the owner's signature.";
    TIMESTAMPS "Bounded Timestamps":
        "Honest nodes reject blocks with implausible timestamps. A timestamp must not be far behind the \
         blocks before it or far ahead of the node's own clock.";
}

/// Fork detection looks for a sibling among this many of the most recent blocks.
const LATEST: usize = 30;

/// The monitors' record of one node.
#[derive(Clone, Debug, Default)]
struct Watched {
    /// How many of the node's blocks have been checked.
    seen: usize,
    /// The total work of the heaviest valid chain that the node knows.
    best: u64,
    /// The node's head when it was last checked.
    head: Hash,
}

/// The checks that a block and all its ancestors pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Validity {
    has_work: bool,
    /// No coin was stolen or spent twice.
    is_fair: bool,
    /// No block was backdated.
    is_in_order: bool,
}

impl Validity {
    /// The validity of a chain that passes every check.
    pub const VALID: Validity = Validity { has_work: true, is_fair: true, is_in_order: true };
}

/// The state that the property monitors keep between events.
#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// Every block that any node has ever held.
    pub blocks: Chain,
    /// The validity of each block in `blocks`, at the same index.
    pub judged: Vec<Validity>,
    nodes: Vec<Watched>,
    /// The nodes that have been Byzantine at any time.
    liars: SortedSet<NodeId>,
}

impl Monitors {
    /// Records the blocks that a node has added since it was last checked.
    fn learn(&mut self, node: NodeId, slot: &NodeState<Node>, report: &mut PropertyReport) {
        let chain = &slot.disk.chain;
        if self.nodes[node.index()].seen > chain.len() {
            self.nodes[node.index()] = Watched::default();
        }
        for entry in chain.since(self.nodes[node.index()].seen) {
            let place = match self.blocks.place(entry.block.hash) {
                Some(place) => place,
                None => self.judge(entry, report),
            };
            if self.judged[place as usize] == Validity::VALID {
                let watched = &mut self.nodes[node.index()];
                watched.best = watched.best.max(entry.weight);
            }
        }
        self.nodes[node.index()].seen = chain.len();
    }

    /// Validates and records a block that is new to all nodes. Returns the block's index.
    fn judge(&mut self, entry: &Entry<Block>, report: &mut PropertyReport) -> u32 {
        let block = &entry.block;
        if self.blocks.is_empty() {
            self.blocks.begin(block.clone());
            self.judged.push(Validity::VALID);
            return 0;
        }
        if let Some(twin) = self.twin(block) {
            report.add_story_line(story::FORKS.fill_placeholders([
                twin.into(),
                block.miner.into(),
                block.height.into(),
            ]));
        }
        let before = self.blocks.place(block.prev).expect("a node knows the block before each of its own");
        let before = self.judged[before as usize];
        let judged = Validity {
            has_work: before.has_work && block.has_work(),
            is_fair: before.is_fair && allows(&self.blocks, block),
            is_in_order: before.is_in_order && !is_backdated(&self.blocks, block),
        };
        self.blocks.add(block.clone());
        self.judged.push(judged);
        self.judged.len() as u32 - 1
    }

    /// Returns another miner that has recently found a block with the same parent, if any.
    fn twin(&self, block: &Block) -> Option<NodeId> {
        let mut latest =
            self.blocks.since(self.blocks.len().saturating_sub(LATEST)).map(|entry| &entry.block);
        latest.find(|other| other.prev == block.prev && other.miner != block.miner).map(|twin| twin.miner)
    }

    /// Returns whether two chains agree except, possibly, in the last `DEPTH` blocks of the shorter chain.
    fn agree(&self, one: Hash, other: Hash) -> bool {
        let height = |hash| self.blocks.get(hash).map_or(0, |entry| entry.block.height);
        one == other
            || self.blocks.common_ancestor(one, other).block.height + DEPTH >= height(one).min(height(other))
    }
}

impl Properties for Node {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.nodes.resize_with(seen.nodes.len(), Watched::default);
        let slot = &seen.nodes[seen.node.index()];
        if slot.fault > 0 {
            monitors.liars.insert(seen.node, ());
        }
        monitors.learn(seen.node, slot, report);
        let head = slot.disk.head;
        let old = std::mem::replace(&mut monitors.nodes[seen.node.index()].head, head);
        let is_honest = |node: NodeId, slot: &NodeState<Self>| {
            slot.health == Health::Up && !monitors.liars.contains(&node) && slot.disk.note.is_none()
        };
        if old == head || !is_honest(seen.node, slot) {
            return;
        }
        let Some(place) = monitors.blocks.place(head) else { return };
        let entry = monitors.blocks.entry(place);
        let height = entry.block.height;
        let Validity { has_work, is_fair, is_in_order } = monitors.judged[place as usize];
        if !has_work {
            report.add_violation(
                LONGEST,
                &[seen.node],
                story::WORKS_ON_NOTHING.fill_placeholders([seen.node.into(), height.into()]),
            );
        } else if entry.weight < monitors.nodes[seen.node.index()].best {
            report.add_violation(
                LONGEST,
                &[seen.node],
                story::IS_BEHIND.fill_placeholders([seen.node.into(), height.into()]),
            );
        }
        if !is_fair {
            report.add_violation(
                THEFT,
                &[seen.node],
                story::TAKES_THEFT.fill_placeholders([seen.node.into(), height.into()]),
            );
        }
        if !is_in_order {
            let line = story::TAKES_BACKDATED.fill_placeholders([seen.node.into(), height.into()]);
            report.add_violation(TIMESTAMPS, &[seen.node], line);
        } else if entry.block.miner != seen.node
            && is_in_the_future(&entry.block, seen.local_time, seen.config)
        {
            let ahead = Value::Time(entry.block.time - seen.local_time);
            let line = story::TAKES_FUTURE.fill_placeholders([seen.node.into(), height.into(), ahead]);
            report.add_violation(TIMESTAMPS, &[seen.node], line);
        }
        let others = seen.nodes.iter().enumerate().map(|(place, slot)| (NodeId::from(place), slot));
        let apart = others.filter(|(node, slot)| {
            is_honest(*node, slot)
                && monitors.blocks.place(slot.disk.head).is_some()
                && !monitors.agree(head, slot.disk.head)
        });
        if let Some((other, _)) = apart.into_iter().next() {
            let line = story::ARE_APART.fill_placeholders([seen.node.into(), other.into(), DEPTH.into()]);
            report.add_violation(PREFIX, &[seen.node, other], line);
        }
    }
}
