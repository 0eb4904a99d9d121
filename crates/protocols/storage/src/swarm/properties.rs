//! The swarm's guarantees, checked by an observer that sees every peer's pieces.

use super::torrent::Piece;
use super::{Config, Peer, SEED, story};
use netsplit_sim::{
    Curve, LineChart, Micros, MonitorContext, NetworkConfig, NodeId, NodeState, Properties,
    PropertyDescription, PropertyReport, SharedVec, SortedMap, Tone, Value,
};
use netsplit_text::msg;

/// The deadline for all peers to have the file after the last fault, in µs.
pub const WITHIN: Micros = 60_000_000;

netsplit_sim::properties! {
    VALID "Every Piece Is Whole" => "Every Piece Is Intact": "No peer keeps a corrupt piece. Every \
        piece that a peer stores matches its hash in the torrent.";
    EVERYBODY_GETS_IT "Everybody Gets It" => "Every Peer Gets the File":
        "Every download eventually finishes. Once all faults are over, every peer gets all the pieces. \
         Whether they are intact is checked separately.", eventually WITHIN;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// Each peer's torrent ID and piece count, as of its last event.
    counts: SortedMap<NodeId, (u32, usize)>,
    /// For each of three milestones, the ID of the latest torrent for which it was narrated. The milestones
    /// are that the seed is no longer needed, that a piece is lost, and that all peers are done.
    narrated: [u32; 3],
    /// The percentage of all pieces that have been delivered, over time.
    points: SharedVec<(Micros, u32)>,
}

impl Properties for Peer {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let node = seen.node;
        let disk = &seen.nodes[node.index()].disk;
        let now = (disk.torrent.id, disk.pieces.len());
        let crashed = seen.nodes[node.index()].state.is_none();
        if monitors.counts.get(&node) == Some(&now) && !crashed {
            return;
        }
        monitors.counts.insert(node, now);
        let wrong = disk.pieces.iter().find(|(piece, text)| !disk.torrent.is_valid(*piece, text));
        if let Some((piece, _)) = wrong {
            report.add_violation(
                VALID,
                &[node],
                story::CORRUPT_PIECE.fill_placeholders([node.into(), Value::from(u32::from(*piece) + 1)]),
            );
        }
        monitors.narrate_progress(seen, report);
    }

    /// Delivery isn't guaranteed if there are free riders.
    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property == VALID || config.riders == 0
    }

    /// The deadline must leave enough time for the seed to serve every peer by itself, at a rate of a few
    /// peers per interval. With message loss, a piece might need any number of requests.
    fn do_liveness_assumptions_hold(
        slots: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        let running = slots.iter().filter_map(|slot| slot.state.as_ref());
        let longest = running.map(|peer| peer.interval.longest).fold(config.period, Micros::max);
        let pieces_per_turn =
            config.period / (config.slots.min(config.peers) * config.upload + 2 * network.delay_max);
        network.loss == 0
            && pieces_per_turn > 0
            && config.pieces.div_ceil(pieces_per_turn) * config.peers.div_ceil(config.slots) * config.period
                + (longest - config.period)
                < WITHIN
    }

    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], _: &Config) -> bool {
        let newest = slots.iter().map(|slot| slot.disk.torrent.id).max();
        slots.iter().all(|slot| {
            Some(slot.disk.torrent.id) == newest && slot.disk.pieces.len() == slot.disk.torrent.count()
        })
    }
}

impl Monitors {
    /// Adds story lines about the swarm's overall progress, which no single peer can see.
    fn narrate_progress(&mut self, seen: &MonitorContext<Peer>, report: &mut PropertyReport) {
        let newest = seen.nodes.iter().max_by_key(|slot| slot.disk.torrent.id).map(|slot| &slot.disk.torrent);
        let Some((id, count)) = newest.map(|torrent| (torrent.id, torrent.count())) else { return };
        let has = |slot: &NodeState<Peer>, piece: Piece| {
            slot.state.is_some() && slot.disk.torrent.id == id && slot.disk.pieces.contains(&piece)
        };
        let peers = || seen.nodes.iter().skip(SEED.index() + 1);
        let all = 0..count as Piece;
        let uploads = |node: &u16| seen.config.together && !seen.config.is_free_rider(NodeId(*node));
        let uploaders = || peers().zip(SEED.0 + 1..).filter(|(slot, node)| uploads(node) && slot.fault == 0);
        if self.narrated[0] < id && all.clone().all(|piece| uploaders().any(|(slot, _)| has(slot, piece))) {
            self.narrated[0] = id;
            report.add_story_line(story::IS_OUT.fill_placeholders([]));
        }
        let gone = all.clone().find(|piece| !seen.nodes.iter().any(|slot| has(slot, *piece)));
        if let Some(piece) = gone.filter(|_| self.narrated[1] < id && seen.when.at > 0) {
            self.narrated[1] = id;
            report.add_story_line(story::PIECE_GONE.fill_placeholders([Value::from(u32::from(piece) + 1)]));
        }
        let running = || peers().filter(|slot| slot.state.is_some());
        if self.narrated[2] < id
            && running().count() > 0
            && running().all(|slot| all.clone().all(|piece| has(slot, piece)))
        {
            self.narrated[2] = id;
            report.add_story_line(story::ALL_HAVE.fill_placeholders([Value::Time(seen.when.at)]));
        }
        let current = peers().filter(|slot| slot.disk.torrent.id == id);
        let share = current.map(|slot| slot.disk.pieces.len()).sum::<usize>() * 100
            / (count * peers().count()).max(1);
        self.points.push_with_downsampling((seen.when.at, share as u32));
    }

    pub fn series(&self) -> LineChart {
        let points = self.points.iter().map(|(at, share)| (*at as f64 / 1e6, f64::from(*share))).collect();
        LineChart {
            title: msg!("Progress"),
            x: (msg!("seconds"), 5.0),
            y: (msg!("downloaded (%)"), 100.0),
            curves: vec![Curve { name: msg!("average of all peers"), tone: Tone::Good, points }],
            marks: Vec::new(),
            measures: Vec::new(),
        }
    }
}
