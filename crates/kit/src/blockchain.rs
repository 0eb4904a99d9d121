//! Blocks each of which names the one before it by its hash: a tree, whatever decides which of its branches counts.

use super::sha256::Hash;
use netsplit_sim::{
    BlockBranchStatus, BlockTree, BlockTreeNode, LogCell, NodeId, NodeView, Panel, SharedMap, SharedVec,
    SortedMap, Value,
};
use netsplit_text::{t, tn};
use serde::{Serialize, Serializer};
use std::rc::Rc;

/// What a chain is made of.
pub trait Block: Clone + std::fmt::Debug {
    /// The hash of all that it says.
    fn hash(&self) -> Hash;
    /// The hash of the block before it.
    fn prev(&self) -> Hash;
    /// How many blocks are before it.
    fn height(&self) -> u64;
    /// What it adds to the weight of its chain.
    fn weight(&self) -> u64;
}

/// A block with its place in the tree.
#[derive(Clone, Debug)]
pub struct Entry<B> {
    /// The block.
    pub block: Rc<B>,
    /// The weight of it and of all before it, the first one left out.
    pub weight: u64,
    /// Where the block before it stands; the first one's is its own.
    pub parent: u32,
}

impl<B: Block> Serialize for Entry<B> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // The hash says all that the block does.
        self.block.hash().serialize(serializer)
    }
}

/// The blocks, in the order in which they became known: each after the one that it follows.
#[derive(Clone, Debug, Serialize)]
#[serde(bound = "B: Block")]
pub struct Chain<B> {
    entries: SharedVec<Entry<B>>,
    #[serde(skip)]
    places: SharedMap<Hash, u32>,
}

impl<B> Default for Chain<B> {
    fn default() -> Self {
        Chain { entries: SharedVec::default(), places: SharedMap::default() }
    }
}

impl<B: Block> Chain<B> {
    /// A tree of its first block alone.
    pub fn new(first: B) -> Self {
        let mut chain = Chain::default();
        chain.begin(Rc::new(first));
        chain
    }

    /// Puts the first block into an empty tree.
    pub fn begin(&mut self, first: Rc<B>) {
        self.put(first, 0, 0);
    }

    fn put(&mut self, block: Rc<B>, weight: u64, parent: u32) {
        self.places.insert(block.hash(), self.entries.len() as u32);
        self.entries.push(Entry { block, weight, parent });
    }

    /// Adds a block whose predecessor is known; others are left out.
    pub fn add(&mut self, block: Rc<B>) {
        if let Some(parent) = self.place(block.prev()).filter(|_| self.place(block.hash()).is_none()) {
            let weight = self.entry(parent).weight + block.weight();
            self.put(block, weight, parent);
        }
    }

    /// How many blocks there are.
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Whether there is none, not even the first.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Where a block stands among them.
    pub fn place(&self, hash: Hash) -> Option<u32> {
        self.places.get(&hash).copied()
    }

    /// The block in this place.
    pub fn entry(&self, place: u32) -> &Entry<B> {
        self.entries.get(place as usize).expect("places are of blocks that are known")
    }

    /// The block with this hash.
    pub fn get(&self, hash: Hash) -> Option<&Entry<B>> {
        self.place(hash).map(|place| self.entry(place))
    }

    /// The blocks from this place on.
    pub fn since(&self, place: usize) -> impl Iterator<Item = &Entry<B>> {
        self.entries.iter_from(place)
    }

    /// The block with this hash and all before it, the newest first.
    pub fn ancestors(&self, from: Hash) -> impl Iterator<Item = &Entry<B>> {
        let first = self.place(from);
        let before = |place: &u32| Some(self.entry(*place).parent).filter(|parent| parent != place);
        std::iter::successors(first, before).map(|place| self.entry(place))
    }

    /// The block of this height in the chain that ends here.
    pub fn block_at_height(&self, end: Hash, height: u64) -> Option<&Rc<B>> {
        let mut back = self.ancestors(end).map(|entry| &entry.block);
        back.find(|block| block.height() <= height).filter(|block| block.height() == height)
    }

    /// The last block that two chains have in common.
    pub fn common_ancestor(&self, one: Hash, other: Hash) -> &Entry<B> {
        let (mut one, mut other) = (self.place(one).unwrap_or(0), self.place(other).unwrap_or(0));
        while one != other {
            let (a, b) = (self.entry(one), self.entry(other));
            let (high, low) = (a.block.height(), b.block.height());
            if high >= low {
                one = a.parent;
            }
            if low >= high {
                other = b.parent;
            }
        }
        self.entry(one)
    }

    /// Forgets a block and all that follow it.
    pub fn forget(&mut self, hash: Hash) {
        let old = std::mem::take(self);
        for entry in old.entries.iter() {
            if self.is_empty() {
                self.begin(entry.block.clone());
            } else if entry.block.hash() != hash {
                self.add(entry.block.clone());
            }
        }
    }

    /// These blocks up to the one that somebody has missed, the oldest first: no more than `most`.
    pub fn blocks_up_to(&self, wanted: Hash, most: usize) -> Vec<Rc<B>> {
        let mut blocks: Vec<Rc<B>> =
            self.ancestors(wanted).take(most).map(|entry| entry.block.clone()).collect();
        blocks.reverse();
        blocks
    }
}

/// Blocks that follow one that is not known yet.
#[derive(Clone, Debug, Serialize)]
#[serde(bound = "B: Serialize")]
pub struct OrphanBlocks<B>(Vec<Rc<B>>);

impl<B> Default for OrphanBlocks<B> {
    fn default() -> Self {
        OrphanBlocks(Vec::new())
    }
}

