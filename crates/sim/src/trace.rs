//! The trace: a full record of a run, for drawing and inspection. The world only records a trace on request.
//!
//! The world numbers events and messages in the order in which they occur, and those numbers index the trace.
//! A trace can therefore be truncated to any instant using the world's own counters.
//!
//! To bound memory use, the early part of a long run can be pruned down to its milestones and inputs.
//! Replaying from an instant in that part records the details again, in a continuation trace.

use super::clock::LogicalClock;
use super::collections::shared_vec::SharedVec;
use super::collections::sorted::SortedMap;
use super::display::pseudocode::Execution;
use super::display::story::StoryLine;
use super::display::value::{Glyph, Health};
use super::display::view::MessageStyle;
use super::ids::{Micros, NodeId, When};
use super::input::{Input, MessageId};
use netsplit_text::Label;
use serde::Serialize;
use std::ops::Range;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum EventKind {
    Start,
    /// The message with this number arrived.
    Deliver(u64),
    Timer(&'static str),
    Command,
    /// A stream link broke.
    Disconnect(NodeId),
    /// The node began to wait for a write to its stalled disk. No handler ran.
    Blocked,
}

/// A recorded event, which corresponds to one handler call.
#[derive(Clone, Debug, Serialize)]
pub struct EventRecord {
    pub at: Micros,
    pub node: NodeId,
    pub kind: EventKind,
    /// The 1-based number of the event that caused this one by sending the message or setting the timer.
    /// `None` for user actions.
    pub cause: Option<u64>,
    /// The simulator's logical clock at this event.
    pub clock: LogicalClock,
    /// The node's own logical clock, if it keeps one. Shown instead of the simulator's clock.
    pub own: Option<Box<LogicalClock>>,
    /// The node's appearance after the event.
    pub glyph: Glyph,
}

impl EventRecord {
    pub fn displayed_logical_clock(&self) -> &LogicalClock {
        self.own.as_deref().unwrap_or(&self.clock)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum LossReason {
    /// The network lost the message at random.
    Network,
    /// A cut blocked the message.
    Cut,
    /// The receiver had crashed.
    Dead,
    /// An input dropped the message.
    Dropped,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum DeliveryStatus {
    /// In flight or held.
    Flying,
    /// Delivered in the event with this 1-based number.
    Arrived(u64),
    Lost(LossReason),
}

impl DeliveryStatus {
    fn is_lost(self) -> bool {
        matches!(self, DeliveryStatus::Lost(_))
    }
}

#[derive(Clone, Debug, Serialize)]
pub struct MessageRecord {
    pub name: MessageId,
    /// The 1-based number of the event that sent the message.
    pub sent_by: u64,
    pub style: MessageStyle,
    pub label: Box<str>,
    /// The message's size when serialised with postcard.
    pub bytes: u32,
    pub sent: Micros,
    /// The scheduled arrival time in µs, or `u64::MAX` while the message is held.
    pub due: Micros,
    /// The time at which the message arrives or is lost, in µs.
    pub ends: Micros,
    pub fate: DeliveryStatus,
}

impl MessageRecord {
    /// Returns whether the message is held, and so has no arrival time yet.
    pub fn is_held(&self) -> bool {
        self.due == Micros::MAX
    }
}

#[derive(Clone, Debug, Serialize)]
pub struct InputRecord {
    pub when: When,
    pub input: Input,
    /// Whether the input had any effect.
    pub applied: bool,
    /// Whether messages were being held when the input came.
    #[serde(skip)]
    pub is_by_hand: bool,
}

/// A line of the story and its position in the run.
#[derive(Clone, Debug, Serialize)]
pub struct StoryRecord {
    /// The instant just after the event or input that the line describes.
    pub when: When,
    /// The number of inputs applied so far, including any input that this line describes.
    pub inputs: u64,
    /// The 1-based number of the event that the line describes, or `None` for a fault.
    pub event: Option<u64>,
    /// The node that the line is mainly about.
    pub node: Option<NodeId>,
    pub line: StoryLine,
}

impl StoryRecord {
    fn survives_pruning(&self) -> bool {
        self.event.is_none() || self.line.milestone.is_some()
    }
}

/// A change in a node's appearance, used to tint its lane by role.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct AppearanceChange {
    pub at: Micros,
    /// The number of events processed so far.
    pub events: u64,
    /// The number of inputs applied so far.
    pub inputs: u64,
    pub node: NodeId,
    pub glyph: Glyph,
    pub health: Health,
}

/// The number of messages per block of the index. The index makes it faster to find in-flight messages and to
/// compute traffic totals.
const BLOCK: usize = 64;

/// The maximum number of lines of the story that are kept from the pruned part of a run.
const PRUNED_STORY_LINES_MAX: usize = 4_000;

/// The index's summary of one block of messages.
#[derive(Clone, Copy, Debug, Default)]
struct Block {
    /// The latest time at which any of the messages arrives or is lost, in µs.
    latest: Micros,
    bytes: u64,
    /// The number of messages in the block that end up lost.
    lost: u64,
}

/// Network traffic totals up to some instant.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Traffic {
    /// The number of messages sent, including duplicates.
    pub messages: u64,
    pub bytes: u64,
    pub lost: u64,
}

/// A node's glyph and health, once recorded.
type Look = Option<(Glyph, Health)>;

#[derive(Clone, Debug, Default)]
struct PrunedSummary {
    traffic: Traffic,
    /// Each node's appearance at the end of the pruned part.
    looks: Vec<Look>,
    /// The surviving lines (milestones and inputs), each with its index in the story.
    lines: SharedVec<(usize, StoryRecord)>,
    /// For pruned messages that were still in flight at the end of the pruned part, the times (in µs) at
    /// which they were lost.
    late_losses: Vec<Micros>,
}

#[derive(Clone, Debug, Default)]
pub struct Trace {
    /// The events. Event number `n` is at index `n - 1`.
    pub events: SharedVec<EventRecord>,
    /// The messages, indexed by number.
    pub messages: SharedVec<MessageRecord>,
    /// Faults and commands.
    pub inputs: SharedVec<InputRecord>,
    pub story: SharedVec<StoryRecord>,
    pub appearances: SharedVec<AppearanceChange>,
    /// What each event ran, in a [`Trace::of_pseudocode`]. Events that ran no line are left out.
    pub executions: Vec<Execution>,
    /// The number of the first event whose lines of pseudocode are recorded.
    pub(super) first_execution: Option<u64>,
    /// An index over the messages, with one summary per block.
    blocks: Vec<Block>,
    /// Each node's latest appearance.
    looks: Vec<Look>,
    forgotten: PrunedSummary,
    /// Whether this trace records only milestones and byte counts.
    outline: bool,
}

impl Trace {
    /// Creates a trace that records only milestones and byte counts. It is cheap even for a long run, but
    /// can't be drawn.
    pub fn milestones_only() -> Self {
        Trace { outline: true, ..Trace::default() }
    }

    /// Like [`Trace::milestones_only`], but also records the lines of pseudocode from event number `first` on.
    pub fn of_pseudocode(first: u64) -> Self {
        Trace { first_execution: Some(first), ..Trace::milestones_only() }
    }

    /// Returns this trace, unless it records only milestones.
    pub(super) fn if_detailed(&mut self) -> Option<&mut Self> {
        (!self.outline).then_some(self)
    }

    /// Creates an empty trace that continues from the end of this one. Before use, [copy
    /// in](Trace::copy_earlier_milestones_and_inputs) the earlier milestones and inputs.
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

    /// Copies the inputs and the earlier milestones from the trace of the whole run. Inputs and milestones
    /// are never pruned.
    pub fn copy_earlier_milestones_and_inputs(&mut self, whole: &Trace) {
        self.inputs = whole.inputs.clone();
        self.looks = self.forgotten.looks.clone();
        let before = whole.story_lines(0..self.story.first_kept_index());
        let lasting = before.filter(|(_, line)| line.survives_pruning());
        self.forgotten.lines = lasting.map(|(index, line)| (index, line.clone())).collect();
    }

    /// Prunes the details before event `n`. Some of them might remain, because only whole chunks are dropped.
    pub fn prune_before_event(&mut self, n: u64) {
        self.events.forget_before((n as usize).saturating_sub(1));
        let n = self.events.first_kept_index() as u64 + 1;
        self.forget_messages(self.messages.first_index_where(|message| message.sent_by >= n));

        let changes = self.appearances.first_index_where(|change| change.events >= n);
        let old = self.appearances.clone();
        self.appearances.forget_before(changes);
        for change in (old.first_kept_index()..self.appearances.first_kept_index()).filter_map(|i| old.get(i))
        {
            set_look(&mut self.forgotten.looks, change);
        }

        let lines = self.story.first_index_where(|line| line.when.events >= n);
        let old = self.story.clone();
        self.story.forget_before(lines);
        let lasting =
            (old.first_kept_index()..self.story.first_kept_index()).filter_map(|i| Some((i, old.get(i)?)));
        for (index, line) in lasting.filter(|(_, line)| line.survives_pruning()) {
            self.forgotten.lines.push((index, line.clone()));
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
            sum.bytes += block.bytes;
            sum.lost += block.lost;
        }
        let begin = self.events.get(self.events.first_kept_index()).map_or(0, |event| event.at);
        let losses = &mut self.forgotten.late_losses;
        let late = losses.len();
        losses.retain(|lost| *lost > begin);
        self.forgotten.traffic.lost += (late - losses.len()) as u64;
    }

    pub fn total_message_bytes(&self) -> u64 {
        self.forgotten.traffic.bytes + self.blocks.iter().map(|block| block.bytes).sum::<u64>()
    }

    /// Returns event number `n`, counting from 1.
    pub fn event(&self, n: u64) -> Option<&EventRecord> {
        self.events.get(usize::try_from(n.checked_sub(1)?).ok()?)
    }

    /// Returns message number `n`, counting from 0.
    pub fn message(&self, n: u64) -> Option<&MessageRecord> {
        self.messages.get(usize::try_from(n).ok()?)
    }

    pub fn message_received_by(&self, n: u64) -> Option<&MessageRecord> {
        let EventKind::Deliver(message) = self.event(n)?.kind else { return None };
        self.message(message)
    }

    /// Returns a message that event `n` should have received first if its link kept messages in order.
    pub fn message_overtaken_in(&self, n: u64) -> Option<&MessageRecord> {
        /// How many earlier messages to look at.
        const SEARCHED: usize = 1_000;
        let EventKind::Deliver(number) = self.event(n)?.kind else { return None };
        let fast = self.message(number)?.name;
        (0..number).rev().take(SEARCHED).map_while(|number| self.message(number)).find(|slow| {
            let is_later = match slow.fate {
                DeliveryStatus::Flying => true,
                DeliveryStatus::Arrived(event) => event > n,
                DeliveryStatus::Lost(_) => false,
            };
            is_later
                && (slow.name.from, slow.name.to, slow.name.copy) == (fast.from, fast.to, 0)
                && slow.name.nth < fast.nth
        })
    }

    /// The messages that event `n` sent, with their numbers.
    pub fn messages_sent_by(&self, n: u64) -> impl Iterator<Item = (u64, &MessageRecord)> {
        let first = self.messages.first_index_where(|message| message.sent_by >= n);
        let sent = self.messages.iter_from(first).take_while(move |message| message.sent_by == n);
        sent.enumerate().map(move |(i, message)| ((first + i) as u64, message))
    }

    pub fn story_index_after(&self, when: When) -> usize {
        let index = self.story.first_index_where(|line| line.when > when);
        if index > self.story.first_kept_index() {
            return index;
        }
        let earlier = &self.forgotten.lines;
        earlier
            .get(earlier.first_index_where(|(_, line)| line.when > when))
            .map_or(index, |(index, _)| *index)
    }

    /// Iterates over the story's retained lines, each with its index.
    pub fn story_lines(
        &self,
        indices: Range<usize>,
    ) -> impl DoubleEndedIterator<Item = (usize, &StoryRecord)> {
        let earlier = &self.forgotten.lines;
        let start = earlier.first_index_where(|(index, _)| *index >= indices.start);
        let end = earlier.first_index_where(|(index, _)| *index >= indices.end);
        let earlier = (start..end).filter_map(|i| earlier.get(i));
        let later = indices.start.max(self.story.first_kept_index())..indices.end.min(self.story.len());
        let later = later.filter_map(|index| Some((index, self.story.get(index)?)));
        earlier.map(|(index, line)| (*index, line)).chain(later)
    }

    /// Returns the time, in µs, from which full details are kept, or `None` if nothing has been pruned.
    pub fn details_start_time(&self) -> Option<Micros> {
        let first = self.events.first_kept_index();
        if first == 0 { None } else { Some(self.events.get(first)?.at) }
    }

    /// Returns the messages in flight at time `at`, with their numbers. Includes messages that arrived or
    /// were lost up to `linger` µs earlier.
    pub fn messages_in_flight(&self, at: Micros, linger: Micros) -> Vec<(u64, &MessageRecord)> {
        let end = self.messages.first_index_where(|message| message.sent > at);
        let mut found = Vec::new();
        for (first, block) in self.blocks_before(end) {
            if block.latest.saturating_add(linger) < at {
                continue;
            }
            let messages = (first as u64..).zip(self.messages.iter_from(first).take(BLOCK.min(end - first)));
            found.extend(messages.filter(|(_, message)| message.ends.saturating_add(linger) >= at));
        }
        found
    }

    /// Returns the traffic totals at time `at` for the first `messages` messages, which must have been sent
    /// by then. Whole blocks are summed from the index, so this stays cheap in a long run.
    pub fn traffic_totals_at(&self, messages: u64, at: Micros) -> Traffic {
        let end = self.messages.len().min(usize::try_from(messages).unwrap_or(usize::MAX));
        let mut sum = Traffic { messages: end as u64, ..self.forgotten.traffic };
        sum.lost += self.forgotten.late_losses.iter().filter(|lost| **lost <= at).count() as u64;
        for (first, block) in self.blocks_before(end) {
            if first + BLOCK <= end && block.latest <= at {
                sum.bytes += block.bytes;
                sum.lost += block.lost;
                continue;
            }
            for message in self.messages.iter_from(first).take(BLOCK.min(end - first)) {
                sum.bytes += u64::from(message.bytes);
                sum.lost += u64::from(message.ends <= at && message.fate.is_lost());
            }
        }
        sum
    }

    /// The blocks that begin before message `end`, each with the number of its first message.
    fn blocks_before(&self, end: usize) -> impl Iterator<Item = (usize, &Block)> {
        let firsts = (self.messages.first_kept_index()..end).step_by(BLOCK);
        firsts.zip(&self.blocks)
    }

    /// Adds a message's size to the byte count. Used by milestones-only traces, which don't store the message
    /// itself.
    pub(super) fn add_message_bytes(&mut self, bytes: u32) {
        if self.blocks.is_empty() {
            self.blocks.push(Block::default());
        }
        self.blocks[0].bytes += u64::from(bytes);
    }

    /// Appends a line to the story. A milestones-only trace ignores lines that aren't milestones.
    pub(super) fn push_story(&mut self, record: StoryRecord) {
        if !self.outline || record.line.milestone.is_some() {
            self.story.push(record);
        }
    }

    pub(super) fn push_message(&mut self, message: MessageRecord) {
        if (self.messages.len() - self.messages.first_kept_index()).is_multiple_of(BLOCK) {
            self.blocks.push(Block::default());
        }
        if let Some(block) = self.blocks.last_mut() {
            block.latest = block.latest.max(message.ends);
            block.bytes += u64::from(message.bytes);
            block.lost += u64::from(message.fate.is_lost());
        }
        self.messages.push(message);
    }

    pub(super) fn update_delivery(&mut self, n: u64, due: Micros, ends: Micros, fate: DeliveryStatus) {
        let index = n as usize;
        let first = self.messages.first_kept_index();
        let Some(message) = self.messages.get_mut(index) else {
            if index < first && fate.is_lost() {
                self.forgotten.late_losses.push(ends);
            }
            return;
        };
        if let Some(block) = self.blocks.get_mut((index - first) / BLOCK) {
            block.latest = block.latest.max(ends);
            block.lost = block.lost + u64::from(fate.is_lost()) - u64::from(message.fate.is_lost());
        }
        message.due = due;
        message.ends = ends;
        message.fate = fate;
    }

    pub(super) fn push_appearance(&mut self, change: &AppearanceChange) {
        if set_look(&mut self.looks, change) {
            self.appearances.push(*change);
        }
    }

    /// Brings the index up to date after the messages have been truncated.
    fn recount_last(&mut self) {
        let kept = self.messages.len() - self.messages.first_kept_index();
        self.blocks.truncate(kept.div_ceil(BLOCK));
        let Some(block) = self.blocks.last_mut() else { return };
        block.bytes = 0;
        block.lost = 0;
        for message in self.messages.iter_from(self.messages.first_kept_index() + (kept - 1) / BLOCK * BLOCK)
        {
            block.bytes += u64::from(message.bytes);
            block.lost += u64::from(message.fate.is_lost());
        }
    }

    /// Discards everything after `when`, keeping the given numbers of messages and inputs. The counts are
    /// needed because an input can be applied at exactly that instant. `when` must not lie in the pruned
    /// part.
    pub(super) fn truncate(&mut self, when: When, messages: u64, inputs: u64) {
        self.events.truncate(when.events as usize);
        self.messages.truncate(messages as usize);
        self.recount_last();
        self.inputs.truncate(inputs as usize);
        let lines = self.story.first_index_where(|line| line.when > when || line.inputs > inputs);
        self.story.truncate(lines);
        let changes = self.appearances.first_index_where(|change| {
            (change.at, change.events) > (when.at, when.events) || change.inputs > inputs
        });
        self.appearances.truncate(changes);
        self.looks.clone_from(&self.forgotten.looks);
        for change in self.appearances.iter() {
            set_look(&mut self.looks, change);
        }
        self.forgotten.late_losses.retain(|lost| *lost <= when.at);
    }
}

/// Stores a node's appearance and returns whether it changed.
fn set_look(looks: &mut Vec<Look>, change: &AppearanceChange) -> bool {
    let node = change.node.index();
    looks.resize(looks.len().max(node + 1), None);
    let look = Some((change.glyph, change.health));
    std::mem::replace(&mut looks[node], look) != look
}

/// Repeatedly drops every second occurrence of the most common milestone until the number of lines is small
/// enough. Rare milestones survive, as does the first milestone of each kind after any input.
fn thin_out_milestones(lines: &SharedVec<(usize, StoryRecord)>) -> SharedVec<(usize, StoryRecord)> {
    let mut kept: Vec<_> = lines.iter().cloned().collect();
    let mut previous_len = usize::MAX;
    while kept.len() > PRUNED_STORY_LINES_MAX / 2 && kept.len() < previous_len {
        previous_len = kept.len();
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

impl<T: Clone> SharedVec<T> {
    /// Applies [`first_index_where`] to the entries that are kept.
    pub fn first_index_where(&self, is_later: impl Fn(&T) -> bool) -> usize {
        first_index_where(self.len(), |i| self.get(i).is_some_and(&is_later))
    }
}

/// Binary-searches `0..len` for the first index where `later` holds, returning `len` if there is none. If
/// `later` holds for an index, it must hold for all subsequent indices.
pub fn first_index_where(len: usize, later: impl Fn(usize) -> bool) -> usize {
    let mut low = 0;
    let mut high = len;
    while low < high {
        let middle = usize::midpoint(low, high);
        if later(middle) { high = middle } else { low = middle + 1 }
    }
    low
}
