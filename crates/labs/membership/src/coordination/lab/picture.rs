//! The picture of ZooKeeper: the tree of znodes, and below it the clients with their sessions and watches.
//!
//! Cards can't move, so each client has a place in the tree, directly above it, for its sequential znode.

use crate::coordination::configuration::address;
use crate::coordination::{Answer, Body, Call, Message, Node, Path, Phase, Recipe, Tree, Znode};
use netsplit_sim::{
    Axis, Block, Card, CardForm, CardId, Countdown, Figure, Group, Health, Icon, LabelledArrow, NodeId, Note,
    Part, Payload, PayloadContent, Picture, PictureContext, Spacing, Tone,
};
use netsplit_text::{msg, t};

type World<'a> = PictureContext<'a, Node>;

/// The width of znodes and clients, in px. Three of them fit side by side on a phone.
const WIDTH: u16 = 112;
const CONFIGURATION: [Path; 3] = [Path::Host, Path::Ready, Path::Port];

pub fn picture(world: &World) -> Picture {
    let config = world.config;
    let tree = tree(world);
    let clients = config.all_clients().map(|client| client_card(world, client));
    let mut picture = Picture::new(clients.chain([root_card(world)]).collect());
    let count = match config.recipe {
        Recipe::QueuedLock => config.clients as u16,
        Recipe::SimpleLock => 1,
        Recipe::Configuration => CONFIGURATION.len() as u16,
    };
    let places = (0..count).map(|nth| nth_place(world, nth));
    for place in places.clone() {
        let znodes: Vec<_> =
            tree.znodes.iter().filter(|(path, _)| place_of(world, *path) == Some(place)).collect();
        picture.add_card(Card { host: Some(config.service()), ..znode_card(world, &znodes) });
        let Some((path, znode)) = znodes.first() else { continue };
        picture.add_link(config.service(), place);
        if *path != Path::Ready
            && is_lowest(world, *path)
            && let Some((owner, _)) = znode.creator
        {
            picture.add_link(place, owner);
        }
    }

    let watches = Block::Figure(picture.add_figure(Figure::Arrows(watches(world))));
    let [znodes, clients] = [t!("Znodes"), t!("Clients")].map(|label| picture.add_group(Group::new(label)));
    let arrangement = |across| {
        let row = |cards: Vec<Block>| Block::Line(Axis::Row, across, cards);
        let children = row(places.clone().map(Block::from).collect());
        let tree = Block::column([config.service().into(), children]).tight();
        let sessions = row(config.all_clients().map(Block::from).collect());
        let tiers = Block::column([tree.in_group(znodes), sessions.in_group(clients)]);
        Block::column([tiers, watches.clone()]).tight()
    };
    picture.arrangements = vec![arrangement(Spacing::Open), arrangement(Spacing::Tight)];
    picture
}

/// Lets a message travel between its client and the znode that it's about.
pub fn payload(message: &Message, from: NodeId, to: NodeId, world: &World) -> Payload {
    let client = from.min(to);
    let path = match &message.body {
        Body::Ping => return PayloadContent::Hidden.into(),
        Body::Request { call, .. } => path_of(*call),
        Body::Reply { answer: Answer::Created(path) | Answer::Data(path, _), .. }
        | Body::Notification { path, .. } => Some(*path),
        Body::Reply { .. } => world.node(client).state.and_then(|node| path_of(node.as_client()?.call?)),
        Body::SessionExpired => None,
    };
    let usual = nth_place(world, if world.config.recipe == Recipe::QueuedLock { client.0 } else { 0 });
    let place = path.and_then(|path| place_of(world, path)).unwrap_or(usual);
    let route = if from == client { (client.into(), place) } else { (place, client.into()) };
    Payload { route: Some(route), ..Payload::default() }
}

fn path_of(call: Call) -> Option<Path> {
    match call {
        Call::CreateSequential | Call::GetChildren => None,
        Call::Create(path)
        | Call::Delete(path)
        | Call::Exists(path)
        | Call::GetData(path)
        | Call::SetData(path, _) => Some(path),
    }
}

pub fn tree<'a>(world: &World<'a>) -> &'a Tree {
    &world.node(world.config.service()).disk.tree
}

fn nth_place(world: &World, nth: u16) -> CardId {
    CardId(world.config.service().0 + 1 + nth)
}

fn place_of(world: &World, path: Path) -> Option<CardId> {
    if !matches!(path, Path::Lock(_)) {
        let nth = CONFIGURATION.iter().position(|other| *other == path).unwrap_or(0);
        return Some(nth_place(world, nth as u16));
    }
    let owner = match tree(world).znodes.get(&path) {
        Some(znode) => znode.creator.map(|(client, _)| client),
        None => world.monitors.former_owner(path),
    };
    Some(nth_place(world, owner?.0))
}

