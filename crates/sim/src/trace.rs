//! The trace: what happened, in full, for whoever draws or reads it. The world writes one only when asked to.
//!
//! Events and messages are numbered by the world in the order in which they happen, and the number is the place
//! in the trace; so a trace can be cut back to any instant by the world's own counts.
//!
//! A long run would fill any memory. So the details of its beginning can be forgotten: of it only milestones and what was
//! done from outside are kept. Running again from an instant there brings them back, in a trace that goes on from it.

use super::clock::LogicalClock;
use super::ids::{Micros, NodeId, When};
use super::input::{Input, MessageId};
use super::shared_vec::SharedVec;
use super::sorted::SortedMap;
use super::story::StoryLine;
use super::value::{Glyph, Health};
use super::view::MessageStyle;
use netsplit_text::Label;
use serde::Serialize;
use std::ops::Range;

/// What an event was.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum EventKind {
    /// The node booted.
    Start,
    /// A message arrived: its number.
    Deliver(u64),
    /// A timer fired.
    Timer(&'static str),
    /// Somebody told the node to do something.
    Command,
    /// A stream link broke.
    Disconnect(NodeId),
}

/// One event: one call of a handler.
#[derive(Clone, Debug, Serialize)]
pub struct EventRecord {
    /// When, µs.
    pub at: Micros,
    /// Where.
    pub node: NodeId,
    /// What.
    pub kind: EventKind,
    /// The event that caused it (sent the message, set the timer), counted from 1; none for what people did.
    pub cause: Option<u64>,
    /// Its clocks.
    pub clock: LogicalClock,
    /// The clocks that the node keeps itself, where it does: shown in place of the world's.
    pub own: Option<Box<LogicalClock>>,
    /// How the node looked afterwards.
    pub glyph: Glyph,
}

impl EventRecord {
    /// The clocks that are shown at it: the node's own where it keeps some.
    pub fn displayed_logical_clock(&self) -> &LogicalClock {
        self.own.as_deref().unwrap_or(&self.clock)
    }
}

/// Why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum LossReason {
    /// By the network, at random.
    Network,
    /// At a cut.
    Cut,
    /// At a crashed node.
    Dead,
    /// Somebody dropped it.
    Dropped,
}

/// What became of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum DeliveryStatus {
    /// On its way, or held.
    Flying,
    /// Delivered by this event (counted from 1).
    Arrived(u64),
    /// Lost.
    Lost(LossReason),
}

/// One message.
#[derive(Clone, Debug, Serialize)]
pub struct MessageRecord {
    /// Its name.
    pub name: MessageId,
    /// The event that sent it, counted from 1.
    pub sent_by: u64,
    /// What it looks like.
    pub style: MessageStyle,
    /// Its label.
    pub label: Box<str>,
    /// Its size: the length of its postcard bytes.
    pub bytes: u32,
    /// When it was sent, µs.
    pub sent: Micros,
    /// When it would arrive by its delay, µs; `u64::MAX` while it is held.
    pub due: Micros,
    /// When its journey ends: arrival, or loss, µs.
    pub ends: Micros,
    /// What became of it.
    pub fate: DeliveryStatus,
}

/// Something done from outside.
#[derive(Clone, Debug, Serialize)]
pub struct InputRecord {
    /// The instant it was applied.
    pub when: When,
    /// What.
    pub input: Input,
    /// Whether it changed anything.
    pub applied: bool,
}

/// A sentence of the story and where it belongs.
#[derive(Clone, Debug, Serialize)]
pub struct StoryRecord {
    /// The instant just after what it tells.
    pub when: When,
    /// How many inputs had been applied by then, its own included.
    pub inputs: u64,
    /// The event it tells of, counted from 1; none for a fault.
    pub event: Option<u64>,
    /// The node concerned most.
    pub node: Option<NodeId>,
    /// The sentence.
    pub line: StoryLine,
}

impl StoryRecord {
    /// Whether it is kept when the details around it are forgotten: a milestone, or something done from outside.
    fn survives_pruning(&self) -> bool {
        self.event.is_none() || self.line.milestone.is_some()
    }
}

