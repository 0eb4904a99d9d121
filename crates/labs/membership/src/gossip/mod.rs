//! Gossip: updates spread like epidemics.
//!
//! Source: Alan Demers and others, *Epidemic Algorithms for Replicated Database Maintenance*, 1987. Read
//! these modules alongside the paper:
//!
//! - §1.1, Notation: `update`, and `disk`, which stores the update.
//! - §1.3, Anti-entropy: `anti_entropy`, which also covers its use as a backup for rumours (§1.5).
//! - §1.4, Complex Epidemics: `rumour_mongering`, and `variations` for Blind vs. Feedback, Counter vs. Coin
//!   and Push vs. Pull. The metrics of an epidemic (residue, traffic and delay) are in `epidemic`.
//! - §2, Deletion and Death Certificates: `deletion`.
//! - The simulation cycles: `cycle`. `lab::experiments` reproduces Tables 1 to 3.
//!
//! Boris Pittel, *On Spreading a Rumor*, 1987, gives the number of cycles that push needs; see
//! `epidemic::pittel`.
//!
//! Direct mail (§1.2), dormant death certificates (§2.1), spatial distributions (§3) and the variations
//! Minimization, Connection Limit and Hunting aren't implemented.

mod anti_entropy;
mod cycle;
mod deletion;
mod disk;
mod epidemic;
pub mod lab;
mod message;
mod narration;
pub mod parameters;
mod properties;
mod rumour_mongering;
pub mod story;
mod update;
mod variations;

pub use disk::{Disk, HeldUpdate};
pub use message::Message;
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use update::Update;

use netsplit_sim::{NodeId, NodeSpec, Protocol, ran};
use netsplit_text::noun;
use serde::Serialize;

/// A node's state in the epidemic of the update that it holds (§1.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Phase {
    /// The node holds no update.
    Susceptible,
    /// The node holds the update and is spreading it.
    Infective,
    /// The node holds the update but has lost interest in spreading it.
    Removed,
}

/// The outcome of a node's contacts in the current cycle. With several contacts, the most useful outcome
/// counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Contact {
    /// The node made no contacts.
    None,
    /// The node sent the update but has received no feedback.
    Silent,
    /// The node's partners already knew the update.
    Unnecessary,
    /// A partner needed the update.
    Needed,
}

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub struct Gossip {
    /// The node's state in the epidemic.
    pub phase: Phase,
    /// The outcome of the node's contacts in the current cycle.
    pub contact: Contact,
    /// The number of consecutive cycles in which the node's contacts were unnecessary.
    pub counter: u32,
    /// The number of times the node has sent the update. Each send counts towards the traffic m.
    pub sent: u32,
    /// The node that the update came from. Only the story uses it.
    #[serde(skip)]
    pub informant: Option<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// A cycle begins.
    Cycle,
    /// The first update is made.
    Origin,
    /// The death certificate is discarded.
    Expiry,
}

/// An operation that a client can perform at a node.
#[derive(Clone, Copy, Debug)]
pub enum Command {
    /// Changes the item.
    Update,
    /// Deletes the item.
    Delete,
}

pub type Context<'a> = netsplit_sim::Context<'a, Gossip>;

/// The node that makes the first update.
const FIRST: NodeId = NodeId(0);

impl Gossip {
    /// Creates a node that hasn't sent anything yet.
    fn new(phase: Phase) -> Self {
        Gossip { phase, contact: Contact::None, counter: 0, sent: 0, informant: None }
    }
}

impl Protocol for Gossip {
    type Kind = ();
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        NodeSpec::peer("n", (), noun!("node")).numbered(config.nodes).collect()
    }

    fn is_initially_down(node: NodeId, config: &Config) -> bool {
        let place = u64::from(node.0);
        config.dead_up_to(place + 1) > config.dead_up_to(place)
    }

    /// The database survives a crash, but the node's interest in a rumour doesn't.
    fn start((): (), cx: &mut Context) -> Self {
        let phase = match cx.disk.held {
            None => Phase::Susceptible,
            Some(_) if cx.config.rumours() => Phase::Removed,
            Some(_) => Phase::Infective,
        };
        let node = Gossip::new(phase);
        node.schedule_next_cycle(cx);
        deletion::schedule_expiry(cx);
        if cx.config.by_itself && cx.me == FIRST && cx.now < cx.config.period {
            cx.set_timer(Timer::Origin, cx.config.period - cx.now);
        }
        node
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Rumour(update) => self.on_rumour(from, update, cx),
            Message::Pull => self.on_pull(from, cx),
            Message::Feedback { update, needed } => self.on_feedback(update, needed, cx),
            Message::Digest(theirs) => self.on_digest(from, theirs, cx),
            Message::Want => {
                ran!(cx, "on-want", cx.disk.update());
                self.send_update(from, cx);
            }
            Message::Update(update) => self.on_update(from, update, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Cycle => self.on_cycle(cx),
            Timer::Origin => self.make_update(cx),
            Timer::Expiry => self.discard_certificate(cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match command {
            Command::Update => self.make_update(cx),
            Command::Delete => self.delete(cx),
        }
    }
}