/// Returns the watches whose notifications could arrive.
fn watches(world: &World) -> Vec<LabelledArrow> {
    let mut arrows = Vec::new();
    let can_hear = |client, id| {
        world.node(client).state.and_then(Node::as_client).is_some_and(|it| it.session == id)
            && !world.network.blocks(world.config.service(), client)
    };
    for (_, session) in tree(world).sessions.iter().filter(|(id, session)| can_hear(session.client, *id)) {
        for place in session.watches.iter().filter_map(|path| place_of(world, *path)) {
            let arrow = LabelledArrow::new(session.client, place, Note::toned(t!("watch"), Tone::Candidate));
            if !arrows.contains(&arrow) {
                arrows.push(arrow);
            }
        }
    }
    arrows
}

fn root_card(world: &World) -> Card {
    let path = if world.config.recipe == Recipe::Configuration { "/config" } else { "/lock" };
    let parts = vec![Part::Value(path.to_owned(), None, "parent")];
    // The parent spans its children, so that their links to it are short.
    let width = (WIDTH + 10) * world.config.clients as u16;
    Card { status: t!("ensemble").to_owned(), width, parts, ..world.card(world.config.service()) }
}

/// Shows the oldest znode in a place. A client has a second one only while its previous session lingers.
fn znode_card(world: &World, znodes: &[&(Path, Znode)]) -> Card {
    let sheet = |tone, parts| Card { form: CardForm::Sheet, tone, width: WIDTH, parts, ..Card::default() };
    let legend = match world.config.recipe {
        Recipe::QueuedLock => "sequential",
        Recipe::SimpleLock => "lock",
        Recipe::Configuration => "configuration",
    };
    let value = |text: String| Part::Value(text, None, legend);
    let is_configuration = world.config.recipe == Recipe::Configuration;
    let Some((path, znode)) = znodes.first() else {
        let mut parts = vec![value("–".to_owned()), Part::Note(Note::new(t!("no znode")))];
        if !is_configuration {
            parts.push(Part::Note(Note::default()));
        }
        return sheet(None, parts);
    };
    if is_configuration {
        let content = if *path == Path::Ready { t!("exists").to_owned() } else { path.content(znode.data) };
        let parts = vec![value(path.to_string()), Part::Note(Note::toned(content, Tone::Follow))];
        return sheet(Some(Tone::Lead), parts);
    }
    let owner = znode.creator.map_or_default(|(client, id)| session_note(world, client, id));
    let [upper, lower] = match znodes.get(1) {
        // The session is only that of the first znode.
        Some((next, _)) => [owner, Note::new(t!("{next} comes later", next))],
        None if znode.is_ephemeral => [Note::new(t!("ephemeral")), owner],
        None => [Note::new(t!("regular")), owner],
    };
    let parts = vec![value(path.to_string()), Part::Note(upper), Part::Note(lower)];
    sheet(Some(if is_lowest(world, *path) { Tone::Good } else { Tone::Candidate }), parts)
}

fn is_lowest(world: &World, path: Path) -> bool {
    tree(world).znodes.iter().next().is_some_and(|(lowest, _)| *lowest == path)
}

fn session_note(world: &World, client: NodeId, id: u64) -> Note {
    if tree(world).has_expired(client, id) {
        Note::toned(t!("session ended"), Tone::Bad)
    } else {
        Note::new(t!("session {id}", id))
    }
}

fn client_card(world: &World, me: NodeId) -> Card {
    let client = world.node(me).state.and_then(Node::as_client);
    let is_mistaken = client
        .is_some_and(|client| client.phase == Phase::Holding && tree(world).has_expired(me, client.session));
    let note = match client.map(|client| (client.phase, client.address)) {
        None => Note::new("–"),
        _ if is_mistaken => Note::toned(t!("still working"), Tone::Bad),
        Some((Phase::Waiting(_), _)) => Note::toned(t!("waiting"), Tone::Candidate),
        Some((Phase::Holding, _)) => Note::toned(t!("holds the lock"), Tone::Good),
        Some((Phase::Releasing, _)) => Note::new(t!("releasing")),
        Some((Phase::Publishing(_), _)) => Note::toned(t!("publishes"), Tone::Candidate),
        Some((_, Some((host, port)))) => {
            Note::toned(address(host, port), if host == port { Tone::Good } else { Tone::Bad })
        }
        Some((Phase::Reading { .. }, None)) => Note::new(t!("reading")),
        Some((Phase::Idle, None)) => Note::new(t!("idle")),
    };

    let session = tree(world).sessions.iter().rfind(|(_, session)| session.client == me);
    let id = client.map(|client| client.session).or(session.map(|(id, _)| *id));
    let session_note = id.map_or_else(|| Note::new(t!("no session")), |id| session_note(world, me, id));
    let service = world.config.service();
    let timeout = match session {
        Some((_, session)) if world.nodes[service.index()].health == Health::Up => Some(Countdown {
            name: msg!("session timeout"),
            due: world.true_time(service, session.deadline),
            whole: world.config.timeout,
        }),
        _ => None,
    };

    let parts = vec![Part::Note(note), Part::Note(session_note)];
    let card = world.card(me);
    let tone = if is_mistaken { Some(Tone::Bad) } else { card.tone };
    Card { icon: Icon::Person, status: String::new(), tone, width: WIDTH, timeout, parts, ..card }
}
