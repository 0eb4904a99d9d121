//! The file system's picture: racks of chunkservers with their replicas, below a master that has only the
//! metadata. The master's card shows what the master believes, which lags behind a failure.

use super::people::person;
use super::replicas::has_replica;
use crate::dfs::client::name;
use crate::dfs::{
    Chunk, FIRST_CLIENT, FIRST_SERVER, Files, MASTER, Master, Message, Record, Replica, SERVERS_PER_RACK,
    Timer, servers,
};
use netsplit_sim::{
    Block, Card, Cell, CellState, Group, Health, Icon, Link, Micros, NodeId, Note, Part, Payload,
    PayloadContent, Picture, PictureContext, Site, Tone, names_in_words,
};
use netsplit_text::{t, tn};

pub type World<'a> = PictureContext<'a, Files>;

const ANN: NodeId = FIRST_CLIENT;
const BEN: NodeId = NodeId(FIRST_CLIENT.0 + 1);
/// How many short tags fit into a server's card on a phone.
const TAGS: usize = 4;
/// How many chunks fit into a card.
const CHUNKS_FITTING: usize = 3;
/// With chunks of at most this many lines, a run is about chunks, and the cards leave out the lines.
const TINY_CHUNK: u64 = 2;
/// How many of its lines the NFS server shows.
const NFS_LINES: usize = 12;

/// Returns the number in a chunkserver's title.
pub fn server_number(server: NodeId) -> u16 {
    server.0 - FIRST_SERVER.0 + 1
}

pub fn sites(config: &crate::dfs::Config) -> Vec<Site> {
    let all: Vec<NodeId> = if config.is_nfs() { Vec::new() } else { servers(config).collect() };
    let site = |(number, rack): (u16, &[NodeId])| {
        Site::built_in(format!("Rack{number}"), t!("Rack {number}", number), rack.iter().copied())
    };
    (1..).zip(all.chunks(SERVERS_PER_RACK.into())).map(site).collect()
}

pub fn picture(world: &World) -> Picture {
    if world.config.is_nfs() {
        let mut picture = Picture::new(vec![nfs_card(world), person(world, ANN), person(world, BEN)]);
        let tall = Block::column([Block::row([ANN, BEN]), MASTER.into()]);
        picture.arrangements = vec![Block::row([ANN, MASTER, BEN]), tall];
        picture.add_link(ANN, MASTER);
        picture.add_link(BEN, MASTER);
        return picture;
    }

    let all: Vec<NodeId> = servers(world.config).collect();
    let order = chunks_by_risk(world);
    let mut cards = vec![master_card(world, &order), person(world, ANN), person(world, BEN)];
    cards.extend(all.iter().map(|server| server_card(world, *server, &order)));
    let mut picture = Picture::new(cards);

    let mut racks = Vec::new();
    for (number, rack) in (1..).zip(all.chunks(SERVERS_PER_RACK.into())) {
        let group = if rack.iter().all(|server| world.nodes[server.index()].health == Health::Crashed) {
            Group { tone: Some(Tone::Bad), ..Group::new(t!("Rack {number} is down", number)) }
        } else {
            Group::new(t!("Rack {number}", number))
        };
        let group = picture.add_group(group.of_site(racks.len()));
        racks.push(Block::column(rack.iter().copied()).tight().in_group(group));
    }

    let packed = Block::row(racks.clone()).tight();
    let spaced = if racks.len() <= 4 { Block::row(racks) } else { packed.clone() };
    let wide = Block::column([Block::row([ANN, MASTER, BEN]), spaced]);
    picture.arrangements = vec![
        wide.clone(),
        Block::column([MASTER.into(), Block::row([ANN, BEN]), packed]).tight(),
        wide.tight(),
    ];
    for client in [ANN, BEN] {
        picture.links.push(Link { is_dashed: true, ..Link::new(client, MASTER) });
    }
    picture
}

fn chunks<'a>(world: &World<'a>) -> &'a [Chunk] {
    &world.node(MASTER).disk.chunks
}

