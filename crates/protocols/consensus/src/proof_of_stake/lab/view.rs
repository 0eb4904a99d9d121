//! How validators are displayed: glyphs, inspector fields, the block tree and the table of stakes.

use crate::proof_of_stake::stake::COIN;
use crate::proof_of_stake::{Block, Config, Monitors, Timer, Validator};
use netsplit_kit::blockchain;
use netsplit_kit::sha256::Hash;
use netsplit_sim::{
    BlockTreeNode, CommandParser, CommandSpec, Epoch, FormattedMs, Glyph, GlyphShape, LogCell, NetworkConfig,
    NodeContext, NodeId, NodeState, NodeView, Panel, ProtocolView, Tone, Value, format_decimal, label,
};
use netsplit_text::{marked, msg, t};

impl ProtocolView for Validator {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = &[];

    fn timer_name(_: Timer) -> &'static str {
        msg!("slot")
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let last = node.disk.head_block();
        let has_proposed = last.proposer == node.me && last.height > 0;
        let (role, shape, tone) = if has_proposed {
            (label!("proposer"), GlyphShape::Crown, Tone::Lead)
        } else {
            (label!("validator"), GlyphShape::Plain, Tone::Follow)
        };
        Glyph {
            role,
            shape,
            tone,
            epoch: Some(Epoch { word: msg!("block"), mark: "#", number: node.disk.height() }),
        }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        let (disk, spacing) = (node.disk, node.config.spacing);
        let sure = disk.finalized.1 * spacing;
        out.add_disk_field(msg!("finalized up to"), sure);
        out.add_disk_field(
            msg!("justified"),
            disk.justified.iter().map(|(_, height)| height * spacing).max(),
        );
        out.add_disk_field(msg!("votes"), disk.votes.len() as u64);
        let stake = disk.head_block().stake(node.me, node.config);
        out.add_disk_field(msg!("stake"), coins(stake));
        if stake == 0 {
            out.add_badge(t!("slashed"), Tone::Bad);
        }
        if disk.height() > 0 {
            out.caption = Some(t!("finalized up to {block}", block = sure));
        }
        let cell = |block: &Block| LogCell {
            index: block.height,
            mark: "v",
            epoch: u64::from(block.proposer.0) + 1,
            value: block.hash.short(),
            committed: block.height <= sure,
        };
        blockchain::view(&disk.chain, disk.head, cell, out);
    }

    fn panels(slots: &[NodeState<Self>], monitors: &Monitors, config: &Config) -> Vec<Panel> {
        let at = blockchain::nodes_by_head(slots.iter().map(|slot| slot.disk.head));
        let main = at.iter().max_by_key(|(hash, nodes)| {
            (nodes.len(), monitors.blocks.get(*hash).map_or(0, |entry| entry.block.height))
        });
        let main = main.map(|(hash, _)| *hash);
        let is_final = |hash: Hash| monitors.finalized.contains(&hash);
        let is_justified = |hash: Hash| slots.iter().any(|slot| slot.disk.justified.contains(&hash));
        let tree = blockchain::tree(msg!("Blocks"), &monitors.blocks, main, |_, block| BlockTreeNode {
            label: format!("v{}", block.proposer.0 + 1),
            hue: u64::from(block.proposer.0) + 1,
            at: at.get(&block.hash).cloned().unwrap_or_default(),
            text: block.text(),
            mark: match () {
                () if !config.is_checkpoint(block.height) => None,
                () if is_final(block.hash) => Some(("✓✓", msg!("finalized"))),
                () if is_justified(block.hash) => Some(("✓", msg!("justified"))),
                () => None,
            },
            ..BlockTreeNode::default()
        });
        vec![tree, stakes(slots, config)]
    }

    fn setting_warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
        warnings(config, network)
    }
}

/// Formats a stake in coins, rounded up to hundredths so that only a slashed validator shows 0.
fn coins(stake: u64) -> Value {
    Value::Text(marked(format_decimal(stake.div_ceil(COIN / 100) as i64, 2)))
}

/// Builds the table of stakes. Stakes depend on the chain, and a crashed or partitioned validator can have a
/// different chain from the other validators.
fn stakes(slots: &[NodeState<Validator>], config: &Config) -> Panel {
    let heads: Vec<&Block> = slots.iter().map(|slot| slot.disk.head_block()).collect();
    let row = |(place, own): (usize, &&Block)| {
        let validator = NodeId::from(place);
        let stake = own.stake(validator, config);
        let share = t!("{share}%", share = 100 * stake / own.total_stake(config));
        let lowest = heads.iter().map(|head| head.stake(validator, config)).min();
        vec![validator.into(), coins(stake), share.into(), lowest.map(coins).into()]
    };
    let head = vec![
        msg!("validator"),
        msg!("stake in its own chain"),
        msg!("voting weight there"),
        msg!("lowest stake in any chain"),
    ];
    Panel::Table { title: msg!("Stakes"), head, rows: heads.iter().enumerate().map(row).collect() }
}

/// Warns if a block can arrive after its slot has ended, or if a vote can arrive too late to avoid the
/// inactivity leak.
pub fn warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
    let (delay, slot) = (FormattedMs(network.delay_max), FormattedMs(config.slot));
    let mut warnings = Vec::new();
    if network.delay_max >= config.slot {
        warnings.push(t!(
            "Messages can take {delay}, but a slot lasts only {slot}. The next proposer might not have the \
             latest block yet.",
            delay,
            slot,
        ));
    }
    if config.leak && 2 * network.delay_max >= config.spacing * config.slot {
        warnings.push(t!(
            "Messages can take {delay}, so a vote might arrive after the next checkpoint. The inactivity \
             leak then takes stake from validators that did vote.",
            delay,
        ));
    }
    warnings
}
