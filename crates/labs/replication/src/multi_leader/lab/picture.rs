//! The picture of multi-leader replication: data centres, each with its own leader and clients, and what has
//! become of conflicting writes.

use crate::local_clients::Store;
use crate::multi_leader::{Config, Disk, Kind, Message, MultiLeader, Topology, Write};
use crate::replica_ids::host;
use netsplit_kit::conflicts::{Conflicts, rival};
use netsplit_kit::dotted_versions::{Siblings, Version};
use netsplit_kit::store_picture::{bubble, pair, person, request, travelling};
use netsplit_sim::{
    Block, Card, Group, NodeId, Note, Part, Payload, PayloadContent, Picture, PictureContext, Tone,
};
use netsplit_text::{msg, t, tr};

type World<'a> = PictureContext<'a, MultiLeader>;

const PLACES: [&str; 5] = [msg!("Europe"), msg!("America"), msg!("Asia"), msg!("Africa"), msg!("Oceania")];
/// How many of a leader's latest writes are searched for the loser of a conflict.
const LOOK_BACK: usize = 4;

pub fn title(node: NodeId, config: &Config) -> Option<String> {
    match node.index().checked_sub(config.servers as usize) {
        None => PLACES.get(node.index()).map(|place| tr(place).to_owned()),
        Some(client) => person(client),
    }
}

pub fn picture(world: &World) -> Picture {
    let config = world.config;
    let servers = world.config.servers as usize;
    let card = |node| match world.node(node).kind {
        Kind::Leader => leader_card(world, node),
        Kind::Client => {
            let latest = world.latest_operation(node).filter(|_| world.node(node).state.is_some());
            let bubble = latest.map(|operation| bubble(operation, false));
            Card { bubble, ..world.card(node) }
        }
    };
    let mut picture = Picture::new(world.ids().map(card).collect());
    let clients = |leader: NodeId| world.ids().skip(servers + leader.index()).step_by(servers);
    for leader in world.ids().take(servers) {
        let tone = world.node(leader).disk.is_destroyed.then_some(Tone::Bad);
        picture.add_group(Group { tone, ..Group::new(t!("Data centre {name}", name = leader.0 + 1)) });
        clients(leader).for_each(|client| picture.add_link(client, leader_of(world, client)));
        for other in (0..leader.0).map(NodeId) {
            let are_neighbours = leader.0 - other.0 == 1 || leader.index() - other.index() == servers - 1;
            if are_neighbours || config.links == Topology::AllToAll {
                picture.add_link(other, leader);
            }
        }
    }
    // A data centre's clients are on the outside, so that nothing stands between the leaders.
    let site = |leader: u16, is_row: bool, has_clients_first: bool| {
        let people = clients(NodeId(leader));
        let people = if is_row { Block::column(people) } else { Block::row(people) }.tight();
        let leader_block = Block::from(NodeId(leader));
        let both = if has_clients_first { [people, leader_block] } else { [leader_block, people] };
        if is_row { Block::row(both) } else { Block::column(both) }.in_group(leader)
    };
    let others = || Block::row((2..servers as u16).rev().map(|leader| site(leader, false, false)));
    let upright = Block::column([Block::row([site(0, false, true), site(1, false, true)]), others()]);
    let alternative = if servers == 2 {
        Block::column([site(0, true, true), site(1, true, true)])
    } else {
        Block::column([Block::row([site(0, true, true), site(1, true, false)]), others()])
    };
    let rule = if config.by_stamp { config.conflicts.label().text() } else { t!("last arrival wins") };
    let caption = t!("Asynchronous replication · {rule}", rule);
    let heading = picture.add_group(Group { is_heading: true, ..Group::new(caption) });
    picture.arrangements = vec![upright.in_group(heading), alternative.in_group(heading)];
    picture
}

/// Returns the leader that a client is using, which is a distant one after a failover.
pub fn leader_of(world: &World, client: NodeId) -> NodeId {
    let chosen = match world.node(client).state {
        Some(state @ MultiLeader::Client(it)) => state.awaited().or(it.memory.0),
        _ => None,
    };
    chosen.unwrap_or(NodeId(client.0 % world.config.servers as u16))
}

