//! The shop in tiers: its users, the balancer, the web servers, and what they depend on. A server's bar is its load.

use super::messages::in_words;
use crate::web_app::bucket::BURST;
use crate::web_app::client::BOTS_NUMBER;
use crate::web_app::receipts::BACKLOG;
use crate::web_app::roster::ENTRANCE;
use crate::web_app::station::Station;
use crate::web_app::usage::Usage;
use crate::web_app::{ANN, Answer, Kind, Message, Parts, USERS, WebApp};
use netsplit_sim::prelude::*;
use netsplit_sim::{Block, Bubble, Card, CardForm, Gauge, Icon, Link, Note, Part, PayloadContent, Queue};

type World<'a> = PictureContext<'a, WebApp>;

/// Three cards of this width fit side by side on a phone, in px.
const WIDTH: u16 = 124;
/// A wait at which users notice that the shop is slow, in µs.
const SLOW: Micros = 1_000 * MS;
/// A shorter queue comes and goes too quickly to be read.
const NOTICEABLE: usize = 4;
/// A crowd counts the failures among this many of its latest requests.
const LATEST: usize = 10;
/// The number of tasks at which the queue's bar is full.
const TASKS_SHOWN: u64 = 40;

pub fn is_replica(node: &NodeContext<WebApp>) -> bool {
    let (shard, _) = node.config.place_of(node.me);
    node.config.primary(shard, node.disk.epochs.of(shard)) != node.me
}

pub fn picture(world: &World) -> Picture {
    let config = world.config;
    let mut picture =
        Picture { has_curved_links: true, ..Picture::new(world.cards(|node| card(world, node))) };
    let clients = || [USERS, ANN].into_iter().chain(config.nodes(Kind::Bot));
    let behind =
        || [Kind::Cache, Kind::Database, Kind::Queue].into_iter().flat_map(|kind| config.nodes(kind));
    let starts_as_replica =
        |node: &NodeId| world.node(*node).kind == Kind::Database && config.place_of(*node).1;
    let direct = || behind().filter(|node| !starts_as_replica(node));
    let last = || behind().filter(starts_as_replica).chain(config.nodes(Kind::Worker));

    for client in clients() {
        picture.add_link(client, ENTRANCE);
    }
    for server in config.nodes(Kind::Web).filter(|server| *server != ENTRANCE) {
        picture.add_link(ENTRANCE, server);
        for node in direct() {
            picture.add_link(server, node);
        }
    }
    // A replica and the worker each follow the node that feeds them.
    for node in last() {
        picture.links.push(Link { is_dashed: true, ..Link::new(NodeId(node.0 - 1), node) });
    }

    let tiers: [Vec<NodeId>; 5] = [
        clients().collect(),
        config.nodes(Kind::Balancer).collect(),
        config.nodes(Kind::Web).collect(),
        direct().collect(),
        last().collect(),
    ];
    let tall = |tiers: [Vec<NodeId>; 5]| Block::column(tiers.map(|tier| Block::row(tier).tight()));
    picture.arrangements =
        vec![Block::row(tiers.clone().map(|tier| Block::column(tier).tight())), tall(tiers.clone())];
    // A phone has no room for three speech bubbles in a row, so Ann joins the balancer's.
    if config.bot {
        let [mut first, mut second, web, data, last] = tiers;
        first.retain(|client| *client != ANN);
        second.insert(0, ANN);
        picture.arrangements.push(tall([first, second, web, data, last]));
    }
    picture
}

