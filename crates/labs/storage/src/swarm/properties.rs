//! The swarm's guarantees, checked by an observer that sees every peer's pieces.

use super::torrent::{Piece, Torrent};
use super::{Config, Peer, SEED, story};
use netsplit_sim::prelude::*;
use netsplit_sim::{Curve, LineChart, SharedVec};

/// The deadline for all peers to have the file after the last fault, in µs.
pub const WITHIN: Micros = 60_000_000;

netsplit_sim::properties! {
    VALID "Every Piece Is Whole" => "Every Piece Is Intact": "No peer keeps a corrupt piece. Every \
        piece that a peer stores matches its hash in the torrent.";
    EVERYBODY_GETS_IT "Everybody Gets It" => "Every Peer Gets the File":
        "Every download eventually finishes. Once all faults are over, every peer gets all the pieces. \
         Whether they are intact is checked separately.", eventually WITHIN;
    DURABILITY "Durability":
        "No piece of the current file is ever lost. The seed or a peer always stores an intact copy.",
        durability;
}

/// The ID of the latest torrent for which each milestone was narrated.
#[derive(Clone, Debug, Default)]
struct Milestones {
    seed_unneeded: u32,
    piece_lost: u32,
    all_done: u32,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// Each peer's torrent ID and piece count, as of its last event.
    counts: SortedMap<NodeId, (u32, usize)>,
    narrated: Milestones,
    /// The percentage of all pieces that have been delivered, over time.
    points: SharedVec<(Micros, u32)>,
    /// A peer that lacks a piece of the current file.
    unfinished: Option<NodeId>,
    has_lost_piece: bool,
    /// When the pieces on a running node last changed, in µs.
    pub(super) last_piece_at: Micros,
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
        if !crashed {
            monitors.last_piece_at = seen.when.at;
        }

        let wrong = disk.pieces.iter().find(|(piece, text)| !disk.torrent.is_valid(*piece, text));
        if let Some((piece, _)) = wrong {
            let line = sentence!(story::CORRUPT_PIECE, node, u32::from(*piece) + 1);
            report.add_violation(VALID, &[node], line);
        }
        if seen.is_wipe
            && let Some(piece) = missing_piece(seen.nodes, &|_| true)
        {
            monitors.has_lost_piece = true;
            let line = sentence!(story::PIECE_LOST, node, u32::from(piece) + 1);
            report.add_violation(DURABILITY, &[node], line);
        }
        monitors.unfinished = first_unfinished(seen.nodes);
        monitors.narrate_progress(seen, report);
    }

    /// Delivery isn't guaranteed if there are free riders.
    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != EVERYBODY_GETS_IT || config.riders == 0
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
        first_unfinished(slots).is_none()
    }

    /// A swarm survives any wipe that leaves every piece with an honest uploader.
    fn check_assumptions(
        run: &mut Assumptions,
        monitors: &Monitors,
        nodes: &[NodeState<Self>],
        config: &Config,
    ) {
        let faults = run.faults;
        let uploads = |node| {
            node == SEED
                || (config.together && !config.is_free_rider(node) && !faults.byzantine.contains(node))
        };
        if monitors.has_lost_piece
            || (faults.wiped.contains(SEED) && missing_piece(nodes, &uploads).is_some())
        {
            run.assume_disks_survive(ALL_ROLES);
        }
        run.only_for(&[EVERYBODY_GETS_IT], |run| run.assume_no_clock_jumps(ALL_ROLES));
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let peer = monitors.unfinished.filter(|_| property == EVERYBODY_GETS_IT)?;
        Some(sentence!(story::UNFINISHED, peer))
    }
}

fn newest_torrent(nodes: &[NodeState<Peer>]) -> Option<&Torrent> {
    nodes.iter().map(|node| &node.disk.torrent).max_by_key(|torrent| torrent.id)
}

fn first_unfinished(nodes: &[NodeState<Peer>]) -> Option<NodeId> {
    let torrent = newest_torrent(nodes)?;
    let lacks_piece = |node: &NodeState<Peer>| {
        node.disk.torrent.id < torrent.id || node.disk.pieces.len() < torrent.count()
    };
    nodes.iter().position(lacks_piece).map(NodeId::from)
}

/// Returns a piece of the current file of which none of the nodes that count has an intact copy.
fn missing_piece(nodes: &[NodeState<Peer>], counts: &dyn Fn(NodeId) -> bool) -> Option<Piece> {
    let torrent = newest_torrent(nodes)?;
    let holders =
        (0..).map(NodeId).zip(nodes).filter(|(id, node)| counts(*id) && node.disk.torrent.id == torrent.id);
    (0..torrent.count() as Piece).find(|piece| {
        let mut copies = holders.clone().filter_map(|(_, node)| node.disk.pieces.get(piece));
        !copies.any(|text| torrent.is_valid(*piece, text))
    })
}

impl Monitors {
    /// Adds story lines about the swarm's overall progress, which no single peer can see.
    fn narrate_progress(&mut self, seen: &MonitorContext<Peer>, report: &mut PropertyReport) {
        let newest = newest_torrent(seen.nodes);
        let Some((id, count)) = newest.map(|torrent| (torrent.id, torrent.count())) else { return };
        let has = |slot: &NodeState<Peer>, piece: Piece| {
            slot.state.is_some() && slot.disk.torrent.id == id && slot.disk.pieces.contains(&piece)
        };
        let peers = || seen.nodes.iter().skip(SEED.index() + 1);
        let all = 0..count as Piece;

        let uploads = |node: &u16| seen.config.together && !seen.config.is_free_rider(NodeId(*node));
        let uploaders = || peers().zip(SEED.0 + 1..).filter(|(slot, node)| uploads(node) && slot.fault == 0);
        if self.narrated.seed_unneeded < id
            && all.clone().all(|piece| uploaders().any(|(slot, _)| has(slot, piece)))
        {
            self.narrated.seed_unneeded = id;
            report.add_story_line(sentence!(story::IS_OUT));
        }

        let gone = all.clone().find(|piece| !seen.nodes.iter().any(|slot| has(slot, *piece)));
        if self.narrated.piece_lost < id
            && seen.when.at > 0
            && let Some(piece) = gone
        {
            self.narrated.piece_lost = id;
            report.add_story_line(sentence!(story::PIECE_GONE, u32::from(piece) + 1));
        }

        let running = || peers().filter(|slot| slot.state.is_some());
        if self.narrated.all_done < id
            && running().count() > 0
            && running().all(|slot| all.clone().all(|piece| has(slot, piece)))
        {
            self.narrated.all_done = id;
            report.add_story_line(sentence!(story::ALL_HAVE, Value::Time(seen.when.at)));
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
