//! What the stage needs beyond the frame: the protocol's picture, the picture of a moment earlier, and the
//! lines along which the reader has cut the network.

use super::{Player, retention};
use netsplit_sim::{Input, MS, NodeId, NodeSet, Picture, Sim, When};
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

/// A line that the reader has drawn, as fractions of the stage's width and height.
pub type CutStroke = Vec<(f64, f64)>;

/// The width of a card whose node takes no part in the run, such as a service that a module doesn't use.
pub const OFFSTAGE_WIDTH: u16 = 0;
/// The number of strokes that are remembered.
const STROKES_MAX: usize = 8;
/// The most events that are replayed to get the earlier picture. Beyond this, playback is too fast for anybody
/// to see what has changed.
const REPLAY_MAX: u64 = 3_000;

#[derive(Default)]
pub(super) struct Pictures {
    present: OnceCell<Option<Rc<Picture>>>,
    past: RefCell<Option<TrailingWorld>>,
    strokes: Vec<CutStroke>,
}

/// A second world, which follows the playhead at a short distance.
struct TrailingWorld {
    world: Box<dyn Sim>,
    /// The number of inputs applied to `world`.
    inputs: usize,
    picture: Option<Rc<Picture>>,
}

impl Pictures {
    pub fn forget_present(&mut self) {
        self.present.take();
    }

    /// Must be called when the playhead jumps, because the past might then be a different one.
    pub fn forget_past(&mut self) {
        self.past.take();
    }
}

impl Player {
    /// Returns the protocol's picture at the playhead. Only a swarm can lack one.
    pub fn picture(&self) -> Option<Rc<Picture>> {
        self.pictures.present.get_or_init(|| self.world().picture().map(Rc::new)).clone()
    }

    /// Whether a node takes part in the run; see [`OFFSTAGE_WIDTH`].
    pub fn is_on_stage(&self, node: NodeId) -> bool {
        let picture = self.lab().module().and_then(|_| self.picture());
        picture.is_none_or(|it| it.cards.get(node.index()).is_some_and(|card| card.width != OFFSTAGE_WIDTH))
    }

    pub fn nodes_on_stage(&self) -> NodeSet {
        (0..self.node_names().len()).map(NodeId::from).filter(|node| self.is_on_stage(*node)).collect()
    }

    /// See [`UserModule::adjust_cut`](crate::lab::UserModule::adjust_cut).
    pub fn adjust_cut(&self, sides: &mut [NodeSet]) {
        if let Some(module) = self.lab().module() {
            module.adjust_cut(&self.nodes_on_stage(), sides);
        }
    }

    /// Returns the input that the reader means; see [`Player::adjust_cut`].
    pub(crate) fn adjusted(&self, input: &Input) -> Input {
        let mut input = input.clone();
        if let Input::Cut { sides, .. } = &mut input {
            self.adjust_cut(sides);
        }
        input
    }

    /// Returns the picture as it was one message delay ago. The stage highlights what has changed since, which
    /// makes a highlight depend on the instant alone and not on how the reader got there.
    pub fn earlier_picture(&self) -> Option<Rc<Picture>> {
        let branch = self.current_branch();
        let now = self.current_instant();
        if branch.has_slow_replays() {
            return None;
        }
        let delay = self.world().network_config().delay_max.max(MS);
        let then = When::after_all_events_at(now.at.checked_sub(delay)?);
        let snapshot = branch.last_snapshot(|snapshot| snapshot.world.when() <= then);
        let mut past = self.pictures.past.borrow_mut();
        past.take_if(|past| !(snapshot.world.when()..=then).contains(&past.world.when()));
        let start = past.as_ref().map_or(snapshot.world.when(), |past| past.world.when());
        if now.events.saturating_sub(start.events) > REPLAY_MAX {
            return None;
        }
        let past = past.get_or_insert_with(|| TrailingWorld {
            world: snapshot.world.fork(),
            inputs: snapshot.inputs,
            picture: None,
        });
        let before = (start.events, past.inputs);
        let inputs = &branch.inputs[..self.inputs_at_playhead];
        retention::replay_inputs_until(&mut *past.world, &mut past.inputs, inputs, then, None);
        past.world.prune_operations(branch.client_operations_max());
        if past.picture.is_none() || before != (past.world.when().events, past.inputs) {
            past.picture = past.world.picture().map(Rc::new);
        }
        past.picture.clone()
    }

    /// Remembers the line of a cut that the reader has drawn. Only the cut's sides are part of the run, so a
    /// link to it shows a tidy line instead.
    pub fn remember_cut_stroke(&mut self, stroke: CutStroke) {
        self.pictures.strokes.truncate(STROKES_MAX - 1);
        self.pictures.strokes.insert(0, stroke);
    }

    /// Returns the lines that the reader has drawn, newest first.
    pub fn cut_strokes(&self) -> &[CutStroke] {
        &self.pictures.strokes
    }

    /// Replaces the short node names in a text with the readable ones. A name such as `master` is left alone,
    /// because it reads well as it is and might be an ordinary word there.
    pub fn with_node_titles(&self, text: &str) -> String {
        let title = |word: &str| {
            let (name, title) =
                self.node_names().iter().zip(self.node_titles()).find(|(name, _)| *name == word)?;
            let is_word = name.len() > 2 && name.bytes().all(|letter| letter.is_ascii_alphabetic());
            (!is_word).then_some(title.as_str())
        };
        let is_gap = |letter: char| letter.is_ascii() && !letter.is_ascii_alphanumeric() || letter == '’';
        let mut out = String::with_capacity(text.len());
        for piece in text.split_inclusive(is_gap) {
            let word = piece.trim_end_matches(is_gap);
            out += title(word).unwrap_or(word);
            out += &piece[word.len()..];
        }
        out
    }
}
