//! The chain's properties, checked among the honest nodes.

use super::chain::{allows, depth};
use super::timestamps::{AHEAD_MAX, is_backdated, is_in_the_future};
use super::versions::first_large_block;
use super::work::difficulty;
use super::{Block, Chain, Coin, Config, Node, OrderStatus, Payment, SHOP, Shop, param, story};
use netsplit_kit::blockchain::Entry;
use netsplit_kit::durability::{DurabilityMonitor, Durable, Loss};
use netsplit_kit::sha256::Hash;
use netsplit_sim::prelude::*;
use netsplit_sim::{NodeSet, SortedSet};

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
        "No coin is stolen, or spent twice in one chain. No honest node accepts a payment that reuses a spent \
         coin or lacks the owner's signature.";
    TIMESTAMPS "Bounded Timestamps":
        "Honest nodes reject blocks with implausible timestamps. A timestamp must not be far behind the \
         blocks before it or far ahead of the node's own clock.";
    PERSISTENCE "Persistence":
        "A confirmed payment is never reversed, provided that enough confirmations are required. After \
         delivering the goods, the shop never switches to a longer chain without the payment. Nor does an \
         honest miner once a payment between miners is confirmed. Each extra confirmation makes a reversal \
         less likely.", durability;
    DURABILITY "Durability":
        "A confirmed block or payment is never lost. Once it has enough confirmations, at least one node \
         stores it.", durability;
    ONE_DELIVERY "Delivered Only Once": "The shop never delivers the goods twice for the same payment.";
}

/// The properties that a deep fork can violate.
const NEED_SHORT_FORKS: &[usize] = &[PREFIX, PERSISTENCE];

/// The message loss from which forks get long, in hundredths of a per cent.
pub const HEAVY_LOSS: u64 = 2_500;

/// Fork detection looks for a sibling among this many of the most recent blocks.
const LATEST: usize = 30;

#[derive(Clone, Debug, Default)]
struct Watched {
    /// How many of the node's blocks have been checked.
    checked: usize,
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
    pub const VALID: Validity = Validity { has_work: true, is_fair: true, is_in_order: true };
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// Every block that any node has ever held.
    pub blocks: Chain,
    /// The validity of each block in `blocks`, at the same index.
    pub judged: Vec<Validity>,
    nodes: Vec<Watched>,
    /// The nodes that have been Byzantine at any time.
    liars: SortedSet<NodeId>,
    /// The miners that have altered a block.
    rewriters: NodeSet,
    /// The payments for which the shop has delivered, and the confirmed payments between miners.
    confirmed: DurabilityMonitor<Payment>,
    /// The newest confirmed block of each chain that an honest node has lost.
    confirmed_blocks: DurabilityMonitor<ConfirmedBlock>,
    /// The coins for which the shop remembered a delivery after its latest event.
    delivered: SortedSet<Coin>,
    has_delivered_twice: bool,
    /// The shop's heads that no later head has outweighed. Only after a wipe is there more than one.
    shop_heads: Vec<Hash>,
    /// Whether a wipe has destroyed blocks that no miner can supply again.
    has_lost_blocks: bool,
    /// Whether honest nodes have followed branches that differ by more than `DEPTH` blocks.
    has_deep_fork: bool,
}

impl Durable for Payment {
    fn loss(&self, node: NodeId) -> Loss {
        let line = if self.to == SHOP {
            sentence!(story::LOST, SHOP, self.by)
        } else {
            sentence!(story::TRANSFER_LOST, self.by, self.to)
        };
        Loss { nodes: vec![node], line }
    }
}

#[derive(Clone, Copy, Debug)]
struct ConfirmedBlock {
    hash: Hash,
    height: u64,
}

impl Durable for ConfirmedBlock {
    fn loss(&self, node: NodeId) -> Loss {
        Loss { nodes: vec![node], line: sentence!(story::BLOCK_LOST, self.height) }
    }
}