/// A change of how a lane looks, for the tint of its role.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct AppearanceChange {
    /// From when, µs.
    pub at: Micros,
    /// After how many events.
    pub events: u64,
    /// After how many inputs.
    pub inputs: u64,
    /// Whose lane.
    pub node: NodeId,
    /// How it looks from here on.
    pub glyph: Glyph,
    /// Whether it runs.
    pub health: Health,
}

/// Messages per entry of the index that finds what is in flight and counts what was sent.
const BLOCK: usize = 64;

/// The maximum number of story lines kept from the pruned part of a run.
const PRUNED_STORY_LINES_MAX: usize = 4_000;

/// What the index knows of a block of messages.
#[derive(Clone, Copy, Debug, Default)]
struct Block {
    /// The latest end of a journey, µs.
    latest: Micros,
    /// Bytes of all its messages.
    bytes: u64,
    /// How many of them are lost by the time their journeys have ended.
    lost: u64,
}

/// What had gone over the network by an instant.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Traffic {
    /// Messages sent; copies that the network or somebody made are messages too.
    pub messages: u64,
    /// Their bytes.
    pub bytes: u64,
    /// Those whose journeys had ended in a loss.
    pub lost: u64,
}

/// How a node looks.
type Look = Option<(Glyph, Health)>;

/// What is known of the part of a run whose details are forgotten.
#[derive(Clone, Debug, Default)]
struct PrunedSummary {
    /// What its messages amount to.
    traffic: Traffic,
    /// How the lanes looked at its end, by node.
    looks: Vec<Look>,
    /// Its milestones and what was done from outside, each with its place in the story.
    lines: SharedVec<(usize, StoryRecord)>,
    /// When messages were lost that were still on their way at its end, µs.
    late_losses: Vec<Micros>,
}

/// A run's trace.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    /// Events; number `n` is at `n - 1`.
    pub events: SharedVec<EventRecord>,
    /// Messages, by number.
    pub messages: SharedVec<MessageRecord>,
    /// Faults and commands.
    pub inputs: SharedVec<InputRecord>,
    /// The story.
    pub story: SharedVec<StoryRecord>,
    /// Changes of lanes.
    pub appearances: SharedVec<AppearanceChange>,
    /// For each block of messages, where their journeys end and what they amount to.
    blocks: Vec<Block>,
    /// How each lane looks since its newest change, by node.
    looks: Vec<Look>,
    forgotten: PrunedSummary,
    /// Whether it is an outline.
    outline: bool,
}

impl Trace {
    /// A trace that keeps milestones alone and counts bytes: it costs a long run little, and nothing can be drawn by it.
    pub fn milestones_only() -> Self {
        Trace { outline: true, ..Trace::default() }
    }

    /// This trace, unless it keeps only milestones.
    pub(super) fn if_detailed(&mut self) -> Option<&mut Self> {
        (!self.outline).then_some(self)
    }

    /// The beginning of a trace that goes on from where this one ends, once it [remembers](Trace::copy_earlier_milestones_and_inputs) what came before.
    #[must_use]
    pub fn empty_continuation(&self) -> Self {
        let messages = self.messages.len();
        let forgotten = PrunedSummary {
            traffic: self.traffic_totals_at(messages as u64, Micros::MAX),
            looks: self.looks.clone(),
            ..PrunedSummary::default()
        };
        Trace {
            events: SharedVec::starting_at_index(self.events.len()),
            messages: SharedVec::starting_at_index(messages),
            story: SharedVec::starting_at_index(self.story.len()),
            appearances: SharedVec::starting_at_index(self.appearances.len()),
            forgotten,
            ..Trace::default()
        }
    }

    /// Copies the inputs and earlier milestones, which are never pruned, from the trace of the whole run.
    pub fn copy_earlier_milestones_and_inputs(&mut self, whole: &Trace) {
        (self.inputs, self.looks) = (whole.inputs.clone(), self.forgotten.looks.clone());
        let before = whole.story_lines(0..self.story.first_kept_index());
        let lasting = before.filter(|(_, line)| line.survives_pruning());
        self.forgotten.lines = lasting.map(|(place, line)| (place, line.clone())).collect();
    }