/// Whether the first replicas of a chunk are still being created.
fn is_new(chunk: &Chunk) -> bool {
    chunk.version == 1 && !chunk.missing().is_empty()
}

fn chunk_cell(chunk: u32) -> Cell {
    Cell::new(t!("chunk {chunk}", chunk = chunk + 1), u64::from(chunk) + 1)
}

/// Returns a chunk's cell for a card, which has room only for the number once there are several chunks.
fn stored_cell(world: &World, chunk: u32) -> Cell {
    let cell = chunk_cell(chunk);
    if chunks(world).len() > 1 { Cell { text: (chunk + 1).to_string(), ..cell } } else { cell }
}

/// Whether a server's heartbeats can't get to the master.
fn is_silent(world: &World, server: NodeId) -> bool {
    world.nodes[server.index()].health != Health::Up || world.network.blocks(server, MASTER)
}

/// Returns the servers from which the master could get a chunk, whatever it believes.
fn holders(world: &World, number: u32) -> impl Iterator<Item = NodeId> {
    let chunk = &chunks(world)[number as usize];
    servers(world.config).filter(move |it| !is_silent(world, *it) && has_replica(world, *it, number, chunk))
}

/// Returns the chunks' numbers, with those that a full card keeps at the end: the ones that really have the fewest
/// replicas, and then the newest.
fn chunks_by_risk(world: &World) -> Vec<u32> {
    let mut order: Vec<u32> = (0..chunks(world).len() as u32).collect();
    order.sort_by_key(|number| world.config.copies.saturating_sub(holders(world, *number).count() as u64));
    order
}

/// Returns the chunks' cells by number. If they don't all fit, a count stands in for all but the last `kept`.
fn trimmed(mut cells: Vec<(u32, Cell)>, kept: usize) -> Vec<Cell> {
    let hidden = if cells.len() > CHUNKS_FITTING { cells.len() - kept } else { 0 };
    cells.drain(..hidden);
    cells.sort_by_key(|(number, _)| *number);
    let count = (hidden > 0).then(|| Cell { text: format!("+{hidden}"), legend: "more", ..Cell::default() });
    count.into_iter().chain(cells.into_iter().map(|(_, cell)| cell)).collect()
}

fn master_card(world: &World, order: &[u32]) -> Card {
    let master = match world.node(MASTER).state {
        Some(Files::Master(master)) => Some(master),
        _ => None,
    };
    let chunks = chunks(world);
    let all = world.config.copies;
    let late = master.map_or_default(|master| late_servers(world, master));
    let is_trusted =
        |server: &NodeId| master.is_none_or(|master| master.alive.contains(server)) && !late.contains(server);
    let replicas =
        |chunk: &Chunk| chunk.up_to_date.iter().filter(|(server, ())| is_trusted(server)).count() as u64;
    let cell = |number: u32| {
        let chunk = &chunks[number as usize];
        if master.is_none() {
            return stored_cell(world, number);
        }
        if is_new(chunk) {
            return Cell { note: Some(Note::new(t!("new"))), ..stored_cell(world, number) };
        }
        let count = replicas(chunk);
        let text = if chunks.len() > 1 {
            t!("{count} of {all}", count, all)
        } else {
            tn!(all, "{count} of {n} replica", "{count} of {n} replicas", count)
        };
        let tone = chunk.expires.is_some().then_some(if count < all { Tone::Bad } else { Tone::Good });
        Cell { note: Some(Note { tone, ..Note::new(text) }), ..stored_cell(world, number) }
    };
    let cells = order.iter().map(|number| (*number, cell(*number).legend("chunk"))).collect();

    let note = master.map_or_default(|master| master_note(world, master));
    let mut members = chunks.iter().flat_map(|chunk| &chunk.members);
    let is_unaware = master.is_some() && members.any(|it| is_silent(world, *it) && is_trusted(it));
    let is_outdated = order.iter().any(|number| {
        holders(world, *number)
            .any(|it| chunks[*number as usize].up_to_date.contains(&it) && !is_trusted(&it))
    });
    let status = match chunks.len() {
        _ if is_unaware => t!("hasn't noticed the fault yet"),
        _ if is_outdated => t!("outdated: awaits heartbeats"),
        ..=1 => t!("metadata"),
        _ if late.is_empty() => t!("replicas per chunk"),
        // The master doesn't count a late server, but hasn't given up on it yet.
        _ => t!("replicas that respond"),
    };
    Card {
        icon: Icon::Document,
        status: status.to_owned(),
        width: 324,
        parts: vec![
            Part::Cells { cells: trimmed(cells, CHUNKS_FITTING), lines: 1 },
            Part::Note(Note { has_two_lines: true, ..note }),
        ],
        ..world.card(MASTER)
    }
}