/// Returns whether one miner pays another.
fn is_transfer(payment: &Payment) -> bool {
    ![SHOP, payment.by].contains(&payment.to)
}

fn work(blocks: &Chain, head: Hash) -> u64 {
    blocks.get(head).map_or(0, |entry| entry.weight)
}

impl Monitors {
    /// Records the blocks that a node has added since it was last checked.
    fn learn(&mut self, node: NodeId, slot: &NodeState<Node>, report: &mut PropertyReport) {
        let chain = &slot.disk.chain;
        if self.nodes[node.index()].checked > chain.len() {
            self.nodes[node.index()] = Watched::default();
        }
        for entry in chain.since(self.nodes[node.index()].checked) {
            let place = match self.blocks.place(entry.block.hash) {
                Some(place) => place,
                None => self.judge(entry, report),
            };
            if self.judged[place as usize] == Validity::VALID {
                let watched = &mut self.nodes[node.index()];
                watched.best = watched.best.max(entry.weight);
            }
        }
        self.nodes[node.index()].checked = chain.len();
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
            report.add_story_line(sentence!(story::FORKS, twin, block.miner, block.height));
        }

        let place = self.blocks.place(block.prev).expect("a node knows the block before each of its own");
        let parent = self.judged[place as usize];
        let validity = Validity {
            has_work: parent.has_work && block.has_work(),
            is_fair: parent.is_fair && allows(&self.blocks, block),
            is_in_order: parent.is_in_order && !is_backdated(&self.blocks, block),
        };
        self.blocks.add(block.clone());
        self.judged.push(validity);
        self.judged.len() as u32 - 1
    }

    /// Returns another miner that has recently found a block with the same parent, if any.
    fn twin(&self, block: &Block) -> Option<NodeId> {
        let mut latest =
            self.blocks.since(self.blocks.len().saturating_sub(LATEST)).map(|entry| &entry.block);
        latest.find(|other| other.prev == block.prev && other.miner != block.miner).map(|twin| twin.miner)
    }

    fn observe_deliveries(&mut self, shop: &Shop, report: &mut PropertyReport) {
        self.delivered.retain(|coin, ()| shop.orders.contains(coin));
        for (coin, order) in &shop.orders {
            if order.stands == OrderStatus::Waits || self.delivered.contains(coin) {
                continue;
            }
            self.delivered.insert(*coin, ());
            if self.confirmed.items().any(|sale| *sale == order.payment) {
                self.has_delivered_twice = true;
                let line = sentence!(story::DELIVERS_TWICE, SHOP, order.payment.by);
                report.add_violation(ONE_DELIVERY, &[SHOP], line);
            } else {
                self.confirmed.watch(order.payment);
            }
        }
    }

    /// Records the shop's deliveries, and checks that the blocks it abandons take no such payment with them.
    fn persistence(&mut self, slot: &NodeState<Node>, report: &mut PropertyReport) {
        let Some(Node::Shop(_, shop)) = &slot.state else { return };
        self.observe_deliveries(shop, report);
        let head = slot.disk.head;
        if let Some(buyer) = self.find_reversal(head) {
            let line = sentence!(story::REVERSED, SHOP, buyer);
            report.add_violation(PERSISTENCE, &[SHOP], line);
        }
        self.shop_heads.retain(|old| *old != head && work(&self.blocks, *old) >= work(&self.blocks, head));
        self.shop_heads.push(head);
    }

    /// Checks an honest miner's new head on behalf of a shop that is down, and would otherwise switch to it.
    fn persistence_without_shop(
        &mut self,
        head: Hash,
        seen: &MonitorContext<Node>,
        report: &mut PropertyReport,
    ) {
        if seen.nodes[SHOP.index()].health != Health::Up
            && self.nodes.iter().map(|node| node.best).max() == Some(work(&self.blocks, head))
            && let Some(buyer) = self.find_reversal(head)
        {
            let line = sentence!(story::OUTWEIGHED, SHOP, buyer);
            report.add_violation(PERSISTENCE, &[SHOP, seen.node], line);
        }
    }

    /// Returns a buyer who has got the goods, and whose payment the shop loses by switching to `head`.
    fn find_reversal(&mut self, head: Hash) -> Option<NodeId> {
        let blocks = &self.blocks;
        let mut buyer = None;
        let is_reversed = |payment: &&Payment| {
            payment.to == SHOP
                && self.confirmed.items().any(|sale| sale == *payment)
                && depth(blocks, head, payment) == 0
        };
        for &old in self.shop_heads.iter().filter(|old| work(blocks, **old) < work(blocks, head)) {
            let fork = blocks.common_ancestor(old, head).block.height;
            for entry in blocks.ancestors(old).take_while(|entry| entry.block.height > fork) {
                self.has_deep_fork |= entry.block.height > fork + DEPTH;
                buyer =
                    buyer.or_else(|| entry.block.payments.iter().find(is_reversed).map(|payment| payment.by));
            }
        }
        buyer
    }

    fn is_valid(&self, head: Hash) -> bool {
        self.blocks.place(head).is_some_and(|place| self.judged[place as usize] == Validity::VALID)
    }

    /// Checks that an honest miner loses no confirmed payment between miners by leaving the head `old`.
    fn persistence_of_transfers(
        &mut self,
        old: Hash,
        seen: &MonitorContext<Node>,
        report: &mut PropertyReport,
    ) {
        let blocks = &self.blocks;
        let head = seen.nodes[seen.node.index()].disk.head;
        if seen.node == SHOP || !self.is_valid(old) || work(blocks, head) <= work(blocks, old) {
            return;
        }
        let fork = blocks.common_ancestor(old, head).block.height;
        let abandoned = || blocks.ancestors(old).take_while(|entry| entry.block.height > fork);
        let deep = abandoned().skip(seen.config.confirmations as usize - 1);
        let mut payments = deep.flat_map(|entry| &entry.block.payments);
        if let Some(payment) =
            payments.find(|payment| is_transfer(payment) && depth(blocks, head, payment) == 0)
        {
            self.has_deep_fork |= abandoned().count() as u64 > DEPTH;
            let line = sentence!(story::TRANSFER_REVERSED, payment.by, payment.to, seen.node);
            report.add_violation(PERSISTENCE, &[seen.node], line);
        }
    }

    /// Records what was confirmed in the chain that an honest node has just lost.
    fn watch_confirmed(&mut self, head: Hash, seen: &MonitorContext<Node>) {
        if !self.is_valid(head) || !seen.is_wipe || self.liars.contains(&seen.node) {
            return;
        }
        let mut deep = self.blocks.ancestors(head).skip(seen.config.confirmations as usize - 1).peekable();
        if let Some(block) = deep.peek().map(|entry| &entry.block).filter(|block| block.height > 0) {
            self.confirmed_blocks.watch(ConfirmedBlock { hash: block.hash, height: block.height });
        }
        for payment in deep.flat_map(|entry| &entry.block.payments) {
            if is_transfer(payment) && !self.confirmed.items().any(|other| other == payment) {
                self.confirmed.watch(*payment);
            }
        }
    }

    /// Looks for what is gone for good after a node has discarded blocks.
    fn durability(&mut self, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        let chains = || seen.nodes.iter().map(|node| &node.disk.chain);
        let old_head = self.nodes[seen.node.index()].head;
        self.has_lost_blocks |= seen.is_wipe && chains().skip(1).all(|chain| chain.place(old_head).is_none());
        let is_stored = |payment: &Payment| {
            chains().flat_map(|chain| chain.since(0)).any(|entry| entry.block.payments.contains(payment))
        };
        self.watch_confirmed(old_head, seen);
        self.confirmed.unsettle();
        self.confirmed.check(seen.node, is_stored, DURABILITY, report);
        if !self.confirmed.has_lost() {
            let is_stored = |block: &ConfirmedBlock| chains().any(|chain| chain.place(block.hash).is_some());
            self.confirmed_blocks.unsettle();
            self.confirmed_blocks.check(seen.node, is_stored, DURABILITY, report);
        }
    }

    /// Like [`Config::timely_delay`], but allows for a hash rate that has risen since the difficulty was set.
    fn timely_delay(&self, config: &Config) -> u64 {
        let hashes = config.miners * config.rate;
        let easiest = self.blocks.since(0).map(|entry| difficulty(entry.block.target)).fold(hashes, u64::min);
        config.timely_delay() * easiest / hashes
    }

    fn is_honest(&self, node: NodeId, slot: &NodeState<Node>) -> bool {
        !self.liars.contains(&node) && slot.disk.note.is_none()
    }

    /// Checks an honest node's new head, which is at `place` in `blocks`.
    fn check_head(&self, place: u32, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        let entry = self.blocks.entry(place);
        let height = entry.block.height;
        let Validity { has_work, is_fair, is_in_order } = self.judged[place as usize];
        if !has_work {
            let line = sentence!(story::WORKS_ON_NOTHING, seen.node, height);
            report.add_violation(LONGEST, &[seen.node], line);
        } else if entry.weight < self.nodes[seen.node.index()].best {
            let line = sentence!(story::IS_BEHIND, seen.node, height);
            report.add_violation(LONGEST, &[seen.node], line);
        }
        if !is_fair {
            let line = sentence!(story::TAKES_THEFT, seen.node, height);
            report.add_violation(THEFT, &[seen.node], line);
        }
        if !is_in_order {
            let line = sentence!(story::TAKES_BACKDATED, seen.node, height);
            report.add_violation(TIMESTAMPS, &[seen.node], line);
        } else if entry.block.miner != seen.node
            && is_in_the_future(&entry.block, seen.local_time, seen.config)
        {
            let ahead = Value::Time(entry.block.time - seen.local_time);
            let line = sentence!(story::TAKES_FUTURE, seen.node, height, ahead);
            report.add_violation(TIMESTAMPS, &[seen.node], line);
        }
    }

    fn common_prefix(&mut self, head: Hash, seen: &MonitorContext<Node>, report: &mut PropertyReport) {
        let mut nodes = seen.nodes.iter().enumerate().map(|(place, slot)| (NodeId::from(place), slot));
        let dissenter = nodes.find(|(node, slot)| {
            self.is_honest(*node, slot)
                && self.blocks.place(slot.disk.head).is_some()
                && !self.agree(head, slot.disk.head)
        });
        if let Some((other, _)) = dissenter {
            let line = sentence!(story::ARE_APART, seen.node, other, DEPTH);
            report.add_violation(PREFIX, &[seen.node, other], line);
            self.has_deep_fork = true;
        }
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
        if slot.disk.note.is_some() {
            monitors.rewriters.insert(seen.node);
        }
        if slot.fault > 0 {
            monitors.liars.insert(seen.node, ());
        }

        if slot.disk.chain.len() < monitors.nodes[seen.node.index()].checked {
            monitors.durability(seen, report);
        }
        monitors.learn(seen.node, slot, report);
        monitors.persistence(slot, report);
        let head = slot.disk.head;
        let old = std::mem::replace(&mut monitors.nodes[seen.node.index()].head, head);
        if old != head && !monitors.liars.contains(&seen.node) {
            monitors.persistence_without_shop(head, seen, report);
            monitors.persistence_of_transfers(old, seen, report);
        }
        if old != head
            && slot.state.is_some()
            && monitors.is_honest(seen.node, slot)
            && let Some(place) = monitors.blocks.place(head)
        {
            monitors.check_head(place, seen, report);
            monitors.common_prefix(head, seen, report);
        }
    }

    fn check_assumptions(
        run: &mut Assumptions,
        monitors: &Monitors,
        nodes: &[NodeState<Self>],
        config: &Config,
    ) {
        // A wiped node normally downloads the chain again, like any newcomer.
        if monitors.has_lost_blocks || monitors.confirmed.has_lost() || monitors.confirmed_blocks.has_lost() {
            run.assume_disks_survive(ALL_ROLES);
        }
        if monitors.has_delivered_twice {
            run.only_for(&[ONE_DELIVERY], |run| run.assume_disks_survive(&["shop"]));
        }
        run.only_for(NEED_SHORT_FORKS, |run| assume_short_forks(run, monitors, config));
        if nodes.iter().any(|node| node.disk.is_old) && first_large_block(&monitors.blocks).is_some() {
            run.only_for(NEED_SHORT_FORKS, |run| run.add_broken(sentence!(story::RULES_DIFFER)));
        }
        if Self::is_violation_expected(PERSISTENCE, config) {
            run.give_up(&[PERSISTENCE], &[param::confirmations.key]);
        }
        if config.has_dominant_miner() {
            run.give_up(NEED_SHORT_FORKS, &[param::share.key, param::miners.key]);
        }
        if run.network.delay_max > config.timely_delay() {
            run.give_up(NEED_SHORT_FORKS, &[param::interval.key, param::delay_max.key]);
        } else if run.network.delay_max > monitors.timely_delay(config) {
            run.give_up(NEED_SHORT_FORKS, &[param::rate.key, param::delay_max.key]);
        }
        if run.network.loss >= HEAVY_LOSS {
            run.give_up(NEED_SHORT_FORKS, &[param::loss.key]);
        }
    }

    /// The newest blocks can change even without an attacker, so a shop that trusts them trades safety for speed.
    fn is_violation_expected(property: usize, config: &Config) -> bool {
        property == PERSISTENCE && config.confirmations <= DEPTH
    }
}

