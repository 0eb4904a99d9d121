//! The picture of consistency models: the clients' operations as bars on a time line, beside the replicas that
//! answer them. A value has the same colour wherever it is written, stored or read.

use crate::consistency::client::usual_server;
use crate::consistency::ordered::SEQUENCER;
use crate::consistency::properties::{Flaw, RECENT_OPERATIONS};
use crate::consistency::{Config, Kind, Message, Promise, SharedMemory, Update};
use netsplit_kit::client::RequestReason;
use netsplit_kit::store_picture::{pair, person, request};
use netsplit_sim::{
    Block, Card, Cell, Figure, Icon, NodeId, Note, Operation, OperationBar, Outcome, Part, Payload,
    PayloadContent, Picture, PictureContext, Tone,
};
use netsplit_text::t;

type World<'a> = PictureContext<'a, SharedMemory>;

/// The scenarios slow down the link to the third server, so that one is far away.
const CITIES: [&str; 5] = ["London", "Paris", "Sydney", "Lima", "Seoul"];
const SERVER_WIDTH: u16 = 112;
/// The number of operations whose order fits across a phone.
const ORDERED_OPERATIONS: usize = 4;
/// Longer values leave room for one operation fewer.
const SHORT_VALUE_MAX: usize = 3;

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
    // A line of bare cards could wrap, and two clients would then share a lane.
    let servers = || world.ids().take(count).map(|server| Block::row([server]));
    let people = || world.ids().skip(count).map(|client| Block::row([client]));
    let heads = if world.nodes.len() == 2 * count {
        Block::column(servers().zip(people()).map(|(server, client)| Block::row([server, client]).tight()))
    } else {
        Block::row([Block::column(servers()).tight(), Block::column(people()).tight()])
    };
    // Messages between servers curve through this margin.
    let margin = Block::Figure(picture.add_figure(Figure::Note(Note::default())));
    // Only the models with a single order have a verdict. The others are just named.
    let is_ordered = world.config.promise.is_ordered();
    let words = if is_ordered { verdict(world) } else { Figure::Note(model(world.config.promise)) };
    let words = Block::Figure(picture.add_figure(words));
    let with_words = |block| Block::column([block, words.clone()]).tight();
    let wide = Block::row([margin.clone(), heads.tight(), history.clone()]).tight();
    let tall = Block::column([
        Block::column([Block::row(servers()).tight(), Block::row(people()).tight()]),
        history,
    ])
    .tight();
    // A verdict leaves no room for the margin.
    let tall = if is_ordered { tall } else { Block::column([margin, tall]).tight() };
    picture.arrangements = vec![with_words(wide), with_words(tall)];
    picture
}

/// Returns the latest finished operations in the sequencer's order. Returns none unless that order explains them.
fn legal_order<'a>(world: &World<'a>) -> Vec<&'a Operation> {
    let operations = world.operations();
    let mut order = Vec::<&Operation>::new();
    let recent = || operations.iter_from(operations.len().saturating_sub(RECENT_OPERATIONS));
    for operation in recent().filter(|operation| matches!(operation.ended, Some((_, Outcome::Ok(_))))) {
        let place = world.monitors.place(operation);
        let nth = order.partition_point(|other| world.monitors.place(other) <= place);
        let overtakes_own = order[nth..].iter().any(|other| other.client == operation.client);
        if place.is_none() || overtakes_own || is_forbidden(world, operation) {
            return Vec::new();
        }
        order.insert(nth, operation);
    }
    // A read can return a write that hasn't finished yet. It joins the order together with that write.
    let is_early = |read: &Operation| {
        let mut open = recent().filter(|write| write.ended.is_none() && write.value.is_some());
        open.any(|write| write.key == read.key && value_of(write) == value_of(read))
    };
    order.retain(|operation| operation.value.is_some() || !is_early(operation));
    order
}

/// Keeps as many of the last operations as fit, and returns whether there were more.
fn trim(order: &mut Vec<&Operation>) -> bool {
    let has_long_value =
        order.iter().any(|it| value_of(it).is_some_and(|value| value.len() > SHORT_VALUE_MAX));
    // Once the time line scrolls, it shows one operation fewer.
    let room = ORDERED_OPERATIONS - usize::from(has_long_value || order.len() > ORDERED_OPERATIONS);
    order.drain(..order.len().saturating_sub(room)).count() > 0
}

/// Asks which model the history satisfies, and shows the order that proves it. Until there is an order, it only
/// names the model, so as not to give away what will happen.
fn verdict(world: &World) -> Figure {
    let promise = world.config.promise;
    let mut order = legal_order(world);
    let is_trimmed = trim(&mut order);
    if order.len() < 2 {
        return Figure::Chain { captions: [Note::default(), model(promise)], cells: Vec::new() };
    }
    let is_stale = order.iter().any(|operation| world.monitors.flaw(operation).is_some());
    let no = Note::toned(if is_stale { t!("Linearizable? No, a read is stale.") } else { "" }, Tone::Bad);
    let yes = match promise {
        Promise::Linearizable if is_trimmed => t!("Linearizable. The order ends with:"),
        Promise::Linearizable => t!("Linearizable? Yes, in this order:"),
        _ if is_trimmed => t!("Sequentially consistent. The order ends with:"),
        _ => t!("Sequentially consistent? Yes, in this order:"),
    };
    let has_one_key = order.iter().all(|operation| operation.key == order[0].key);
    let cell = |operation: &&Operation| {
        let value = value_of(operation).unwrap_or(if has_one_key { t!("nothing") } else { "–" });
        let what = if has_one_key { value.to_owned() } else { format!("{}={value}", operation.key) };
        let text = if operation.value.is_some() {
            t!("write {what}", what)
        } else {
            t!("read {value}", value = what)
        };
        Cell {
            text,
            above: world.title(operation.client),
            hue: value_of(operation).map(hue),
            ..Cell::default()
        }
    };
    Figure::Chain { captions: [no, Note::toned(yes, Tone::Good)], cells: order.iter().map(cell).collect() }
}

