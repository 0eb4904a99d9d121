use super::picture::server_number;
use crate::dfs::client::name;
use crate::dfs::{
    Chunk, Config, Disk, FIRST_CLIENT, FIRST_SERVER, Files, Kind, MASTER, Message, Monitors, Record, Replica,
    Timer,
};
use netsplit_sim::prelude::*;
use netsplit_text::capital;

impl ProtocolView for Files {
    const COMMANDS: Commands<Self> = super::commands::COMMANDS;
    const LIVE: Live<Self> = super::live::LIVE;
    const STARTING_STATE: netsplit_sim::StartingState<Self> = crate::dfs::given::STARTING_STATE;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Workload => msg!("next request"),
            Timer::Retry => msg!("next retry"),
            Timer::Heartbeat => msg!("heartbeat"),
            Timer::Unconfirmed { .. } => msg!("replica timeout"),
            Timer::LeaseExpiry => msg!("lease expiry"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let is_primary = matches!(node.state, Some(Files::ChunkServer(server)) if !server.leases.is_empty());
        let (role, shape, tone) = match node.kind {
            Kind::Client => (label!("client"), GlyphShape::Square, Tone::Client),
            Kind::Master if node.config.is_nfs() => (label!("server"), GlyphShape::Plain, Tone::Lead),
            Kind::Master => (label!("master"), GlyphShape::Plain, Tone::Lead),
            Kind::ChunkServer if is_primary => (label!("primary"), GlyphShape::Plain, Tone::Lead),
            Kind::ChunkServer => (label!("chunk server" => "chunkserver"), GlyphShape::Plain, Tone::Follow),
        };
        Glyph { role, shape, tone, epoch: None }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.state {
            Some(Files::Client(client)) => out.add_memory_field(msg!("queued"), client.queued.len()),
            Some(Files::Master(master)) => {
                let servers = Value::list(master.alive.iter().map(|(server, _)| *server));
                out.add_memory_field(msg!("presumed alive"), servers);
            }
            Some(Files::ChunkServer(server)) => {
                let leases = Value::list(server.leases.iter().map(|(chunk, _)| chunk + 1));
                out.add_memory_field(msg!("chunk leases"), leases);
            }
            _ => {}
        }
        match node.kind {
            Kind::ChunkServer => view_replicas(node.disk, out),
            Kind::Master if node.config.is_nfs() => {
                out.add_disk_field(msg!("lines"), Value::list(node.disk.file.iter().map(|line| name(*line))));
            }
            Kind::Master => out.add_disk_field(msg!("chunks"), node.disk.chunks.len()),
            Kind::Client => out.add_disk_field(msg!("appends started"), node.disk.lines),
        }
    }

    fn sites(world: &PictureContext<Self>) -> Vec<netsplit_sim::Site> {
        super::picture::sites(world.config)
    }

    fn title(node: &NodeContext<Self>, name: &str) -> Option<String> {
        Some(match node.kind {
            Kind::Client => capital(name),
            Kind::Master if node.config.is_nfs() => t!("NFS server").to_owned(),
            Kind::Master => t!("Master").to_owned(),
            Kind::ChunkServer => t!("Server {number}", number = server_number(node.me)),
        })
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        Some(super::picture::picture(world))
    }

    fn payload(message: &Message, _: NodeId, _: NodeId, _: &PictureContext<Self>) -> Option<Payload> {
        super::picture::payload(message)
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

/// Lists a server's chunks, and the version and lines of the newest.
fn view_replicas(disk: &Disk, out: &mut NodeView) {
    out.add_disk_field(msg!("chunks"), Value::list(disk.replicas.iter().map(|(chunk, _)| chunk + 1)));
    if let Some((_, replica)) = disk.replicas.iter().next_back() {
        out.add_disk_field(msg!("version"), replica.version);
        out.add_disk_field(msg!("lines"), Value::list(cells(replica).into_iter().map(|cell| cell.value)));
    }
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

fn chunk_table(chunks: &[Chunk]) -> Panel {
    let row = |(number, chunk): (u32, &Chunk)| {
        let members = Value::list(chunk.members.iter().copied());
        vec![number.into(), chunk.version.into(), members, chunk.up_to_date.len().into()]
    };
    let head = vec![msg!("Chunk"), msg!("Version"), msg!("Replicas on"), msg!("Up to date")];
    Panel::Table { title: msg!("Chunks"), head, rows: (1..).zip(chunks).map(row).collect() }
}