impl Config {
    /// Returns whether m1 can outpace all other miners together.
    pub(super) fn has_dominant_miner(&self) -> bool {
        self.miners > 1 && self.first_share() >= 5_000
    }

    /// Returns the longest message delay, in µs, at which forks stay short.
    pub(super) fn timely_delay(&self) -> u64 {
        self.interval / 2
    }
}

/// Forks stay short if honest miners have most of the hash rate and quickly accept each other's blocks.
fn assume_short_forks(run: &mut Assumptions, monitors: &Monitors, config: &Config) {
    run.assume_no_partitions();
    let hash_rate = |nodes: &NodeSet| nodes.iter().map(|node| config.hash_share(node)).sum::<u64>();
    let nodes = || (0..=config.miners as usize).map(NodeId::from);
    let byzantine = hash_rate(&run.faults.byzantine);
    let total = hash_rate(&nodes().skip(1).collect());
    let percent = [(100 * byzantine / total.max(1)).into()];
    if 2 * byzantine >= total {
        run.add_broken(story::NO_HONEST_MAJORITY.fill_placeholders(percent));
    } else if byzantine > 0 && monitors.has_deep_fork {
        run.add_broken(story::LUCKY_MINORITY.fill_placeholders(percent));
    }
    if monitors.has_deep_fork {
        let one = |miner: NodeId| sentence!(story::REWRITTEN, miner);
        run.add_broken_by(&monitors.rewriters, &one, sentence!(story::SEVERAL_REWRITTEN));
    }

    let errors = || nodes().map(|node| run.clock_error(node));
    let bound = AHEAD_MAX * config.interval;
    if errors().min().zip(errors().max()).is_some_and(|(low, high)| high.abs_diff(low) > bound) {
        run.add_broken(sentence!(story::CLOCKS_APART, Value::Time(bound)));
    }

    // A miner that misses a few blocks catches up, so these faults only matter if a fork has outlasted them.
    let faults = run.faults;
    let was_absent = faults.restarted.iter().chain(faults.paused.iter()).any(|node| node != SHOP);
    let was_late = faults.was_message_lost || run.longest_delay > monitors.timely_delay(config);
    if monitors.has_deep_fork && (was_absent || was_late) {
        run.add_broken(sentence!(story::SPREAD_SLOWLY));
    }
}
