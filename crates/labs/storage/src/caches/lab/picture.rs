//! The picture of caching: the web servers between the cache and the database, joined by their numbered steps.

use super::messages::item_name;
use crate::caches::{Body, Item, Job, Node, Scheme, Step, Timer, WebServer};
use netsplit_sim::{
    Block, Card, Cell, Figure, Gauge, Group, Icon, LabelledArrow, MS, NodeId, Note, Part, Picture,
    PictureContext, Row, Tone, story_or_plain,
};
use netsplit_text::{t, tn};

type World<'a> = PictureContext<'a, Node>;

/// The colour of overload, as in [`Cell::hue`].
const RED: u64 = 5;

pub fn picture(world: &World) -> Picture {
    let config = world.config;
    let webs = || config.all_web_servers();
    let database = config.database();
    let cards = webs().map(|web| web_card(world, web)).chain([database_card(world)]);
    let mut picture =
        Picture::new(cards.chain(config.cache().map(|cache| cache_card(world, cache))).collect());

    let arrows = arrows(world);
    for web in webs() {
        for to in config.cache().into_iter().chain([database]) {
            let ends = [web.into(), to.into()];
            if !arrows.iter().any(|arrow| ends.contains(&arrow.from) && ends.contains(&arrow.to)) {
                picture.add_link(web, to);
            }
        }
    }

    let arrows = Block::Figure(picture.add_figure(Figure::Arrows(arrows)));
    if config.web_servers == 2
        && let Some(cache) = config.cache()
    {
        // In a square, each web server is next to both the cache and the database.
        // The figure takes no room itself, but it doubles a gap, which the labels need.
        let apart = |one: Block, other: Block| [one, arrows.clone(), other];
        let rows = apart(
            Block::row(apart(NodeId(0).into(), cache.into())),
            Block::row(apart(database.into(), NodeId(1).into())),
        );
        picture.arrangements = vec![Block::column(rows)];
        return picture;
    }

    let group = picture.add_group(Group::new(t!("Web servers")));
    let arrangement = |webs: Block| {
        let tiers =
            config.cache().map(Block::from).into_iter().chain([webs.in_group(group), database.into()]);
        Block::column([Block::column(tiers), arrows.clone()]).tight()
    };
    picture.arrangements = vec![arrangement(Block::row(webs()).tight())];
    // With wide gaps, a phone would wrap three web servers, and their arrows would cross each other's cards.
    if config.web_servers == 2 {
        picture.arrangements.insert(0, arrangement(Block::row(webs())));
    }
    picture
}

pub fn web_server<'a>(world: &World<'a>, me: NodeId) -> Option<&'a WebServer> {
    if let Some(Node::WebServer(web)) = world.node(me).state { Some(web) } else { None }
}

fn is_severed(world: &World, web: NodeId, server: NodeId) -> bool {
    world.node(server).state.is_none() || world.network.blocks(web, server)
}

/// Returns the server that a web server is calling in vain.
fn stuck_on(world: &World, web: NodeId) -> Option<NodeId> {
    Some(web_server(world, web)?.call?.to).filter(|server| is_severed(world, web, *server))
}

/// Shows the steps of each web server's latest request, except where a call is under way. With more than two
/// web servers, there is only room for the last step on each line, without a number.
fn arrows(world: &World) -> Vec<LabelledArrow> {
    let steps = if world.config.cache().is_some() { &world.monitors.steps.in_order[..] } else { &[] };
    let is_crowded = world.config.web_servers > 2;
    let mut arrows = Vec::new();
    for (nth, step) in steps.iter().enumerate() {
        let Step { web_server: web, server, .. } = *step;
        let is_calling =
            web_server(world, web).and_then(|web| web.call).is_some_and(|call| call.to == server);
        // What is left of a request whose other steps are hidden would look like a request that is stuck.
        let is_obsolete = stuck_on(world, web).is_some()
            || steps.iter().any(|other| other.web_server == web && is_severed(world, web, other.server));
        let is_crowded_out =
            is_crowded && steps[nth + 1..].iter().any(|next| next.web_server == web && next.server == server);
        if is_calling || is_obsolete || is_crowded_out {
            continue;
        }
        let mut arrow = arrow(step);
        if world.monitors.has_read_stale(web) {
            arrow.label.tone = Some(Tone::Bad);
        }
        if !is_crowded {
            arrow.label.text = format!("{}. {}", nth + 1, arrow.label.text);
        }
        arrows.push(arrow);
    }

    let database = world.config.database();
    for query in &world.node(database).disk.database.open {
        if !query.has_connection
            && world.node(query.from).state.is_some()
            && !is_severed(world, query.from, database)
        {
            arrows.push(LabelledArrow::new(query.from, database, Note::toned(t!("hangs"), Tone::Bad)));
        }
    }
    arrows
}

