//! Atomic commitment: two-phase and three-phase commit, with the same nodes and the same transfers.
//!
//! Source: Philip Bernstein, Vassos Hadzilacos and Nathan Goodman, *Concurrency Control and Recovery in
//! Database Systems*, 1987, chapter 7. Two-phase commit is due to Jim Gray (*Notes on Data Base Operating
//! Systems*, 1978), three-phase commit to Dale Skeen (*Nonblocking Commit Protocols*, 1981), presumed abort
//! to Mohan, Lindsay and Obermarck (*Transaction Management in the R\* Distributed Database Management
//! System*, 1986), Paxos Commit to Gray and Lamport (*Consensus on Transaction Commit*, 2006), and
//! quorum-based commit to Skeen (*A Quorum-Based Commit Protocol*, 1982).
//!
//! The modules follow chapter 7. `properties` states the atomic commitment problem (7.3), and `assumptions` the
//! fault models. Each protocol has its own modules:
//!
//! | | two-phase commit (7.4) | three-phase commit (7.5) |
//! |---|---|---|
//! | steps and timeouts | `two_phase` | `three_phase`: PRE-COMMIT and ACK |
//! | termination protocol | `two_phase_termination` | `three_phase_termination`: TR1 to TR4 |
//! | recovery | `two_phase_recovery` | `three_phase_recovery` |
//! | variants | `presumed_abort`, `paxos_commit` | `quorum_commit` |
//!
//! The remaining modules are shared. `coordinator` and `participant` hold each process's state and dispatch
//! events to the rules, and `disk` is the DT log. The chapter doesn't cover `client` (which requests
//! transactions), `transaction` (the money transfers) or `lock` (which determines when a bank can vote).

mod assumptions;
mod client;
mod coordinator;
mod disk;
mod given;
pub mod lab;
mod lock;
mod message;
mod outbox;
pub mod parameters;
mod participant;
mod paxos_commit;
mod paxos_commit_acceptor;
mod presumed_abort;
mod properties;
mod quorum_commit;
pub mod story;
mod three_phase;
mod three_phase_recovery;
mod three_phase_termination;
mod transaction;
mod two_phase;
mod two_phase_recovery;
mod two_phase_termination;

pub use coordinator::{ActiveTransaction, Coordinator, Phase, Replies};
pub use disk::{Disk, Event, Prepared, Record};
pub use message::{Body, Message, State};
pub use outbox::Outbox;
pub use parameters::{Config, param};
pub use participant::{Participant, Participation, Stage};
pub use paxos_commit::Ballot;
pub use paxos_commit_acceptor::{Acceptor, Proposal};
pub use properties::Monitors;
pub use three_phase_termination::NewCoordinator;
pub use transaction::{Decision, Transfer, Tx};

use netsplit_sim::{NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Commit {
    Coordinator(Coordinator),
    Participant(Participant),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Coordinator,
    Participant,
}

/// A node's timers, most of which are per transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A coordinator stops waiting for votes.
    Votes(Tx),
    /// A coordinator stops waiting for acknowledgements.
    Acks(Tx),
    /// A participant stops waiting for its lock.
    Lock(Tx),
    /// A process in doubt stops waiting for the decision.
    Decision(Tx),
    /// A new coordinator stops waiting for states.
    States(Tx),
    /// Time to send the next message in the outbox.
    Send,
    /// Time to start a random transfer.
    Workload,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    Transfer(Transfer),
    VoteNo,
    VoteYes,
}

pub type Context<'a> = netsplit_sim::Context<'a, Commit>;

impl Protocol for Commit {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts =
        &[&[param::ack_timeout], &[param::lock_timeout, param::vote_timeout], &[param::decision_timeout]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let name = |number| if number == 1 { "tm".to_owned() } else { format!("tm{number}") };
        let coordinator = |number| NodeSpec::peer(name(number), Kind::Coordinator, noun!("coordinator"));
        let mut bank = NodeSpec::<Self>::peer("p", Kind::Participant, noun!("participant"));
        bank.disk.balance = config.balance as i64;
        (1..=config.coordinators).map(coordinator).chain(bank.numbered(config.participants)).collect()
    }

    /// Real transaction ids are globally unique, so no bank takes a new transaction for one that it has decided.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.balance = 0;
        new.asked = old.asked;
        new.begun = old.begun;
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::Coordinator => Commit::Coordinator(Coordinator::start(cx)),
            Kind::Participant => Commit::Participant(Participant::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match self {
            Commit::Coordinator(coordinator) => coordinator.on_message(from, message, cx),
            Commit::Participant(participant) => participant.on_message(from, message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match self {
            Commit::Coordinator(coordinator) => coordinator.on_timer(timer, cx),
            Commit::Participant(participant) => participant.on_timer(timer, cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (self, command) {
            (Commit::Coordinator(coordinator), Command::Transfer(transfer)) => {
                coordinator.begin(transfer, cx);
            }
            (Commit::Participant(participant), Command::VoteNo) => participant.refuses = true,
            (Commit::Participant(participant), Command::VoteYes) => participant.refuses = false,
            _ => {}
        }
    }
}