fn listed(world: &World, servers: &[NodeId]) -> String {
    if servers.iter().any(|server| server.given_name().is_some()) {
        return names_in_words(&servers.iter().map(|server| world.title(*server)).collect::<Vec<_>>());
    }
    let mut numbers: Vec<u16> = servers.iter().copied().map(server_number).collect();
    numbers.sort_unstable();
    let mut numbers: Vec<String> = numbers.iter().map(u16::to_string).collect();
    let last = numbers.pop().unwrap_or_default();
    if numbers.is_empty() {
        t!("Server {number}", number = last)
    } else {
        t!("Servers {numbers} and {last}", numbers = numbers.join(", "), last)
    }
}

fn last_heartbeat_check(world: &World) -> Micros {
    world.countdown(MASTER, Timer::Heartbeat).map_or(0, |timer| timer.due.saturating_sub(timer.whole))
}

/// Returns the servers that have missed a heartbeat but haven't been declared dead.
fn late_servers(world: &World, master: &Master) -> Vec<NodeId> {
    let is_late = |received| {
        world.true_time(MASTER, received) + world.config.every * 3 / 2 < last_heartbeat_check(world)
    };
    master.alive.iter().filter(|(_, last)| is_late(last.received)).map(|(server, _)| *server).collect()
}

/// Says what the master is repairing or worried about, or else where the last chunk is.
fn master_note(world: &World, master: &Master) -> Note {
    let numbered = || chunks(world).iter().enumerate().map(|(nth, chunk)| (nth + 1, chunk)).rev();
    // The replicas of a new chunk are missing too, but they are still at the first version.
    for (chunk, entry) in numbered().filter(|(_, entry)| entry.version > 1) {
        let mut missing = entry.missing();
        missing.retain(|server| master.alive.contains(server));
        if !missing.is_empty() {
            let text =
                t!("Re-replicating chunk {chunk} to {servers}", chunk, servers = listed(world, &missing));
            return Note::toned(text, Tone::Lead);
        }
    }

    let late = late_servers(world, master);
    if !late.is_empty() {
        let silent: Vec<NodeId> = servers(world.config)
            .filter(|server| late.contains(server) || !master.alive.contains(server))
            .collect();
        return Note::toned(t!("No heartbeat from {servers}", servers = listed(world, &silent)), Tone::Bad);
    }

    let Some((chunk, entry)) = numbered().next() else { return Note::new(t!("The file is empty")) };
    let servers = listed(world, &entry.members);
    match entry.members.first() {
        Some(primary)
            if !master.alive.contains(primary) && entry.is_leased_at(last_heartbeat_check(world)) =>
        {
            Note::toned(
                t!("Waiting for the lease of {servers} to expire", servers = listed(world, &[*primary])),
                Tone::Lead,
            )
        }
        _ if entry.members.iter().all(|member| !master.alive.contains(member)) => {
            Note::toned(t!("No replica of chunk {chunk} responds", chunk), Tone::Bad)
        }
        _ if is_new(entry) => Note::new(t!("Creating chunk {chunk} on {servers}", chunk, servers)),
        _ => Note::new(t!("Chunk {chunk} is on {servers}", chunk, servers)),
    }
}

