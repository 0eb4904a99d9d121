//! Infers from a log's repeating structure which value in each line is the name of its node.
//!
//! A node's name comes early in most lines, has only a few different values, and keeps returning to each of
//! them, because the nodes take turns to print. Counters, times and commands don't behave like that.

use super::Line;
use super::columns::{Columns, Node};
use super::head::{Head, Label, Slot};
use std::cmp::{Ordering, Reverse};
use std::collections::{BTreeMap, BTreeSet};

/// About how many lines are studied. They are taken in blocks from all over the log.
const SAMPLE: usize = 4_000;
const BLOCK: usize = 200;
/// A label with more values than this is assumed not to name nodes.
const NODES_MAX: usize = 16;
/// On fewer lines than this, the nodes might not have taken turns yet.
const FEW_LINES: usize = 12;
/// How many of the log's ways to name a node are shown to the reader.
const EXAMPLES_MAX: usize = 3;

/// The values that one label has in the sample.
#[derive(Default)]
struct Tally<'a> {
    values: BTreeSet<Node<'a>>,
    last: Option<Node<'a>>,
    lines: usize,
    /// How often an earlier value came back after a different one.
    returns: usize,
    example: &'a str,
}

impl<'a> Tally<'a> {
    fn add(&mut self, slot: &Slot<'a>, line: &'a str) {
        let is_known = !self.values.insert(slot.node);
        self.returns += usize::from(is_known && self.last != Some(slot.node));
        if self.lines == 0 {
            let is_open = line[slot.range.clone()].contains(['[', '(', '{', '<']);
            let is_closed = is_open && line[slot.range.end..].starts_with([']', ')', '}', '>']);
            self.example = &line[slot.range.start..slot.range.end + usize::from(is_closed)];
        }
        (self.last, self.lines) = (Some(slot.node), self.lines + 1);
    }

    fn can_name_nodes(&self, label: Label, all_lines: usize) -> bool {
        let takes_turns = self.returns > 0 && self.values.len() <= NODES_MAX;
        // Sometimes only the leader prints.
        let is_steady = self.values.len() == 1 && self.lines > 2;
        match label {
            Label::Usual => true,
            Label::Role => self.values.len() <= NODES_MAX,
            Label::Bracket | Label::Address => takes_turns || is_steady || self.lines < FEW_LINES,
            Label::Bare => takes_turns || is_steady,
            Label::Word(_) => takes_turns,
            Label::Quantity(_) => takes_turns && 4 * self.lines >= 3 * all_lines,
        }
    }
}

/// How a log names the node that printed a line.
pub struct Layout<'a> {
    /// The labels that name the node in a large share of the lines, or that do so in most logs.
    pub main: Vec<Label>,
    /// Rarer labels that have only the same values as the main ones.
    others: Vec<Label>,
    /// The labels that introduce the term when two numbers start a line.
    term_labels: Vec<Label>,
    /// How the log writes its main labels, most frequent first.
    pub examples: Vec<&'a str>,
}

