//! Proof of work: a chain of blocks that anyone can extend by doing work, and that can't be changed
//! afterwards without redoing that work.
//!
//! Source: Satoshi Nakamoto, *Bitcoin: A Peer-to-Peer Electronic Cash System*, 2008. The modules based on
//! that paper are `block` (§2 and §3), `work` (§4), `chain`, `peer` and `miner` (§5), `rewards` (§6), `shop`
//! (the recipient in §11) and `odds` (§11). `odds` also has the exact figures from Meni Rosenfeld, *Analysis
//! of Hashrate-Based Double Spending*, 2014, and `timestamps` has Bitcoin's own checks. `selfish` is
//! Algorithm 1 of Ittay Eyal and Emin Gün Sirer, *Majority Is Not Enough*, 2014. `properties` checks the
//! common prefix property of Juan Garay, Aggelos Kiayias and Nikos Leonardos, *The Bitcoin Backbone
//! Protocol*, 2015.
//!
//! The work is real: a block's hash is the SHA-256 of its text, and miners search for a nonce that makes the
//! hash low enough. The simulated duration of a search follows from the number of hashes tried. A block lists
//! its payments directly; the Merkle tree of §7, which only saves space, is left out. Every miner starts with
//! coins, and its earnings are tallied but never spent. Nodes send their own blocks to all other nodes and
//! don't relay blocks.

mod block;
pub mod byzantine;
mod chain;
mod double_spending;
pub mod lab;
mod message;
mod miner;
pub mod odds;
pub mod parameters;
mod peer;
mod properties;
mod rewards;
mod selfish;
mod shop;
pub mod story;
mod timestamps;
mod versions;
mod work;

pub use block::{Block, Coin, Payment};
pub use chain::Chain;
pub use double_spending::DoubleSpend;
pub use message::Message;
pub use miner::Miner;
pub use parameters::{Config, param};
pub use peer::{Disk, Peer};
pub use properties::Monitors;
pub use shop::{Order, OrderStatus, Shop};

use netsplit_sim::{ByzantineFault, NodeId, NodeSpec, Protocol, StagePosition, ran};
use netsplit_text::noun;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Accepts payments and delivers goods.
    Shop,
    Miner,
}

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Node {
    /// The shop, which accepts payments and delivers goods.
    Shop(Peer, Shop),
    /// A miner, which searches for blocks.
    Miner(Peer, Miner),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// Fires when the miner has found a block or finished a batch of hashes.
    Search,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Pay a coin to the given node.
    Pay(NodeId),
    /// Rewrite the block at the given height with the given note.
    Alter { height: u64, note: Box<str> },
    /// Make the next block too large for version 0.7.
    MineLargeBlock,
    /// Switch to version 0.7.
    Downgrade,
}

/// New information that arrived in a message and that the node has to react to.
enum News {
    Payment(Payment),
    LongerChain,
}

pub type Context<'a> = netsplit_sim::Context<'a, Node>;

pub const SHOP: NodeId = NodeId(0);

impl Node {
    /// Returns the state that shops and miners have in common.
    pub fn peer(&self) -> &Peer {
        match self {
            Node::Shop(peer, _) | Node::Miner(peer, _) => peer,
        }
    }
}

impl Protocol for Node {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const BYZANTINE_FAULTS: &'static [ByzantineFault] = byzantine::BYZANTINE_FAULTS;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let disk = Disk::new(config);
        let spec = |place: u64, kind, role, stands| {
            let name = block::name(NodeId(place as u16));
            let is_old = kind == Kind::Miner && place + config.old_miners > config.miners;
            NodeSpec { name, kind, role, place: stands, disk: Disk { is_old, ..disk.clone() } }
        };
        let shop = spec(0, Kind::Shop, noun!("shop"), StagePosition::Side);
        let miners =
            (1..=config.miners).map(|place| spec(place, Kind::Miner, noun!("miner"), StagePosition::Ring));
        std::iter::once(shop).chain(miners).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        let peer = Peer::start(cx);
        if cx.now > 0 {
            peer::ask_for_tips(cx);
        }
        match kind {
            Kind::Shop => Node::Shop(peer, cx.disk.shop.clone().unwrap_or_default()),
            Kind::Miner => {
                let mut miner = Miner::default();
                miner.mine(&peer, cx);
                Node::Miner(peer, miner)
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        let (Node::Shop(peer, _) | Node::Miner(peer, _)) = self;
        let news = match message {
            Message::Payment(payment) => peer.on_payment(payment).then_some(News::Payment(payment)),
            Message::Block(block) => peer.on_blocks(from, vec![block], cx).then_some(News::LongerChain),
            Message::Blocks(blocks) => peer.on_blocks(from, blocks, cx).then_some(News::LongerChain),
            Message::Request(wanted) => return peer.send_missing_blocks(from, wanted, cx),
            Message::GetTip(head) => return peer.send_tip(from, head, cx),
            Message::Goods => None,
        };
        let Some(news) = news else { return };
        match (self, news) {
            (Node::Shop(peer, shop), News::Payment(payment)) => {
                shop.expect(&payment);
                shop.on_news(peer, cx);
            }
            (Node::Shop(peer, shop), News::LongerChain) => shop.on_news(peer, cx),
            // A payment changes the contents of the next block, but not its parent.
            (Node::Miner(peer, miner), News::Payment(_)) => {
                ran!(cx, "on-payment");
                miner.mine(peer, cx);
            }
            (Node::Miner(peer, miner), News::LongerChain) => miner.on_longer_chain(peer, cx),
        }
    }

    fn on_timer(&mut self, Timer::Search: Timer, cx: &mut Context) {
        if let Node::Miner(peer, miner) = self {
            miner.on_mining_timer(peer, cx);
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        let Node::Miner(peer, miner) = self else { return };
        match command {
            Command::Pay(to) => miner.pay(to, peer, cx),
            Command::Alter { height, note } => miner.alter_block(height, &note, peer, cx),
            Command::MineLargeBlock => miner.plan_large_block(peer, cx),
            Command::Downgrade => miner.downgrade(peer, cx),
        }
    }

    /// A miner is rebuilt with the software that it had. That includes the genesis block, whose target depends on the
    /// hash rate at the start of the run.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        let genesis = &old.chain.entry(0).block;
        new.chain = Chain::new(Block::clone(genesis));
        new.head = genesis.hash;
        new.is_old = old.is_old;
    }
}
