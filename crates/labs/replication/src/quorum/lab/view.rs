//! How the lab is drawn: glyphs, the inspector's fields, and the tables of keys and Merkle trees.

use super::{messages, picture};
use crate::quorum::cassandra::OpKind;
use crate::quorum::client::Client;
use crate::quorum::coordinator::{ActiveRequest, RequestKind};
use crate::quorum::disk::Disk;
use crate::quorum::partitioning::{Range, range_of};
use crate::quorum::replication::replicas;
use crate::quorum::story::named;
use crate::quorum::tombstones::is_deleted;
use crate::quorum::versioning::reconciled;
use crate::quorum::{Config, Kind, Message, Monitors, Quorum, Timer};
use netsplit_kit::dotted_versions::Siblings;
use netsplit_kit::merkle::{ROOT, children, is_leaf, level};
use netsplit_kit::quorum::{Tally, vote_dots};
use netsplit_sim::SortedSet;
use netsplit_sim::prelude::*;
use std::collections::VecDeque;
use std::rc::Rc;

impl ProtocolView for Quorum {
    const COMMANDS: Commands<Self> = super::commands::COMMANDS;
    const LIVE: Live<Self> = super::live::LIVE;
    const STARTING_STATE: netsplit_sim::StartingState<Self> = crate::quorum::given::STARTING_STATE;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Deadline => msg!("coordinator timeout"),
            Timer::Handoff => msg!("handoff"),
            Timer::Compare => msg!("anti-entropy"),
            Timer::Heartbeat => msg!("heartbeat"),
            Timer::Patience => msg!("client timeout"),
            Timer::Workload => msg!("next request"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, shape, tone) = match (node.kind, node.state) {
            (Kind::Client, _) => (label!("client"), GlyphShape::Square, Tone::Client),
            (Kind::Replica, Some(Quorum::Replica(replica))) if !replica.open.is_empty() => {
                (label!("coordinator"), GlyphShape::Plain, Tone::Lead)
            }
            (Kind::Replica, _) => (label!("node"), GlyphShape::Plain, Tone::Follow),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.state {
            Some(Quorum::Client(client)) => view_client(client, out),
            Some(Quorum::Replica(replica)) => {
                view_disk(node.disk, node.config, out);
                let requests = replica.open.iter().map(|open| progress(open, node.me, node.config) + ";");
                out.add_memory_field(msg!("coordinating"), Value::list(requests));
            }
            None => view_disk(node.disk, node.config, out),
        }
    }

    fn title(node: &NodeContext<Self>, _: &str) -> Option<String> {
        picture::title(node.me, node.config)
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(picture::picture(world))
    }

    fn payload(message: &Message, from: NodeId, to: NodeId, world: &PictureContext<Self>) -> Option<Payload> {
        Some(picture::payload(message, from, to, world))
    }

    fn panels(slots: &[NodeState<Self>], _: &Monitors, config: &Config) -> Vec<Panel> {
        vec![keys(slots, config), trees(slots, config)]
    }

    fn setting_warnings(config: &Config, _network: &NetworkConfig) -> Vec<String> {
        let n = config.replica_count();
        let sum = config.smallest_quorum(OpKind::Read) + config.smallest_quorum(OpKind::Write);
        let wanted = config.replication_factor(Tally::first(config.nodes));
        let warning = if n < wanted {
            t!(
                "A site has fewer than N nodes: each key has only {n} replicas, but consistency levels are based on {wanted}.",
                n,
                wanted
            )
        } else if sum <= n {
            t!("R + W = {sum}, which isn't more than N = {n}: a read can miss the latest write.", sum, n)
        } else if config.sloppy {
            t!("Reads can be stale even though R + W > N, because a sloppy quorum also counts stand-ins.")
                .into()
        } else {
            return Vec::new();
        };
        vec![warning]
    }
}

fn view_disk(disk: &Disk, config: &Config, out: &mut NodeView) {
    if disk.store.is_empty() && disk.hints.is_empty() && disk.operations == 0 {
        return;
    }
    let values = disk.store.iter().map(|(key, stored)| ((&**key).into(), stored.text().as_deref().into()));
    out.add_disk_field(msg!("store"), Value::Map(values.collect()));

    let vectors =
        disk.store.iter().map(|(key, stored)| Value::List(vec![(&**key).into(), stored.history().vector()]));
    out.add_disk_field(msg!("version vectors"), Value::List(vectors.collect()));

    let hints =
        disk.hints.iter().map(|((target, key), kept)| ((*target).into(), Value::Text(named(key, kept))));
    out.add_disk_field(msg!("hints"), Value::Map(hints.collect()));

    let roots = Range::around_the_ring(config).filter_map(|range| {
        let hash = disk.tree(range, config).hash(ROOT);
        (hash != 0).then(|| (range.home.into(), Value::Text(messages::short(hash))))
    });
    out.add_disk_field(msg!("Merkle roots"), Value::Map(roots.collect()));
}

