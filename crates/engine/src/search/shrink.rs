//! Shrinks a failing schedule by reducing its inputs, nodes and settings and by making its times rounder and
//! earlier, until nothing more can be removed (based on Zeller and Hildebrandt's delta debugging, 2002).
//!
//! Every candidate is replayed from the start and must violate the same property, so the result is always a
//! real run.
//!
//! Safety takes priority over liveness. If a rule is off and the schedule merely stalls the protocol, the
//! search first continues for a while, and any safety violation it finds is shrunk instead.

use super::candidate::{Candidate, Outcome, SearchBase};
use super::explorer::{Failure, Search, failure};
use crate::lab::{EventCost, SearchMethod};
use crate::scenario::DryRun;
use crate::scenario::text::InputFormat;
use netsplit_sim::{Input, MS, Micros, NodeSet, Unit};
use std::ops::Range;

/// The maximum number of candidates to try. After this many, the schedule is short enough.
const TRIED_MAX: u64 = 60_000;
/// The number of alternative seeds to try when removing an input.
const SEEDS: u64 = 60;
/// Once shrinking a schedule has taken this many slow events, no other seeds are tried. Each seed costs
/// a whole run in the interpreter, which keeps a student waiting.
const SLOW_EVENTS_FOR_SEEDS: u64 = 70_000;
/// The shrinker only tries removing every pair of inputs if the schedule has at most this many inputs.
const PAIRS_MAX: usize = 24;
/// The units that times are rounded to, in µs, coarsest first.
const GRAINS: [Micros; 4] = [1_000 * MS, 100 * MS, 10 * MS, MS];

/// A shrinking pass, which returns the candidate with the given index.
type Pass = fn(&Shrinker, usize) -> Next;

/// The result of asking a pass for a candidate.
enum Next {
    /// A candidate to try.
    Try(Candidate),
    /// The pass has no candidate at this index.
    Skip,
    /// The pass has no more candidates.
    End,
}

impl From<Option<Candidate>> for Next {
    fn from(candidate: Option<Candidate>) -> Self {
        candidate.map_or(Next::Skip, Next::Try)
    }
}

/// The shrinking passes, most cost-effective first.
const PASSES: [Pass; 8] = [
    Shrinker::without_a_chunk,
    Shrinker::smaller_setting,
    Shrinker::without_one_by_another_seed,
    Shrinker::without_two,
    Shrinker::without_two_by_another_seed,
    Shrinker::rounder,
    Shrinker::earlier,
    Shrinker::plainer,
];

/// A trial's size: the counts of inputs, nodes, settings and significant digits, followed by the end time.
/// Sizes are compared lexicographically, and smaller is better.
type Size = (usize, usize, usize, u32, Micros);

/// Shrinks a failing schedule, one candidate at a time.
pub struct Shrinker {
    search: Search,
    /// The runs that are still to be tried for a safety violation.
    runs_for_safety: Range<u64>,
    /// The number of inputs in the schedule before shrinking.
    first: u32,
    ground: SearchBase,
    run: u64,
    property: String,
    best: Candidate,
    size: Size,
    names: Vec<String>,
    found: Failure,
    /// Whether the failure is caused by disabled rules. If so, the shrunk schedule must likewise pass when
    /// those rules are on.
    is_their_absence: bool,
    pass: usize,
    /// The index of the next candidate in the current pass.
    next: usize,
    improved: bool,
    tried: u64,
    /// The total number of events simulated for all candidates so far.
    events: u64,
}

impl Shrinker {
    pub fn new(search: &Search, found: &Failure) -> Self {
        let mut shrinker = Shrinker {
            search: search.clone(),
            runs_for_safety: search.runs_for_safety(found),
            first: found.inputs,
            ground: search.ground().clone(),
            run: found.run,
            property: found.property.clone(),
            best: search.schedule_of(found),
            size: (usize::MAX, 0, 0, 0, 0),
            names: Vec::new(),
            found: found.clone(),
            is_their_absence: false,
            pass: 0,
            next: 0,
            improved: false,
            tried: 0,
            events: 0,
        };
        let all = shrinker.best.clone();
        shrinker.is_their_absence = !shrinker.happens_anyway(&all);
        shrinker.consider(all);
        shrinker
    }

