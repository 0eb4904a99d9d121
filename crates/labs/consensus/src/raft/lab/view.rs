//! How Raft's nodes are displayed: glyphs, inspector fields and the panel of logs.

use super::messages::term_epoch;
use super::picture::{payload, picture};
use super::warnings::setting_warnings;
use crate::raft::configuration::Configuration;
use crate::raft::disk::{Disk, Entry};
use crate::raft::leases::uses_leases;
use crate::raft::message::Message;
use crate::raft::parameters::Product;
use crate::raft::reads::LeaderReadState;
use crate::raft::server::{FollowerProgress, LeaderState, Role, Server};
use crate::raft::{Config, NodeKind, PropertyMonitors, Raft, Timer};
use netsplit_kit::store_picture::person;
use netsplit_sim::LogIndexMarker;
use netsplit_sim::prelude::*;

/// The number of log entries that the inspector lists.
const LISTED: u64 = 5;

const COLUMNS: u64 = 60;

impl ProtocolView for Raft {
    const COMMANDS: Commands<Self> = super::commands::COMMANDS;
    const LIVE: Live<Self> = super::live::LIVE;
    const STARTING_STATE: netsplit_sim::StartingState<Self> = crate::raft::given::STARTING_STATE;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Election => msg!("election timeout"),
            Timer::Heartbeat => msg!("heartbeat"),
            Timer::Retry => msg!("client timeout"),
            Timer::Workload => msg!("next request"),
            Timer::Transfer => msg!("transfer timeout"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        if node.kind == NodeKind::Client {
            return Glyph {
                role: label!("client"),
                shape: GlyphShape::Square,
                tone: Tone::Client,
                epoch: None,
            };
        }
        let (role, shape, tone) = match node.state {
            Some(Raft::Server(server)) => match server.role {
                Role::Leader(_) => (label!("leader"), GlyphShape::Crown, Tone::Lead),
                Role::Candidate { .. } | Role::PreCandidate { .. } => {
                    (label!("candidate"), GlyphShape::Hand, Tone::Candidate)
                }
                Role::Follower if node.disk.configurations.latest().learners.contains(node.me) => {
                    (label!("learner"), GlyphShape::Plain, Tone::Follow)
                }
                Role::Follower => (label!("follower"), GlyphShape::Plain, Tone::Follow),
            },
            // A crashed server has no role, because the role is volatile state.
            _ => (label!("server"), GlyphShape::Plain, Tone::Follow),
        };
        Glyph { role, shape, tone, epoch: Some(term_epoch(node.disk.current_term)) }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        let disk = node.disk;
        match node.state {
            // etcd's client stays with whichever member has replied, and never learns which one leads.
            Some(Raft::Client(client)) if node.config.like == Product::Etcd => client.view_with(&[], out),
            Some(Raft::Client(client)) => client.view(out),
            Some(Raft::Server(server)) => {
                view_disk(disk, out);
                view_server(server, node.config, out);
            }
            // A crashed client has nothing on disk to show, and neither does a server that crashed before
            // anything happened.
            None if disk.current_term == 0 && disk.log.last_index() == 0 => {}
            None => view_disk(disk, out),
        }
    }

    fn title(node: &NodeContext<Self>, _: &str) -> Option<String> {
        person(node.me.index().checked_sub(node.config.total_servers() as usize)?)
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(picture(world))
    }

    fn payload(
        message: &Message,
        from: NodeId,
        _to: NodeId,
        world: &PictureContext<Self>,
    ) -> Option<Payload> {
        payload(message, from, world)
    }

    fn panels(slots: &[NodeState<Self>], _: &PropertyMonitors, config: &Config) -> Vec<Panel> {
        vec![logs(slots, config)]
    }

    fn setting_warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
        setting_warnings(config, network)
    }
}

fn view_disk(disk: &Disk, out: &mut NodeView) {
    out.add_disk_field("currentTerm", term_epoch(disk.current_term));
    out.add_disk_field("votedFor", disk.voted_for);
    if let Some(snapshot) = &disk.snapshot {
        out.add_disk_field("lastIncludedIndex", snapshot.last_included_index);
        out.add_disk_field("lastIncludedTerm", term_epoch(snapshot.last_included_term));
    }
    view_configuration(disk.configurations.latest(), out);
    out.add_disk_field("log", log_in_short(disk));
}

fn view_configuration(configuration: Configuration, out: &mut NodeView) {
    match configuration.next {
        None => out.add_disk_field(msg!("configuration"), configuration.members),
        Some(next) => {
            out.add_disk_field("C_old", configuration.members);
            out.add_disk_field("C_new", next);
        }
    }
    if !configuration.learners.is_empty() {
        out.add_disk_field(msg!("learners"), configuration.learners);
    }
}