fn card(world: &World, node: NodeId) -> Card {
    let state = world.node(node).state;
    let plain = Card { status: String::new(), width: WIDTH, ..world.card(node) };
    let with = |icon, part| Card { icon, parts: vec![part], ..plain.clone() };
    match world.node(node).kind {
        Kind::Users => Card { form: CardForm::Crowd, bubble: crowd_bubble(world, node), ..plain },
        Kind::Bot => Card { bubble: crowd_bubble(world, node), ..plain },
        Kind::Ann => Card { bubble: anns_bubble(world), ..plain },
        // Without a body, it leaves a phone the room for five tiers.
        Kind::Balancer => {
            let parts = Vec::from_iter(bots_bucket(world).map(Part::Gauge));
            Card { icon: Icon::Fork, status: servers_in_use(world), width: 144, parts, ..plain }
        }
        Kind::Web if node == ENTRANCE => only_server(world, plain),
        Kind::Web => with(Icon::Server, load_or_data(world, node)),
        Kind::Database if world.config.has(Parts::Replica) && !is_replica(&world.node(node)) => {
            with(Icon::Crown, load_or_data(world, node))
        }
        Kind::Database => with(Icon::Database, load_or_data(world, node)),
        Kind::Cache => with(Icon::Star, Part::Note(hits_note(world, state))),
        Kind::Queue => {
            let tasks = world.node(node).disk.backlog.tasks.len();
            let label = tn!(tasks as u64, "{n} task", "{n} tasks");
            let gauge = Gauge { label, legend: "tasks", ..share(tasks as u64, TASKS_SHOWN) };
            let tone = if tasks >= BACKLOG { Some(Tone::Bad) } else { plain.tone };
            Card { tone, ..with(Icon::Document, Part::Gauge(gauge)) }
        }
        Kind::Worker => with(Icon::Gear, Part::Gauge(threads_gauge(world, state))),
    }
}

fn share(part: u64, whole: u64) -> Gauge {
    Gauge { filled: (1_000 * part / whole).min(1_000) as u32, ..Gauge::default() }
}

/// While Ann is the only customer, the subject isn't a server's load, but what it knows of her.
fn load_or_data(world: &World, node: NodeId) -> Part {
    let node = world.node(node);
    if world.config.load > 0 || world.config.bot {
        return Part::Gauge(
            node.state.and_then(WebApp::station).map_or_default(|it| load_gauge(world, node.me, it)),
        );
    }
    let answer = match node.state {
        Some(WebApp::Web(web)) if web.basket > 0 => Answer::Basket(web.basket),
        _ if node.kind == Kind::Web => return Part::Note(Note::new(t!("no basket"))),
        _ => Answer::List { orders: node.disk.table.ids.len() as u16, source: node.me },
    };
    let is_empty = matches!(answer, Answer::List { orders: 0, .. });
    Part::Note(Note { tone: (!is_empty).then_some(Tone::Good), ..Note::new(in_words(answer)) })
}

fn load_gauge(world: &World, node: NodeId, station: &Station) -> Gauge {
    let percent = world.monitors.usage.get(&node).map_or(0, Usage::percent);
    let label = match station.waiting().len() {
        waiting @ NOTICEABLE.. => tn!(waiting as u64, "{n} waiting", "{n} waiting"),
        _ => t!("{percent}% busy", percent),
    };
    Gauge { label, legend: "load", ..share(percent, 100) }
}

/// A lone server has the room to show each request that waits for it.
fn only_server(world: &World, plain: Card) -> Card {
    let station = world.node(ENTRANCE).state.and_then(WebApp::station);
    let waiting = station.into_iter().flat_map(Station::waiting);
    let arrivals = waiting.map(|visit| world.true_time(ENTRANCE, visit.arrived)).collect();
    let work = station.map_or_default(|station| {
        let label = if station.is_busy() { t!("busy") } else { t!("idle") };
        Gauge { label: label.to_owned(), legend: "work", ..share(station.is_busy().into(), 1) }
    });
    let duties = Note { has_two_lines: true, ..Note::new(t!("builds pages, stores orders, sends receipts")) };
    Card {
        width: 168,
        queue: Some(Queue { arrivals, too_long: SLOW }),
        parts: vec![Part::Gauge(work), Part::Note(duties)],
        ..plain
    }
}

fn hits_note(world: &World, state: Option<&WebApp>) -> Note {
    let Some(WebApp::Cache(cache)) = state else { return Note::default() };
    let text = match cache.hit_ratio() {
        _ if world.config.ttl == 0 => t!("not in use").to_owned(),
        Some(ratio) => t!("{share}% hits", share = ratio / 10),
        None => t!("idle").to_owned(),
    };
    Note::new(text).legend("hits")
}

