//! The picture of proof of work: the block tree, with an attacker's blocks in red, above the miners and
//! their shares of the hash rate.

use super::panels;
use crate::proof_of_work::versions::has_large_block;
use crate::proof_of_work::{self as pow, Message, Node, Order, OrderStatus, SHOP};
use netsplit_sim::{
    Block, BlockBranchStatus, BlockNote, BlockTree, BlockTreeNode, Bubble, Card, Cell, Figure, Gauge, Group,
    Icon, NodeId, NodeSet, NodeState, Note, Part, Payload, PayloadContent, Picture, PictureContext, Tone,
};
use netsplit_text::{shown, t, tn};
use std::cmp::Reverse;

type World<'a> = PictureContext<'a, Node>;

/// The colours of blocks, as in [`Cell::hue`].
const BLUE: u64 = 1;
const GREEN: u64 = 4;
const RED: u64 = 5;

pub fn picture(world: &World) -> Picture {
    let card = |node| if node == SHOP { shop_card(world) } else { miner_card(world, node) };
    let mut picture = Picture::new(world.ids().map(card).collect());
    let tree = Block::Figure(picture.add_figure(block_tree(world)));
    let heading = picture.add_group(Group { is_heading: true, ..Group::new(t!("Share of the hash rate")) });
    let bus = Block::Figure(picture.add_figure(Figure::Bus));
    let miners: Vec<NodeId> = world.ids().filter(|node| *node != SHOP).collect();
    let row = |nodes: &[NodeId]| Block::row(nodes.iter().copied()).tight();
    let with_shop = |miners: Block| Block::row([miners, SHOP.into()]).tight();
    let (above, below) = miners.split_at((miners.len() + 1).div_ceil(2).min(miners.len()));
    // The gap keeps a cut between the two rows off the bus.
    let gap =
        Block::Figure(picture.add_figure(Figure::Note(Note { has_two_lines: true, ..Note::default() })));
    picture.arrangements = vec![
        Block::column([tree.clone(), with_shop(row(&miners).in_group(heading)), bus.clone()]).tight(),
        Block::column([tree.clone(), row(above).in_group(heading), bus.clone(), gap, with_shop(row(below))])
            .tight(),
        Block::column([tree, row(above).in_group(heading), bus, with_shop(row(below))]).tight(),
    ];
    picture
}

/// Returns the colour of a miner's blocks, which says only whether the miner is honest.
fn hue(nodes: &[NodeState<Node>], miner: NodeId) -> u64 {
    match nodes[miner.index()].fault {
        _ if miner == SHOP => 0,
        0 => BLUE,
        _ => RED,
    }
}

fn has_two_versions(nodes: &[NodeState<Node>]) -> bool {
    nodes.iter().any(|node| node.disk.is_old)
}

/// Like [`hue`], but the blocks that only version 0.8 accepts are green, as its miners are.
pub fn block_hue(nodes: &[NodeState<Node>], blocks: &pow::Chain, block: &pow::Block) -> u64 {
    match hue(nodes, block.miner) {
        BLUE if has_two_versions(nodes) && has_large_block(blocks, block.hash) => GREEN,
        hue => hue,
    }
}

fn miner_card(world: &World, node: NodeId) -> Card {
    let share = world.config.hash_share(node);
    let is_old = world.node(node).disk.is_old;
    let is_new = !is_old && has_two_versions(world.nodes);
    let hue = Some(match hue(world.nodes, node) {
        BLUE if is_new => GREEN,
        hue => hue,
    });
    // Rounded to whole numbers, the shares wouldn't add up to 100.
    let decimal_places = u32::from(!share.is_multiple_of(100));
    let label = t!("{share}%", share = shown(share as f64 / 100.0, decimal_places));
    let conduct = match world.node(node).fault {
        Some(_) => Note::toned(t!("attacker"), Tone::Byzantine),
        None if world.node(node).state.is_none() => Note::default(),
        None if is_old || is_new => {
            Note::new(t!("version {version}", version = if is_old { "0.7" } else { "0.8" }))
        }
        None => Note::new(t!("on block {height}", height = world.node(node).disk.height())),
    };
    Card {
        icon: Icon::Pickaxe,
        status: String::new(),
        tone: Some(Tone::Follow),
        width: 100,
        parts: vec![
            Part::Gauge(Gauge { filled: (share / 10) as u32, hue, label, running: None }),
            Part::Note(conduct),
        ],
        ..world.card(node)
    }
}

fn shop_card(world: &World) -> Card {
    let bubble = match reversed_payments(world) {
        count @ 2.. => Some(Bubble::bad(t!("{count} payments were reversed", count))),
        _ => current_order(world).map(|order| shop_bubble(order, world.config.confirmations)),
    };
    Card { width: 122, bubble, ..world.card(SHOP) }
}