fn leader_card(world: &World, node: NodeId) -> Card {
    let leader = world.node(node);
    let config = world.config;
    let disk = leader.disk;
    let value = |stored| config.conflicts.shown(stored).unwrap_or_default();
    let pairs: Vec<String> = disk.store.iter().map(|(key, stored)| pair(key, &value(stored))).collect();
    let data = if disk.is_destroyed {
        Part::Value(t!("burnt down").to_owned(), Some(Tone::Bad))
    } else if pairs.is_empty() {
        Part::Value(t!("empty").to_owned(), None)
    } else if pairs.len() > 2 {
        // Three keys only fit on a phone without the spaces around their equals signs.
        Part::Value(pairs.join(", ").replace('\u{a0}', ""), None)
    } else {
        Part::Value(pairs.join(", "), None)
    };
    let latest = disk.log.iter().next_back().and_then(|write| Some((&**write, disk.store.get(&write.key)?)));
    let version = latest.map(|(write, stored)| {
        let text = version_text(stored, config);
        Note::new(if pairs.len() > 1 { format!("{}: {text}", write.key) } else { text })
    });
    let held_back = match leader.state {
        Some(MultiLeader::Leader(state)) => match &state.held_back[..] {
            [] => None,
            [write] => Some(t!("holds back {what}", what = pair(&write.key, &write.version.value))),
            writes => Some(t!("{count} writes held", count = writes.len())),
        },
        _ => None,
    };
    let held_back = held_back.map(|text| Note::toned(text, Tone::Candidate));
    let remark =
        held_back.or_else(|| latest.and_then(|(write, stored)| conflict(disk, write, stored, config)));
    let mut parts = vec![data];
    parts.extend(version.into_iter().chain(remark).map(Part::Note));
    parts.resize(3, Part::Note(Note::default()));
    Card { width: 180, parts, ..world.card(node) }
}

/// Describes what decides between versions: their timestamps, or their version vectors.
fn version_text(stored: &Siblings, config: &Config) -> String {
    if config.conflicts == Conflicts::LastWins {
        let stamp = stored.iter().map(|version| version.stamp).max().unwrap_or(0);
        return t!("timestamp {number} ms", number = stamp / 1_000);
    }
    let vectors: Vec<String> = stored.iter().map(|version| vector(version, config)).collect();
    if let [vector] = &vectors[..] { t!("version {vector}", vector) } else { vectors.join(" | ") }
}

fn vector(version: &Version, config: &Config) -> String {
    let history = version.history();
    let count = |leader| {
        history.parts().filter(|part| host(part.0) == NodeId(leader)).map(|part| part.1).sum::<u32>()
    };
    let counts: Vec<String> = (0..config.servers as u16).map(|leader| count(leader).to_string()).collect();
    format!("({})", counts.join(", "))
}

/// Says what has become of the writes that conflict with the leader's `latest` one, if there are any.
fn conflict(disk: &Disk, latest: &Write, stored: &Siblings, config: &Config) -> Option<Note> {
    let mut recent = disk.log.iter().rev().take(LOOK_BACK).filter(|write| write.key == latest.key);
    let loser =
        recent.find(|write| rival(stored, &write.version).is_some_and(|kept| kept != write.version.value))?;
    Some(match config.conflicts {
        Conflicts::KeepBoth if config.by_stamp => Note::toned(t!("Conflict: siblings"), Tone::Candidate),
        Conflicts::Merge if config.by_stamp => Note::toned(t!("Conflict: merged"), Tone::Good),
        _ => Note::toned(
            t!("Conflict: {value} is lost", value = pair(&loser.key, &loser.version.value)),
            Tone::Bad,
        ),
    })
}

pub fn payload(message: &Message) -> Option<Payload> {
    match message {
        Message::Writes(writes) if writes.len() == 1 => {
            Some(travelling(&writes[0].key, &writes[0].version.value))
        }
        Message::Have(_) => Some(PayloadContent::Hidden.into()),
        Message::ClientRequest { op, .. } => Some(PayloadContent::Text(request(op)).into()),
        Message::Writes(_) | Message::ClientReply { .. } => None,
    }
}
