//! The picture that the stage shows: the protocol's own, with what a lesson or the reader has added to it.

use super::look::Highlights;
use netsplit_engine::player::Player;
use netsplit_sim::{CardForm, Figure, NodeId, Part, Picture};
use netsplit_text::capital;
use std::rc::Rc;

/// How many events are searched, backwards from the playhead, for the one before a node's latest.
const EVENTS_SEARCHED: u64 = 400;
/// With more nodes than this, naming the entries of a vector clock would crowd out the rest of a card.
pub const NAMED_ENTRIES_MAX: usize = 9;

/// Returns the picture to draw. It is empty for a swarm that has none.
pub fn staged(player: &Player, light: &Highlights) -> Rc<Picture> {
    let Some(mut picture) = player.picture() else { return Rc::default() };
    for node in (0..player.node_names().len()).map(NodeId::from) {
        if let Some(label) = player.node_label(node) {
            let Picture { cards, figures, .. } = Rc::make_mut(&mut picture);
            let card = &mut cards[node.index()];
            rename(figures, node, &card.title, label);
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

/// Makes the figures call a node by the name that a lesson has given it.
fn rename(figures: &mut [Figure], node: NodeId, title: &str, label: &str) {
    for figure in figures {
        match figure {
            Figure::Chain { cells, .. } => {
                cells
                    .iter_mut()
                    .filter(|cell| cell.above == title)
                    .for_each(|cell| cell.above = capital(label));
            }
            Figure::Sequence(diagram) => {
                let inboxes = diagram.phases.iter_mut().flat_map(|phase| &mut phase.inboxes);
                for inbox in inboxes.filter(|inbox| inbox.node == node) {
                    inbox.caption = inbox.caption.replace(title, label);
                }
            }
            _ => {}
        }
    }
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
