//! Builds a [`Run`] from events that arrive in time order.

use super::{Event, FaultInterval, Finding, ImportError, NodeState, Partition, Run, shortened};
use netsplit_sim::Micros;
use netsplit_text::t;
use std::collections::{BTreeMap, BTreeSet};

pub const LANES_MAX: usize = 1_000;
/// The maximum number of distinct topics. Events with any further topic are stored without one.
const TOPICS_MAX: usize = 48;
/// The maximum length of a lane or topic name, in characters.
const NAME_MAX: usize = 60;
/// The maximum length of an event's text, in characters.
const TEXT_MAX: usize = 2_000;
/// The maximum time, in µs. This is about 35 years, small enough for a float to represent exactly.
pub const TIME_MAX: Micros = 1 << 50;
/// How many findings of one kind are kept. Later ones usually follow from the first.
const FINDINGS_MAX: usize = 3;
const MORE_FINDINGS: &str = "more-findings";
/// The maximum number of rows of bars in a lane.
const ROWS_MAX: usize = 6;
/// The maximum number of faults that get a bar. Every frame of the viewer looks at all of them.
const FAULTS_MAX: usize = 1_000;
/// The maximum length of a fault's name, and of its list of nodes, in characters.
const FAULT_LABEL_MAX: usize = 120;

/// A run under construction. Lanes are numbered in order of appearance until [`Builder::finish`] sorts them.
#[derive(Default)]
pub struct Builder {
    pub run: Run,
    lanes: BTreeMap<String, u16>,
    topics: BTreeMap<String, u16>,
}

impl Builder {
    /// Returns a node's lane, adding the lane if the node is new.
    pub fn lane(&mut self, name: &str) -> Result<u16, ImportError> {
        if let Some(lane) = self.known_lane(name) {
            return Ok(lane);
        }
        if self.lanes.len() == LANES_MAX {
            return Err(ImportError::TooManyNodes);
        }
        let lane = self.add_lane(name);
        self.lanes.insert(name.to_owned(), lane);
        Ok(lane)
    }

    pub fn known_lane(&self, name: &str) -> Option<u16> {
        self.lanes.get(name).copied()
    }

    /// Returns the lane for events that belong to no node, adding it if necessary.
    pub fn outside_lane(&mut self, name: &str) -> u16 {
        let lane = self.run.outside_lane.unwrap_or_else(|| self.add_lane(name));
        *self.run.outside_lane.insert(lane)
    }

    fn add_lane(&mut self, name: &str) -> u16 {
        self.run.lanes.push(printable(name, NAME_MAX));
        self.run.states.push(Vec::new());
        self.run.lanes.len() as u16 - 1
    }

    fn topic(&mut self, name: &str) -> Option<u16> {
        if let Some(topic) = self.topics.get(name) {
            return Some(*topic);
        }
        if !name.is_empty() && self.topics.len() < TOPICS_MAX {
            self.topics.insert(name.to_owned(), self.run.topics.len() as u16);
            self.run.topics.push(printable(name, NAME_MAX));
        }
        self.topics.get(name).copied()
    }

    /// Adds an event and returns its index. Threads can print slightly out of order, so an event is never
    /// placed before the previous one.
    pub fn event(&mut self, line: u32, at: Micros, lane: u16, topic: &str, text: &str) -> u32 {
        let at = at.min(TIME_MAX).max(self.now());
        let topic = self.topic(topic);
        let text = printable(text, TEXT_MAX).into();
        self.run.events.push(Event { line, at, lane, topic, text, is_unread: false });
        self.run.events.len() as u32 - 1
    }

    /// Adds an unrecognised line to `lane`, or by default to the lane of the previous event.
    pub fn unread(&mut self, line: u32, lane: Option<u16>, text: &str) {
        let lane =
            lane.or(self.run.events.last().map(|event| event.lane)).unwrap_or_else(|| self.outside_lane("?"));
        let event = self.event(line, 0, lane, "", text);
        self.run.events[event as usize].is_unread = true;
    }

    pub fn now(&self) -> Micros {
        self.run.events.last().map_or(0, |event| event.at)
    }

    /// The latest state of a lane.
    pub fn state(&self, lane: u16) -> NodeState {
        self.run.states[usize::from(lane)].last().map_or_else(NodeState::default, |(_, state)| *state)
    }

    pub fn set_state(&mut self, lane: u16, event: u32, state: NodeState) {
        if state != self.state(lane) {
            self.run.states[usize::from(lane)].push((event, state));
        }
    }

    /// Records a fault, unless there are too many already. Returns whether it did.
    pub fn fault(&mut self, name: &str, nodes: &str, from: Micros, until: Option<Micros>) -> bool {
        let has_room = self.run.faults.len() < FAULTS_MAX;
        if has_room {
            let [name, nodes] = [name, nodes].map(|text| printable(text, FAULT_LABEL_MAX));
            let until = until.map(|until| until.min(TIME_MAX));
            self.run.faults.push(FaultInterval { name, nodes, from: from.min(TIME_MAX), until, row: 0 });
        }
        has_room
    }

    /// Records a network partition between groups of lanes.
    pub fn partition(&mut self, sides: &[Vec<u16>], from: Micros, until: Option<Micros>) {
        let names =
            |side: &Vec<u16>| side.iter().map(|lane| self.run.lane(*lane)).collect::<Vec<_>>().join(" ");
        let nodes = sides.iter().map(names).collect::<Vec<_>>().join(" | ");
        if !self.fault(t!(fault: "Partition"), &nodes, from, until) {
            return;
        }
        for later in 1..sides.len() {
            let period = from..until.unwrap_or(Micros::MAX);
            self.run
                .partitions
                .push(Partition { period, sides: [sides[..later].concat(), sides[later].clone()] });
        }
    }

