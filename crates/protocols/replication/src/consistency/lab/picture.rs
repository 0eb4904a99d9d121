//! The picture of consistency models: the clients' operations as bars on a time line, beside the replicas that
//! answer them.

use crate::consistency::client::usual_server;
use crate::consistency::ordered::SEQUENCER;
use crate::consistency::properties::{Flaw, ORDERED_OPERATIONS, RECENT_OPERATIONS};
use crate::consistency::{Config, Kind, Message, Promise, SharedMemory, Update};
use netsplit_kit::store_picture::{pair, person, request};
use netsplit_sim::{
    Block, Bubble, Card, Cell, Figure, Group, Icon, NodeId, Note, Operation, OperationBar, Outcome, Part,
    Payload, PayloadContent, Picture, PictureContext, Tone,
};
use netsplit_text::t;

type World<'a> = PictureContext<'a, SharedMemory>;

/// The scenarios slow down the link to the third server, so that one is far away.
const CITIES: [&str; 5] = ["London", "Paris", "Sydney", "Lima", "Seoul"];
const SERVER_WIDTH: u16 = 112;

pub fn title(node: NodeId, config: &Config) -> Option<String> {
    match node.index().checked_sub(config.servers as usize) {
        None => CITIES.get(node.index()).map(|city| (*city).to_owned()),
        Some(client) => person(client),
    }
}

pub fn picture(world: &World) -> Picture {
    let card = |node| match world.node(node).kind {
        Kind::Server => server_card(world, node),
        Kind::Client => client_card(world, node),
    };
    let mut picture = Picture::new(world.ids().map(card).collect());
    let count = world.config.servers as usize;
    for client in world.ids().skip(count) {
        // A client that changes servers is joined to the one that it asked last.
        let asked = match world.node(client).state {
            Some(SharedMemory::Client(state)) => state.asked,
            _ => None,
        };
        picture.add_link(client, asked.unwrap_or_else(|| usual_server(client, world.config)));
    }
    let operations = world.operations();
    let recent = operations.iter_from(operations.len().saturating_sub(RECENT_OPERATIONS));
    let bars = recent.map(|operation| bar(world, operation)).collect();
    let history = Block::Figure(picture.add_figure(Figure::History(bars)));
    let heading = picture.add_group(Group {
        is_heading: true,
        tone: Some(Tone::Follow),
        ..Group::new(model(world.config.promise))
    });
    let servers = || world.ids().take(count);
    // A line of bare cards could wrap, and two clients would then share a lane.
    let people = || world.ids().skip(count).map(|client| Block::row([client]));
    let lanes_across = Block::row([Block::column(people()), history.clone()]).tight();
    // Messages between servers curve through this margin.
    let margin = Block::Figure(picture.add_figure(Figure::Note(Note::default())));
    let wide = Block::row([margin, Block::column(servers()), lanes_across]).tight();
    let tall = Block::column([Block::row(servers()).tight(), Block::row(people()).tight(), history]).tight();
    let order = Block::Figure(picture.add_figure(Figure::Note(explanation(world))));
    let with_words = |block| Block::column([block, order.clone()]).tight().in_group(heading);
    picture.arrangements = vec![with_words(wide), with_words(tall)];
    picture
}

/// Returns the finished operations of a short history in the sequencer's order. Returns none unless that order
/// shows the history to be sequentially consistent.
fn legal_order<'a>(world: &World<'a>) -> Vec<&'a Operation> {
    let (operations, mut order) = (world.operations(), Vec::<&Operation>::new());
    if world.config.promise != Promise::Sequential || operations.len() > ORDERED_OPERATIONS {
        return order;
    }
    for operation in operations.iter().filter(|operation| operation.ended.is_some()) {
        let place = world.monitors.place(operation);
        let nth = order.partition_point(|other| world.monitors.place(other) <= place);
        let overtakes_own = order[nth..].iter().any(|other| other.client == operation.client);
        if place.is_none() || overtakes_own || is_forbidden(world, operation) {
            return Vec::new();
        }
        order.insert(nth, operation);
    }
    // A read can return a write that hasn't finished yet, and so isn't in the order.
    let is_explained = |(nth, read): (usize, &&Operation)| {
        let mut earlier = order[..nth].iter().rev().filter(|other| other.key == read.key);
        let latest = earlier.find_map(|other| other.value.as_deref());
        read.value.is_some()
            || matches!(&read.ended, Some((_, Outcome::Ok(found))) if found.as_deref() == latest)
    };
    if order.iter().enumerate().all(is_explained) { order } else { Vec::new() }
}

/// Spells out the legal order, if there is one and it concerns a single key.
fn explanation(world: &World) -> Note {
    let order = legal_order(world);
    if order.is_empty() || order.iter().any(|operation| operation.key != order[0].key) {
        return Note::default();
    }
    let step = |operation: &&Operation| match (&operation.value, &operation.ended) {
        (Some(value), _) => t!("write {what}", what = value),
        (None, Some((_, Outcome::Ok(Some(value))))) => t!("read {value}", value),
        _ => t!("read nothing").to_owned(),
    };
    let steps = order.iter().map(step).collect::<Vec<_>>().join(" → ");
    let is_stale = order.iter().any(|operation| world.monitors.flaw(operation).is_some());
    Note::toned(t!("Legal order: {steps}", steps), if is_stale { Tone::Candidate } else { Tone::Follow })
}

