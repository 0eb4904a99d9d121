//! The picture of the CAP theorem: two data centres, what each client was told, and which of the two
//! guarantees still holds.

use crate::partitions::{Config, Coordination, Kind, Level, Message, Register, Strategy};
use netsplit_kit::dotted_versions::Siblings;
use netsplit_kit::reach::is_open;
use netsplit_kit::store_picture::{bubble, pair, person, request, travelling};
use netsplit_sim::{
    Block, Bubble, Card, Group, Health, Icon, NodeId, Outcome, Part, Payload, PayloadContent, Picture,
    PictureContext, Tone,
};
use netsplit_text::t;

type World<'a> = PictureContext<'a, Register>;

pub fn title(node: NodeId, config: &Config) -> Option<String> {
    match node.index().checked_sub(config.servers as usize) {
        None => Some(t!("Server {number}", number = node.0 + 1)),
        Some(client) => person(client),
    }
}

pub fn picture(world: &World) -> Picture {
    let servers = world.config.servers as usize;
    let is_server = |node: NodeId| world.node(node).kind == Kind::Server;
    let card = |node| if is_server(node) { server_card(world, node) } else { client_card(world, node) };
    let mut picture = Picture::new(world.ids().map(card).collect());
    for node in world.ids() {
        if !is_server(node) {
            picture.add_link(node, home(world, node));
        } else if servers <= 3 {
            (0..node.0).for_each(|other| picture.add_link(NodeId(other), node));
        }
    }
    // The first data centre is the smaller one, so a partition between the two leaves it without a majority.
    let members = |is_first: bool, of_servers: bool| {
        let is_inside = move |node: &NodeId| (home(world, *node).index() < servers / 2) == is_first;
        world.ids().filter(is_inside).filter(move |node| is_server(*node) == of_servers)
    };
    let [first, second] =
        ["A", "B"].map(|name| picture.add_group(Group::new(t!("Data centre {name}", name))));
    let people = |is_first| Block::column(members(is_first, false)).tight();
    let replicas = |is_first| Block::column(members(is_first, true));
    let near = Block::row([people(true), replicas(true)]).in_group(first);
    let far = Block::row([replicas(false), people(false)]).in_group(second);
    // Each client is level with its server, so that a straight line can cut off the last server.
    let site = |server| {
        Block::row(members(false, false).filter(|client| home(world, *client) == server).chain([server]))
    };
    let below = if world.nodes.len() <= 2 * servers {
        Block::column(members(false, true).map(site))
    } else {
        Block::row([people(false), replicas(false)])
    }
    .in_group(second);
    let verdicts = verdicts(world, &mut picture);
    // The verdicts stay on one side, or a partition would run between them.
    let wide = Block::row([Block::column([verdicts.clone(), near.clone()]).tight(), far]);
    let tall = Block::column([verdicts, Block::column([near, below])]).tight();
    picture.arrangements = vec![wide.clone(), tall, wide.tight()];
    picture
}

fn home(world: &World, node: NodeId) -> NodeId {
    NodeId(node.0 % world.config.servers as u16)
}

fn is_up(world: &World, node: NodeId) -> bool {
    world.nodes[node.index()].health == Health::Up
}

fn reaches(world: &World, node: NodeId, server: NodeId) -> bool {
    is_up(world, server) && is_open(world.network, node, server) && is_open(world.network, server, node)
}

fn running_clients(world: &World) -> impl Iterator<Item = NodeId> {
    world.ids().skip(world.config.servers as usize).filter(|client| is_up(world, *client))
}

fn has_stranded_client(world: &World) -> bool {
    running_clients(world).any(|client| !reaches(world, client, home(world, client)))
}

/// Whether a running server has no quorum, or has just missed one because replies are slow or get lost.
fn is_refusing(world: &World, server: NodeId) -> bool {
    let Coordination::Ask(quorum) = world.config.coordination() else { return false };
    let peers = world.ids().take(world.config.servers as usize).filter(|peer| reaches(world, server, *peer));
    let network = world.network;
    let is_unreliable = network.config.loss > 0
        || !network.rules.is_empty()
        || world.config.patience <= 4 * network.config.delay_max;
    is_up(world, server)
        && (peers.count() < quorum as usize || is_unreliable && world.monitors.refusing.contains(&server))
}

