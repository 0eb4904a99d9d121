//! How members are displayed, and the commands that they accept.

use super::picture::{entry_text, payload, picture};
use crate::log_service;
use crate::replica_sets::{Command, Config, Kind, Message, Monitors, ReplicaSet, Role, Timer, given};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::prelude::*;
use netsplit_sim::{LogIndexMarker, StartingState};

/// The most entries in a row of the panel.
const COLUMNS: u64 = 60;

const SOURCE: ArgumentSpec = ArgumentSpec::new(msg!("source"), "n2", ArgumentKind::NodeOfRole("server"));

pub fn term(number: u64) -> Epoch {
    Epoch { word: msg!("term"), mark: "T", number }
}

fn request(line: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    parse_request(line, names).map(|(to, op)| Command::Request { to, op })
}

fn sync_from(line: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    let wanted = t!("the name of a server");
    let source = line.node_arg("source", "n", names, wanted)?;
    source.map(Command::SyncFrom).ok_or_else(|| line.invalid_argument_error("source", wanted))
}

impl ProtocolView for ReplicaSet {
    const LIVE: Live<Self> = super::live::LIVE;
    const STARTING_STATE: StartingState<Self> = given::STARTING_STATE;
    const COMMANDS: Commands<Self> = commands! {
        WRITE => request;
        READ => request;
        "step-up" at "server": "Step up", "A secondary starts an election immediately, without a dry run."
            => |_, _| Ok(Command::StepUp);
        "step-down" at "server": "Step down", "The primary hands over to a secondary that has caught up."
            => |_, _| Ok(Command::StepDown);
        "sync-from"(SOURCE) at "server": "Sync from", "A secondary pulls the oplog from a member of your choice."
            => sync_from;
    };

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Election => msg!("election timeout"),
            Timer::Heartbeat => msg!("heartbeat"),
            Timer::CatchUp => msg!("catch-up timeout"),
            Timer::Batch => msg!("next batch"),
            Timer::Retry => msg!("client timeout"),
            Timer::Workload => msg!("next request"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, shape, tone) = match node.state.and_then(ReplicaSet::as_member).map(|member| &member.role)
        {
            _ if node.kind == Kind::Client => (label!("client"), GlyphShape::Square, Tone::Client),
            _ if node.config.is_arbiter(node.me) => (label!("arbiter"), GlyphShape::Plain, Tone::Follow),
            Some(Role::Primary { .. } | Role::CatchingUp { .. }) => {
                (label!("primary"), GlyphShape::Crown, Tone::Lead)
            }
            Some(Role::Candidate { is_dry_run: false, .. }) => {
                (label!("candidate"), GlyphShape::Hand, Tone::Candidate)
            }
            _ => (label!("secondary"), GlyphShape::Plain, Tone::Follow),
        };
        Glyph { role, shape, tone, epoch: (node.kind == Kind::Server).then(|| term(node.disk.term)) }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        let disk = node.disk;
        if node.kind == Kind::Server {
            out.add_disk_field("term", term(disk.term));
            out.add_disk_field("lastVote", term(disk.voted_in));
            out.add_disk_field("lastOpTime", disk.last().to_string());
            out.add_disk_field("commitPoint", disk.commit_point);
        }
        match node.state {
            Some(ReplicaSet::Client(client, _)) => {
                client.view_with(&[(msg!("server"), client.memory.0)], out);
            }
            Some(ReplicaSet::Member(member)) => {
                let positions = member.peers.iter().map(|(other, peer)| (*other, peer.position.to_string()));
                out.add_memory_field(msg!("primary"), member.primary(node.me, disk.term));
                out.add_memory_field("syncSource", member.sync_source);
                out.add_memory_field("positions", Value::map(positions));
                out.add_memory_field(msg!("data"), Value::map(member.store.iter()));
            }
            None => {}
        }
    }

    fn title(node: &NodeContext<Self>, _: &str) -> Option<String> {
        log_service::title(node.me, node.config.servers)
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(picture(world))
    }

    fn payload(message: &Message, _: NodeId, to: NodeId, world: &PictureContext<Self>) -> Option<Payload> {
        Some(payload(message, to, world).into())
    }

    fn panels(nodes: &[NodeState<Self>], _: &Monitors, config: &Config) -> Vec<Panel> {
        vec![oplogs(&nodes[..config.data_members() as usize])]
    }

    fn setting_warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
        let gap = config.heartbeat + 2 * network.delay_max;
        let warning = (gap >= config.timeout).then(|| {
            t!(
                "A heartbeat's reply can take {gap}, but the timeout is {timeout}. A healthy primary might be \
                 replaced.",
                gap = FormattedMs(gap),
                timeout = FormattedMs(config.timeout),
            )
        });
        Vec::from_iter(warning)
    }
}

fn oplogs(members: &[NodeState<ReplicaSet>]) -> Panel {
    let longest = members.iter().map(|member| member.disk.oplog.last_index()).max().unwrap_or(0);
    let first = longest.saturating_sub(COLUMNS) + 1;
    let row = |(place, NodeState { disk, .. }): (usize, &NodeState<ReplicaSet>)| {
        let cells = disk.oplog.from(first).zip(first..).map(|(entry, index)| LogCell {
            index,
            mark: "T",
            epoch: entry.term,
            value: entry_text(entry),
            committed: index <= disk.commit_point,
        });
        let mark = LogIndexMarker { name: "commitPoint", index: disk.commit_point };
        LogGridRow { node: place.into(), cells: cells.collect(), marks: vec![mark] }
    };
    Panel::Grid { title: msg!("Oplogs"), first, rows: members.iter().enumerate().map(row).collect() }
}