    /// Prunes the details before event `n`. A few can remain, because only whole chunks are dropped.
    pub fn prune_before_event(&mut self, n: u64) {
        self.events.forget_before((n as usize).saturating_sub(1));
        let n = self.events.first_kept_index() as u64 + 1;
        self.forget_messages(first_index_where(self.messages.len(), |i| {
            self.messages.get(i).is_some_and(|message| message.sent_by >= n)
        }));
        let lanes = first_index_where(self.appearances.len(), |i| {
            self.appearances.get(i).is_some_and(|lane| lane.events >= n)
        });
        let old = self.appearances.clone();
        self.appearances.forget_before(lanes);
        for change in (old.first_kept_index()..self.appearances.first_kept_index()).filter_map(|i| old.get(i))
        {
            set_look(&mut self.forgotten.looks, change);
        }
        let told = first_index_where(self.story.len(), |i| {
            self.story.get(i).is_some_and(|line| line.when.events >= n)
        });
        let old = self.story.clone();
        self.story.forget_before(told);
        let lasting =
            (old.first_kept_index()..self.story.first_kept_index()).filter_map(|i| Some((i, old.get(i)?)));
        for (place, line) in lasting.filter(|(_, line)| line.survives_pruning()) {
            self.forgotten.lines.push((place, line.clone()));
        }
        if self.forgotten.lines.len() > PRUNED_STORY_LINES_MAX {
            self.forgotten.lines = thin_out_milestones(&self.forgotten.lines);
        }
    }

    fn forget_messages(&mut self, before: usize) {
        let first = self.messages.first_kept_index();
        self.messages.forget_before(before);
        let sum = &mut self.forgotten.traffic;
        for block in self.blocks.drain(..(self.messages.first_kept_index() - first) / BLOCK) {
            (sum.bytes, sum.lost) = (sum.bytes + block.bytes, sum.lost + block.lost);
        }
        let begin = self.events.get(self.events.first_kept_index()).map_or(0, |event| event.at);
        let losses = &mut self.forgotten.late_losses;
        let late = losses.len();
        losses.retain(|lost| *lost > begin);
        self.forgotten.traffic.lost += (late - losses.len()) as u64;
    }

    /// The bytes of all messages.
    pub fn total_message_bytes(&self) -> u64 {
        self.forgotten.traffic.bytes + self.blocks.iter().map(|block| block.bytes).sum::<u64>()
    }

    /// Event number `n`, counted from 1.
    pub fn event(&self, n: u64) -> Option<&EventRecord> {
        self.events.get(usize::try_from(n.checked_sub(1)?).ok()?)
    }

    /// Message number `n`, counted from 0.
    pub fn message(&self, n: u64) -> Option<&MessageRecord> {
        self.messages.get(usize::try_from(n).ok()?)
    }

    /// The message that arrived in event `n`, if one did.
    pub fn message_received_by(&self, n: u64) -> Option<&MessageRecord> {
        let EventKind::Deliver(message) = self.event(n)?.kind else { return None };
        self.message(message)
    }

    /// The messages that event `n` sent, with their numbers.
    pub fn messages_sent_by(&self, n: u64) -> impl Iterator<Item = (u64, &MessageRecord)> {
        let first = first_index_where(self.messages.len(), |i| {
            self.messages.get(i).is_some_and(|message| message.sent_by >= n)
        });
        let sent = self.messages.iter_from(first).take_while(move |message| message.sent_by == n);
        sent.enumerate().map(move |(i, message)| ((first + i) as u64, message))
    }

    /// The place of the first story line after the instant.
    pub fn story_index_after(&self, when: When) -> usize {
        let place =
            first_index_where(self.story.len(), |i| self.story.get(i).is_some_and(|line| line.when > when));
        let earlier = &self.forgotten.lines;
        let is_later = |i| earlier.get(i).is_some_and(|(_, line): &(usize, StoryRecord)| line.when > when);
        if place > self.story.first_kept_index() {
            return place;
        }
        earlier.get(first_index_where(earlier.len(), is_later)).map_or(place, |(place, _)| *place)
    }

    /// The lines in these places of the story, as far as they are kept, each with its place.
    pub fn story_lines(
        &self,
        places: Range<usize>,
    ) -> impl DoubleEndedIterator<Item = (usize, &StoryRecord)> {
        let earlier = &self.forgotten.lines;
        let index = |end: usize| {
            first_index_where(earlier.len(), |i| earlier.get(i).is_some_and(|(place, _)| *place >= end))
        };
        let earlier = (index(places.start)..index(places.end)).filter_map(|i| earlier.get(i));
        let later = places.start.max(self.story.first_kept_index())..places.end.min(self.story.len());
        let later = later.filter_map(|place| Some((place, self.story.get(place)?)));
        earlier.map(|(place, line)| (*place, line)).chain(later)
    }

