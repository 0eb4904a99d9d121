//! Computes which values can still be decided from a configuration (Fischer, Lynch and Paterson 1985, §2). A
//! configuration is *bivalent* while both values can still be decided, and 0-valent or 1-valent once only one
//! of them can.
//!
//! The search covers all runs without simulating each one. Steps of different processes commute (Lemma 1), so
//! all that matters is which N − t messages each process receives first in each phase. A round therefore maps
//! one assignment of values to processes (a *start*) to another, and five processes have only 32 possible
//! starts. The starts form a small graph, which is searched once for each choice of settings.
//!
//! With a rule switched off, the result can include a value that is reachable only with the help of a process
//! that has already decided and stopped.

use super::process::{ReportOutcome, evaluate_reports, majority};
use super::{Config, Disk, Value, Vote};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, SortedMap};
use smallvec::SmallVec;
use std::cell::RefCell;
use std::ops::RangeInclusive;

/// A set of values, as two flags: whether it contains 0 and whether it contains 1.
pub type Outcomes = [bool; 2];

/// The values with which the processes start a round. Bit i is the value of process i.
pub type Start = u32;
/// A set of starts. Bit s is 1 if the set contains start s.
type Starts = u32;
/// A short list, for example with one item per process.
type Few<T> = SmallVec<T, 8>;

#[derive(Clone, Copy, Debug)]
pub struct Valence {
    /// The values that have been decided, or still can be.
    pub outcomes: Outcomes,
    /// Whether some run from here stays bivalent for ever, without any decision.
    pub is_endless: bool,
}

/// Returns the valence of a configuration. A crashed process counts as slow, because it can restart.
pub fn valence(disks: &[&Disk], config: &Config) -> Valence {
    search(disks, None, config)
}

/// Returns the valence that the configuration would have if `to` received the message from `from` for its
/// current step.
pub fn valence_after(from: NodeId, to: NodeId, disks: &[&Disk], config: &Config) -> Valence {
    search(disks, Some((from, to)), config)
}

/// Returns the values with which the processes started `round`. All of them must have reached that round.
fn start_of(round: u64, disks: &[&Disk]) -> Start {
    bits(disks.iter().map(|disk| disk.value_in(round)))
}

/// Explores the rounds that some process has already started, then looks up all later rounds in the cached
/// graph.
fn search(disks: &[&Disk], delivery: Option<(NodeId, NodeId)>, config: &Config) -> Valence {
    let decided = [false, true].map(|value| disks.iter().any(|disk| disk.has_decided(value)));
    if disks.iter().all(|disk| disk.decided.is_some()) {
        return Valence { outcomes: decided, is_endless: false };
    }
    let first = disks.iter().map(|disk| disk.round()).min().unwrap_or(1);
    let last = disks.iter().map(|disk| disk.round()).max().unwrap_or(1);
    let mut pasts: Few<Vec<Past>> = Few::new();
    for (place, disk) in disks.iter().enumerate() {
        let me = NodeId::from(place);
        let delivered = delivery.filter(|(_, to)| *to == me).map(|(from, _)| (disk.step(), from));
        let senders = disk.senders().chain(delivered).filter(|(_, from)| *from != me);
        pasts.push(Past::of(disk, senders, first..=last, config));
    }

    let mut starts: Starts = 1 << start_of(first, disks);
    let mut undecided = if decided == [false; 2] { starts } else { 0 };
    let mut outcomes = decided;
    for round in 0..=(last - first) as usize {
        let past: Few<Past> = pasts.iter().map(|past| past[round]).collect();
        let mut next = 0;
        let mut next_undecided = 0;
        for start in members(starts) {
            let ends = play_round(start, &past, config);
            outcomes = union(outcomes, ends.decisions);
            next |= ends.next;
            if contains(undecided, start) {
                next_undecided |= ends.undecided;
            }
        }
        starts = next;
        undecided = next_undecided;
    }

    let graph = Graph::of(config);
    let later = graph.deciding.map(|deciding| deciding & starts != 0);
    Valence { outcomes: union(outcomes, later), is_endless: graph.endless & undecided != 0 }
}

/// Returns the only value that can be decided, or `None` if the configuration isn't univalent.
pub fn only_value([zero, one]: Outcomes) -> Option<Value> {
    (zero != one).then_some(one)
}

