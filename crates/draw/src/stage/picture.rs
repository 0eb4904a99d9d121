//! The picture that the stage shows: the protocol's own or a plain one, with what a lesson or the reader has
//! added to it.

use super::look::{Highlights, PlainCells};
use super::plain;
use netsplit_core::player::Player;
use netsplit_sim::{Bubble, CardForm, NodeId, Operation, Outcome, Part, Picture};
use netsplit_text::{capital, t, tr, tr_as};
use std::rc::Rc;

/// How many events are searched, backwards from the playhead, for the one before a node's latest.
const EVENTS_SEARCHED: u64 = 400;
/// With more nodes than this, naming the entries of a vector clock would crowd out the rest of a card.
const NAMED_ENTRIES_MAX: usize = 9;

pub fn staged(player: &Player, light: &Highlights) -> Rc<Picture> {
    let mut picture = player.picture().unwrap_or_else(|| Rc::new(plain_picture(player, light.cells)));
    for node in (0..player.node_names().len()).map(NodeId::from) {
        if let Some(label) = player.node_label(node) {
            let card = &mut Rc::make_mut(&mut picture).cards[node.index()];
            // A label such as `your shop` says all that the title `Shop A` does.
            let noun = label.rsplit(' ').next().unwrap_or(label);
            let kind = card.title.split(' ').next().unwrap_or_default();
            let is_known = card.title.eq_ignore_ascii_case(label) || kind.eq_ignore_ascii_case(noun);
            card.title = if card.form == CardForm::Box && !is_known {
                format!("{} · {label}", card.title)
            } else {
                capital(label)
            };
        }
    }
    // A lab whose nodes keep their own logical clocks shows those instead.
    if light.vector_clocks && player.world().clock_display().is_none() {
        add_vector_clocks(Rc::make_mut(&mut picture), player);
    }
    picture
}

fn plain_picture(player: &Player, cells: PlainCells) -> Picture {
    let world = player.world();
    let mut picture =
        plain::picture(&player.frame(), player.node_titles(), cells, &|a, b| world.are_linked(a, b));
    for (node, card) in picture.cards.iter_mut().enumerate() {
        if card.bubble.as_ref().is_some_and(|bubble| bubble.text.is_empty()) {
            card.bubble = Operation::latest_of(world.client_operations(), node.into()).and_then(reply);
        }
    }
    picture
}

/// Describes the outcome of an operation, if it has ended.
fn reply(operation: &Operation) -> Option<Bubble> {
    let reply = match &operation.ended.as_ref()?.1 {
        Outcome::Unknown => return Some(Bubble::bad(t!("no reply"))),
        Outcome::Ok(Some(value)) => tr_as(Some("outcome"), value),
        Outcome::Ok(None) if operation.f == "read" => t!("no value"),
        Outcome::Ok(None) => t!("ok"),
        Outcome::Fail(why) => tr(why),
    };
    Some(Bubble::new(t!("reply: {reply}", reply)))
}

/// Makes each node's vector clock the first part of its card, so that even a compact card shows it.
fn add_vector_clocks(picture: &mut Picture, player: &Player) {
    let (last, nodes) = (player.current_instant().events, player.node_names().len());
    let recent =
        (last.saturating_sub(EVENTS_SEARCHED) + 1..=last).rev().filter_map(|nth| player.trace().event(nth));
    let recent: Vec<_> = recent.collect();
    let names = if nodes <= NAMED_ENTRIES_MAX { short_names(player.node_titles()) } else { Vec::new() };
    for (node, card) in player.frame().nodes.iter().zip(&mut picture.cards) {
        let entries = player.world().vector_clock(node.id).to_vec();
        let mut own = recent.iter().filter(|event| event.node == node.id).map(|event| &event.clock.vector);
        let changed = match (own.next(), own.next()) {
            (Some(now), Some(before)) => now.iter().zip(before).map(|(now, before)| now != before).collect(),
            (now, _) => (0..nodes).map(|nth| now.is_some() && nth == node.id.index()).collect(),
        };
        card.parts.insert(0, Part::VectorClock { names: names.clone(), entries, changed });
        card.hue = Some(u64::from(node.id.0) + 1);
    }
}

/// Shortens titles so that they fit above the entries of a vector clock: *Bank A* becomes *A*, *Worker 2*
/// becomes *W2*, and *Coordinator* becomes *Coo*.
fn short_names(titles: &[String]) -> Vec<String> {
    let shorten = |title: &String| match title.rsplit_once(' ') {
        Some((kind, number)) if number.parse::<u8>().is_ok() => {
            kind.chars().take(1).chain(number.chars()).collect()
        }
        Some((_, letter)) if letter.len() == 1 => letter.to_owned(),
        _ => title.chars().take(3).collect(),
    };
    titles.iter().map(shorten).collect()
}
