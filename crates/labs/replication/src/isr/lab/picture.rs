//! The picture of a partition: the brokers' logs, one above the other so that equal offsets line up, inside a
//! region that covers the in-sync replicas. Records flow from the producers to the consumers.

use super::bubbles::{consumer_bubble, producer_bubble};
use crate::isr::{Batch, Broker, Config, Entry, Isr, Kind, Message, Partition, Role, Step, Timer};
use netsplit_sim::{
    Block, Card, Cell, CellState, Figure, Group, Icon, Log, LogMark, Message as _, NodeContext, NodeId, Note,
    Part, PayloadContent, Picture, PictureContext, Tone, Votes,
};
use netsplit_text::{t, tn};

pub type World<'a> = PictureContext<'a, Isr>;

pub fn title(node: &NodeContext<Isr>) -> String {
    let Config { brokers, producers, consumers, .. } = *node.config;
    let number = u64::from(node.me.0) + 1;
    match node.kind {
        Kind::Broker => t!("Broker {number}", number),
        Kind::Producer if producers == 1 => t!("Producer").to_owned(),
        Kind::Producer => t!("Producer {number}", number = number - brokers),
        Kind::Consumer if consumers == 1 => t!("Consumer").to_owned(),
        Kind::Consumer => t!("Consumer {number}", number = number - brokers - producers),
        Kind::Controller => t!("Controller").to_owned(),
    }
}

/// Returns the partition's true state. The brokers' copies of it can be out of date.
pub fn partition<'a>(world: &World<'a>) -> &'a Partition {
    &world.node(world.config.controller()).disk.cluster.partition
}

/// Whether there are too many brokers to leave room for words between their logs.
fn is_crowded(config: &Config) -> bool {
    config.brokers > 3
}

pub fn picture(world: &World) -> Picture {
    let width = if world.config.producers + world.config.consumers > 2 { 96 } else { 116 };
    let client = |node, bubble| Card { width, bubble, ..world.card(node) };
    let card = |node| match world.node(node).kind {
        Kind::Broker => broker_card(world, node),
        Kind::Producer => client(node, producer_bubble(world, node)),
        Kind::Consumer => client(node, consumer_bubble(world, node)),
        Kind::Controller => controller_card(world, node),
    };
    let mut picture = Picture::new(world.cards(card));
    arrange(&mut picture, world);
    for node in world.ids() {
        let leader = match world.node(node).state {
            Some(Isr::Producer(producer)) => producer.metadata.leader,
            Some(Isr::Consumer(consumer)) => consumer.metadata.leader,
            Some(Isr::Controller(_)) => partition(world).leader,
            _ => None,
        };
        if let Some(leader) = leader {
            picture.add_link(leader, node);
        }
    }
    picture.has_curved_links = true;
    picture
}

fn arrange(picture: &mut Picture, world: &World) {
    let in_sync = picture.add_group(Group {
        tone: Some(Tone::Good),
        members: Some(partition(world).isr.iter().collect()),
        ..Group::new(t!("In-sync replicas (ISR)"))
    });
    let axis = picture.add_figure(Figure::LogAxis { name: t!("offset").to_owned(), first: 0 });

    // A column of bare cards could be wrapped, and then the offsets would no longer line up.
    let brokers = Block::column(world.config.broker_ids().map(|broker| Block::row([broker])));
    let dense = brokers.clone().tight().in_group(in_sync);
    let logs = if is_crowded(world.config) { dense.clone() } else { brokers.in_group(in_sync) };
    // Where messages arrive from above, the offsets go below the logs instead.
    let numbered = |logs: &Block| Block::column([Block::Figure(axis), logs.clone()]).tight();

    let all = |kind: Kind| world.ids().filter(move |node| world.node(*node).kind == kind);
    let left: Vec<NodeId> = all(Kind::Producer).collect();
    let right: Vec<NodeId> = all(Kind::Controller).chain(all(Kind::Consumer)).collect();
    let others = [&left[..], &right[..]].concat();
    let column = Block::column(others.clone()).tight();
    let stacked = Block::column([
        Block::row(others).tight(),
        Block::column([logs.clone(), Block::Figure(axis)]).tight(),
    ]);
    let side = |nodes: Vec<NodeId>| Block::column(nodes).tight();
    picture.arrangements = vec![
        Block::row([side(left), numbered(&logs), side(right)]),
        Block::row([column.clone(), numbered(&logs)]).tight(),
        stacked.clone(),
        stacked.tight(),
        Block::row([column, numbered(&dense)]).tight(),
    ];
}

fn controller_card(world: &World, node: NodeId) -> Card {
    let note = match partition(world).leader {
        _ if world.node(node).state.is_none() => Note::default(),
        Some(leader) => Note::new(t!("chose {broker}", broker = world.title(leader))),
        None => Note::toned(t!("no leader"), Tone::Bad),
    };
    let parts = vec![Part::Note(note)];
    let timeout = world.first_countdown(node, |timer| matches!(timer, Timer::Session(_)));
    Card { icon: Icon::Eye, status: String::new(), width: 124, timeout, parts, ..world.card(node) }
}

