//! A Rust transcription of Lamport's `Paxos.tla` from the TLA+ examples, and a mapping from our Paxos states
//! to those of the specification.
//!
//! A ballot is a proposal number, starting at 1, and 0 stands for the specification's −1. The specification
//! lets an unconstrained leader choose any value; here the caller lists the allowed values.

use super::Whole;
use netsplit_consensus::paxos::{Message, Paxos, Proposal, Step};
use std::collections::BTreeSet;

/// The number of acceptors. Any two form a quorum.
const ACCEPTORS: usize = 3;
const QUORUMS: [[usize; 2]; 3] = [[0, 1], [0, 2], [1, 2]];

/// A vote: a ballot and its value. `(0, "")` means no vote.
pub type Vote = (u64, String);

/// A message that was sent.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sent {
    A1(u64),
    B1 { acceptor: usize, ballot: u64, vote: Vote },
    A2(Vote),
    B2 { acceptor: usize, vote: Vote },
}

/// The specification's variables: `maxBal`, `maxVBal` paired with `maxVal`, and `msgs`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct State {
    max_bal: [u64; ACCEPTORS],
    votes: [Vote; ACCEPTORS],
    messages: BTreeSet<Sent>,
}

impl State {
    fn with(&self, sent: Sent) -> Self {
        let mut next = self.clone();
        next.messages.insert(sent);
        next
    }

    /// Returns the states reachable through an acceptor's actions, `Phase1b` and `Phase2b`.
    fn answers(&self, acceptor: usize) -> Vec<State> {
        let answer = |sent: &Sent| match sent {
            Sent::A1(ballot) if *ballot > self.max_bal[acceptor] => {
                let vote = self.votes[acceptor].clone();
                let mut next = self.with(Sent::B1 { acceptor, ballot: *ballot, vote });
                next.max_bal[acceptor] = *ballot;
                Some(next)
            }
            Sent::A2(vote) if vote.0 >= self.max_bal[acceptor] => {
                let mut next = self.with(Sent::B2 { acceptor, vote: vote.clone() });
                next.max_bal[acceptor] = vote.0;
                next.votes[acceptor] = vote.clone();
                Some(next)
            }
            _ => None,
        };
        self.messages.iter().filter_map(answer).collect()
    }

    /// Returns the votes that a quorum has reported to a ballot's leader, or `None` if any member hasn't
    /// replied.
    fn told(&self, ballot: u64, quorum: [usize; 2]) -> Option<Vec<&Vote>> {
        let of = |wanted: usize| {
            self.messages.iter().find_map(|sent| match sent {
                Sent::B1 { acceptor, ballot: asked, vote } if (*acceptor, *asked) == (wanted, ballot) => {
                    Some(vote)
                }
                _ => None,
            })
        };
        quorum.map(of).into_iter().collect()
    }

    /// Returns the states reachable through `Phase2a`. `free` lists the values that an unconstrained leader
    /// can choose.
    fn proposals(&self, ballot: u64, free: &[&str]) -> Vec<State> {
        if self.messages.iter().any(|sent| matches!(sent, Sent::A2((proposed, _)) if *proposed == ballot)) {
            return Vec::new();
        }
        let mut safe = BTreeSet::new();
        for told in QUORUMS.into_iter().filter_map(|quorum| self.told(ballot, quorum)) {
            match told.into_iter().max() {
                Some((0, _)) | None => safe.extend(free.iter().map(|value| (*value).to_owned())),
                Some((_, value)) => safe.extend([value.clone()]),
            }
        }
        safe.into_iter().map(|value| self.with(Sent::A2((ballot, value)))).collect()
    }

    /// The values for which a majority has voted in the same ballot.
    pub fn chosen(&self) -> BTreeSet<&str> {
        let votes = |wanted: &Vote| {
            self.messages
                .iter()
                .filter(|sent| matches!(sent, Sent::B2 { vote, .. } if vote == wanted))
                .count()
        };
        let proposed = self.messages.iter().filter_map(|sent| match sent {
            Sent::A2(vote) => Some(vote),
            _ => None,
        });
        proposed.filter(|vote| votes(vote) > ACCEPTORS / 2).map(|(_, value)| value.as_str()).collect()
    }