impl<'a> Layout<'a> {
    pub fn infer(lines: &[&'a str]) -> Self {
        let stride = lines.len().div_ceil(SAMPLE).max(1);
        let sample = lines.chunks(BLOCK).step_by(stride).flatten();
        let mut heads: Vec<(&str, Head)> = sample.map(|line| (*line, Head::of(line))).collect();
        let term_labels: Vec<Label> =
            [Label::Bare, Label::Bracket].into_iter().filter(|label| is_term_first(&heads, *label)).collect();
        for (_, head) in &mut heads {
            head.resolve_pair(&term_labels);
        }
        let has_times = 3 * heads.iter().filter(|(_, head)| head.time.is_some()).count() > heads.len();
        // Among lines with times, a line without one usually continues the line before it.
        for (_, head) in heads.iter_mut().filter(|(_, head)| has_times && head.time.is_none()) {
            head.slots.retain(|slot| slot.label == Label::Usual);
        }
        let tally = |taken: usize, is_wanted: &dyn Fn(&Slot) -> bool| {
            let mut tallies = BTreeMap::<Label, Tally>::new();
            for (line, head) in &heads {
                for slot in head.slots.iter().filter(|slot| is_wanted(slot)).take(taken) {
                    tallies.entry(slot.label).or_default().add(slot, line);
                }
            }
            tallies.retain(|label, tally| tally.can_name_nodes(*label, heads.len()));
            tallies
        };
        let possible = tally(usize::MAX, &|_| true);
        let firsts = tally(1, &|slot| possible.contains_key(&slot.label));
        let total: usize = firsts.values().map(|tally| tally.lines).sum();
        let mut ranked: Vec<(&Label, &Tally)> = firsts.iter().collect();
        ranked.sort_by_key(|(_, tally)| Reverse(tally.lines));
        let mut nodes: BTreeSet<Node> = BTreeSet::new();
        let mut layout = Layout { main: Vec::new(), others: Vec::new(), term_labels, examples: Vec::new() };
        for (label, tally) in &ranked {
            let is_usual = matches!(label, Label::Usual | Label::Role);
            // A second way to name the nodes must name some of the same ones, or fill the gaps between them.
            let is_numbered =
                (0..).zip(nodes.union(&tally.values)).all(|(number, node)| *node == Node::Server(number));
            let agrees = is_numbered
                || 2 * tally.values.intersection(&nodes).count() >= tally.values.len().min(nodes.len());
            if is_usual || agrees && 6 * tally.lines >= total && 20 * tally.lines >= heads.len() {
                nodes.extend(&tally.values);
                layout.main.push(**label);
                layout.examples.extend((10 * tally.lines >= total).then_some(tally.example));
            }
        }
        layout.examples.truncate(EXAMPLES_MAX);
        layout.others.extend(
            ranked.iter().filter(|(_, tally)| tally.values.is_subset(&nodes)).map(|(label, _)| **label),
        );
        layout
    }

    /// Splits a line into columns. Returns `None` unless it has a node or is one of the tester's.
    pub fn columns(&self, line: &'a str) -> Option<Columns<'a>> {
        let mut head = Head::of(line);
        head.resolve_pair(&self.term_labels);
        let Head { time, topic, slots, body, is_fault } = head;
        let mut columns = Columns { time, topic, words: body, ..Columns::default() };
        let find = |labels: &[Label]| slots.iter().position(|slot| labels.contains(&slot.label));
        let Some(place) = find(&self.main).or_else(|| find(&self.others)) else {
            return (is_fault || time.is_some() && !topic.is_empty()).then_some(columns);
        };
        let slot = &slots[place];
        // In `1 follows Server 2`, the first value is probably the node, even though its label is rare.
        let has_rival =
            slots[..place].iter().any(|earlier| earlier.label == Label::Bare && slot.words_before > 0);
        columns.is_guess = !self.main.contains(&slot.label) || slot.words_before > 1 || has_rival;
        if topic.is_empty() && slot.words_before <= 1 && !columns.is_guess {
            columns.topic = slot.tag;
        }
        (columns.node, columns.role, columns.term) = (Some(slot.node), slot.role, slot.term);
        columns.words = &line[slot.range.end..];
        columns.take_trailing();
        Some(columns)
    }
}

/// Returns whether, in lines that start with two numbers, the first is the term. It then changes less often
/// than the second, and rarely falls for any one node.
fn is_term_first(heads: &[(&str, Head)], label: Label) -> bool {
    let pairs = heads.iter().filter_map(|(_, head)| head.pair()).filter(|(own, ..)| *own == label);
    let changes = pairs.clone().zip(pairs.clone().skip(1));
    let of_first = changes.clone().filter(|(one, next)| one.1 != next.1).count();
    let of_second = changes.filter(|(one, next)| one.2 != next.2).count();
    let mut latest = BTreeMap::new();
    let steps: Vec<_> =
        pairs.filter_map(|(_, first, second)| Some(first.cmp(&latest.insert(second, first)?))).collect();
    let count = |wanted| steps.iter().filter(|step| **step == wanted).count();
    of_first < of_second
        && steps.len() >= latest.len()
        && 3 * count(Ordering::Less) <= count(Ordering::Greater)
}

/// Handles a log that a script has laid out with one column of text for each node. Long lines wrap within
/// their column, so the indentation says more about the node than the first word does.
pub fn follow_indentation(lines: &mut [Line]) {
    let indentation = |line: &Line| line.text.bytes().take_while(|byte| *byte == b' ').count();
    let mut counts = BTreeMap::<(usize, Node), usize>::new();
    for line in lines.iter() {
        if let Some(node) = line.node().filter(|_| line.time().is_none()) {
            *counts.entry((indentation(line), node)).or_default() += 1;
        }
    }
    let mut owners = BTreeMap::<usize, (usize, Node)>::new();
    for (&(indentation, node), &count) in &counts {
        let owner = owners.entry(indentation).or_insert((count, node));
        *owner = (count, node).max(*owner);
    }
    let nodes: BTreeSet<Node> = owners.values().map(|(_, node)| *node).collect();
    let agreeing: usize = owners.values().map(|(count, _)| count).sum();
    if nodes.len() < owners.len().max(3) || 3 * agreeing < 2 * counts.values().sum::<usize>() {
        return;
    }
    for line in lines.iter_mut().filter(|line| line.runner.is_none()) {
        if let Some((_, node)) = owners.get(&indentation(line)).filter(|(_, node)| line.node() != Some(*node))
        {
            line.columns = Some(Columns { node: Some(*node), is_guess: true, ..Columns::default() });
        }
    }
}