fn broker_card(world: &World, node: NodeId) -> Card {
    let disk = world.node(node).disk;
    let card = world.card(node);
    let first = disk.log_end_offset().saturating_sub(Log::TAIL) + 1;
    let cell = |(entry, index)| cell(entry, index, index <= disk.high_watermark);
    let cells = disk.log.from(first).zip(first..).map(cell).collect();
    // Every broker has a high watermark of its own, but the one that counts is the latest leader's.
    let last_leader = world.node(world.config.controller()).disk.cluster.last_leader;
    let mark = LogMark { after: disk.high_watermark, label: t!("high watermark").to_owned() };
    let marks = Vec::from_iter((last_leader == Some(node)).then_some(mark));
    Card {
        icon: if card.icon == Icon::Crown { Icon::Crown } else { Icon::Server },
        status: status(world, node),
        width: if is_crowded(world.config) { 280 } else { 340 },
        parts: vec![Part::Log(Log { marks, ..Log::new(cells) })],
        header_tally: tally(world, node).map(Part::Tally),
        ..card
    }
}

/// Counts the in-sync replicas that a leader knows to have its oldest uncommitted record.
fn tally(world: &World, node: NodeId) -> Option<Votes> {
    let Some(Isr::Broker(Broker { role: Role::Leader(leader), partition })) = world.node(node).state else {
        return None;
    };
    let disk = world.node(node).disk;
    if disk.high_watermark >= disk.log_end_offset() || !world.config.wait_for_isr {
        return None;
    }
    let isr = partition.isr.union(leader.asked_isr.unwrap_or_default());
    let holders = isr.iter().filter(|broker| *broker == node || leader.end_of(*broker) > disk.high_watermark);
    let needed = isr.count().max(partition.strict_min_isr.unwrap_or(0));
    let words = |yes| tn!(yes, "knows of {n} copy", "knows of {n} copies");
    Some(Votes::from_senders(holders, world.config.brokers.max(needed), needed, words))
}

/// Returns a broker's role, followed by its epoch if it leads, or else by anything unusual.
fn status(world: &World, node: NodeId) -> String {
    let truth = partition(world);
    let role = match world.node(node).state {
        Some(Isr::Broker(Broker { role: Role::Leader(_), partition })) => {
            let number = partition.leader_epoch;
            return if number < truth.leader_epoch {
                t!("stale leader · epoch {number}", number)
            } else {
                t!("leader · epoch {number}", number)
            };
        }
        Some(Isr::Broker(Broker { role: Role::Follower(fetcher), .. })) => {
            if fetcher.step == Step::Truncating {
                return t!("follower · comparing logs").to_owned();
            }
            t!("follower")
        }
        Some(_) => t!("knows no leader"),
        None => "",
    };

    let end = |broker| world.node(broker).disk.log_end_offset();
    let count = truth.leader.map_or(0, |leader| end(leader).saturating_sub(end(node)));
    if truth.isr.contains(node) {
        role.to_owned()
    } else if truth.elr.contains(node) {
        format!("{role} · {}", t!("eligible"))
    } else if count == 0 {
        format!("{role} · {}", t!("out of sync"))
    } else {
        format!("{} · {}", t!("out of sync"), t!("{count} behind", count))
    }
}

fn cell(entry: &Entry, index: u64, is_committed: bool) -> Cell {
    let offset = index - 1;
    let epoch = entry.term;
    let value = &entry.command;
    Cell {
        // The epoch only matters once there has been more than one.
        above: if epoch > 1 { format!("E{epoch}") } else { String::new() },
        state: if is_committed { CellState::Solid } else { CellState::Pending },
        index: Some(index),
        details: t!("{value} at offset {offset}, from leader epoch {epoch}", value, offset, epoch),
        ..Cell::new(value.to_string(), epoch).legend("record")
    }
}

pub fn payload(message: &Message, from: NodeId, to: NodeId, world: &World) -> PayloadContent {
    match message {
        Message::Produce { record, .. } => {
            PayloadContent::Cells(vec![Cell { text: record.to_string(), ..Cell::default() }])
        }
        Message::FetchResponse { result: Ok(batch), .. } if !batch.records.is_empty() => {
            PayloadContent::Cells(fetched(batch, from, world))
        }
        Message::ProduceResponse { result: Ok(_), record } => {
            PayloadContent::Text(t!("ack {value}", value = record))
        }
        // Only a follower's fetch moves the high watermark.
        Message::Fetch(_) if !world.config.is_broker(from) => PayloadContent::Hidden,
        Message::OffsetsForLeaderEpoch { .. } => {
            PayloadContent::Text(t!("Where do our logs diverge?").to_owned())
        }
        Message::LeaderAndIsr { partition, .. } if partition.leader == Some(to) => PayloadContent::Label,
        _ if message.style().routine => PayloadContent::Hidden,
        _ => PayloadContent::Label,
    }
}

/// Returns the first cells of a batch. A batch doesn't say where it starts, so they are looked up in the
/// leader's log.
fn fetched(batch: &Batch, leader: NodeId, world: &World) -> Vec<Cell> {
    let log = &world.node(leader).disk.log;
    let cells = batch.records.iter().take(3).map(|entry| {
        let index = (1..=log.last_index())
            .rfind(|index| log.get(*index).is_some_and(|own| own.command == entry.command));
        Cell { index, ..cell(entry, index.unwrap_or(1), true) }
    });
    cells.collect()
}