    /// Returns a canonical form of the state that is the same for every permutation of the acceptors.
    pub fn unnamed(&self) -> State {
        let orders = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];
        let renamed = |order: [usize; ACCEPTORS]| {
            let name = |sent: &Sent| match sent.clone() {
                Sent::B1 { acceptor, ballot, vote } => Sent::B1 { acceptor: order[acceptor], ballot, vote },
                Sent::B2 { acceptor, vote } => Sent::B2 { acceptor: order[acceptor], vote },
                sent => sent,
            };
            let mut state = State { messages: self.messages.iter().map(name).collect(), ..State::default() };
            for (old, new) in order.into_iter().enumerate() {
                state.max_bal[new] = self.max_bal[old];
                state.votes[new] = self.votes[old].clone();
            }
            state
        };
        orders.into_iter().map(renamed).min().expect("there are six")
    }
}

/// Returns every state reachable with the given ballots. Each ballot comes with the values that its leader
/// can choose.
pub fn reachable(ballots: &[(u64, &[&str])]) -> BTreeSet<State> {
    let mut known = BTreeSet::from([State::default()]);
    let mut open = vec![State::default()];
    while let Some(state) = open.pop() {
        let begun = ballots.iter().map(|(ballot, _)| state.with(Sent::A1(*ballot)));
        let proposed = ballots.iter().flat_map(|(ballot, free)| state.proposals(*ballot, free));
        let answered = (0..ACCEPTORS).flat_map(|acceptor| state.answers(acceptor));
        for next in begun.chain(proposed).chain(answered) {
            if known.insert(next.clone()) {
                open.push(next);
            }
        }
    }
    known
}

/// Returns whether a state can be compared with the specification. The proposers must still be on their first
/// ballots, 1 and 2. The state also must not result from any of these steps, which are absent from the
/// specification and don't affect acceptors: refusing a request, replying to a duplicate prepare request
/// after voting, or receiving votes at a proposer.
pub fn is_worth_a_look(whole: &Whole<Paxos>) -> bool {
    let ballots = whole.nodes.iter().zip([1, 2]).all(|(node, ballot)| node.slot.disk.highest <= ballot);
    let is_said = |sent: &super::Sent<Paxos>| match &sent.message {
        Message::Refusal { .. } => false,
        Message::Promise { n, accepted: Some(accepted) } => accepted.n < *n,
        _ => true,
    };
    let hears_no_votes = |node: &super::Node<Paxos>| match &node.slot.state {
        Some(Paxos::Proposer(proposer)) => match &proposer.step {
            Step::Proposes { accepted, .. } => accepted.count() == 0,
            Step::Done(_) => false,
            _ => true,
        },
        _ => true,
    };
    ballots
        && whole.messages.iter().all(|sent| is_said(sent))
        && whole.nodes.iter().all(|node| hears_no_votes(node))
}

/// Maps one of our states to a state of the specification. The first `proposers` nodes are proposers, and the
/// rest are acceptors.
pub fn seen(whole: &Whole<Paxos>, proposers: usize) -> State {
    let vote = |proposal: &Proposal| (proposal.n, proposal.v.to_string());
    let mut state = State::default();
    for (acceptor, node) in whole.nodes.iter().skip(proposers).enumerate() {
        state.max_bal[acceptor] = node.slot.disk.max_bal;
        state.votes[acceptor] = node.slot.disk.accepted.as_ref().map_or_default(vote);
    }
    let message = |sent: &super::Sent<Paxos>| {
        let acceptor = sent.from.index().wrapping_sub(proposers);
        match &sent.message {
            Message::Prepare { n } => Some(Sent::A1(*n)),
            Message::Promise { n, accepted } => {
                let vote = accepted.as_ref().map_or_default(vote);
                Some(Sent::B1 { acceptor, ballot: *n, vote })
            }
            Message::Accept(proposal) => Some(Sent::A2(vote(proposal))),
            Message::Accepted(proposal) => Some(Sent::B2 { acceptor, vote: vote(proposal) }),
            Message::Refusal { .. } | Message::Query => None,
        }
    };
    state.messages = whole.messages.iter().filter_map(|sent| message(sent)).collect();
    state
}
