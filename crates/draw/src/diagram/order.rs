//! Puts steps into rows, so that each lifeline keeps its true order.
//!
//! A level arrow is sent and received in one row, so it has to wait until both its lanes have got that far. It slants
//! instead if that would put it below a later row, or if it is the oldest of some arrows that wait in a circle.

use super::rows::{Arrow, Row};
use super::steps::{Script, Step};
use netsplit_sim::{Micros, When, sorted_indices};
use std::collections::VecDeque;

pub fn into_rows(script: Script, lanes: usize) -> Vec<Row> {
    let Script { arrows, steps, near } = script;
    let mut order =
        Order { steps: &steps, arrows, near, queues: vec![VecDeque::new(); lanes], rows: Vec::new() };
    order.slant_late_arrivals();
    // The first run finds out which arrows slant, so that in the second they can set off together with their equals.
    order.run();
    order.rows.clear();
    order.run();
    order.rows
}

struct Order<'a> {
    steps: &'a [Step],
    arrows: Vec<Arrow>,
    near: Micros,
    /// The indices of the steps that each lane has yet to take before the next band.
    queues: Vec<VecDeque<usize>>,
    rows: Vec<Row>,
}

/// What the first step of a lane waits for: another lane, and the level arrow that goes there, if that is the reason.
type Wait = (usize, Option<usize>);

