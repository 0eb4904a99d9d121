use super::commands::COMMANDS;
use crate::dfs::client::name;
use crate::dfs::{
    Chunk, Client, Config, FIRST_CLIENT, FIRST_SERVER, Files, Kind, MASTER, Monitors, Record, Replica, Step,
    Timer,
};
use netsplit_sim::{
    CommandParser, CommandSpec, Glyph, GlyphShape, LogCell, LogGridRow, NetworkConfig, NodeContext, NodeId,
    NodeState, NodeView, Panel, ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t, tn};

/// How many of a replica's lines are shown in its caption.
const LINES_SHOWN: usize = 3;

impl ProtocolView for Files {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Workload => msg!("next request"),
            Timer::Retry => msg!("next retry"),
            Timer::Heartbeat => msg!("heartbeat"),
            Timer::Unconfirmed(..) => msg!("replica timeout"),
            Timer::LeaseExpiry => msg!("lease expiry"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let leads = matches!(node.state, Some(Files::ChunkServer(server)) if !server.leases.is_empty());
        let (role, shape, tone) = match node.kind {
            Kind::Client => (label!("client"), GlyphShape::Square, Tone::Client),
            Kind::Master if node.config.is_nfs() => (label!("server"), GlyphShape::Plain, Tone::Lead),
            Kind::Master => (label!("master"), GlyphShape::Plain, Tone::Candidate),
            Kind::ChunkServer if leads => (label!("primary"), GlyphShape::Plain, Tone::Lead),
            Kind::ChunkServer => (label!("chunk server" => "chunkserver"), GlyphShape::Plain, Tone::Follow),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.state {
            Some(Files::Client(client)) => view_client(client, out),
            Some(Files::ChunkServer(server)) => {
                let leads = server.leases.iter().map(|(chunk, _)| (chunk + 1).into()).collect();
                out.add_memory_field(msg!("chunk leases"), Value::List(leads));
            }
            _ => {}
        }
        match node.kind {
            Kind::ChunkServer => view_replicas(node.disk.replicas.iter(), out),
            Kind::Master if node.config.is_nfs() => view_lines(&node.disk.file, out),
            Kind::Master => view_chunks(&node.disk.chunks, out),
            Kind::Client => out.add_disk_field(msg!("appends started"), node.disk.lines),
        }
    }

    fn panels(slots: &[NodeState<Self>], _: &Monitors, config: &Config) -> Vec<Panel> {
        if config.is_nfs() {
            return Vec::new();
        }
        let chunks = &slots[MASTER.index()].disk.chunks;
        let last = chunks.len().saturating_sub(1) as u32;
        vec![replicas_panel(last, slots), chunk_table(chunks)]
    }

    fn setting_warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
        config.warnings(network)
    }
}

fn cell(index: u64, record: Option<Record>) -> LogCell {
    LogCell {
        index,
        // For example, A3 is ann's third line.
        mark: record.map_or(LogCell::GAP, |record| if record.by == FIRST_CLIENT { "A" } else { "B" }),
        epoch: record.map_or(0, |record| record.serial.into()),
        value: record.map_or_else(|| t!("padding").to_owned(), name),
        committed: record.is_some(),
    }
}

fn cells(replica: &Replica) -> Vec<LogCell> {
    (1..).zip(&replica.records).map(|(index, record)| cell(index, *record)).collect()
}

fn view_client(client: &Client, out: &mut NodeView) {
    out.caption = client.active.as_ref().map(|active| {
        match active.step {
            Step::Locating => t!("locating the end"),
            Step::Pushing => t!("pushing the line"),
            Step::Appending => t!("appending the line"),
            Step::Reading => t!("reading"),
        }
        .to_owned()
    });
    out.add_memory_field(msg!("queued"), client.queued.len() as u64);
    if !client.cache.lines.is_empty() {
        let lines = client.cache.lines.len() as u64;
        out.add_badge(tn!(lines, "{n} line cached", "{n} lines cached"), Tone::Client);
    }
}

/// Draws the newest chunk that a server has.
fn view_replicas<'a>(replicas: impl DoubleEndedIterator<Item = &'a (u32, Replica)>, out: &mut NodeView) {
    let all: Vec<&(u32, Replica)> = replicas.collect();
    out.add_disk_field(
        msg!("chunks"),
        Value::List(all.iter().map(|(chunk, _)| (chunk + 1).into()).collect()),
    );
    let Some((chunk, replica)) = all.last() else {
        return view_lines(&[], out);
    };
    out.add_badge(t!("chunk {chunk}", chunk = chunk + 1), Tone::Good);
    if replica.version > 1 {
        out.add_badge(t!("version {version}", version = replica.version), Tone::Follow);
    }
    out.cells = cells(replica);
    out.cells_total = out.cells.len() as u64;
    out.cells_summary = tn!(replica.records.iter().flatten().count() as u64, "{n} line", "{n} lines");
    // The stage is usually too crowded for cells, so use the caption to show where replicas differ.
    let skipped = out.cells.len().saturating_sub(LINES_SHOWN);
    let last: Vec<&str> = out.cells[skipped..].iter().map(|cell| cell.value.as_str()).collect();
    let more = if skipped > 0 { "… " } else { "" };
    out.caption = (!last.is_empty()).then(|| format!("{more}{}", last.join(", ")));
    out.add_disk_field(msg!("version"), replica.version);
}

fn view_lines(lines: &[Record], out: &mut NodeView) {
    out.cells = (1..).zip(lines).map(|(index, line)| cell(index, Some(*line))).collect();
    out.cells_total = lines.len() as u64;
    out.cells_summary = tn!(lines.len() as u64, "{n} line", "{n} lines");
}

fn view_chunks(chunks: &[Chunk], out: &mut NodeView) {
    out.add_badge(tn!(chunks.len() as u64, "{n} chunk", "{n} chunks"), Tone::Candidate);
    out.add_disk_field(msg!("chunks"), chunks.len() as u64);
}

/// Builds a grid of a chunk's replicas, one row per server.
fn replicas_panel(chunk: u32, slots: &[NodeState<Files>]) -> Panel {
    let row = |(slot, node): (&NodeState<Files>, u16)| {
        let replica = slot.disk.replicas.get(&chunk)?;
        Some(LogGridRow { node: NodeId(node), cells: cells(replica), marks: Vec::new() })
    };
    let servers = slots.iter().zip(0..).skip(FIRST_SERVER.index());
    Panel::Grid { title: msg!("Last chunk"), first: 1, rows: servers.filter_map(row).collect() }
}

/// Builds a table of chunk locations, as recorded by the master.
fn chunk_table(chunks: &[Chunk]) -> Panel {
    let row = |(number, chunk): (u32, &Chunk)| {
        let members = chunk.members.iter().map(|member| (*member).into()).collect();
        vec![
            number.into(),
            chunk.version.into(),
            Value::List(members),
            (chunk.up_to_date.len() as u64).into(),
        ]
    };
    let head = vec![msg!("Chunk"), msg!("Version"), msg!("Replicas on"), msg!("Up to date")];
    Panel::Table { title: msg!("Chunks"), head, rows: (1..).zip(chunks).map(row).collect() }
}
