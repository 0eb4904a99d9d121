use super::commands::COMMANDS;
use crate::placement::{
    Config, FailureDomain, KEEPER, Kind, Monitors, Placement, Scheme, Timer, key_position, rack, ring_points,
};
use netsplit_sim::{
    CommandParser, CommandSpec, Glyph, GlyphShape, HashRingView, NetworkConfig, NodeContext, NodeId,
    NodeState, NodeView, Panel, ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t, tn};

impl ProtocolView for Placement {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

    /// Storage nodes talk to each other only while keys are moving.
    fn talks_to(from: &NodeContext<Self>, to: &NodeContext<Self>) -> bool {
        !matches!((from.kind, to.kind), (Kind::Node, Kind::Node))
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Refresh => msg!("next map check"),
            Timer::Timeout => msg!("no reply"),
            Timer::Workload => msg!("workload"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let is_in = node.disk.map.members.iter().any(|member| member.node == node.me);
        let (role, shape, tone) = match node.kind {
            Kind::Keeper => (label!("keeper"), GlyphShape::Crown, Tone::Lead),
            Kind::Client => (label!("client"), GlyphShape::Square, Tone::Client),
            Kind::Node if is_in => (label!("node"), GlyphShape::Plain, Tone::Follow),
            Kind::Node => (label!("outside" => "spare"), GlyphShape::Plain, Tone::Candidate),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        let (config, keys) = (node.config, &node.disk.keys);
        out.add_disk_field(msg!("epoch"), node.disk.map.epoch);
        out.hash_ring = (config.way == Scheme::Ring).then(|| hash_ring(node));
        if node.kind != Kind::Node {
            return;
        }
        out.add_badge(tn!(keys.len() as u64, "{n} key", "{n} keys"), Tone::Follow);
        if config.way == Scheme::Crush {
            let rack = char::from(b'A' + rack(node.me, config.racks) as u8).to_string();
            out.add_badge(t!("rack {rack}", rack), Tone::Follow);
        }
        let count = node.disk.keys_to_send().len() as u64;
        if count > 0 {
            out.add_badge(t!("sending {count}", count), Tone::Lead);
        }
        out.add_disk_field(
            msg!("keys"),
            Value::List(keys.iter().map(|key| Value::Text(format!("k{key}"))).collect()),
        );
        if let Some(Placement::Node(state)) = node.state {
            out.add_memory_field(msg!("pending reads"), state.waiting.len() as u64);
        }
    }

    fn setting_warnings(config: &Config, _: &NetworkConfig) -> Vec<String> {
        let by_rack = config.way == Scheme::Crush && config.domain == FailureDomain::Rack;
        let warning = if by_rack && config.replicas > config.racks {
            t!(
                "CRUSH puts at most one replica of a key in each rack, and there are fewer racks than replicas."
            )
        } else if config.replicas > config.nodes {
            t!("A node stores at most one replica of a key, and there are fewer nodes than replicas.")
        } else {
            return Vec::new();
        };
        vec![warning.to_owned()]
    }

    fn panels(slots: &[NodeState<Self>], _: &Monitors, _: &Config) -> Vec<Panel> {
        let map = &slots[KEEPER.index()].disk.map;
        let row = |(slot, number): (&NodeState<Self>, u16)| {
            let weight =
                map.members.iter().find(|member| member.node.0 == number).map(|member| member.weight);
            let is_node = weight.is_some() || !slot.disk.keys.is_empty();
            is_node.then(|| {
                vec![Value::Node(NodeId(number)), weight.into(), (slot.disk.keys.len() as u64).into()]
            })
        };
        let rows = slots.iter().zip(0..).filter_map(row).collect();
        vec![Panel::Table {
            title: msg!("Keys"),
            head: vec![msg!("Node"), msg!("Weight"), msg!("Keys")],
            rows,
        }]
    }
}

/// The ring is drawn from the keeper's map, which is the newest.
fn hash_ring(node: &NodeContext<Placement>) -> HashRingView {
    let coarse = |position: u64| (position >> 32) as u32;
    let of_key = |key: u16| coarse(key_position(key.into()));
    let stored_keys = node.disk.keys.iter().map(|key| of_key(*key)).collect();
    let mut ring = HashRingView { stored_keys, ..HashRingView::default() };
    if node.kind == Kind::Keeper {
        for member in &node.disk.map.members {
            ring.points.extend(ring_points(*member, node.config.points).map(|at| (coarse(at), member.node)));
        }
        ring.points.sort_unstable();
    }
    if let Some(Placement::Client(client)) = node.state {
        ring.wanted_keys.extend(client.pending.map(|read| (of_key(read.key), format!("k{}", read.key))));
    }
    ring
}