    /// From when on all details are kept, µs; none if they are from the start.
    pub fn details_start_time(&self) -> Option<Micros> {
        let first = self.events.first_kept_index();
        let event = self.events.get(first).filter(|_| first > 0);
        event.map(|event| event.at)
    }

    /// The messages in the air at time `at`, or whose journey ended no more than `linger` µs before, with numbers.
    pub fn messages_in_flight(&self, at: Micros, linger: Micros) -> Vec<(u64, &MessageRecord)> {
        let end = first_index_where(self.messages.len(), |i| {
            self.messages.get(i).is_some_and(|message| message.sent > at)
        });
        let alive = |message: &MessageRecord| message.ends.saturating_add(linger) >= at;
        let mut found = Vec::new();
        for (first, known) in self.blocks_before(end) {
            if known.latest.saturating_add(linger) < at {
                continue;
            }
            let block = self.messages.iter_from(first).take(BLOCK.min(end - first)).enumerate();
            found.extend(
                block.filter(|(_, message)| alive(message)).map(|(i, message)| ((first + i) as u64, message)),
            );
        }
        found
    }

    /// What the first `messages` messages amount to at time `at`, by which they had been sent. Whole blocks are
    /// counted from the index, so that a long run costs little more than a short one.
    pub fn traffic_totals_at(&self, messages: u64, at: Micros) -> Traffic {
        let end = self.messages.len().min(usize::try_from(messages).unwrap_or(usize::MAX));
        let mut sum = Traffic { messages: end as u64, ..self.forgotten.traffic };
        sum.lost += self.forgotten.late_losses.iter().filter(|lost| **lost <= at).count() as u64;
        for (first, known) in self.blocks_before(end) {
            if first + BLOCK <= end && known.latest <= at {
                (sum.bytes, sum.lost) = (sum.bytes + known.bytes, sum.lost + known.lost);
                continue;
            }
            for message in self.messages.iter_from(first).take(BLOCK.min(end - first)) {
                sum.bytes += u64::from(message.bytes);
                sum.lost += u64::from(message.ends <= at && matches!(message.fate, DeliveryStatus::Lost(_)));
            }
        }
        sum
    }

    /// The blocks that begin before message `end`, each with the number of its first message.
    fn blocks_before(&self, end: usize) -> impl Iterator<Item = (usize, &Block)> {
        let firsts = (self.messages.first_kept_index()..end).step_by(BLOCK);
        firsts.zip(&self.blocks)
    }

    /// Counts the bytes of a message that an outline does not keep.
    pub(super) fn add_message_bytes(&mut self, bytes: u32) {
        if self.blocks.is_empty() {
            self.blocks.push(Block::default());
        }
        self.blocks[0].bytes += u64::from(bytes);
    }

    /// Adds a sentence of the story.
    pub(super) fn push_story(&mut self, told: StoryRecord) {
        if !self.outline || told.line.milestone.is_some() {
            self.story.push(told);
        }
    }

    /// Adds a message.
    pub(super) fn push_message(&mut self, message: MessageRecord) {
        if (self.messages.len() - self.messages.first_kept_index()).is_multiple_of(BLOCK) {
            self.blocks.push(Block::default());
        }
        if let Some(block) = self.blocks.last_mut() {
            block.latest = block.latest.max(message.ends);
            block.bytes += u64::from(message.bytes);
            block.lost += u64::from(matches!(message.fate, DeliveryStatus::Lost(_)));
        }
        self.messages.push(message);
    }

    /// Changes a message's journey.
    pub(super) fn update_delivery(&mut self, n: u64, due: Micros, ends: Micros, fate: DeliveryStatus) {
        let index = n as usize;
        let first = self.messages.first_kept_index();
        let Some(message) = self.messages.get_mut(index) else {
            if index < first && matches!(fate, DeliveryStatus::Lost(_)) {
                self.forgotten.late_losses.push(ends);
            }
            return;
        };
        let lost = |fate: DeliveryStatus| u64::from(matches!(fate, DeliveryStatus::Lost(_)));
        if let Some(block) = self.blocks.get_mut((index - first) / BLOCK) {
            block.latest = block.latest.max(ends);
            block.lost = block.lost + lost(fate) - lost(message.fate);
        }
        (message.due, message.ends, message.fate) = (due, ends, fate);
    }