/// Returns whether the chosen model forbids an operation's result.
fn is_forbidden(world: &World, operation: &Operation) -> bool {
    let flaw = world.monitors.flaw(operation);
    flaw.is_some_and(|flaw| flaw != Flaw::Stale || world.config.promise == Promise::Linearizable)
}

/// A client speaks only to complain about a stale read that the model forbids.
fn client_card(world: &World, node: NodeId) -> Card {
    let forbidden = world.latest_operation(node).filter(|operation| is_forbidden(world, operation));
    let flaw = forbidden.and_then(|operation| world.monitors.flaw(operation));
    let bubble = matches!(flaw, Some(Flaw::Stale)).then(|| Bubble::bad(t!("I got an old value!")));
    // A few clients are as wide as the servers, so that each stands straight below its own.
    let clients = world.nodes.len() - world.config.servers as usize;
    Card { width: if clients <= 3 { SERVER_WIDTH } else { 84 }, bubble, ..world.card(node) }
}

fn model(promise: Promise) -> &'static str {
    match promise {
        Promise::Linearizable => t!("Linearizability: no read is stale"),
        Promise::Sequential => t!("Sequential consistency: one order, not real time"),
        Promise::Causal => t!("Causal consistency: causes come before effects"),
        Promise::Eventual => t!("Eventual consistency: replicas agree eventually"),
    }
}

fn bar(world: &World, operation: &Operation) -> OperationBar {
    let (key, outcome) = (&operation.key, operation.ended.as_ref().map(|(_, outcome)| outcome));
    let (text, tone) = match (&operation.value, outcome) {
        (Some(value), _) => (t!("write {what}", what = pair(key, value)), Tone::Lead),
        (None, Some(Outcome::Ok(found))) => {
            let found = found.as_deref().unwrap_or(t!("nothing"));
            (format!("{} →\u{a0}{found}", t!("read {key}", key)), Tone::Follow)
        }
        (None, _) => (t!("read {key}", key), Tone::Follow),
    };
    let flaw = world.monitors.flaw(operation).map(|flaw| match flaw {
        Flaw::Stale => t!("stale"),
        Flaw::MissesOwnWrite => t!("misses own write"),
        Flaw::GoesBack => t!("goes back in time"),
        Flaw::BreaksModel => t!("out of order"),
    });
    let is_abandoned = matches!(outcome, Some(Outcome::Fail(_) | Outcome::Unknown));
    let remark = flaw.or(is_abandoned.then_some(t!("no reply")));
    OperationBar {
        client: operation.client,
        from: operation.invoked,
        to: operation.ended.as_ref().map(|(at, _)| *at),
        text,
        remark: remark.unwrap_or_default().to_owned(),
        tone: match flaw {
            _ if is_abandoned || is_forbidden(world, operation) => Tone::Bad,
            Some(_) => Tone::Candidate,
            None => tone,
        },
    }
}

fn value(update: &Update) -> String {
    pair(&update.op.key, update.op.value.as_deref().unwrap_or_default())
}

fn server_card(world: &World, node: NodeId) -> Card {
    let server = world.node(node);
    let mut pairs = server.disk.store.iter().map(|(_, update)| value(update));
    let first = Part::Value(pairs.next().unwrap_or_else(|| t!("empty").to_owned()), None);
    let others = Part::Value(pairs.collect::<Vec<_>>().join(", "), None);
    let (early, is_waiting) = match server.state {
        Some(SharedMemory::Server(state)) => (state.early.first(), !state.deferred.is_empty()),
        _ => (None, false),
    };
    let lags = world.monitors.acknowledged_writes().any(|write| !server.disk.known.contains(write.dot));
    let note = match early {
        Some(update) => {
            let what = update.op.value.as_deref().unwrap_or(&update.op.key);
            Note::toned(t!("holds back {what}", what), Tone::Candidate)
        }
        None if is_waiting => Note::toned(t!("catching up"), Tone::Candidate),
        None if lags => Note::toned(t!("lags behind"), Tone::Lead),
        None if node == SEQUENCER && world.config.promise.is_ordered() => Note::new(t!("sequencer")),
        None => Note::new(t!("replica")),
    };
    let note = Part::Note(note);
    let parts = if others.is_blank() { vec![first, note, others] } else { vec![first, others, note] };
    Card { icon: Icon::Database, status: String::new(), width: SERVER_WIDTH, parts, ..world.card(node) }
}

pub fn payload(message: &Message) -> Option<Payload> {
    match message {
        Message::Updates(updates) if updates.len() == 1 => {
            let op = &updates[0].op;
            let read = || PayloadContent::Text(request(op)).into();
            let write = |value: &str| {
                // A caption would run into the clients' lines.
                let note = Some(Note::default());
                PayloadContent::Cells(vec![Cell { note, ..Cell::new(pair(&op.key, value), 2) }]).into()
            };
            Some(op.value.as_deref().map_or_else(read, write))
        }
        Message::Order { op, .. } => Some(PayloadContent::Text(request(op)).into()),
        // The bars already say what a client has asked for and what it was told.
        Message::ClientRequest { .. } | Message::ClientReply(_) | Message::Have(_) => {
            Some(PayloadContent::Hidden.into())
        }
        Message::Updates(_) => None,
    }
}
