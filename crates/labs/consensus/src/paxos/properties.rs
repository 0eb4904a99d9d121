//! The properties that are checked after every event: the requirements of §2.1, and the invariants that are
//! used to prove them in Lamport's TLA+ specification *Voting*.

use super::disk::Proposal;
use super::{Config, Paxos, Step, story};
use netsplit_kit::durability::{DurabilityMonitor, Durable, Loss};
use netsplit_kit::quorum::{Tally, majority};
use netsplit_sim::prelude::*;
use std::rc::Rc;

/// The liveness deadline after the last fault, long enough for a learner to have asked every proposer.
const DEADLINE: Micros = 12_000 * MS;

netsplit_sim::properties! {
    ONE_VALUE "OneValuePerBallot":
        "Each proposal number carries at most one value. Acceptors never accept two different values with \
         the same proposal number.";
    VOTES_SAFE "VotesSafe":
        "No vote contradicts a value chosen in an earlier round. An acceptor accepts a value only if no \
         other value has been chosen, or can still be chosen, with a lower proposal number.";
    AGREEMENT "Agreement":
        "No two different values are ever chosen.";
    VALIDITY "Validity":
        "Only a value that some proposer has put forward can be chosen.";
    LEARNING "Learning":
        "A learner only learns a value that has been chosen.";
    EVENTUAL_LEARNING "Eventual learning":
        "Every learner eventually learns the chosen value. This holds if a proposer has got that value \
         chosen and keeps answering learners.", eventually DEADLINE;
    DURABILITY "Durability":
        "A chosen value is never lost. At least one acceptor stores it, so that later proposers can adopt it.",
        durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The acceptors that have ever accepted each proposal, keyed by number and value. Votes are never
    /// removed.
    pub ballots: Rc<SortedMap<(u64, Rc<str>), Tally>>,
    /// The first proposal that was chosen.
    pub chosen: Option<Proposal>,
    /// The chosen values that some acceptor still stores.
    stored: DurabilityMonitor<Chosen>,
    /// A learner that hasn't learned a value yet.
    unaware: Option<NodeId>,
    /// Every value that a proposer has wanted to get chosen.
    pub wishes: Rc<Vec<Rc<str>>>,
}

#[derive(Clone, Debug)]
struct Chosen(Rc<str>);

impl Durable for Chosen {
    fn loss(&self, node: NodeId) -> Loss {
        Loss { nodes: vec![node], line: sentence!(story::LOST, &*self.0) }
    }
}

impl Properties for Paxos {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let disk = &seen.nodes[seen.node.index()].disk;
        if !disk.wish.is_empty() && !monitors.wishes.contains(&disk.wish) {
            Rc::make_mut(&mut monitors.wishes).push(disk.wish.clone());
        }
        if let Some(accepted) = disk.accepted.as_ref().filter(|vote| monitors.is_new(seen.node, vote)) {
            monitors.vote(accepted, seen, report);
        }
        if let Some(learned) = &disk.learned {
            monitors.learning(learned, seen, report);
        }
        monitors.durability(seen, report);
        monitors.unaware =
            seen.config.learners().find(|node| seen.nodes[node.index()].disk.learned.is_none());
    }

    /// A proposer needs its disk so that it never uses a number twice (§2.5). A learner can ask again.
    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.assume_disks_survive(&["acceptor", "proposer"]);
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let learner =
            monitors.unaware.filter(|_| property == EVENTUAL_LEARNING && monitors.chosen.is_some())?;
        Some(sentence!(story::UNAWARE, learner))
    }

    /// Requires a lossless network, because otherwise a learner might have to ask any number of times.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], _: &Config, network: &NetworkConfig) -> bool {
        network.loss == 0
    }

    /// Checks eventual learning. Paxos can't guarantee that a value is ever chosen (§2.4), so this holds
    /// trivially until a proposer has finished.
    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        let is_done = |slot: &NodeState<Self>| matches!(&slot.state, Some(Paxos::Proposer(proposer)) if matches!(proposer.step, Step::Done(_)));
        !slots.iter().any(is_done) || config.learners().all(|node| slots[node.index()].disk.learned.is_some())
    }
}

impl Monitors {
    /// Records a vote from before the run, which an example has given.
    pub(super) fn assume_vote(&mut self, acceptor: NodeId, proposal: &Proposal, config: &Config) {
        let Proposal { n, v } = proposal;
        if !self.wishes.contains(v) {
            Rc::make_mut(&mut self.wishes).push(v.clone());
        }
        let votes = Rc::make_mut(&mut self.ballots).get_or_insert_default((*n, v.clone()));
        votes.add(acceptor);
        if votes.count() == majority(config.acceptors) {
            self.chosen = Some(proposal.clone());
            self.stored.watch(Chosen(v.clone()));
        }
    }

    fn is_new(&self, acceptor: NodeId, Proposal { n, v }: &Proposal) -> bool {
        self.ballots.get(&(*n, v.clone())).is_none_or(|votes| !votes.contains(acceptor))
    }

