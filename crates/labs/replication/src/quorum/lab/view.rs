//! How the lab is drawn: glyphs, the inspector's fields, and the tables of keys and Merkle trees.

use super::super::story::named;
use super::{messages, picture};
use crate::quorum::client::Client;
use crate::quorum::coordinator::{ActiveRequest, RequestKind};
use crate::quorum::disk::Disk;
use crate::quorum::partitioning::home;
use crate::quorum::replica::Replica;
use crate::quorum::replication::replicas;
use crate::quorum::tombstones::is_deleted;
use crate::quorum::versioning::reconciled;
use crate::quorum::{Config, Kind, Message, Monitors, Quorum, Timer};
use netsplit_kit::dotted_versions::{Siblings, Version};
use netsplit_kit::merkle::{ROOT, TreeIndex, children, is_leaf, level};
use netsplit_kit::quorum::vote_dots;
use netsplit_sim::SortedSet;
use netsplit_sim::prelude::*;
use std::rc::Rc;

impl ProtocolView for Quorum {
    const COMMANDS: Commands<Self> = super::commands::COMMANDS;
    const LIVE: Live<Self> = super::live::LIVE;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Deadline => msg!("coordinator timeout"),
            Timer::Handoff => msg!("handoff"),
            Timer::Compare => msg!("anti-entropy"),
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
                view_replica(replica, node.config, out);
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

    fn payload(message: &Message, ends: (NodeId, NodeId), world: &PictureContext<Self>) -> Option<Payload> {
        Some(picture::payload(message, ends, world))
    }

    fn panels(slots: &[NodeState<Self>], _: &Monitors, config: &Config) -> Vec<Panel> {
        vec![keys(slots, config), trees(slots, config)]
    }

    fn setting_warnings(config: &Config, _network: &NetworkConfig) -> Vec<String> {
        let n = config.n;
        let r = config.r;
        let w = config.w;
        let mut warnings = Vec::new();
        if r + w <= n {
            warnings.push(t!(
                "R + W = {sum}, which isn't more than N = {n}: a read can miss the latest write.",
                sum = r + w,
                n
            ));
        } else if config.sloppy {
            warnings.push(
                t!("Reads can be stale even though R + W > N, because a sloppy quorum also counts \
                     stand-ins.")
                .to_owned(),
            );
        }
        warnings
    }
}

fn view_disk(disk: &Disk, config: &Config, out: &mut NodeView) {
    let stored = disk.store.iter().map(|(key, stored)| ((&**key).into(), stored.text().as_deref().into()));
    let stored: Vec<(Value, Value)> = stored.collect();
    if stored.is_empty() && disk.hints.is_empty() && disk.operations == 0 {
        return;
    }
    out.add_disk_field(msg!("store"), Value::Map(stored));
    let vector =
        |(key, stored): &(Rc<str>, Siblings)| Value::List(vec![(&**key).into(), stored.history().vector()]);
    out.add_disk_field(msg!("version vectors"), Value::List(disk.store.iter().map(vector).collect()));
    let hint = |((target, key), kept): &((NodeId, Rc<str>), Siblings)| {
        ((*target).into(), Value::Text(named(key, kept)))
    };
    out.add_disk_field(msg!("hints"), Value::Map(disk.hints.iter().map(hint).collect()));
    let homes = (0..config.nodes as u16).map(NodeId).filter(|home| disk.tree(*home, config).hash(ROOT) != 0);
    let root = |home: NodeId| (home.into(), Value::Text(messages::short(disk.tree(home, config).hash(ROOT))));
    out.add_disk_field(msg!("Merkle roots"), Value::Map(homes.map(root).collect()));
}

fn view_replica(replica: &Replica, config: &Config, out: &mut NodeView) {
    let text = |open: &ActiveRequest| {
        let key = &open.key;
        let all = open.needed_answers(config);
        // Replies keep arriving after the quorum is complete.
        let count = open.counted(config).count().min(all);
        let places = vote_dots(count, all);
        match &open.work {
            RequestKind::Write(version) => {
                t!(
                    "write {key} = {value}: {places} {count} of {all}",
                    key,
                    value = version.value,
                    places,
                    count,
                    all
                )
            }
            RequestKind::Read { .. } => t!("read {key}: {places} {count} of {all}", key, places, count, all),
        }
    };
    let open = Value::list(replica.open.iter().map(|open| format!("{};", text(open))));
    out.add_memory_field(msg!("coordinating"), open);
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
        let mut row = |node: NodeId, kept: &Siblings, what: Value| {
            rows.push(vec![
                (&**key).into(),
                node.into(),
                kept.text().as_deref().into(),
                kept.history().vector(),
                what,
            ]);
        };
        let is_current = |version: &Rc<Version>| newest.iter().any(|other| other == version);
        for node in replicas(home(key, config), config) {
            let kept = ring[node.index()].disk.store.get(key).unwrap_or(&none);
            let what = match () {
                () if kept.is_empty() && is_deleted(&newest) => t!("no value"),
                () if *kept != newest && !kept.is_empty() && kept.iter().all(is_current) => t!("incomplete"),
                () if *kept != newest => t!("stale"),
                () if is_deleted(kept) => t!("tombstone"),
                () if kept.len() > 1 => t!("siblings"),
                () => t!("up to date"),
            };
            row(node, kept, what.into());
        }
        for (place, slot) in ring.iter().enumerate() {
            for ((target, _), kept) in slot.disk.hints.iter().filter(|((_, other), _)| other == key) {
                let what = t!("hint for {node}", node = picture::title(*target, config).unwrap_or_default());
                row(NodeId::from(place), kept, Value::Text(what));
            }
        }
    }
    let head = vec![msg!("Key"), msg!("Node"), msg!("Value"), msg!("Version vector"), msg!("State")];
    Panel::Table { title: "Keys", head, rows }
}

/// Builds a table of each range's Merkle trees, descending from the root wherever the replicas' hashes
/// differ.
fn trees(slots: &[NodeState<Quorum>], config: &Config) -> Panel {
    let mut rows = Vec::new();
    for range in (0..config.nodes as u16).map(NodeId) {
        let replicas: Vec<NodeId> = replicas(range, config).collect();
        let trees: Vec<_> =
            replicas.iter().map(|node| slots[node.index()].disk.tree(range, config)).collect();
        let mut places: Vec<TreeIndex> = vec![ROOT];
        let mut next = 0;
        while let Some(place) = places.get(next).copied() {
            next += 1;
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
                range.into(),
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