fn progress(request: &ActiveRequest, coordinator: NodeId, config: &Config) -> String {
    let key = &request.key;
    let all = request.requirement(coordinator, config).size;
    // Replies keep arriving after the quorum is complete.
    let count = request.counted(coordinator, config).count().min(all);
    let places = vote_dots(count, all);
    match &request.work {
        RequestKind::Write(version) => {
            let value = &version.value;
            t!("write {key} = {value}: {places} {count} of {all}", key, value, places, count, all)
        }
        RequestKind::Read { .. } => t!("read {key}: {places} {count} of {all}", key, places, count, all),
    }
}

fn view_client(client: &Client, out: &mut NodeView) {
    let request = client.requests.outstanding();
    out.add_memory_field(
        msg!("request"),
        request.map_or(Value::None, |request| Value::Text(request.what.op.to_string())),
    );
    out.add_memory_field(msg!("sent to"), request.and(client.asked));
    out.add_memory_field(msg!("queued"), client.requests.queued() as u64);
    let context =
        client.memory.contexts.iter().map(|(key, seen)| Value::List(vec![(&**key).into(), seen.vector()]));
    out.add_memory_field(msg!("contexts"), Value::List(context.collect()));
    out.add_memory_field(msg!("session"), u64::from(client.session));
}

/// Builds a table of each node's versions of each key, listing replicas first and then nodes that hold hints.
fn keys(slots: &[NodeState<Quorum>], config: &Config) -> Panel {
    let ring = &slots[..slots.len().min(config.nodes as usize)];
    let stored = ring.iter().flat_map(|slot| slot.disk.store.iter().map(|(key, _)| key.clone()));
    let hinted = ring.iter().flat_map(|slot| slot.disk.hints.iter().map(|((_, key), _)| key.clone()));
    let all: SortedSet<Rc<str>> = stored.chain(hinted).collect();
    let mut rows = Vec::new();
    for (key, ()) in &all {
        let none = Siblings::default();
        let newest = reconciled(ring.iter().flat_map(|slot| slot.disk.copies(key)), config);
        let mut add_row = |node: NodeId, kept: &Siblings, state: Value| {
            let value = kept.text().as_deref().into();
            rows.push(vec![(&**key).into(), node.into(), value, kept.history().vector(), state]);
        };
        for node in replicas(range_of(key, config), config) {
            let kept = ring[node.index()].disk.store.get(key).unwrap_or(&none);
            add_row(node, kept, freshness(kept, &newest).into());
        }
        for (index, slot) in ring.iter().enumerate() {
            for ((target, _), kept) in slot.disk.hints.iter().filter(|((_, other), _)| other == key) {
                let node = target.given_name_or(picture::title(*target, config).unwrap_or_default());
                let state = t!("hint for {node}", node);
                add_row(NodeId::from(index), kept, Value::Text(state));
            }
        }
    }
    let head = vec![msg!("Key"), msg!("Node"), msg!("Value"), msg!("Version vector"), msg!("State")];
    Panel::Table { title: "Keys", head, rows }
}

fn freshness(kept: &Siblings, newest: &Siblings) -> &'static str {
    if kept.is_empty() && is_deleted(newest) {
        t!("no value")
    } else if kept != newest {
        let is_subset = kept.iter().all(|version| newest.iter().any(|other| other == version));
        if is_subset && !kept.is_empty() { t!("incomplete") } else { t!("stale") }
    } else if is_deleted(kept) {
        t!("tombstone")
    } else if kept.len() > 1 {
        t!("siblings")
    } else {
        t!("up to date")
    }
}

/// Builds a table of each range's Merkle trees, descending from the root wherever the replicas' hashes
/// differ.
fn trees(slots: &[NodeState<Quorum>], config: &Config) -> Panel {
    let mut rows = Vec::new();
    for range in Range::around_the_ring(config) {
        let replicas: Vec<NodeId> = replicas(range, config).collect();
        let trees: Vec<_> =
            replicas.iter().map(|node| slots[node.index()].disk.tree(range, config)).collect();
        let mut places = VecDeque::from([ROOT]);
        while let Some(place) = places.pop_front() {
            let first = trees.first().map_or(0, |tree| tree.hash(place));
            let differ = trees.iter().any(|tree| tree.hash(place) != first);
            if place == ROOT && first == 0 && !differ {
                break;
            }
            if differ && !is_leaf(place) {
                places.extend(children(place));
            }
            let hashes = replicas.iter().zip(&trees);
            let hashes = hashes
                .map(|(node, tree)| ((*node).into(), messages::short(tree.hash(place)).as_str().into()));
            rows.push(vec![
                range.home.into(),
                u64::from(level(place)).into(),
                u64::from(place).into(),
                if differ { t!("differ") } else { t!("match") }.into(),
                Value::Map(hashes.collect()),
            ]);
        }
    }
    let head = vec![msg!("Range"), msg!("Level"), msg!("Position"), msg!("Replicas"), msg!("Hashes")];
    Panel::Table { title: "Merkle trees", head, rows }
}