/// The part of a round that a process has already completed, which no order of delivery can change.
#[derive(Clone, Copy, Default)]
struct Past {
    /// The other processes heard from in each phase, including those whose messages arrived early.
    heard: [Tally; 2],
    /// The process's proposal, and the value that the process falls back on if it receives no proposal.
    proposed: Option<(Vote, Value)>,
    /// The value with which the process started the next round.
    next: Option<Value>,
    has_decided: bool,
}

impl Past {
    /// Returns what a process has already completed in each of `rounds`. `senders` lists the step and sender
    /// of each vote received from another process.
    fn of(
        disk: &Disk,
        senders: impl Iterator<Item = (u64, NodeId)>,
        rounds: RangeInclusive<u64>,
        config: &Config,
    ) -> Vec<Past> {
        let first = *rounds.start();
        let own_vote = |step: u64| disk.said.get(step as usize).copied();
        let past = |round: u64| Past {
            heard: Default::default(),
            proposed: own_vote(2 * round - 1).map(|vote| (vote, disk.other)),
            next: own_vote(2 * round).flatten(),
            has_decided: disk.decided.is_some(),
        };
        let mut pasts: Vec<Past> = rounds.map(past).collect();
        for (step, from) in senders {
            let Some(past) = pasts.get_mut((step / 2 + 1 - first) as usize) else { continue };
            let heard = &mut past.heard[(step % 2) as usize];
            // One place in the quorum is reserved for the process's own vote.
            if heard.count() + 1 < config.quorum() {
                heard.add(from);
            }
        }
        pasts
    }
}

#[derive(Default)]
struct Ends {
    /// The values that can be decided in this round.
    decisions: Outcomes,
    /// The possible starts of the next round.
    next: Starts,
    /// The possible starts of the next round if no process decides in this one.
    undecided: Starts,
}

/// Tries every quorum for every process in both phases of a round.
fn play_round(start: Start, past: &[Past], config: &Config) -> Ends {
    let everybody = || 0..past.len();
    let reports: Few<Vote> = everybody().map(|place| Some(contains(start, place as u32))).collect();
    let options: Few<_> = everybody().map(|place| proposals(place, &past[place], &reports, config)).collect();
    let quorums: Few<_> = everybody().map(|place| quorums(place, past[place].heard[1], config)).collect();
    let mut ends = Ends::default();
    for mut combination in 0..options.iter().map(SmallVec::len).product::<usize>() {
        // The digits of `combination` pick one option for each process.
        let mut votes: Few<Vote> = Few::new();
        let mut fallbacks: Few<Outcomes> = Few::new();
        for choices in &options {
            let (vote, fallback) = choices[combination % choices.len()];
            combination /= choices.len();
            votes.push(vote);
            fallbacks.push(fallback);
        }

        // Once the proposals are fixed, the processes finish the round independently of each other.
        let mut next = 1;
        let mut undecided = 1;
        for place in everybody() {
            let (decided, kept) = match past[place].next {
                Some(value) => ([false; 2], just(value)),
                None => conclusions(&quorums[place], &votes, fallbacks[place], config),
            };
            if !past[place].has_decided {
                ends.decisions = union(ends.decisions, decided);
            }
            next = extend(next, place, union(decided, kept));
            undecided = extend(undecided, place, kept);
        }
        ends.next |= next;
        ends.undecided |= undecided;
    }
    ends
}

/// Phase 1: returns each proposal that a process can make, with the values that it can then fall back on.
fn proposals(place: usize, past: &Past, reports: &[Vote], config: &Config) -> Few<(Vote, Outcomes)> {
    if let Some((vote, other)) = past.proposed {
        return Few::from([(vote, just(other))]);
    }
    let mut options: Few<(Vote, Outcomes)> = Few::new();
    for quorum in quorums(place, past.heard[0], config) {
        let vote = majority(&votes_of(quorum, reports), config);
        let other = members(quorum).find(|other| *other as usize != place);
        let other = other.and_then(|other| reports[other as usize]).map_or([false; 2], just);
        match options.iter_mut().find(|(option, _)| *option == vote) {
            Some((_, fallbacks)) => *fallbacks = union(*fallbacks, other),
            None => options.push((vote, other)),
        }
    }
    options
}

