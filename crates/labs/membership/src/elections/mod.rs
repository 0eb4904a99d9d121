//! Two classic elections, in which the running process with the highest number becomes the leader.
//!
//! | in the papers | here |
//! |---|---|
//! | Garcia-Molina 1982, *Elections in a Distributed Computing System*: the Bully algorithm, in the textbooks' shorter form | `bully` |
//! | Chang and Roberts 1979, *An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of Processes* | `ring` |

mod bully;
mod given;
pub mod lab;
mod message;
pub mod parameters;
mod properties;
mod ring;
pub mod story;

pub use message::Message;
pub use parameters::{Algorithm, Config, RingOrder, param};
pub use properties::Monitors;

use netsplit_sim::{LinkKind, NodeId, NodeSpec, Protocol, Timeouts, narrate, ran, sorted_indices};
use netsplit_text::noun;
use serde::Serialize;

/// A process's volatile state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Process {
    /// Ring: the process knows no leader, and no election has reached it.
    Undecided,
    /// The process has put its own number forward.
    Candidate,
    /// The process knows that this higher one is in the election, and waits for the result.
    Outranked(NodeId),
    Follower(NodeId),
    Leader,
}

/// A process with the number under which it stands for election. Ranks are ordered by that number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(transparent)]
pub struct Rank {
    #[serde(skip)]
    pub number: u64,
    pub process: NodeId,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// Whether the process has run before, so that it can tell a restart from the start of the run.
    pub has_started: bool,
    /// All processes' numbers, if an example gives any. Otherwise they are the node ids, counted from 1.
    pub numbers: Vec<u64>,
    /// How many heartbeats the process has sent. They don't count towards the cost of an election.
    #[serde(skip)]
    pub heartbeats: u64,
}

impl Disk {
    pub fn rank(&self, process: NodeId) -> Rank {
        Rank {
            number: self.numbers.get(process.index()).copied().unwrap_or(u64::from(process.0) + 1),
            process,
        }
    }

    /// Returns the `count` processes, from the lowest number to the highest.
    pub fn ascending(&self, count: usize) -> impl DoubleEndedIterator<Item = NodeId> + use<> {
        let order = sorted_indices(self.numbers.iter().copied());
        (0..count).map(move |place| NodeId::from(order.get(place).copied().unwrap_or(place)))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// The process has gone too long without a sign of a leader.
    Silence,
    /// Bully: no higher process has answered.
    Answer,
    /// Bully: a higher process has answered, but no winner has been announced.
    Announcement,
    /// Bully: the leader's next heartbeat is due.
    Heartbeat,
}

#[derive(Clone, Copy, Debug)]
pub enum Command {
    /// Starts an election.
    Elect,
    /// Makes the process believe that its leader has crashed.
    Suspect,
}

pub type Context<'a> = netsplit_sim::Context<'a, Process>;

impl Protocol for Process {
    type Kind = ();
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::timeout]];

    /// The ring has no timeouts with which to recover a lost message, so it assumes reliable channels.
    fn link_kind(config: &Config) -> LinkKind {
        match config.algorithm {
            Algorithm::Bully => LinkKind::Datagram,
            Algorithm::Ring => LinkKind::Fifo,
        }
    }

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        config.all().map(|id| NodeSpec::peer(name(id), (), noun!("process"))).collect()
    }

    fn start((): (), cx: &mut Context) -> Self {
        let mut process = Process::Undecided;
        let is_restart = std::mem::replace(&mut cx.disk.has_started, true);
        match cx.config.algorithm {
            Algorithm::Ring => process.change_to(Process::Undecided, cx),
            Algorithm::Bully if is_restart => {
                ran!(cx, "restart");
                process.challenge_higher(None, cx);
            }
            Algorithm::Bully if cx.me == cx.config.highest() => process.change_to(Process::Leader, cx),
            Algorithm::Bully => process.change_to(Process::Follower(cx.config.highest()), cx),
        }
        process
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Election => self.on_election(from, cx),
            Message::Ok => self.on_ok(from, cx),
            Message::Coordinator => {
                ran!(cx, "on-coordinator", from);
                self.follow(from, cx);
            }
            Message::Heartbeat => self.on_heartbeat(from, cx),
            Message::Candidate(candidate) => self.on_candidate(candidate, cx),
            Message::Elected(winner) => self.on_elected(winner, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Silence => {
                ran!(cx, "silence");
                self.on_command(Command::Suspect, cx);
            }
            Timer::Answer => self.on_no_answer(cx),
            Timer::Announcement => self.on_no_announcement(cx),
            Timer::Heartbeat => bully::send_heartbeats(cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (cx.config.algorithm, command, *self) {
            _ if self.is_in_election() => narrate!(cx, story::ALREADY_ELECTING),
            (Algorithm::Ring, ..) => self.start_ring_election(cx),
            (Algorithm::Bully, Command::Suspect, Process::Follower(leader)) => {
                ran!(cx, "suspect", leader => story::SUSPECTS, leader);
                self.challenge_higher(Some(leader), cx);
            }
            (Algorithm::Bully, ..) => self.challenge_higher(None, cx),
        }
    }

    /// Only the start of the run has an appointed leader, so a wiped process holds an election like any other.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        *new = old;
    }
}

impl Process {
    /// Returns whether the process is what textbooks call a participant.
    pub fn is_in_election(self) -> bool {
        matches!(self, Process::Candidate | Process::Outranked(_))
    }

    /// Returns the leader in the eyes of the process `me`.
    pub fn leader(self, me: NodeId) -> Option<NodeId> {
        match self {
            Process::Follower(leader) => Some(leader),
            Process::Leader => Some(me),
            Process::Undecided | Process::Candidate | Process::Outranked(_) => None,
        }
    }

    /// Changes state. Each state has at most one timer, which replaces that of the previous state.
    fn change_to(&mut self, state: Process, cx: &mut Context) {
        *self = state;
        for timer in [Timer::Silence, Timer::Answer, Timer::Announcement, Timer::Heartbeat] {
            cx.cancel_timer(timer);
        }
        let config = cx.config;
        match (config.algorithm, state) {
            (Algorithm::Bully, Process::Follower(_)) | (_, Process::Undecided) if config.automatic => {
                // The wait is random, so that one process usually notices before the others.
                let wait = cx.random(2 * config.heartbeat_period(), 4 * config.heartbeat_period());
                cx.set_timer(Timer::Silence, wait);
            }
            (Algorithm::Bully, Process::Candidate) => cx.set_timer(Timer::Answer, config.answer_timeout()),
            // The higher process needs a timeout of its own before it can announce anything.
            (Algorithm::Bully, Process::Outranked(_)) if config.retry => {
                cx.set_timer(Timer::Announcement, 2 * config.timeout);
            }
            (Algorithm::Bully, Process::Leader) if config.automatic => {
                cx.set_timer(Timer::Heartbeat, config.heartbeat_period());
            }
            _ => {}
        }
    }

    fn follow(&mut self, leader: NodeId, cx: &mut Context) {
        match *self {
            Process::Leader => narrate!(cx, story::STEPS_DOWN, leader),
            Process::Follower(known) if known == leader => {}
            _ => narrate!(cx, story::FOLLOWS, leader),
        }
        self.change_to(Process::Follower(leader), cx);
    }
}

fn name(process: NodeId) -> String {
    format!("P{}", process.0 + 1)
}