fn reversed_payments(world: &World) -> usize {
    let Some(Node::Shop(_, shop)) = world.node(SHOP).state else { return 0 };
    shop.orders.iter().filter(|(_, order)| order.stands == OrderStatus::Unpaid).count()
}

/// Returns an order whose payment has dropped out of the chain, or else the shop's newest order.
pub fn current_order(world: &World) -> Option<Order> {
    let Node::Shop(peer, shop) = world.node(SHOP).state? else { return None };
    shop.orders.iter().map(|(_, order)| *order).max_by_key(|order| {
        let arrival = peer.payments.iter().position(|payment| *payment == order.payment);
        (order.stands == OrderStatus::Unpaid, arrival, Reverse(order.depth))
    })
}

fn shop_bubble(order: Order, needed: u64) -> Bubble {
    let depth = order.depth;
    let number = u64::from(order.payment.by.0);
    match order.stands {
        OrderStatus::Waits => Bubble::new(tn!(
            needed,
            "M{number} has {depth} of {n} confirmation",
            "M{number} has {depth} of {n} confirmations",
            number,
            depth
        )),
        OrderStatus::Delivered => Bubble::new(t!("M{number} has paid: goods delivered", number)),
        OrderStatus::Unpaid => Bubble::bad(t!("M{number}'s payment was reversed", number)),
        OrderStatus::Cheated => Bubble::bad(t!("Cheated: coin spent twice")),
    }
}

fn block_tree(world: &World) -> Figure {
    let (mut tree, _) = panels::tree(world.nodes, world.monitors, |block| BlockTreeNode {
        label: if block.height == 0 { t!("genesis").to_owned() } else { block.hash.short() },
        ..BlockTreeNode::default()
    });
    // The shop's tip matters only while it can differ from the miners'.
    for node in &mut tree.nodes {
        let shows_shop = node.status == BlockBranchStatus::Side || !world.network.cuts.is_empty();
        node.at.retain(|node| (shows_shop || *node != SHOP) && world.node(*node).state.is_some());
    }
    let blocks = world.monitors.blocks.since(world.monitors.blocks.len() - tree.nodes.len());
    let blocks: Vec<&pow::Block> = blocks.into_iter().map(|entry| &*entry.block).collect();
    let on_main = tree.nodes.iter().zip(&blocks).filter(|(node, _)| node.status == BlockBranchStatus::Main);
    let confirmed: Vec<_> = on_main.flat_map(|(_, block)| &block.payments).collect();
    // A payment isn't reversed until the miners have left its branch.
    let is_settled =
        tree.nodes.iter().all(|node| node.status != BlockBranchStatus::Side || node.at.is_empty());
    for (node, block) in tree.nodes.iter_mut().zip(&blocks).filter(|_| is_settled) {
        let mut to_shop = block.payments.iter().filter(|payment| payment.to == SHOP);
        let is_spent =
            to_shop.any(|paid| confirmed.iter().any(|other| other.coin == paid.coin && other.to != SHOP));
        node.mark = (is_spent && node.status == BlockBranchStatus::Side).then_some(("✗", ""));
    }
    let contents =
        (0..).zip(&blocks).filter_map(|(nth, block)| Some((nth, contents(world, block)?))).collect();
    let is_attackers = |nth: u32| world.node(blocks[nth as usize].miner).fault.is_some();
    Figure::BlockTree { remarks: remarks(&tree, &blocks, is_attackers), contents, tree, rivals: None }
}

/// Names the most remarkable thing in a block.
fn contents(world: &World, block: &pow::Block) -> Option<Note> {
    let kept = block.payments.iter().find(|payment| payment.by == payment.to);
    match kept {
        Some(payment) if payment.coin.of != payment.by => Some(Note::toned(t!("theft"), Tone::Bad)),
        Some(_) => Some(Note::toned(t!("pays self"), Tone::Bad)),
        None if block.is_large => Some(Note::toned(t!("large"), Tone::Bad)),
        None if block.note.is_some() && block.height > 0 => Some(Note::toned(t!("altered"), Tone::Bad)),
        None if let Some(paid) = block.payments.iter().find(|payment| payment.to == SHOP) => {
            // An attacker's payment is told from its twin by the payee, and any other by the payer.
            Some(Note::new(match world.node(paid.by).fault {
                Some(_) => t!("pays shop").to_owned(),
                None => payers(block),
            }))
        }
        None => block.payments.first().map(|_| Note::new(t!("payment"))),
    }
}