/// Summarises a log by giving the term and command of the last few entries, preceded by a count of the
/// earlier entries.
fn log_in_short(disk: &Disk) -> String {
    let base = disk.log.last_discarded();
    let last = disk.log.last_index();
    if last == base {
        return if base == 0 { t!("empty").to_owned() } else { t!("snapshot up to {index}", index = base) };
    }
    let first = last.saturating_sub(LISTED).max(base) + 1;
    let entries = disk.log.from(first).map(|entry| format!("T{} {}", entry.term, entry.command));
    let entries = entries.collect::<Vec<_>>().join(", ");
    if first > base + 1 {
        t!("{count} earlier, {entries}", count = first - base - 1, entries)
    } else {
        entries
    }
}

fn cell(entry: &Entry, index: u64, commit_index: u64) -> LogCell {
    LogCell {
        index,
        mark: "",
        epoch: entry.term,
        value: entry.command.to_string(),
        committed: index <= commit_index,
    }
}

fn view_server(server: &Server, config: &Config, out: &mut NodeView) {
    let state = match server.role {
        Role::Follower => t!("follower"),
        Role::PreCandidate { .. } => t!("pre-candidate"),
        Role::Candidate { .. } => t!("candidate"),
        Role::Leader(_) => t!("leader"),
    };
    out.add_memory_field(msg!("state"), state);
    out.add_memory_field("commitIndex", server.commit_index);
    out.add_memory_field("lastApplied", server.last_applied);
    out.add_memory_field("leaderId", server.leader_id);
    match &server.role {
        Role::Leader(leader) => {
            out.add_memory_field("nextIndex[]", by_server(server, leader, |peer| peer.next_index));
            out.add_memory_field("matchIndex[]", by_server(server, leader, |peer| peer.match_index));
            view_reads(&leader.reads, config, out);
            if let Some(transfer) = leader.transfer {
                out.add_memory_field(msg!("transfer to"), transfer.target);
            }
        }
        Role::Candidate { votes, .. } | Role::PreCandidate { votes } => {
            out.add_memory_field(msg!("votes"), *votes);
        }
        Role::Follower => {}
    }
    out.add_memory_field(msg!("state machine"), Value::map(server.store.iter()));
}

fn view_reads(reads: &LeaderReadState, config: &Config, out: &mut NodeView) {
    if !config.reads.uses_rounds() {
        return;
    }
    let waiting = reads.waiting.iter().map(|read| (read.origin.client, read.index.map(|(index, _)| index)));
    out.add_memory_field("readIndex", Value::map(waiting));
    out.add_memory_field(msg!("round"), reads.round);
    out.add_memory_field(msg!("confirmed round"), reads.answered);
    if uses_leases(config) {
        out.add_memory_field(msg!("lease expires"), reads.lease_end(config).map_or(Value::None, Value::Time));
    }
}

/// Maps each follower to one field of its progress.
fn by_server(server: &Server, leader: &LeaderState, field: fn(&FollowerProgress) -> u64) -> Value {
    let peers = leader.peers.iter().enumerate().map(|(i, peer)| (NodeId::from(i), peer));
    // On a leader, `leader_id` is the server's own ID.
    let others = peers.filter(|(id, _)| Some(*id) != server.leader_id);
    Value::map(others.map(|(id, peer)| (id, field(peer))))
}

fn logs(slots: &[NodeState<Raft>], config: &Config) -> Panel {
    let servers = &slots[..slots.len().min(config.total_servers() as usize)];
    let longest = servers.iter().map(|slot| slot.disk.log.last_index()).max().unwrap_or(0);
    let first = longest.saturating_sub(COLUMNS) + 1;
    let leader = newest_leader(servers);
    let mut rows = Vec::new();
    for (place, slot) in servers.iter().enumerate() {
        let commit_index = server_of(slot).map_or(0, |server| server.commit_index);
        let base = slot.disk.log.last_discarded();
        let entries = slot.disk.log.from(first).zip(first.max(base + 1)..);
        let cells = entries.map(|(entry, index)| cell(entry, index, commit_index)).collect();

        let mut marks = Vec::new();
        if commit_index > 0 {
            marks.push(LogIndexMarker { name: "commitIndex", index: commit_index });
        }
        if let Some((leader_place, leader)) = leader
            && leader_place != place
            && let Some(peer) = leader.peers.get(place)
        {
            marks.push(LogIndexMarker { name: "matchIndex", index: peer.match_index });
            marks.push(LogIndexMarker { name: "nextIndex", index: peer.next_index });
        }
        if base > 0 {
            marks.push(LogIndexMarker { name: "lastIncludedIndex", index: base });
        }
        rows.push(LogGridRow { node: NodeId::from(place), cells, marks });
    }
    Panel::Grid { title: "Logs", first, rows }
}

pub(super) fn server_of(slot: &NodeState<Raft>) -> Option<&Server> {
    match &slot.state {
        Some(Raft::Server(server)) => Some(server),
        _ => None,
    }
}

/// Returns the index and state of the leader with the highest term.
fn newest_leader(servers: &[NodeState<Raft>]) -> Option<(usize, &LeaderState)> {
    let leaders = servers.iter().enumerate().filter_map(|(i, slot)| match &server_of(slot)?.role {
        Role::Leader(leader) => Some((slot.disk.current_term, i, leader)),
        _ => None,
    });
    leaders.max_by_key(|(term, ..)| *term).map(|(_, i, leader)| (i, leader))
}