/// An arrow points the way that the news travels: to the web server for a lookup, and away from it for a change.
fn arrow(&Step { web_server, server, answer, .. }: &Step) -> LabelledArrow {
    let lookup = |text, tone| LabelledArrow::new(server, web_server, Note::toned(text, tone));
    let change = |text, tone| LabelledArrow::new(web_server, server, Note::toned(text, tone));
    match answer {
        Body::Hit(item) => lookup(format!("hit {}", item.price), Tone::Good),
        Body::Miss { .. } | Body::NotFound => lookup("miss".to_owned(), Tone::Lead),
        Body::Wait => lookup(t!("wait").to_owned(), Tone::Lead),
        Body::Row { item, .. } => lookup(format!("SELECT: {}", item.price), Tone::Follow),
        Body::Stored(item) => change(format!("set {}", item.price), Tone::Follow),
        Body::Error => lookup(t!("error").to_owned(), Tone::Bad),
        Body::NotStored => change(t!("refused").to_owned(), Tone::Bad),
        Body::Updated(_) => change("UPDATE".to_owned(), Tone::Candidate),
        _ => change("delete".to_owned(), Tone::Candidate),
    }
}

fn flaw(world: &World, copy: Option<Item>) -> Option<&'static str> {
    if world.config.is_invalid(copy?.price) {
        return Some(t!("invalid"));
    }
    (copy?.version != world.node(world.config.database()).disk.database.item.version).then(|| t!("stale"))
}

/// Shows a cached copy, in red if the database has a newer version or the price is invalid.
fn copy_row(world: &World, label: &str, copy: Option<Item>, legend: &'static str) -> Part {
    let flaw = flaw(world, copy);
    Part::Row(Row {
        tone: flaw.map(|_| Tone::Bad),
        suffix: flaw.unwrap_or_default().to_owned(),
        is_large: true,
        ..Row::new(label, copy.map_or_else(|| "–".to_owned(), |copy| copy.price.to_string())).legend(legend)
    })
}

/// Shows how much of a copy's life has passed.
fn lifetime(world: &World, me: NodeId, label: &str, legend: &'static str) -> Part {
    let timer = world.countdown(me, Timer::Expiry);
    let running = timer.map(|timer| (timer.due.saturating_sub(timer.whole), timer.due));
    Part::Gauge(Gauge { running, label: label.to_owned(), legend, ..Gauge::default() })
}

fn cache_card(world: &World, me: NodeId) -> Card {
    let cache = if let Some(Node::Cache(cache)) = world.node(me).state { Some(cache) } else { None };
    let (hits, misses) = cache.map_or((0, 0), |cache| (cache.hits, cache.misses));
    let percent = (100 * hits).checked_div(hits + misses);
    let hit_rate = Gauge {
        filled: 10 * percent.unwrap_or(0) as u32,
        label: percent
            .map_or_else(|| t!("hit rate").to_owned(), |percent| t!("hit rate {percent}%", percent)),
        legend: "hit-rate",
        ..Gauge::default()
    };

    let copy = cache.and_then(|cache| cache.item);
    // The flaw takes the room of the word `key`.
    let key = if flaw(world, copy).is_some() { item_name() } else { t!("key: {key}", key = item_name()) };
    let has_tokens = world.config.scheme == Scheme::LookAside && world.config.tokens;
    let slot = match cache.and_then(|cache| cache.filler) {
        Some((filler, _)) if has_tokens => Part::Row(Row {
            tone: Some(Tone::Lead),
            is_large: true,
            ..Row::new(t!("lease token"), world.title(filler)).legend("token")
        }),
        _ => copy_row(world, &key, copy, "cached"),
    };
    let mut parts = vec![slot, Part::Gauge(hit_rate)];
    if world.config.scheme == Scheme::Expiry {
        parts.insert(1, lifetime(world, me, "TTL", "ttl"));
    }
    // An author's cache can be any product.
    let product = if me.given_name().is_some() { "" } else { "memcached" };
    Card { status: product.to_owned(), width: 146, parts, ..world.card(me) }
}