/// Phase 2: returns the values that a process can decide, and the values that it can carry into the next
/// round without deciding.
fn conclusions(
    quorums: &[u32],
    votes: &[Vote],
    fallbacks: Outcomes,
    config: &Config,
) -> (Outcomes, Outcomes) {
    let mut decided = [false; 2];
    let mut kept = [false; 2];
    for quorum in quorums {
        match evaluate_reports(&votes_of(*quorum, votes), config) {
            ReportOutcome::Decides(value) => decided = union(decided, just(value)),
            ReportOutcome::Takes(value) => kept = union(kept, just(value)),
            ReportOutcome::Nothing if config.coin => kept = [true; 2],
            ReportOutcome::Nothing => kept = union(kept, fallbacks),
        }
    }
    (decided, kept)
}

/// Returns every set of N − t processes that contains process `place` and all of `heard`, as bit masks.
fn quorums(place: usize, heard: Tally, config: &Config) -> Few<u32> {
    let required = heard.iter().map(NodeId::index).fold(1_u32 << place, |set, other| set | 1 << other);
    let is_quorum = |set: &u32| set & required == required && u64::from(set.count_ones()) == config.quorum();
    (0..1 << config.processes).filter(is_quorum).collect()
}

fn votes_of(quorum: u32, votes: &[Vote]) -> Few<Vote> {
    members(quorum).map(|place| votes[place as usize]).collect()
}

/// The outcomes that are reachable, over any number of rounds, from each way of starting a round.
#[derive(Clone, Copy)]
struct Graph {
    /// The starts from which 0 can be decided, and those from which 1 can.
    deciding: [Starts; 2],
    /// The starts from which a run can stay bivalent for ever.
    endless: Starts,
}

/// The settings that a graph depends on: N, t and the switches.
type GraphKey = (u64, u64, [bool; 4]);

impl Graph {
    /// Returns the graph for `config`, cached per thread. The graph depends only on the cache key, so runs
    /// stay deterministic.
    fn of(config: &Config) -> Graph {
        thread_local!(static CACHE: RefCell<SortedMap<GraphKey, Graph>> = RefCell::default());
        let switches = [config.coin, config.majority, config.certain, config.adopt];
        let key = (config.processes, config.faults, switches);
        if let Some(graph) = CACHE.with_borrow(|cache| cache.get(&key).copied()) {
            return graph;
        }
        let graph = Graph::search(config);
        CACHE.with_borrow_mut(|cache| cache.insert(key, graph));
        graph
    }

    fn search(config: &Config) -> Graph {
        let past = vec![Past::default(); config.processes as usize];
        let rounds: Vec<Ends> =
            (0..1 << config.processes).map(|start| play_round(start, &past, config)).collect();
        // One pass per start is enough, because no acyclic path is longer than that.
        let fixed_point = |first: Starts, holds: &dyn Fn(&Ends, Starts) -> bool| {
            (0..rounds.len()).fold(first, |set, _| bits(rounds.iter().map(|ends| holds(ends, set))))
        };
        let deciding =
            [0, 1].map(|value| fixed_point(0, &|ends, set| ends.decisions[value] || ends.next & set != 0));
        let bivalent = deciding[0] & deciding[1];
        let endless = fixed_point(bivalent, &|ends, set| ends.undecided & set & bivalent != 0);
        Graph { deciding, endless }
    }
}

/// Extends `starts`, which covers the processes before `place`, with each possible value of process `place`.
fn extend(starts: Starts, place: usize, [zero, one]: Outcomes) -> Starts {
    (if zero { starts } else { 0 }) | (if one { starts << (1 << place) } else { 0 })
}

/// Packs booleans into an integer, least significant bit first.
fn bits(bits: impl Iterator<Item = bool>) -> u32 {
    bits.enumerate().fold(0, |number, (place, bit)| number | u32::from(bit) << place)
}

fn contains(set: u32, member: u32) -> bool {
    set >> member & 1 == 1
}

fn members(set: u32) -> impl Iterator<Item = u32> {
    (0..set.bit_width()).filter(move |member| contains(set, *member))
}

fn just(value: Value) -> Outcomes {
    [!value, value]
}

fn union(one: Outcomes, other: Outcomes) -> Outcomes {
    [one[0] || other[0], one[1] || other[1]]
}
