//! How nodes are drawn: glyphs, inspector fields and the panel of histories.

use super::commands::COMMANDS;
use crate::chain::{ChainEnds, ChainReplication, Config, Disk, Kind, Monitors, Server, Timer};
use netsplit_kit::updates::{LogDisplay, panel};
use netsplit_sim::{
    CommandParser, CommandSpec, Glyph, GlyphShape, Label, NodeContext, NodeState, NodeView, Panel,
    ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t};

impl ProtocolView for ChainReplication {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

    fn talks_to(from: &NodeContext<Self>, to: &NodeContext<Self>) -> bool {
        matches!(from.state, Some(ChainReplication::Server(server)) if server.successor.node == Some(to.me))
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Heartbeat => msg!("heartbeat"),
            Timer::Silence(_) => msg!("timeout"),
            Timer::Retry => msg!("client timeout"),
            Timer::Workload => msg!("next request"),
            Timer::Work => msg!("work in progress"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, shape, tone) = match (node.kind, node.state) {
            (Kind::Client, _) => (label!("client"), GlyphShape::Square, Tone::Client),
            (Kind::Master, _) => (label!("master"), GlyphShape::Star, Tone::Candidate),
            (Kind::Server, Some(ChainReplication::Server(server))) => place(server),
            (Kind::Server, _) => (label!("server"), GlyphShape::Plain, Tone::Follow),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.state {
            Some(ChainReplication::Client(client)) => {
                let ChainEnds { head, tail } = client.memory;
                client.view_with(&[(msg!("head"), head), (msg!("tail"), tail)], out);
            }
            Some(ChainReplication::Server(server)) => view_server(server, node, out),
            _ => {}
        }
        match node.kind {
            Kind::Server => view_disk(node.disk, out),
            Kind::Master => {
                let chain = node.disk.chain.members.iter().map(|member| member.node.into()).collect();
                out.add_disk_field(msg!("chain"), Value::List(chain));
            }
            Kind::Client => {}
        }
    }

    fn panels(slots: &[NodeState<Self>], _: &Monitors, config: &Config) -> Vec<Panel> {
        let servers: Vec<LogDisplay> =
            slots.iter().take(config.servers as usize).map(|slot| updates(&slot.disk)).collect();
        vec![panel(msg!("Histories"), &servers)]
    }
}

/// Returns the label, shape and colour for a server's position in the chain.
fn place(server: &Server) -> (Label, GlyphShape, Tone) {
    if server.is_head() {
        (label!("head"), GlyphShape::Crown, Tone::Lead)
    } else if server.is_tail() {
        (label!("tail"), GlyphShape::Tick, Tone::Good)
    } else if server.link == 0 || !server.current {
        (label!("newcomer" => "joining"), GlyphShape::Hand, Tone::Candidate)
    } else {
        (label!("middle"), GlyphShape::Plain, Tone::Follow)
    }
}

fn view_disk(disk: &Disk, out: &mut NodeView) {
    out.add_disk_field(msg!("updates"), disk.log.last_index());
    out.add_disk_field(msg!("acknowledged up to"), disk.stable);
    updates(disk).view(out);
}

fn view_server(server: &Server, node: &NodeContext<ChainReplication>, out: &mut NodeView) {
    out.add_memory_field(msg!("predecessor"), server.predecessor);
    out.add_memory_field(msg!("successor"), server.successor.node);
    if server.link == 0 {
        out.caption = Some(t!("not in the chain").to_owned());
    } else if let Some(waiting) = server.work.len().checked_sub(1) {
        out.caption =
            Some(if waiting == 0 { t!("busy").to_owned() } else { t!("busy, {waiting} waiting", waiting) });
    } else if node.disk.log.last_index() > node.disk.stable {
        out.caption = Some(t!("waiting for the tail").to_owned());
    }
    server.store.badges(out);
    let pairs = server.store.iter().map(|(key, value)| (key.into(), value.into()));
    out.add_memory_field(msg!("data"), Value::Map(pairs.collect()));
}

/// A server's history, with each update labelled by its index.
fn updates(disk: &Disk) -> LogDisplay<'_> {
    LogDisplay { log: &disk.log, answered: disk.stable, number: |index, _| index }
}