fn database_card(world: &World) -> Card {
    let me = world.config.database();
    let database = &world.node(me).disk.database;
    let note = match database.writes.last() {
        Some(write) => Note::toned(t!("write of {price} waits", price = write.price), Tone::Candidate),
        None => Note::new(tn!(database.queries, "{n} query", "{n} queries")),
    };
    let mut parts = vec![copy_row(world, &item_name(), Some(database.item), "stored"), Part::Note(note)];
    if world.config.cache().is_none() {
        let label = if world.config.scheme == Scheme::Leases { t!("leases") } else { t!("callbacks") };
        let cells = database
            .holders
            .iter()
            .map(|(holder, _)| Cell::new(world.title(*holder), hue(*holder)))
            .collect();
        let none = if database.holders.is_empty() { "–" } else { "" };
        parts.insert(1, Part::Row(Row { cells, ..Row::new(label, none).legend("holders") }));
    }
    if world.config.query_time > 0 {
        parts.insert(1, load_gauge(world));
    }
    let width = if world.config.cache().is_some() && world.config.query_time == 0 { 124 } else { 168 };
    Card { icon: Icon::Database, status: String::new(), width, parts, ..world.card(me) }
}

fn load_gauge(world: &World) -> Part {
    let database = world.node(world.config.database());
    let open = database.state.map_or(0, |_| database.disk.database.open.len() as u64);
    Part::Gauge(Gauge {
        filled: (1_000 * open / world.config.web_servers) as u32,
        hue: (open > 1).then_some(RED),
        label: t!("{open} open, {failed} failed", open, failed = database.disk.database.failures),
        running: None,
        legend: "load",
    })
}

fn web_card(world: &World, me: NodeId) -> Card {
    let web = web_server(world, me);
    let took = world.monitors.steps.duration(me).unwrap_or(0) / MS;
    let outcome = |item: Item| t!("{price} in {took} ms", price = item.price, took);
    let progress = match stuck_on(world, me) {
        Some(server) if server == world.config.database() => t!("database query"),
        Some(_) => t!("waits for cache"),
        None => t!("in progress"),
    };
    let (headline, tone, detail) = match web.map_or(Job::None, |web| web.job) {
        _ if world.node(me).state.is_none() => ("–", None, String::new()),
        Job::None => ("–", None, t!("idle").to_owned()),
        _ if web.is_some_and(WebServer::has_query_failed) => {
            (t!("ERROR"), Some(Tone::Bad), t!("query failed").to_owned())
        }
        _ if web.is_some_and(WebServer::was_unanswered) => {
            (t!("ERROR"), Some(Tone::Bad), t!("no database").to_owned())
        }
        Job::Failed | Job::NotWritten => (
            t!("ERROR"),
            Some(Tone::Bad),
            story_or_plain(t!("invalid price"), t!("invalid value")).to_owned(),
        ),
        Job::Reading => (t!("READ"), None, progress.to_owned()),
        Job::Writing(_) if stuck_on(world, me).is_some() => (t!("WRITE"), None, progress.to_owned()),
        Job::Writing(price) => (t!("WRITE"), None, t!("writes {price}", price)),
        Job::Written(item) => (t!("WRITTEN"), Some(Tone::Candidate), outcome(item)),
        Job::Read { item, .. } if world.monitors.has_read_stale(me) => {
            (t!("STALE"), Some(Tone::Bad), outcome(item))
        }
        Job::Read { item, was_hit: true } => (t!("HIT"), Some(Tone::Good), outcome(item)),
        Job::Read { item, .. }
            if world.config.cache().is_some() && web.is_some_and(WebServer::has_bypassed_cache) =>
        {
            (t!("BYPASS"), Some(Tone::Lead), outcome(item))
        }
        Job::Read { item, .. } => (t!("MISS"), Some(Tone::Lead), outcome(item)),
    };
    let detail = web.and_then(|web| web.queued).map_or(detail, |price| t!("{price} is queued", price));

    let mut parts = vec![Part::Value(headline.to_owned(), tone, "outcome"), Part::Note(Note::new(detail))];
    let card = Card { status: String::new(), ..world.card(me) };
    if world.config.cache().is_none() {
        parts.insert(0, copy_row(world, t!("cache"), world.node(me).state.and_then(Node::copy), "own-copy"));
        if world.config.scheme == Scheme::Leases {
            parts.insert(1, lifetime(world, me, t!("lease"), "lease"));
        }
        Card { hue: Some(hue(me)), width: 168, parts, ..card }
    } else if world.config.web_servers == 2 {
        Card { status: t!("web server").to_owned(), width: 134, parts, ..card }
    } else {
        Card { width: 112, parts, ..card }
    }
}

fn hue(web_server: NodeId) -> u64 {
    u64::from(web_server.0) + 1
}