    /// Returns the smallest failure found so far.
    pub fn best(&self) -> &Failure {
        &self.found
    }

    /// Returns the number of inputs in the schedule before shrinking.
    pub fn first(&self) -> u32 {
        self.first
    }

    pub fn tried(&self) -> u64 {
        self.tried
    }

    /// Tries one candidate. Returns `false` once shrinking has finished.
    pub fn step(&mut self) -> bool {
        if let Some(run) = self.runs_for_safety.next() {
            if let Some(worse) = self.search.attempt(run).failure.filter(|found| found.is_safety) {
                *self = Shrinker::new(&self.search, &worse);
            }
            return true;
        }
        if self.tried >= TRIED_MAX {
            return false;
        }
        let Some(pass) = PASSES.get(self.pass) else {
            if !self.improved {
                return false;
            }
            self.pass = 0;
            self.next = 0;
            self.improved = false;
            return true;
        };
        match pass(self, self.next) {
            Next::End => (self.pass, self.next) = (self.pass + 1, 0),
            Next::Skip => self.next += 1,
            Next::Try(candidate) => {
                if self.consider(candidate) {
                    self.improved = true;
                } else {
                    self.next += 1;
                }
            }
        }
        true
    }

    /// Accepts a candidate if it violates the same property and is smaller than the best so far.
    fn consider(&mut self, mut candidate: Candidate) -> bool {
        self.tried += 1;
        let Some(outcome) = self.ground.play(&candidate) else { return false };
        self.events += outcome.events;
        let same = outcome.broken.as_ref().is_some_and(|broken| broken.property == self.property);
        candidate.inputs.truncate(outcome.applied.len());
        let size = size(&candidate, &outcome);
        if !same || size >= self.size {
            return false;
        }
        // Reject candidates that fail even with all rules on. For example, dropping the setting that bounds
        // clock drift lets clocks drift further than any rule can handle.
        if self.is_their_absence && self.happens_anyway(&candidate) {
            return false;
        }
        let Some(found) = failure(&self.ground, self.run, &candidate, &outcome) else { return false };
        self.names = outcome.world.node_names().to_vec();
        self.best = candidate;
        self.size = size;
        self.found = found;
        true
    }

    /// Returns whether the trial violates the same property even with all rules on.
    fn happens_anyway(&self, trial: &Candidate) -> bool {
        let is_rule = |key: &str| self.ground.lab.param(key).is_ok_and(|param| param.rule);
        let mut trial = trial.clone();
        trial.settings.retain(|(key, _)| !is_rule(key));
        let outcome = self.ground.play(&trial);
        outcome.and_then(|outcome| outcome.broken).is_some_and(|broken| broken.property == self.property)
    }

    /// Removes a chunk of inputs: first halves, then quarters, and so on down to single inputs.
    fn without_a_chunk(&self, number: usize) -> Next {
        let count = self.best.inputs.len();
        let mut length = count.div_ceil(2);
        let mut number = number;
        while length > 0 {
            let chunks = count.div_ceil(length);
            if number < chunks {
                return Next::Try(self.without(number * length..(number + 1) * length));
            }
            number -= chunks;
            length = if length == 1 { 0 } else { length.div_ceil(2) };
        }
        Next::End
    }

    /// Removes a pair of inputs, since a fault and its recovery often have to be removed together.
    fn without_two(&self, number: usize) -> Next {
        let count = self.best.inputs.len();
        let first = number / count.max(1);
        let second = number % count.max(1);
        if first >= count || count > PAIRS_MAX {
            return Next::End;
        }
        let pair = (first < second).then(|| {
            let mut trial = self.best.clone();
            trial.inputs.remove(second);
            trial.inputs.remove(first);
            trial
        });
        pair.into()
    }

    fn can_afford_other_seeds(&self) -> bool {
        self.ground.lab.capabilities.event_cost != EventCost::SlowEveryTime
            || self.events < SLOW_EVENTS_FOR_SEEDS
    }