impl Order<'_> {
    /// Slants each arrow whose receiver has a row between its sending and its arrival, so that time keeps running down.
    fn slant_late_arrivals(&mut self) {
        // For each lane, the earliest time at which a level arrow to it can have been sent.
        let mut earliest: Vec<Micros> = vec![0; self.queues.len()];
        for step in self.steps {
            let (lane, at) = match step {
                Step::Note(note) => (note.lane, note.when.at),
                Step::Send(sent) => (self.arrows[sent[0]].from, self.arrows[sent[0]].sent.at),
                Step::Receive(nth) => {
                    let arrow = &mut self.arrows[*nth];
                    arrow.is_slanted |= arrow.sent.at < earliest[arrow.to];
                    let at = if arrow.is_slanted { arrow.ended.at } else { arrow.sent.at };
                    // Replies that overtake each other by a little still share a row.
                    (arrow.to, at.saturating_sub(self.near))
                }
                Step::Band(_) => continue,
            };
            earliest[lane] = earliest[lane].max(at);
        }
    }

    fn run(&mut self) {
        // The number of bands above the start of each arrow.
        let mut sections = vec![0; self.arrows.len()];
        let mut section = 0;
        for (nth, step) in self.steps.iter().enumerate() {
            let lane = match step {
                Step::Note(note) => note.lane,
                Step::Send(sent) => {
                    for arrow in sent {
                        sections[*arrow] = section;
                    }
                    self.arrows[sent[0]].from
                }
                Step::Receive(arrow) => {
                    self.arrows[*arrow].is_slanted |= sections[*arrow] != section;
                    self.arrows[*arrow].to
                }
                Step::Band(band) => {
                    self.empty_queues();
                    self.rows.push(Row::Band(band.clone()));
                    section += 1;
                    continue;
                }
            };
            self.queues[lane].push_back(nth);
        }
        self.empty_queues();
    }

    fn first_step(&self, lane: usize) -> Option<&Step> {
        Some(&self.steps[*self.queues[lane].front()?])
    }

    fn empty_queues(&mut self) {
        loop {
            let busy = || (0..self.queues.len()).filter(|lane| !self.queues[*lane].is_empty());
            let age = |lane: &usize| self.queues[*lane][0];
            let joining = busy().filter(|lane| self.joins_last_row(*lane) && self.wait(*lane).is_none());
            let Some(lane) = joining.min_by_key(age).or(busy().min_by_key(age)) else { return };
            let lane = self.first_ready(lane);
            self.take_step(lane);
        }
    }

    /// Follows what a lane waits for until one can take its step.
    fn first_ready(&mut self, start: usize) -> usize {
        let mut lane = start;
        let mut chain: Vec<(usize, Option<usize>)> = Vec::new();
        while let Some((next, arrow)) = self.wait(lane) {
            chain.push((lane, arrow));
            lane = next;
            if let Some(circle) = chain.iter().position(|(lane, _)| *lane == next) {
                // Nothing is received before it is sent, so a circle has at least one lane that wants to send.
                let oldest = chain[circle..].iter().filter_map(|(_, arrow)| *arrow).min();
                self.arrows[oldest.expect("a circle has a level arrow")].is_slanted = true;
                chain.clear();
                lane = start;
            }
        }
        lane
    }

    fn wait(&self, lane: usize) -> Option<Wait> {
        let is_queued_send =
            |step: &usize, arrow| matches!(&self.steps[*step], Step::Send(sent) if sent.contains(arrow));
        match self.first_step(lane)? {
            Step::Receive(arrow) => {
                let from = self.arrows[*arrow].from;
                self.queues[from].iter().any(|step| is_queued_send(step, arrow)).then_some((from, None))
            }
            Step::Send(sent) => {
                let is_level = |arrow: &usize| sent.contains(arrow) && !self.arrows[*arrow].is_slanted;
                let is_behind = |arrow: &&usize| {
                    let queue = &self.queues[self.arrows[**arrow].to];
                    let is_sibling =
                        |step: &usize| matches!(&self.steps[*step], Step::Receive(it) if is_level(it));
                    self.place_of_end(**arrow).is_some_and(|place| !queue.iter().take(place).all(is_sibling))
                };
                let arrow = *sent.iter().filter(|arrow| is_level(arrow)).find(is_behind)?;
                Some((self.arrows[arrow].to, Some(arrow)))
            }
            Step::Note(_) | Step::Band(_) => None,
        }
    }

    /// Returns how many steps come before the end of an arrow in its receiver's queue.
    fn place_of_end(&self, arrow: usize) -> Option<usize> {
        let is_end = |step: &usize| matches!(self.steps[*step], Step::Receive(it) if it == arrow);
        self.queues[self.arrows[arrow].to].iter().position(is_end)
    }

    fn take_step(&mut self, lane: usize) {
        let is_joining = self.joins_last_row(lane);
        let steps = self.steps;
        let Some(step) = self.queues[lane].pop_front() else { return };
        match (&steps[step], self.rows.last_mut().filter(|_| is_joining)) {
            (Step::Note(note), Some(Row::Notes(notes))) => notes.push(note.clone()),
            (Step::Note(note), _) => self.rows.push(Row::Notes(vec![note.clone()])),
            (Step::Receive(arrow), Some(Row::Arrivals(arrows))) => arrows.push(self.arrows[*arrow].clone()),
            (Step::Receive(arrow), _) => self.rows.push(Row::Arrivals(vec![self.arrows[*arrow].clone()])),
            (Step::Send(sent), _) => self.send(sent),
            (Step::Band(_), _) => {}
        }
    }

    /// Adds the arrows of one event. Each receiver gets its own in their order, and otherwise equals stay together.
    fn send(&mut self, sent: &[usize]) {
        let rank = |nth: &usize| {
            let arrow = &self.arrows[*nth];
            let place = self.place_of_end(*nth).filter(|_| !arrow.is_slanted).unwrap_or(0);
            let label = sent.iter().position(|other| self.arrows[*other].label == arrow.label).unwrap_or(0);
            (place << 20 | label << 10 | arrow.from.abs_diff(arrow.to)) as u64
        };
        let order: Vec<usize> =
            sorted_indices(sent.iter().map(rank)).into_iter().map(|nth| sent[nth]).collect();
        for nth in order {
            let arrow = self.arrows[nth].clone();
            if let Some(place) = self.place_of_end(nth).filter(|_| !arrow.is_slanted) {
                self.queues[arrow.to].remove(place);
            }
            let is_joining = self.can_share_label(&arrow);
            match self.rows.last_mut() {
                Some(Row::Arrows(arrows)) if is_joining => arrows.push(arrow),
                _ => self.rows.push(Row::Arrows(vec![arrow])),
            }
        }
    }

    fn is_near(&self, one: When, other: When) -> bool {
        one.at.abs_diff(other.at) <= self.near
    }

    fn joins_last_row(&self, lane: usize) -> bool {
        match (self.first_step(lane), self.rows.last()) {
            (Some(Step::Send(sent)), _) => {
                sent.iter().all(|arrow| self.can_share_label(&self.arrows[*arrow]))
            }
            (Some(Step::Receive(arrow)), Some(Row::Arrivals(others))) => {
                self.is_near(others[0].ended, self.arrows[*arrow].ended)
            }
            (Some(Step::Note(note)), Some(Row::Notes(others))) => {
                let is_alike = others[0].is_event == note.is_event && self.is_near(others[0].when, note.when);
                is_alike && others.iter().all(|other| other.lane != note.lane)
            }
            _ => false,
        }
    }

    /// Whether an arrow belongs to the last row's broadcast, or is the same reply as those in that row.
    fn can_share_label(&self, arrow: &Arrow) -> bool {
        let Some(Row::Arrows(others)) = self.rows.last() else { return false };
        let first = &others[0];
        let is_equal =
            (&first.label, first.is_reply, first.tone) == (&arrow.label, arrow.is_reply, arrow.tone);
        let is_copy = others.iter().all(|it| it.from == arrow.from && it.to != arrow.to);
        let is_peer = others.iter().all(|it| it.to == arrow.to && it.from != arrow.from);
        is_equal && (is_copy || is_peer) && self.is_near(first.sent, arrow.sent)
    }
}