    /// Notes how a lane looks from now on, when that has changed.
    pub(super) fn push_appearance(&mut self, change: AppearanceChange) {
        if set_look(&mut self.looks, &change) {
            self.appearances.push(change);
        }
    }

    /// Makes the index fit messages that were cut back.
    fn recount_last(&mut self) {
        let kept = self.messages.len() - self.messages.first_kept_index();
        self.blocks.truncate(kept.div_ceil(BLOCK));
        let Some(block) = self.blocks.last_mut() else { return };
        (block.bytes, block.lost) = (0, 0);
        for message in self.messages.iter_from(self.messages.first_kept_index() + (kept - 1) / BLOCK * BLOCK)
        {
            block.bytes += u64::from(message.bytes);
            block.lost += u64::from(matches!(message.fate, DeliveryStatus::Lost(_)));
        }
    }

    /// Forgets what came after the instant at which so many messages had been sent and inputs applied. The instant
    /// alone does not say: an input may be applied at the very instant that the trace is cut back to. It must not lie
    /// before the part whose details are kept.
    pub(super) fn truncate(&mut self, when: When, messages: u64, inputs: u64) {
        self.events.truncate(when.events as usize);
        self.messages.truncate(messages as usize);
        self.recount_last();
        self.inputs.truncate(inputs as usize);
        let is_later = |line: &StoryRecord| line.when > when || line.inputs > inputs;
        let story = first_index_where(self.story.len(), |i| self.story.get(i).is_some_and(is_later));
        self.story.truncate(story);
        let after = |change: &AppearanceChange| {
            (change.at, change.events) > (when.at, when.events) || change.inputs > inputs
        };
        let later = |i| self.appearances.get(i).is_some_and(after);
        let lanes = first_index_where(self.appearances.len(), later);
        self.appearances.truncate(lanes);
        self.looks.clone_from(&self.forgotten.looks);
        for change in self.appearances.iter() {
            set_look(&mut self.looks, change);
        }
        self.forgotten.late_losses.retain(|lost| *lost <= when.at);
    }
}

/// Notes how a lane looks; whether that is new.
fn set_look(looks: &mut Vec<Look>, change: &AppearanceChange) -> bool {
    let lane = change.node.index();
    looks.resize(looks.len().max(lane + 1), None);
    let look = Some((change.glyph, change.health));
    std::mem::replace(&mut looks[lane], look) != look
}

/// Leaves out every second of the commonest milestones until few enough lines are left: what is rare stays, and so does the
/// first of its kind after anything done from outside.
fn thin_out_milestones(lines: &SharedVec<(usize, StoryRecord)>) -> SharedVec<(usize, StoryRecord)> {
    let mut kept: Vec<_> = lines.iter().cloned().collect();
    let mut many = usize::MAX;
    while kept.len() > PRUNED_STORY_LINES_MAX / 2 && kept.len() < many {
        many = kept.len();
        let mut counts: SortedMap<&str, u32> = SortedMap::default();
        for label in kept.iter().filter_map(|(_, line)| line.line.milestone) {
            *counts.get_or_insert_default(label.id()) += 1;
        }
        let commonest = counts.iter().max_by_key(|(_, count)| *count).map(|(name, _)| *name);
        let mut nth = 0;
        kept.retain(|(_, line)| {
            let is_commonest = commonest.is_some() && line.line.milestone.map(Label::id) == commonest;
            nth = if line.event.is_none() { 0 } else { nth + u32::from(is_commonest) };
            !is_commonest || nth % 2 == 1
        });
    }
    kept.into_iter().collect()
}

/// The first index for which `later` holds, given that it holds for all that follow; `len` when for none.
pub fn first_index_where(len: usize, later: impl Fn(usize) -> bool) -> usize {
    let (mut low, mut high) = (0, len);
    while low < high {
        let middle = usize::midpoint(low, high);
        if later(middle) { high = middle } else { low = middle + 1 }
    }
    low
}