    fn without_two_by_another_seed(&self, number: usize) -> Next {
        if !self.can_afford_other_seeds() {
            return Next::End;
        }
        let pair = number / SEEDS as usize;
        let seed = number as u64 % SEEDS + 1;
        match self.without_two(pair) {
            Next::Try(trial) => Next::Try(Candidate { seed, ..trial }),
            other => other,
        }
    }

    fn without(&self, range: std::ops::Range<usize>) -> Candidate {
        let inputs = self.best.inputs.iter().enumerate();
        let kept = inputs.filter(|(place, _)| !range.contains(place)).map(|(_, input)| input.clone());
        Candidate { inputs: kept.collect(), ..self.best.clone() }
    }

    /// Removes one input and changes the seed. With different random choices, the input might not be needed.
    fn without_one_by_another_seed(&self, number: usize) -> Next {
        let place = number / SEEDS as usize;
        let seed = number as u64 % SEEDS + 1;
        if place >= self.best.inputs.len() || self.best.inputs.len() > 40 || !self.can_afford_other_seeds() {
            return Next::End;
        }
        Next::Try(Candidate { seed, ..self.without(place..place + 1) })
    }

    /// Drops a setting or lowers a count, such as the number of nodes. Settings supplied by the user are
    /// kept, because changing them would answer a different question.
    fn smaller_setting(&self, number: usize) -> Next {
        // The meaning of a count in an unfamiliar protocol is unknown: it might be the size of a quorum.
        let is_unfamiliar = self.ground.lab.capabilities.search == SearchMethod::CommonMistakes;
        if self.ground.moment.is_some() || is_unfamiliar {
            return Next::End;
        }
        if let Some((key, _)) = self.best.settings.get(number) {
            let stays = self.search.is_given(key) || self.ground.lab.param(key).is_ok_and(|param| param.rule);
            let mut trial = self.best.clone();
            trial.settings.remove(number);
            return (!stays).then(|| self.recast(trial)).flatten().into();
        }
        let number = number - self.best.settings.len();
        let counts = self.ground.lab.params().filter(|param| param.unit == Unit::Count && !param.live);
        let mut smaller = counts.filter(|param| !self.search.is_given(param.key)).flat_map(|param| {
            let set = self.best.settings.iter().find(|(key, _)| key == param.key);
            let now = set.map_or(param.default, |(_, value)| *value);
            (param.min..now.min(param.min + 16)).map(move |value| (param.key, value))
        });
        let Some((key, value)) = smaller.nth(number) else { return Next::End };
        let mut trial = self.best.clone();
        crate::scenario::preset::set(&mut trial.settings, key, value);
        self.recast(trial).into()
    }

    /// Rewrites the inputs for the nodes that exist under the trial's new settings, dropping any input that
    /// no longer applies. Returns `None` if the settings add a node: it would be on neither side of a cut, which
    /// is hard to follow.
    fn recast(&self, mut trial: Candidate) -> Option<Candidate> {
        let lab = self.ground.lab;
        let mut run = DryRun::new(lab, &trial.settings, trial.seed).ok()?;
        let nodes = run.world().node_names().to_vec();
        if nodes.iter().any(|node| !self.names.contains(node)) {
            return None;
        }
        let old = InputFormat { lab, nodes: &self.names };
        let new = InputFormat { lab, nodes: &nodes };
        let known = |node: &netsplit_sim::NodeId| nodes.contains(&self.names[node.index()]);
        let mut fit = |input: &Input| {
            let input = match input {
                Input::Cut { sides, one_way } => {
                    let kept = |side: &NodeSet| side.iter().filter(|node| known(node)).collect();
                    Input::Cut { sides: sides.iter().map(kept).collect(), one_way: *one_way }
                }
                input => input.clone(),
            };
            let input = new.parse(&old.print(&input)).ok()?;
            run.input(&input).is_ok().then_some(input)
        };
        let inputs = std::mem::take(&mut trial.inputs);
        trial.inputs = inputs.iter().filter_map(|(at, input)| Some((*at, fit(input)?))).collect();
        Some(trial)
    }