/// Adds a card for each half of the theorem, under the name of the store's choice.
fn verdicts(world: &World, picture: &mut Picture) -> Block {
    let monitors = world.monitors;
    let card = |title: &str, is_violated: bool| Card {
        icon: if is_violated { Icon::Cross } else { Icon::Tick },
        title: title.to_owned(),
        status: if is_violated { t!("violated") } else { t!("holds") }.to_owned(),
        tone: Some(if is_violated { Tone::Bad } else { Tone::Good }),
        width: 174,
        ..Card::default()
    };
    let mut consistency = card(t!("Consistency"), monitors.is_inconsistent);
    if monitors.has_stale_read && !monitors.is_inconsistent && world.config.is_cp() {
        // Only a local read can have been stale.
        consistency.status = t!("waived").into();
        consistency.tone = Some(Tone::Lead);
        consistency.icon = Icon::Cross;
    }
    let refuses = (0..world.config.servers as u16).any(|server| is_refusing(world, NodeId(server)));
    let mut availability = card(t!("Availability"), refuses);
    if running_clients(world).any(|client| is_refusing(world, home(world, client))) {
        if !monitors.is_unavailable {
            t!("given up").clone_into(&mut availability.status);
        }
    } else if has_stranded_client(world) {
        // The theorem only counts requests that reach a running server, so this is no violation.
        availability.status = t!("outage").into();
        availability.tone = Some(Tone::Lead);
        availability.icon = Icon::Cross;
    } else if refuses {
        availability.status = t!("at risk").into();
        availability.tone = Some(Tone::Lead);
    } else if monitors.is_unavailable {
        t!("restored").clone_into(&mut availability.status);
    }
    let cards = [consistency, availability];
    let choice = match world.config.strategy {
        Strategy::WaitForAll => t!("CP store: every request needs all servers"),
        Strategy::AskMajority => t!("CP store: every request needs a majority"),
        _ => t!("AP store: every server answers on its own"),
    };
    let heading = picture.add_group(Group { is_heading: true, ..Group::new(choice) });
    Block::row(cards.map(|card| picture.add_card(card))).tight().in_group(heading)
}

/// Returns whether another server has an acknowledged write that this one has missed.
fn is_stale(world: &World, node: NodeId) -> bool {
    world.monitors.acknowledged.iter().any(|(key, value)| {
        let stored =
            |server: NodeId| world.node(server).disk.store.get(key).into_iter().flat_map(Siblings::iter);
        let own = stored(node).map(|version| version.stamp).max();
        let versions = || world.ids().flat_map(stored);
        let is_overwritten = versions().all(|version| version.value != *value);
        versions().any(|version| (is_overwritten || version.value == *value) && Some(version.stamp) > own)
    })
}

fn server_card(world: &World, node: NodeId) -> Card {
    let server = world.node(node);
    let value = |stored| world.config.value_of(stored).unwrap_or_default();
    let pairs: Vec<String> =
        server.disk.store.iter().map(|(key, stored)| pair(key, &value(stored))).collect();
    let round = match server.state {
        Some(Register::Server(state)) => state.rounds.first(),
        _ => None,
    };
    let has_siblings = server.disk.store.iter().any(|(_, stored)| stored.len() > 1);
    let (status, tone) = match round {
        Some(round) => {
            let count = round.replied.count();
            let all = round.quorum;
            (t!("waiting · {count} of {all}", count, all), Tone::Follow)
        }
        None if is_stale(world, node) => (t!("stale").to_owned(), Tone::Lead),
        None if has_siblings && world.config.strategy == Strategy::KeepBoth => {
            (t!("siblings").to_owned(), Tone::Candidate)
        }
        None => (String::new(), Tone::Follow),
    };
    let data = if pairs.is_empty() { t!("empty").to_owned() } else { pairs.join(", ") };
    let parts = vec![Part::Value(data, None)];
    Card { icon: Icon::Database, status, tone: Some(tone), width: 150, parts, ..world.card(node) }
}

fn client_card(world: &World, node: NodeId) -> Card {
    let is_let_down = world.monitors.is_let_down(node);
    let latest = world.latest_operation(node).filter(|_| world.node(node).state.is_some());
    let bubble = latest.map(|operation| match &operation.ended {
        Some((_, Outcome::Fail(_))) if is_let_down && !is_refusing(world, home(world, node)) => {
            Bubble::new(t!("Refused earlier"))
        }
        Some((_, Outcome::Fail(_))) if is_let_down && operation.value.is_none() => {
            Bubble::bad(t!("Read refused"))
        }
        Some((_, Outcome::Fail(_))) if is_let_down => Bubble::bad(t!("Write refused")),
        Some((_, Outcome::Unknown)) if is_let_down => Bubble::bad(t!("Saved or not?")),
        _ => bubble(operation, is_let_down),
    });
    Card { bubble, width: 112, ..world.card(node) }
}

pub fn payload(message: &Message) -> Option<Payload> {
    let text = match message {
        Message::Spread(_) => return Some(PayloadContent::Minor.into()),
        Message::Store { key, stored, .. } | Message::New(key, stored) => {
            return Some(travelling(key, &stored.text()?));
        }
        Message::Query { key, .. } => t!("latest {key}?", key),
        Message::Found { stored, .. } => stored
            .text()
            .map_or_else(|| t!("nothing stored").to_owned(), |value| t!("my value: {value}", value)),
        Message::ClientRequest { op, level: Level::Local, .. } => t!("{op} (local)", op = request(op)),
        Message::ClientRequest { op, .. } => request(op),
        Message::ClientReply { .. } | Message::Stored { .. } => return None,
    };
    Some(PayloadContent::Text(text).into())
}