fn threads_gauge(world: &World, state: Option<&WebApp>) -> Gauge {
    let Some(WebApp::Worker(worker)) = state else { return Gauge::default() };
    let label = if worker.running.is_empty() { t!("idle") } else { t!("busy") };
    let busy = share(worker.running.len() as u64, world.config.threads);
    Gauge { label: label.to_owned(), legend: "threads", ..busy }
}

/// Every client has a bucket, but only the bot's runs dry.
fn bots_bucket(world: &World) -> Option<Gauge> {
    let tokens = match world.node(ENTRANCE).state {
        _ if !world.config.bot || !world.config.has(Parts::RateLimit) => return None,
        Some(WebApp::Balancer(balancer)) => balancer.bucket_of(BOTS_NUMBER).tokens(),
        _ => return Some(Gauge::default()),
    };
    let label = tn!(tokens, "bot: {n} token", "bot: {n} tokens");
    Some(Gauge { label, legend: "tokens", ..share(tokens, BURST) })
}

/// Is empty while the balancer uses them all.
fn servers_in_use(world: &World) -> String {
    let Some(WebApp::Balancer(balancer)) = world.node(ENTRANCE).state else { return String::new() };
    let servers = world.config.nodes(Kind::Web);
    let all = servers.clone().count();
    let used = servers.filter(|server| balancer.is_up(*server)).count();
    if used < all { t!("{used} of {all}", used, all) } else { String::new() }
}

fn crowd_bubble(world: &World, node: NodeId) -> Option<Bubble> {
    let Some(WebApp::Client(client)) = world.node(node).state else { return None };
    let all = client.recent.len().min(LATEST);
    if all == 0 {
        return None;
    }
    let failed = client.recent.iter().take(all).filter(|wait| wait.is_none()).count();
    let is_silent = world.node(ENTRANCE).state.is_none();
    Some(match () {
        () if is_silent => Bubble::bad(t!("no reply")),
        () if failed > 0 => Bubble::bad(t!("{failed} of the last {all} failed", failed, all)),
        () if node != USERS => Bubble::new(t!("no recent errors")),
        () => {
            let waits = || client.recent.iter().flatten();
            let wait = waits().sum::<Micros>() / waits().count() as u64;
            let text = t!("average wait {time}", time = FormattedMs((wait + 5 * MS) / (10 * MS) * (10 * MS)));
            Bubble { text, is_bad: wait >= SLOW }
        }
    })
}

fn anns_bubble(world: &World) -> Option<Bubble> {
    let Some(WebApp::Client(ann)) = world.node(ANN).state else { return None };
    if !ann.open.is_empty() {
        return Some(Bubble::new(t!("waiting…")));
    }
    let has_failed = ann.recent.front()?.is_none();
    let text = ann.latest.map_or_else(|| t!("no reply").to_owned(), |(_, answer)| in_words(answer));
    Some(Bubble { text, is_bad: has_failed || ann.is_surprised })
}

/// Ann's messages have labels. Of the others, only the requests and the errors are drawn, as dots.
pub fn payload(message: &Message) -> Option<PayloadContent> {
    let (is_told, content) = match message {
        Message::Request(job) | Message::Get(job) | Message::Query(job) | Message::Enqueue(job, _) => {
            (job.is_told(), PayloadContent::Dot)
        }
        Message::Reply(job, Answer::Busy | Answer::Refused) => (job.is_told(), PayloadContent::Minor),
        Message::Reply(job, _)
        | Message::Done(job, _)
        | Message::Hit(job, _)
        | Message::Miss(job)
        | Message::Set(job, _)
        | Message::Result(job, _)
        | Message::Queued(job, _) => (job.is_told(), PayloadContent::Hidden),
        Message::Deliver { task, .. } => (task.is_anns, PayloadContent::Dot),
        Message::Ack(task) => (task.is_anns, PayloadContent::Hidden),
        Message::Copy { .. } => (false, PayloadContent::Minor),
        Message::Check(_) | Message::Healthy => (false, PayloadContent::Hidden),
    };
    (!is_told).then_some(content)
}