fn server_card(world: &World, server: NodeId, order: &[u32]) -> Card {
    let count = chunks(world).len() as u32;
    let cells = order.iter().filter_map(|it| Some((*it, replica_cell(world, server, *it)?))).collect();
    let mut parts = vec![Part::Cells { cells: trimmed(cells, CHUNKS_FITTING - 1), lines: 1 }];
    if world.config.size > TINY_CHUNK {
        let last = count.checked_sub(1).and_then(|last| world.node(server).disk.replicas.get(&last));
        parts.push(Part::Tags { tags: last.map_or_default(contents), lines: 2 });
    }

    let card = Card { width: 121, parts, ..world.card(server) };
    match world.node(server).state {
        // Only the last chunk takes appends, so only its primary stands out.
        Some(Files::ChunkServer(state)) if state.leases.contains(&count.saturating_sub(1)) => {
            Card { icon: Icon::None, ..card }
        }
        _ => Card { icon: Icon::Server, tone: Some(Tone::Follow), status: String::new(), ..card },
    }
}

fn replica_cell(world: &World, server: NodeId, number: u32) -> Option<Cell> {
    let chunk = &chunks(world)[number as usize];
    let mut cell = stored_cell(world, number).legend("replica");
    let Some(replica) = world.node(server).disk.replicas.get(&number) else {
        return chunk.members.contains(&server).then_some(Cell { state: CellState::Pending, ..cell });
    };
    if world.config.versions {
        let is_stale = !has_replica(world, server, number, chunk);
        let is_alone = chunks(world).len() == 1;
        if is_alone && chunk.version > 1 {
            let tone = is_stale.then_some(Tone::Bad);
            cell.note = Some(Note { tone, ..Note::new(format!("v{}", replica.version)) });
        } else if !is_alone && is_stale {
            cell.state = CellState::Lost;
        }
    }
    Some(cell)
}

/// Returns the last lines in a replica. A duplicate is red.
fn contents(Replica { records, .. }: &Replica) -> Vec<Note> {
    let has_long_names = records.iter().flatten().any(|line| line.serial > 9);
    let shown = if has_long_names { TAGS / 2 } else { TAGS - usize::from(records.len() > TAGS) };
    let skipped = records.len().saturating_sub(shown);
    let mut tags: Vec<Note> = (skipped > 0).then(|| Note::new(format!("+{skipped}"))).into_iter().collect();
    tags.extend(records.iter().enumerate().skip(skipped).map(|(offset, record)| match record {
        None => Note::toned(t!("pad"), Tone::Candidate).legend("padding"),
        Some(line) if records[..offset].contains(record) => {
            Note::toned(name(*line), Tone::Bad).legend("duplicate")
        }
        Some(line) => Note::new(name(*line)).legend("record"),
    }));
    tags
}

fn line_cell(record: Record) -> Cell {
    Cell { text: name(record), legend: "line", ..Cell::default() }
}

fn nfs_card(world: &World) -> Card {
    let file = &world.node(MASTER).disk.file;
    let cells = file[file.len().saturating_sub(NFS_LINES)..].iter().copied().map(line_cell).collect();
    Card {
        icon: Icon::Server,
        status: tn!(file.len() as u64, "{n} line", "{n} lines"),
        width: 260,
        parts: vec![Part::Cells { cells, lines: 3 }],
        ..world.card(MASTER)
    }
}

pub fn payload(message: &Message) -> Option<Payload> {
    let cells: Vec<Cell> = match message {
        Message::HeartbeatAck { .. } => return Some(PayloadContent::Hidden.into()),
        Message::Locate { .. } => return Some(PayloadContent::Text(t!("last chunk?").to_owned()).into()),
        Message::Push { record, .. } => vec![line_cell(*record)],
        Message::Copy { chunk, records, .. } if !records.is_empty() => vec![chunk_cell(*chunk)],
        Message::Contents { records, .. } => records.iter().flatten().copied().map(line_cell).collect(),
        Message::File { lines, .. } => lines.iter().copied().map(line_cell).collect(),
        _ => return None,
    };
    (!cells.is_empty()).then(|| PayloadContent::Cells(cells).into())
}
