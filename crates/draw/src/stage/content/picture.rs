//! The picture that the stage shows: the protocol's own, with what a lesson or the reader has added to it.

use super::clock_entries::ClockEntries;
use super::look::Highlights;
use crate::stage::primitives::measures::{PADDING, USUAL_NAME};
use crate::stage::primitives::text::Font;
use netsplit_engine::moment::Moment;
use netsplit_sim::{CardForm, Figure, NodeId, Part, Picture};
use netsplit_text::capital;
use std::rc::Rc;

/// The width that a lab's card has for the name of a row or a key, in px.
const USUAL_ITEM: f64 = 20.0;
/// The most that given words add to a card's width, in px.
const EXTRA_WIDTH_MAX: f64 = 110.0;
/// Wider discs would hide their ring.
const DISC_WIDTH_MAX: f64 = 104.0;

/// Returns the picture to draw. It is empty for a swarm that has none.
pub fn staged(moment: &Moment) -> Rc<Picture> {
    let Some(mut picture) = (moment.picture)() else { return Rc::default() };
    widen_for_given_words(&mut picture, moment);
    for node in (0..moment.names.short.len()).map(NodeId::from) {
        if let Some(label) = moment.names.label(node) {
            let Picture { cards, figures, .. } = Rc::make_mut(&mut picture);
            let card = &mut cards[node.index()];
            rename(figures, node, &card.title, label);
            // A label such as `your shop` says all that the title `Shop A` does.
            let noun = label.rsplit(' ').next().unwrap_or(label);
            let kind = card.title.split(' ').next().unwrap_or_default();
            let is_known = card.title.eq_ignore_ascii_case(label) || kind.eq_ignore_ascii_case(noun);
            card.title = if card.form == CardForm::Box && !is_known && (moment.is_understood)(&card.title) {
                format!("{} · {label}", card.title)
            } else {
                capital(label)
            };
        }
    }
    picture
}

/// Asks for room for the names, items and values that an example has given. They are known from the start, so nothing
/// moves later. All cards grow alike, so that their logs line up, but a disc holds only its own name.
fn widen_for_given_words(picture: &mut Rc<Picture>, moment: &Moment) {
    let world = moment.world;
    let width = |text: &str| Font::Bold.width(text);
    let name_width = |node: usize| world.given_name(node.into()).map_or(0.0, width);
    let names = (0..moment.names.short.len()).map(|node| name_width(node) - USUAL_NAME);
    let items = world.given_items().into_iter().map(|item| width(item) - USUAL_ITEM);
    let writes = world.given_writes().iter().map(|it| width(&it.key) + width(&it.value) - USUAL_NAME);
    let extra = names.chain(items).chain(writes).fold(0.0, f64::max).min(EXTRA_WIDTH_MAX);
    if extra <= 0.0 {
        return;
    }
    for (nth, card) in Rc::make_mut(picture).cards.iter_mut().enumerate() {
        let own = (name_width(nth) + PADDING).min(DISC_WIDTH_MAX) - f64::from(card.width);
        card.extra_width = libm::ceil(if card.form == CardForm::Disc { own } else { extra }) as u16;
    }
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

/// Gives the nodes' cards their colours and room for their vector clocks, if the reader has switched those on.
pub fn with_clocks(mut picture: Rc<Picture>, moment: &Moment, light: &Highlights) -> Rc<Picture> {
    if !shows_clocks(moment, &picture, light) {
        return picture;
    }
    let entries = ClockEntries::new(&picture, moment.names.short.len());
    if !entries.is_crowd() {
        let cards = &mut Rc::make_mut(&mut picture).cards;
        for (hue, node) in (1..).zip(&entries.nodes[..entries.shown]) {
            let card = &mut cards[node.index()];
            if card.form == CardForm::Disc {
                continue;
            }
            card.clock_entries = entries.shown as u8;
            // A tint stands for a group. Such a card's own colour is only in its outlined entry.
            if !card.is_tinted {
                card.hue = Some(hue);
            }
        }
    }
    picture
}

/// Returns whether the stage adds vector clocks. A lab with vectors of its own shows those instead.
pub fn shows_clocks(moment: &Moment, picture: &Picture, light: &Highlights) -> bool {
    light.vector_clocks && !moment.frame.is_swarm() && !has_own_vectors(moment, picture)
}

pub fn has_own_vectors(moment: &Moment, picture: &Picture) -> bool {
    let mut parts = picture.cards.iter().flat_map(|card| &card.parts);
    picture.has_own_vectors
        || moment.world.clock_display().is_some()
        || parts.any(|part| matches!(part, Part::VectorClock { .. }))
}