impl<B: Block> OrphanBlocks<B> {
    /// Lets a block wait.
    pub fn push(&mut self, block: Rc<B>) {
        if self.get(block.hash()).is_none() {
            self.0.push(block);
        }
    }

    fn get(&self, hash: Hash) -> Option<&B> {
        self.0.iter().map(|block| &**block).find(|block| block.hash() == hash)
    }

    /// What is to be asked for when this one is missing: where it waits itself, what that waits for; nothing once that is known.
    pub fn missing_ancestor(&self, hash: Hash, chain: &Chain<B>) -> Option<Hash> {
        let before = |hash: &Hash| self.get(*hash).map(Block::prev);
        std::iter::successors(Some(hash), before).last().filter(|wanted| chain.place(*wanted).is_none())
    }

    /// One that has waited for this one, if there is any; it waits no longer.
    pub fn take_child_of(&mut self, hash: Hash) -> Option<Rc<B>> {
        let place = self.0.iter().position(|block| block.prev() == hash)?;
        Some(self.0.swap_remove(place))
    }
}

/// Cells beside a node.
const CELLS: usize = 6;

/// Shows the chain that ends here beside a node, without its first block.
pub fn view<B: Block>(chain: &Chain<B>, end: Hash, cell: impl Fn(&B) -> LogCell, out: &mut NodeView) {
    let blocks = || chain.ancestors(end).map(|entry| &*entry.block).take_while(|block| block.height() > 0);
    out.cells = blocks().take(CELLS).map(cell).collect();
    out.cells.reverse();
    out.cells_total = blocks().next().map_or(0, Block::height);
    out.cells_summary = tn!(out.cells_total, "{n} block", "{n} blocks");
}

/// Several blocks in a few words: `blocks 3–7`.
pub fn describe_blocks<B: Block>(blocks: &[Rc<B>]) -> String {
    let height = |block: Option<&Rc<B>>| block.map_or(0, |block| block.height());
    t!("blocks {first}–{last}", first = height(blocks.first()), last = height(blocks.last()))
}

/// The beginnings of their hashes.
pub fn hashes<B: Block>(blocks: &[Rc<B>]) -> Value {
    Value::List(blocks.iter().map(|block| block.hash().short().into()).collect())
}

/// Who is where, by the ends of the chains that the nodes go on from, in their order.
pub fn nodes_by_head(heads: impl Iterator<Item = Hash>) -> SortedMap<Hash, Vec<NodeId>> {
    let mut at: SortedMap<Hash, Vec<NodeId>> = SortedMap::default();
    for (place, head) in heads.enumerate() {
        at.get_or_insert_default(head).push(NodeId::from(place));
    }
    at
}

/// So many blocks are shown at most, the newest.
const SHOWN: usize = 250;

/// The tree as a panel: the chain that ends in `main` counts, and `show` says of each block how it looks otherwise.
pub fn tree<B: Block>(
    title: &'static str,
    chain: &Chain<B>,
    main: Option<Hash>,
    show: impl Fn(usize, &B) -> BlockTreeNode,
) -> Panel {
    let first = chain.len().saturating_sub(SHOWN);
    let mut counts = vec![false; chain.len() - first];
    let places = main.into_iter().flat_map(|main| chain.ancestors(main));
    let places = places.filter_map(|entry| chain.place(entry.block.hash()));
    for place in places.map_while(|place| (place as usize).checked_sub(first)) {
        counts[place] = true;
    }
    let node = |place: usize| {
        let entry = chain.entry(place as u32);
        let shown = show(place, &entry.block);
        let parent = (entry.parent as usize).checked_sub(first).filter(|_| place > 0);
        BlockTreeNode {
            parent: parent.map(|parent| parent as u32),
            level: entry.block.height(),
            status: if counts[place - first] { BlockBranchStatus::Main } else { shown.status },
            ..shown
        }
    };
    Panel::Tree(BlockTree { title, nodes: (first..chain.len()).map(node).collect() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Clone, Debug)]
    struct Word(&'static str, &'static str, u64);

    impl Block for Word {
        fn hash(&self) -> Hash {
            Hash::of(self.0)
        }
        fn prev(&self) -> Hash {
            Hash::of(self.1)
        }
        fn height(&self) -> u64 {
            self.2
        }
        fn weight(&self) -> u64 {
            1
        }
    }

    /// a – b – c – d, and c' after b.
    fn chain() -> Chain<Word> {
        let mut chain = Chain::new(Word("a", "", 0));
        for word in
            [Word("b", "a", 1), Word("c", "b", 2), Word("c'", "b", 2), Word("d", "c", 3), Word("x", "y", 9)]
        {
            chain.add(Rc::new(word));
        }
        chain
    }

    #[test]
    fn branches_have_their_last_common_block() {
        let chain = chain();
        assert_eq!(chain.len(), 5);
        assert_eq!(chain.common_ancestor(Hash::of("d"), Hash::of("c'")).block.0, "b");
        assert_eq!(chain.block_at_height(Hash::of("d"), 1).map(|block| block.0), Some("b"));
        let back: Vec<&str> = chain.ancestors(Hash::of("d")).map(|entry| entry.block.0).collect();
        assert_eq!(back, ["d", "c", "b", "a"]);
        assert_eq!(
            chain.blocks_up_to(Hash::of("d"), 2).iter().map(|block| block.0).collect::<Vec<_>>(),
            ["c", "d"]
        );
    }

    #[test]
    fn what_follows_a_forgotten_block_is_forgotten() {
        let mut chain = chain();
        chain.forget(Hash::of("c"));
        assert_eq!((chain.len(), chain.place(Hash::of("d"))), (3, None));
    }
}
