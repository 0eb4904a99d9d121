//! Proposers: the first half of each phase (§2.2), and how they get in each other's way (§2.4).

use super::disk::Proposal;
use super::{Command, Context, Message, Timer, story};
use netsplit_kit::ballot;
use netsplit_kit::quorum::Tally;
use netsplit_sim::{MS, Micros, NodeId, narrate};
use serde::Serialize;

/// When the first proposer begins.
const FIRST: Micros = 50 * MS;

/// What a proposer has in memory.
#[derive(Clone, Debug, Serialize)]
pub struct Proposer {
    /// How far it has come.
    pub step: Step,
}

/// How far a proposer has come.
#[derive(Clone, Debug, Serialize)]
pub enum Step {
    /// It is not its time.
    Waits,
    /// Phase 1: it has asked for promises.
    Prepares {
        /// The number of its proposal.
        n: u64,
        /// Who has promised.
        promises: Tally,
        /// The newest proposal that one of them has accepted.
        highest: Option<Proposal>,
    },
    /// Phase 2: it has asked to accept its proposal.
    Proposes {
        /// The proposal.
        proposal: Proposal,
        /// Who has accepted it.
        accepted: Tally,
    },
    /// It has heard from a majority: its proposal is chosen.
    Done(Proposal),
    /// It leaves it to others.
    GivesWay,
}

impl Proposer {
    /// Each begins in its turn; one that has crashed goes on after a while.
    pub fn start(cx: &mut Context) -> Self {
        let begun = cx.disk.highest > 0;
        let turn = FIRST + Micros::from(cx.me.0) * cx.config.apart;
        cx.set_timer(Timer::Propose, if begun { cx.config.timeout } else { turn });
        Proposer { step: Step::Waits }
    }

    /// Phase 1a (§2.2): asks for promises under a new number. A majority would be enough, but it asks all of them, because some might be
    /// down.
    fn prepare(&mut self, cx: &mut Context) {
        let highest = cx.disk.highest;
        let n = if cx.config.own_numbers {
            ballot::next(highest, cx.me, cx.config.proposers)
        } else {
            highest + 1
        };
        cx.disk.highest = n;
        narrate!(cx, story::PREPARES, n);
        for acceptor in cx.config.acceptors() {
            cx.send(acceptor, Message::Prepare { n });
        }
        cx.set_timer(Timer::Patience, cx.config.timeout);
        self.step = Step::Prepares { n, promises: Tally::default(), highest: None };
    }

    /// Handles a message from an acceptor or a learner.
    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Promise { n, accepted } => self.on_promise(from, n, accepted, cx),
            Message::Accepted(proposal) => self.on_accepted(from, proposal.n, cx),
            Message::Refusal { n, promised } => self.on_refusal(n, promised, cx),
            Message::Query => self.on_query(from, cx),
            Message::Prepare { .. } | Message::Accept(_) => {}
        }
    }

    /// A proposer that has finished proposes once more for a learner (§2.3). Phase 1 makes sure that it is the same value. One that hasn't
    /// finished needn't do anything: the learner will hear of its proposal anyway.
    fn on_query(&mut self, learner: NodeId, cx: &mut Context) {
        if matches!(self.step, Step::Done(_)) {
            narrate!(cx, story::PROPOSES_AGAIN, learner);
            self.prepare(cx);
        }
    }

    fn on_promise(&mut self, from: NodeId, to: u64, accepted: Option<Proposal>, cx: &mut Context) {
        let Step::Prepares { n, promises, highest } = &mut self.step else { return };
        if *n != to {
            return;
        }
        promises.add(from);
        let number = |proposal: &Option<Proposal>| proposal.as_ref().map(|proposal| proposal.n);
        if number(&accepted) > number(highest) {
            *highest = accepted;
        }
        if promises.count() >= cx.config.quorum_size() {
            let highest = highest.take();
            self.propose(to, highest, cx);
        }
    }

    /// Phase 2a (§2.2): with promises from a majority it asks the acceptors to accept a value. It is free to choose its own only if none
    /// of them has accepted anything; otherwise it must propose the newest value that they report, because that one may already be
    /// chosen.
    ///
    /// It asks all acceptors, not only those that promised: any majority will do.
    fn propose(&mut self, n: u64, highest: Option<Proposal>, cx: &mut Context) {
        let wish = cx.disk.wish.clone();
        let v = match highest {
            Some(Proposal { v, .. }) if v == wish => v,
            Some(Proposal { v, n: before }) if cx.config.adopt => {
                narrate!(cx, story::TAKES_OVER, &*v, before, &*wish);
                v
            }
            Some(Proposal { v, .. }) => {
                narrate!(cx, story::INSISTS, &*wish, &*v);
                wish
            }
            None => {
                narrate!(cx, story::IS_FREE, &*wish);
                wish
            }
        };
        let proposal = Proposal { n, v };
        for acceptor in cx.config.acceptors() {
            cx.send(acceptor, Message::Accept(proposal.clone()));
        }
        cx.set_timer(Timer::Patience, cx.config.timeout);
        self.step = Step::Proposes { proposal, accepted: Tally::default() };
    }

    fn on_accepted(&mut self, from: NodeId, n: u64, cx: &mut Context) {
        let Step::Proposes { proposal, accepted } = &mut self.step else { return };
        if proposal.n != n {
            return;
        }
        accepted.add(from);
        if accepted.count() >= cx.config.quorum_size() {
            let proposal = proposal.clone();
            if accepted.is_majority(cx.config.acceptors) {
                narrate!(cx, story::IS_CHOSEN, &*proposal.v, n);
            } else {
                narrate!(cx, story::SEEMS_CHOSEN, &*proposal.v, accepted.count(), cx.config.acceptors);
            }
            cx.cancel_timer(Timer::Patience);
            self.step = Step::Done(proposal);
        }
    }

    /// Another proposer has come with a higher number, so this attempt is pointless; dropping it is always safe (§2.2). It tries again
    /// with a higher number still, after a random pause, because two proposers that retry immediately can outbid each other for ever
    /// (§2.4).
    fn on_refusal(&mut self, refused: u64, promised: u64, cx: &mut Context) {
        cx.disk.highest = cx.disk.highest.max(promised);
        if self.number() != Some(refused) {
            return;
        }
        narrate!(cx, story::IS_OUTBID, refused, promised);
        self.step = Step::Waits;
        cx.cancel_timer(Timer::Patience);
        let pause = cx.random(0, cx.config.backoff);
        cx.set_timer(Timer::Propose, pause);
    }

    /// The number that it is trying.
    pub fn number(&self) -> Option<u64> {
        match &self.step {
            Step::Prepares { n, .. } => Some(*n),
            Step::Proposes { proposal, .. } => Some(proposal.n),
            Step::Waits | Step::Done(_) | Step::GivesWay => None,
        }
    }

    /// It is time to propose, or no majority has answered: the next attempt has a higher number.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        if let (Timer::Patience, Some(n)) = (timer, self.number()) {
            narrate!(cx, story::HEARS_TOO_FEW, n);
        }
        self.prepare(cx);
    }

    /// Somebody tells it what to do.
    pub fn on_command(&mut self, order: Command, cx: &mut Context) {
        cx.cancel_timer(Timer::Patience);
        cx.cancel_timer(Timer::Propose);
        match order {
            Command::Propose(value) => {
                cx.disk.wish = value;
                self.prepare(cx);
            }
            Command::GiveWay => {
                narrate!(cx, story::GIVES_WAY);
                self.step = Step::GivesWay;
            }
        }
    }
}