/// Returns the value that an operation has written or read.
fn value_of(operation: &Operation) -> Option<&str> {
    match &operation.ended {
        Some((_, Outcome::Ok(found))) if operation.value.is_none() => found.as_deref(),
        _ => operation.value.as_deref(),
    }
}

/// Gives consecutive numbers different colours, none of them red.
fn hue(value: &str) -> u64 {
    value.bytes().map(u64::from).sum::<u64>() % 4 + 1
}

/// Returns whether the chosen model forbids an operation's result.
fn is_forbidden(world: &World, operation: &Operation) -> bool {
    let flaw = world.monitors.flaw(operation);
    flaw.is_some_and(|flaw| flaw != Flaw::Stale || world.config.promise == Promise::Linearizable)
}

/// The history says all that a speech bubble could.
fn client_card(world: &World, node: NodeId) -> Card {
    // A few clients are as wide as the servers, so that each stands straight below its own.
    let clients = world.nodes.len() - world.config.servers as usize;
    Card { width: if clients <= 3 { SERVER_WIDTH } else { 84 }, is_silent: true, ..world.card(node) }
}

fn model(promise: Promise) -> Note {
    let name = match promise {
        Promise::Linearizable => t!("Linearizability"),
        Promise::Sequential => t!("Sequential consistency"),
        Promise::Causal => t!("Causal consistency"),
        Promise::Eventual => t!("Eventual consistency"),
    };
    Note::toned(name, Tone::Follow)
}

fn bar(world: &World, operation: &Operation) -> OperationBar {
    let key = &operation.key;
    let outcome = operation.ended.as_ref().map(|(_, outcome)| outcome);
    let text = match (&operation.value, outcome) {
        (Some(value), _) => t!("write {what}", what = pair(key, value)),
        (None, Some(Outcome::Ok(found))) => {
            format!("{} →\u{a0}{}", t!("read {key}", key), found.as_deref().unwrap_or(t!("nothing")))
        }
        (None, _) => t!("read {key}", key),
    };
    let flaw = world.monitors.flaw(operation).map(|flaw| match flaw {
        Flaw::Stale => t!("stale"),
        Flaw::MissesOwnWrite => t!("write missing"),
        Flaw::GoesBack => t!("older than before"),
        Flaw::BreaksModel => t!("out of order"),
    });
    let is_abandoned = matches!(outcome, Some(Outcome::Fail(_) | Outcome::Unknown));
    let remark = flaw.or(is_abandoned.then_some(t!("no reply")));
    OperationBar {
        client: operation.client,
        from: operation.invoked,
        to: operation.ended.as_ref().map(|(at, _)| *at),
        text,
        hue: value_of(operation).map(hue),
        remark: remark.map_or_else(|| delay(world, operation), |remark| Note::toned(remark, Tone::Bad)),
    }
}

/// Marks an open operation that is taking long, or that holds up later ones.
fn delay(world: &World, operation: &Operation) -> Note {
    let state = world.node(operation.client).state.filter(|_| operation.ended.is_none());
    let Some(SharedMemory::Client(client)) = state else { return Note::default() };
    let due = operation.invoked + 4 * world.network.config.delay_max;
    let is_overdue = world.operations().last().is_some_and(|latest| latest.invoked > due);
    match client.requests.queued() {
        0 if is_overdue || client.why == RequestReason::Silence => Note::new(t!("waiting")),
        0 => Note::default(),
        count => Note::new(t!("{count} more queued", count)),
    }
}

fn stored(update: &Update) -> Cell {
    let value = update.op.value.as_deref().unwrap_or_default();
    Cell::new(pair(&update.op.key, value), hue(value))
}

fn server_card(world: &World, node: NodeId) -> Card {
    let server = world.node(node);
    let mut pairs = server.disk.store.iter().map(|(_, update)| stored(update));
    let empty = || Cell { text: t!("empty").to_owned(), ..Cell::default() };
    let first = Part::Document { stretches: vec![pairs.next().unwrap_or_else(empty)], lines: 1 };
    let others = Part::Document { stretches: pairs.collect(), lines: 1 };
    let (early, is_waiting) = match server.state {
        Some(SharedMemory::Server(state)) => (&state.early[..], !state.deferred.is_empty()),
        _ => (&[][..], false),
    };
    let lags = world.monitors.acknowledged_writes().any(|write| !server.disk.known.contains(write.dot));
    let note = match early {
        [update] => {
            let what = update.op.value.as_deref().unwrap_or(&update.op.key);
            Note::toned(t!("holds back {what}", what), Tone::Candidate)
        }
        [_, _, ..] => Note::toned(t!("{count} writes held", count = early.len()), Tone::Candidate),
        [] if is_waiting => Note::toned(t!("catching up"), Tone::Candidate),
        [] if lags => Note::toned(t!("lags behind"), Tone::Lead),
        [] if node == SEQUENCER && world.config.promise.is_ordered() => Note::new(t!("sequencer")),
        [] => Note::new(t!("replica")),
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
                PayloadContent::Cells(vec![Cell { note, ..Cell::new(pair(&op.key, value), hue(value)) }])
                    .into()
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