    /// Returns each value accepted with number `n`, and the acceptors that accepted it. With all rules on,
    /// there is at most one such value.
    fn ballots_at(&self, n: u64) -> impl Iterator<Item = (&Rc<str>, Tally)> {
        let all = self.ballots.iter().as_slice();
        let later = &all[all.partition_point(|((number, _), _)| *number < n)..];
        later.iter().take_while(move |((number, _), _)| *number == n).map(|((_, v), votes)| (v, *votes))
    }

    fn vote(&mut self, proposal: &Proposal, seen: &MonitorContext<Paxos>, report: &mut PropertyReport) {
        let Proposal { n, v } = proposal;
        if let Some((rival, votes)) = self.ballots_at(*n).find(|(value, _)| *value != v) {
            let other = votes.iter().find(|other| *other != seen.node).unwrap_or(seen.node);
            let line = if other == seen.node {
                sentence!(story::ACCEPTS_BOTH, seen.node, v, n, rival)
            } else {
                sentence!(story::TWO_VALUES, seen.node, v, n, other, rival)
            };
            report.add_violation(ONE_VALUE, &[seen.node, other], line);
        }
        if let Some(lower) = self.unsafe_at(proposal, seen.nodes, seen.config) {
            let line = sentence!(story::UNSAFE, seen.node, &**v, *n, lower);
            report.add_violation(VOTES_SAFE, &[seen.node], line);
        }

        let ballot = (*n, v.clone());
        let votes = self.ballots.get(&ballot).copied().unwrap_or_default().with(seen.node);
        Rc::make_mut(&mut self.ballots).insert(ballot, votes);
        // A value is *chosen* when a majority has accepted the same proposal (§2.1).
        if votes.is_majority(seen.config.acceptors) {
            self.choose(proposal, seen, report);
        }
    }

    fn choose(&mut self, proposal: &Proposal, seen: &MonitorContext<Paxos>, report: &mut PropertyReport) {
        if !self.wishes.contains(&proposal.v) {
            report.add_violation(VALIDITY, &[seen.node], sentence!(story::UNHEARD_OF, &*proposal.v));
        }
        self.stored.release(|Chosen(value)| *value == proposal.v);
        self.stored.watch(Chosen(proposal.v.clone()));
        match &self.chosen {
            Some(first) if first.v != proposal.v => {
                let line = sentence!(story::TWO_CHOSEN, &*first.v, first.n, &*proposal.v, proposal.n);
                report.add_violation(AGREEMENT, &[seen.node], line);
            }
            Some(_) => {}
            None => self.chosen = Some(proposal.clone()),
        }
    }

    /// Returns the highest number below `n` at which a value other than `v` can still be chosen, if any. This
    /// is the negation of *Voting*'s `SafeAt`.
    ///
    /// Numbers start at 1. Among the numbers without votes, only the highest needs checking, because an
    /// acceptor that can no longer vote at that number can't vote at any lower number either.
    fn unsafe_at(
        &self,
        Proposal { n, v }: &Proposal,
        slots: &[NodeState<Paxos>],
        config: &Config,
    ) -> Option<u64> {
        let unused = (1..*n).rev().find(|lower| self.ballots_at(*lower).next().is_none());
        let used = self.ballots.iter().map(|((lower, _), _)| *lower).filter(|lower| lower < n);
        used.chain(unused).filter(|lower| !self.none_other_choosable_at(*lower, v, slots, config)).max()
    }

    /// *Voting*'s `NoneOtherChoosableAt`: returns whether every acceptor in some majority either has voted
    /// for `v` at `n`, or hasn't voted at `n` and no longer can.
    fn none_other_choosable_at(
        &self,
        n: u64,
        v: &Rc<str>,
        slots: &[NodeState<Paxos>],
        config: &Config,
    ) -> bool {
        let cannot_choose_other =
            |acceptor: &NodeId| match self.ballots_at(n).find(|(_, votes)| votes.contains(*acceptor)) {
                Some((value, _)) => value == v,
                None => slots[acceptor.index()].disk.max_bal > n,
            };
        config.acceptors().filter(cannot_choose_other).count() as u64 >= majority(config.acceptors)
    }

    fn durability(&mut self, seen: &MonitorContext<Paxos>, report: &mut PropertyReport) {
        // Without stable storage, a crashed acceptor's vote is gone, although only the restart erases it.
        let acceptors = || seen.nodes.iter().filter(|node| seen.config.stable || node.state.is_some());
        let is_stored = |Chosen(value): &Chosen| {
            acceptors().filter_map(|node| node.disk.accepted.as_ref()).any(|proposal| proposal.v == *value)
        };
        self.stored.unsettle();
        self.stored.check(seen.node, is_stored, DURABILITY, report);
    }

    fn learning(&self, learned: &Proposal, seen: &MonitorContext<Paxos>, report: &mut PropertyReport) {
        let mut ballots = self.ballots.iter();
        if !ballots.any(|((_, v), votes)| *v == learned.v && votes.is_majority(seen.config.acceptors)) {
            let line = sentence!(story::NOT_CHOSEN, seen.node, &*learned.v);
            report.add_violation(LEARNING, &[seen.node], line);
        }
    }
}
