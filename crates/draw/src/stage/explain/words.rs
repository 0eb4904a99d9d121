//! An explanation's words, and what they can be made from.

use super::marks::Mark;
use crate::describe;
use crate::stage::drawing::Stage;
use crate::stage::primitives::geometry::{Point, cheapest};
use netsplit_engine::words::{Glossary, Legend, Piece, head, split_at_terms};
use netsplit_sim::{CardId, LegendId};
use netsplit_text::{fill, tr};

/// Terms that explain nothing about a mark that merely mentions them.
const COMMON: [&str; 5] = ["client", "message", "node", "process", "server"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Words {
    /// What the mark is, or what it says.
    pub title: String,
    /// Empty if the mark explains itself, or is somebody else's.
    pub sentence: String,
    /// Terms on the mark, each with its definition in the lab's glossary.
    pub definitions: Vec<String>,
}

impl Words {
    pub(super) fn new(title: impl Into<String>, sentence: impl Into<String>) -> Self {
        Words { title: title.into(), sentence: sentence.into(), definitions: Vec::new() }
    }

    /// Returns whether the words only repeat what the mark says.
    pub fn is_only_title(&self) -> bool {
        self.sentence.is_empty() && self.definitions.is_empty()
    }

    /// Adds the definition of the longest glossary term in `text`, if it has one.
    pub(super) fn defining(mut self, text: &str, cx: &Context) -> Self {
        let term = |piece: Piece| match piece {
            Piece::Word { place, .. } => cx.glossary.get(place).filter(|(word, _)| !COMMON.contains(word)),
            Piece::Plain(_) => None,
        };
        let terms = split_at_terms(text, cx.glossary).into_iter().filter_map(term);
        if let Some((word, about)) = terms.max_by_key(|(word, _)| word.len()) {
            let definition = format!("{}: {}", head(word), tr(about));
            if !self.definitions.contains(&definition) {
                self.definitions.push(definition);
            }
        }
        self
    }

    /// Explains a mark whose title is its own text.
    pub(super) fn quoting(text: &str, sentence: impl Into<String>, cx: &Context) -> Self {
        Words::new(text, sentence).defining(text, cx)
    }
}

pub struct Context<'a> {
    pub stage: Stage<'a>,
    pub glossary: Glossary,
    pub legend: Legend,
    pub marks: &'a [Mark<'a>],
}

impl Context<'_> {
    /// Returns the name that a card shows.
    pub fn name(&self, card: impl Into<CardId>) -> String {
        let card = card.into();
        let title = self.stage.picture.cards.get(card.index()).map(|card| card.title.clone());
        let usual = || describe::name(self.stage.moment.names.titles, card.index().into()).to_owned();
        title.unwrap_or_else(usual)
    }

    /// Returns the lab's sentence about a kind of part on the card called `node`, or an empty one. The legend can have
    /// a sentence of its own for a state, as in `entry (pending)`.
    pub fn sentence(&self, id: LegendId, state: Option<&str>, node: &str) -> String {
        let find = |id: &str| self.legend.iter().find(|(own, _)| *own == id);
        let found = state.and_then(|state| find(&format!("{id} ({state})"))).or_else(|| find(id));
        found.map_or_default(|(_, sentence)| fill(tr(sentence), &[("node", &node)]))
    }

    /// Returns the card at which a line ends.
    pub fn card_near(&self, at: Point) -> Option<CardId> {
        let layout = self.stage.layout;
        let nearest = cheapest(layout.shown(), |(_, spot)| Some(spot.room.distance_to(at)));
        nearest.map(|(card, _)| card)
    }

    /// Counts the marks that were drawn before `mark` in its layer and its part, and that are `alike`.
    pub fn count_before(&self, mark: &Mark, alike: &dyn Fn(&Mark) -> bool) -> usize {
        let earlier = self.marks.iter().take_while(|other| !std::ptr::eq(*other, mark));
        earlier.filter(|other| (other.layer, other.part) == (mark.layer, mark.part) && alike(other)).count()
    }
}

/// Joins a name and what is said about it. Either can be empty.
pub fn titled(name: &str, rest: &str) -> String {
    if name.is_empty() || rest.is_empty() { format!("{name}{rest}") } else { format!("{name}: {rest}") }
}