    /// Rounds the time of an input up or down.
    fn rounder(&self, number: usize) -> Next {
        let place = number / (2 * GRAINS.len());
        let way = number % (2 * GRAINS.len());
        let Some((at, _)) = self.best.inputs.get(place) else { return Next::End };
        let grain = GRAINS[way / 2];
        let round = if way.is_multiple_of(2) { at / grain * grain } else { at.div_ceil(grain) * grain };
        self.moved(place, round).into()
    }

    /// Moves an input and all later inputs closer to the preceding input.
    fn earlier(&self, number: usize) -> Next {
        let place = number / GRAINS.len();
        let way = number % GRAINS.len();
        let Some((at, _)) = self.best.inputs.get(place) else { return Next::End };
        let before = place.checked_sub(1).map_or(0, |before| self.best.inputs[before].0);
        let by = (at - before) / 2 / GRAINS[way] * GRAINS[way];
        let mut trial = self.best.clone();
        trial.inputs.iter_mut().skip(place).for_each(|(at, _)| *at -= by);
        (by > 0).then_some(trial).into()
    }

    /// Returns the best trial with one input moved to time `to`, or `None` if that would reorder the inputs
    /// or change nothing.
    fn moved(&self, place: usize, to: Micros) -> Option<Candidate> {
        let inputs = &self.best.inputs;
        let after = place.checked_sub(1).map_or(0, |before| inputs[before].0);
        let until = inputs.get(place + 1).map_or(self.best.length, |(next, _)| *next);
        if to == inputs[place].0 || to < after || to > until {
            return None;
        }
        let mut trial = self.best.clone();
        trial.inputs[place].0 = to;
        Some(trial)
    }

    /// Simplifies an input, for example by removing a clock's offset or making a one-way cut symmetric.
    fn plainer(&self, number: usize) -> Next {
        let place = number / 3;
        let way = number % 3;
        let Some((_, input)) = self.best.inputs.get(place) else { return Next::End };
        let plain = match (input, way) {
            (Input::Skew { node, drift, .. }, 0) => Input::Skew { node: *node, offset: 0, drift: *drift },
            (Input::Skew { node, offset, .. }, 1) => Input::Skew { node: *node, offset: *offset, drift: 0 },
            (Input::Skew { node, offset, drift }, _) => {
                let offset = offset / 10_000 * 10_000;
                let drift = drift / 10_000 * 10_000;
                Input::Skew { node: *node, offset, drift }
            }
            (Input::Cut { sides, .. }, 0) => Input::Cut { sides: sides.clone(), one_way: false },
            (Input::Set { key, value }, way) => {
                let grain = [1_000, 100, 10][way];
                Input::Set { key: key.clone(), value: value / grain * grain }
            }
            _ => return Next::Skip,
        };
        let mut trial = self.best.clone();
        trial.inputs[place].1 = plain;
        (trial != self.best).then_some(trial).into()
    }
}

fn size(trial: &Candidate, outcome: &Outcome) -> Size {
    let digits = trial.inputs.iter().map(|(at, input)| digits(*at) + intricacy(input)).sum();
    (
        trial.inputs.len(),
        outcome.world.node_names().len(),
        trial.settings.len(),
        digits,
        outcome.world.when().at,
    )
}

/// Returns the number of digits in `number`, not counting trailing zeros.
fn digits(number: u64) -> u32 {
    let mut rest = number;
    while rest > 0 && rest.is_multiple_of(10) {
        rest /= 10;
    }
    rest.checked_ilog10().map_or(0, |log| log + 1)
}

/// Returns the complexity of an input, measured in significant digits.
fn intricacy(input: &Input) -> u32 {
    match input {
        Input::Skew { offset, drift, .. } => {
            digits(offset.unsigned_abs()) + digits(u64::from(drift.unsigned_abs()))
        }
        Input::Set { value, .. } => digits(value.unsigned_abs()),
        Input::Cut { one_way, .. } => u32::from(*one_way),
        _ => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trailing_zeros_do_not_count_as_digits() {
        assert_eq!([0, 7, 100, 1_250, 1_000_001].map(digits), [0, 1, 1, 3, 7]);
    }
}
