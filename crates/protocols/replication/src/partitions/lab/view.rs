//! How servers, their data and their quorums are shown.

use super::commands::COMMANDS;
use crate::partitions::{Config, Disk, Kind, Monitors, Register, Server, Timer};
use netsplit_kit::quorum::vote_dots;
use netsplit_sim::{
    CommandParser, CommandSpec, Glyph, GlyphShape, NodeContext, NodeId, NodeState, NodeView, Panel,
    ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t};

impl ProtocolView for Register {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Timeout(_) => msg!("timeout"),
            Timer::Spread => msg!("next sync"),
            Timer::Retry => msg!("client timeout"),
            Timer::Workload => msg!("next request"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, shape, tone) = match node.kind {
            Kind::Server => (label!("server"), GlyphShape::Plain, Tone::Follow),
            Kind::Client => (label!("client"), GlyphShape::Square, Tone::Client),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        if node.kind == Kind::Server {
            view_disk(node.disk, node.config, out);
        }
        match node.state {
            Some(Register::Server(server)) => view_server(server, out),
            Some(Register::Client(client)) => client.view_with(&[], out),
            None => {}
        }
    }

    fn panels(slots: &[NodeState<Self>], _: &Monitors, config: &Config) -> Vec<Panel> {
        let row = |(place, slot): (usize, &NodeState<Self>)| {
            vec![NodeId::from(place).into(), data(&slot.disk, config)]
        };
        let rows = slots.iter().take(config.servers as usize).enumerate().map(row).collect();
        vec![Panel::Table { title: msg!("Data"), head: vec![msg!("Server"), msg!("Data")], rows }]
    }
}

fn data(disk: &Disk, config: &Config) -> Value {
    let stored = disk.store.iter().map(|(key, stored)| ((&**key).into(), config.value_of(stored).into()));
    Value::Map(stored.collect())
}

fn view_disk(disk: &Disk, config: &Config, out: &mut NodeView) {
    for (key, stored) in &disk.store {
        // Siblings are highlighted because a client has to resolve them.
        let tone = if stored.len() > 1 { Tone::Candidate } else { Tone::Good };
        out.add_badge(format!("{key} = {}", config.value_of(stored).unwrap_or_default()), tone);
    }
    out.add_disk_field(msg!("data"), data(disk, config));
}

fn view_server(server: &Server, out: &mut NodeView) {
    out.caption = server.rounds.first().map(|round| {
        let (op, count, all) = (&round.op, round.replied.count(), round.quorum);
        t!("{op} {places} {count} of {all}", op, places = vote_dots(count, all), count, all)
    });
}