/// Names the miner that pays the shop in a block. Several are counted, because their names wouldn't fit.
fn payers(block: &pow::Block) -> String {
    let to_shop = block.payments.iter().filter(|payment| payment.to == SHOP);
    let payers: NodeSet = to_shop.map(|payment| payment.by).collect();
    match payers.iter().map(|payer| u64::from(payer.0)).collect::<Vec<_>>()[..] {
        [number] => t!("M{number} pays", number),
        _ => t!("{count} payers", count = payers.len()),
    }
}

/// Says at the end of each branch how that branch stands.
fn remarks(tree: &BlockTree, blocks: &[&pow::Block], is_attackers: impl Fn(u32) -> bool) -> Vec<BlockNote> {
    let mut is_tip = vec![true; tree.nodes.len()];
    for node in &tree.nodes {
        // The main chain ends at its last public block, even if another branch continues from there.
        let parent = node.parent.map(|parent| parent as usize);
        let is_main = |node: &BlockTreeNode| node.status == BlockBranchStatus::Main;
        if let Some(parent) = parent.filter(|parent| is_main(node) || !is_main(&tree.nodes[*parent])) {
            is_tip[parent] = false;
        }
    }
    let height = |status| tree.nodes.iter().filter(|node| node.status == status).map(|node| node.level).max();
    let main = height(BlockBranchStatus::Main);
    let [side, secret, refused] =
        [BlockBranchStatus::Side, BlockBranchStatus::Secret, BlockBranchStatus::Refused].map(height);
    let is_reversed = |tip: u32| {
        let mut branch = std::iter::successors(Some(tip), |nth| tree.nodes[*nth as usize].parent);
        branch.any(|nth| tree.nodes[nth as usize].mark.is_some())
    };
    let has_reversal = tree.nodes.iter().any(|node| node.mark.is_some());
    let remark = |nth: u32, node: &BlockTreeNode| match node.status {
        BlockBranchStatus::Secret => Note::toned(t!("attacker's secret chain"), Tone::Byzantine),
        BlockBranchStatus::Refused => Note::toned(t!("invalid"), Tone::Bad),
        _ if node.hue == GREEN && !node.at.is_empty() => Note::toned(t!("0.7 rejects this"), Tone::Bad),
        BlockBranchStatus::Main | BlockBranchStatus::Side if side == main && Some(node.level) == main => {
            Note::new(t!("tied"))
        }
        BlockBranchStatus::Side if is_reversed(nth) => Note::toned(t!("payment reversed"), Tone::Bad),
        BlockBranchStatus::Main if has_reversal && is_attackers(nth) => {
            Note::new(t!("attacker's chain wins"))
        }
        BlockBranchStatus::Main if side.is_some() && is_attackers(nth) => {
            Note::toned(t!("attacker's longer chain"), Tone::Byzantine)
        }
        BlockBranchStatus::Main if secret >= main => Note::new(t!("public chain")),
        BlockBranchStatus::Main if refused >= main => Note::new(t!("valid chain")),
        // Without a rival, "longest" says nothing, so there is room to show what links the blocks.
        BlockBranchStatus::Main if side.or(secret).or(refused).is_none() => {
            let parent = blocks[nth as usize].prev.short();
            Note::new(if node.level == 1 {
                t!("after genesis").to_owned()
            } else {
                t!("contains {parent}", parent)
            })
        }
        BlockBranchStatus::Main => Note::new(t!("longest chain")),
        BlockBranchStatus::Side if node.at.is_empty() => Note::new(t!("abandoned")),
        BlockBranchStatus::Side => Note::new(t!("shorter chain")),
    };
    let tips = (0_u32..).zip(&tree.nodes).filter(|(nth, node)| is_tip[*nth as usize] && node.level > 0);
    tips.map(|(nth, node)| (nth, remark(nth, node))).collect()
}

/// A broadcast is drawn once: a block on its way to the shop, and a payment on its way to the payee.
pub fn payload(message: &Message, (_, to): (NodeId, NodeId), world: &World) -> Option<Payload> {
    let cell = |block: &pow::Block| {
        PayloadContent::Cells(vec![Cell::new(
            t!("Block {height}", height = block.height),
            block_hue(world.nodes, &world.monitors.blocks, block),
        )])
    };
    let content = match message {
        // A payment's own label is the name of its coin, which means nothing without the inspector.
        Message::Payment(payment) if to == payment.to => PayloadContent::Text(t!("Payment").to_owned()),
        Message::Block(block) if to == SHOP => cell(block),
        Message::Blocks(blocks) => cell(blocks.last()?),
        Message::Payment(_) | Message::Block(_) | Message::Request(_) => PayloadContent::Hidden,
        Message::Goods => return None,
    };
    Some(content.into())
}
