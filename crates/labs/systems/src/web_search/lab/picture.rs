//! A fan from the front end to the shards. Each hit keeps the colour of its shard.

use crate::web_search::front_end::{FrontEnd, Query};
use crate::web_search::index::{Hit, RESULTS};
use crate::web_search::{FRONT_END, Message, Timer, USER, WebSearch};
use netsplit_sim::prelude::*;
use netsplit_sim::{
    Block, Bubble, Card, Cell, Group, Icon, Note, Part, PayloadContent, Row, STOPWATCH, Votes,
};

type World<'a> = PictureContext<'a, WebSearch>;

pub fn picture(world: &World) -> Picture {
    let config = world.config;
    let front =
        if let Some(WebSearch::FrontEnd(front)) = world.node(FRONT_END).state { Some(front) } else { None };
    let mut cards = vec![user(world), front_end(world, front.and_then(|front| front.query.as_ref()))];
    cards.extend(config.all_replicas().map(|node| replica(world, node, front)));
    let mut picture = Picture { has_curved_links: true, ..Picture::new(cards) };
    picture.add_link(USER, FRONT_END);
    for node in config.all_replicas() {
        picture.add_link(FRONT_END, node);
    }
    let groups: Vec<u16> = (1..=config.shards)
        .map(|number| picture.add_group(Group::new(t!("Shard {number}", number))))
        .collect();
    let shards = |line: fn(Vec<NodeId>) -> Block| {
        (0..)
            .zip(&groups)
            .map(move |(shard, group)| line(config.replicas_of(shard).collect()).tight().in_group(*group))
    };
    let top = || Block::row([USER, FRONT_END]);
    picture.arrangements = vec![
        Block::column([top(), Block::row(shards(Block::row)).tight()]),
        Block::column([top(), Block::row(shards(Block::column)).tight()]),
        Block::row([top(), Block::column(shards(Block::row)).tight()]),
    ];
    picture
}

fn hit_cell(hit: Hit, world: &World) -> Cell {
    Cell::new(hit.name(), hit.shard(world.config.shards) + 1).legend("hit")
}

fn user(world: &World) -> Card {
    let search =
        if let Some(WebSearch::User(user)) = world.node(USER).state { user.search.as_ref() } else { None };
    let bubble = search.map(|search| {
        let word = search.word.text();
        let Some(results) = &search.results else {
            return Bubble::new(t!("Searching for “{word}”…", word));
        };
        let time = FormattedMs((results.latency + MS / 2) / MS * MS);
        match results.missing {
            0 => Bubble {
                is_bad: results.latency >= world.config.delay,
                text: t!("“{word}” took {time}", word, time),
            },
            missing if missing == world.config.shards => Bubble::bad(t!("No results")),
            _ => Bubble::bad(t!("“{word}”: some hits missing", word)),
        }
    });
    Card { bubble, ..world.card(USER) }
}

fn front_end(world: &World, query: Option<&Query>) -> Card {
    let shards = world.config.shards;
    let replied = query.map_or(0, |query| query.replied.len() as u64);
    let label = t!("{replied} of {shards} shards", replied, shards);
    let tally = Votes { yes: replied, voters: shards, needed: shards, label, ..Votes::default() };
    let result = |rank: usize| {
        let Some(hit) = query.and_then(|query| query.hits.get(rank)) else {
            return Part::Row(Row::default());
        };
        let row = Row::new(format!("{}.", rank + 1), t!("score {score}", score = hit.score));
        Part::Row(Row { cells: vec![hit_cell(*hit, world)], ..row.legend("result") })
    };
    Card {
        icon: Icon::Fork,
        status: String::new(),
        width: 184,
        timeout: world.countdown(FRONT_END, Timer::Deadline),
        parts: [Part::Tally(tally)].into_iter().chain((0..RESULTS).map(result)).collect(),
        ..world.card(FRONT_END)
    }
}

fn replica(world: &World, node: NodeId, front: Option<&FrontEnd>) -> Card {
    let was_asked =
        front.and_then(|front| front.query.as_ref()).is_some_and(|query| query.asked.contains(&node));
    let state =
        if let Some(WebSearch::Replica(replica)) = world.node(node).state { Some(replica) } else { None };
    let work = state.and_then(|replica| replica.work);
    let hits = state.and_then(|replica| replica.hits.as_ref()).filter(|_| was_asked);
    let note = match (work, hits) {
        _ if state.is_some() && world.node(node).disk.is_empty => {
            Note::toned(t!("loading…"), Tone::Candidate)
        }
        _ if front.is_some_and(|front| front.is_down(node)) => Note::toned(t!("not in use"), Tone::Bad),
        _ if state.is_none() => Note::default(),
        (Some(work), _) if work.is_slow => {
            let since = world.countdown(node, Timer::Work).map(|work| work.due.saturating_sub(work.whole));
            Note { since, ..Note::toned(t!("slow: {time}", time = STOPWATCH), Tone::Candidate) }
        }
        (Some(_), _) => Note::new(t!("searching")),
        _ if state.is_some_and(|replica| replica.has_hiccup) => Note::new(t!("will be slow")),
        (None, Some(hits)) => Note::toned(tn!(hits.len() as u64, "{n} hit", "{n} hits"), Tone::Good),
        (None, None) => Note::new(t!("idle")),
    };
    Card {
        status: String::new(),
        hue: Some(world.config.shard_of(node) + 1),
        width: 100,
        parts: vec![Part::Note(note)],
        ..world.card(node)
    }
}

pub fn payload(message: &Message, world: &World) -> Option<PayloadContent> {
    match message {
        Message::Hits { hits, is_repeat: false, .. } if !hits.is_empty() => {
            Some(PayloadContent::Cells(hits.iter().map(|hit| hit_cell(*hit, world)).collect()))
        }
        Message::Hits { is_repeat: true, .. }
        | Message::Results { is_repeat: true, .. }
        | Message::Ping
        | Message::Pong
        | Message::Reminder { .. }
        | Message::Working { .. } => Some(PayloadContent::Hidden),
        _ => None,
    }
}