    /// Ends the latest faults and partitions that have no end yet.
    pub fn heal(&mut self, at: Micros) {
        for fault in self.run.faults.iter_mut().rev().take_while(|fault| fault.until.is_none()) {
            fault.until = Some(at);
        }
        let partitions = self.run.partitions.iter_mut().rev();
        for partition in partitions.take_while(|partition| partition.period.end == Micros::MAX) {
            partition.period.end = at;
        }
    }

    /// Records a finding. Once the limit for its kind has been reached, a remark says so instead.
    pub fn report(&mut self, finding: Finding) {
        if self.run.findings.iter().filter(|other| other.kind == finding.kind).count() < FINDINGS_MAX {
            self.run.findings.push(finding);
        } else if self.run.remarks.iter().all(|remark| remark.kind != MORE_FINDINGS) {
            let message = t!(
                "There are more findings. Only the first {count} of each kind are listed.",
                count = FINDINGS_MAX
            );
            self.remark(Finding::new(MORE_FINDINGS, Vec::new(), message, ""));
        }
    }

    /// Records a remark, unless the limit for its kind has been reached.
    pub fn remark(&mut self, remark: Finding) {
        if self.run.remarks.iter().filter(|other| other.kind == remark.kind).count() < FINDINGS_MAX {
            self.run.remarks.push(remark);
        }
    }

    /// Finishes the run, sorting its lanes by name.
    pub fn finish(self) -> Run {
        let names = self.run.lanes.clone();
        self.finish_by(|lane| natural_order(&names[usize::from(lane)]))
    }

    /// Does the same as [`Builder::finish`], but drops the lanes that have no events. Nothing may refer to them.
    pub fn finish_without_empty_lanes(self) -> Run {
        let names = self.run.lanes.clone();
        let used: BTreeSet<u16> = self.run.events.iter().map(|event| event.lane).collect();
        let mut run =
            self.finish_by(|lane| (!used.contains(&lane), natural_order(&names[usize::from(lane)])));
        run.lanes.truncate(used.len());
        run.states.truncate(used.len());
        run
    }

    /// Finishes the run, sorting its lanes by `key`.
    pub fn finish_by<K: Ord>(self, key: impl Fn(u16) -> K) -> Run {
        let mut run = self.run;
        let mut order: Vec<u16> = (0..run.lanes.len() as u16).collect();
        order.sort_by_key(|lane| (Some(*lane) == run.outside_lane, key(*lane)));
        let mut places = vec![0; order.len()];
        for (place, lane) in (0..).zip(&order) {
            places[usize::from(*lane)] = place;
        }
        let ends = run.arrows.iter_mut().flat_map(|arrow| [&mut arrow.from, &mut arrow.to]);
        let sides = run.partitions.iter_mut().flat_map(|partition| &mut partition.sides).flatten();
        let authors = run.events.iter_mut().map(|event| &mut event.lane);
        for lane in authors.chain(ends).chain(sides).chain(&mut run.outside_lane) {
            *lane = places[usize::from(*lane)];
        }
        run.lanes = order.iter().map(|lane| std::mem::take(&mut run.lanes[usize::from(*lane)])).collect();
        run.states = order.iter().map(|lane| std::mem::take(&mut run.states[usize::from(*lane)])).collect();
        run.title = printable(&run.title, 2 * NAME_MAX);
        run.arrows.sort_by_key(super::Arrow::last_event);
        run.findings.sort_by_key(|finding| finding.at);
        run.faults.sort_by_key(|fault| fault.from);
        assign_rows(&mut run);
        run
    }
}

/// Assigns each bar to the first free row of its lane.
fn assign_rows(run: &mut Run) {
    let mut ends = vec![[0; ROWS_MAX]; run.lanes.len()];
    for span in &mut run.spans {
        let event = &run.events[span.event as usize];
        span.row = take_row(&mut ends[usize::from(event.lane)], event.at, span.until);
    }
    let mut ends = [0; ROWS_MAX];
    for fault in &mut run.faults {
        fault.row = take_row(&mut ends, fault.from, fault.until.unwrap_or(Micros::MAX));
    }
}

/// Returns the first row that is free at `from`, given when the last bar of each row `ends`, and occupies it.
fn take_row(ends: &mut [Micros; ROWS_MAX], from: Micros, until: Micros) -> u8 {
    let row = ends.iter().position(|end| *end <= from).unwrap_or(ROWS_MAX - 1);
    ends[row] = until;
    row as u8
}

/// Sorts `S2` before `S10`, and clients (`C1`) after servers.
fn natural_order(name: &str) -> (bool, &str, Option<u64>) {
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    (stem == "C", stem, name[stem.len()..].parse().ok())
}

/// Truncates `text` to `letters` characters and replaces any that are unsafe in a terminal or in XML.
pub fn printable(text: &str, letters: usize) -> String {
    let is_unsafe = |letter: char| {
        letter.is_control() || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{fffe}' | '\u{ffff}')
    };
    // Iterating over characters is slow, and nearly all strings are short and contain only plain ASCII.
    let is_plain = text.len() <= letters
        && (text.bytes().all(|byte| (b' '..=b'~').contains(&byte)) || !text.contains(is_unsafe));
    if is_plain { text.to_owned() } else { shortened(text, letters).replace(is_unsafe, " ") }
}
