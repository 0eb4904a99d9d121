//! Chord: a ring of nodes in which every node can find every key, although each knows only a few others.
//!
//! Source: Ion Stoica et al., *Chord: A Scalable Peer-to-peer Lookup Service for Internet Applications*,
//! SIGCOMM 2001 (extended version in IEEE/ACM Transactions on Networking, 2003). How the paper maps to the
//! code:
//!
//! | in the paper | here |
//! |---|---|
//! | §4.2, consistent hashing: identifiers on a circle | `ring` |
//! | §4.3, finger tables; `find_successor`, `closest_preceding_node` | `lookup` |
//! | §5.1, joins | `join` |
//! | §5.1, `stabilize`, `notify`, `fix_fingers` | `stabilise` |
//! | §5.2, failures: the successor list | `stabilise` |
//! | §7, separate rings: a node looks itself up through a former contact | `stabilise` |
//!
//! Lookups are iterative (§6.1): the initiating node contacts each hop in turn. Identifiers come from
//! SHA-256.
//!
//! Pamela Zave showed that the paper's rules can break the ring (*Using Lightweight Modeling to Understand
//! Chord*, 2012) and corrected them (*Reasoning about Identifier Spaces: How to Make Chord Correct*, 2017).
//! Her corrections to `stabilize` and `join` are the rules `verify` and `join_with_list`.

mod disk;
mod given;
mod join;
pub mod lab;
mod lookup;
mod message;
pub mod parameters;
mod properties;
pub mod ring;
mod stabilise;
pub mod story;
mod trail;

pub use disk::Disk;
pub use lookup::{Lookup, Purpose, WantedKey};
pub use message::Message;
pub use parameters::{Config, param};
pub use properties::Monitors;
pub use ring::{Peer, between, identifier, within};
pub use trail::{Progress, Trail};

use crate::recent_interval::RecentInterval;
use netsplit_kit::client::{is_due, set_wake_timer};
use netsplit_sim::{MS, Micros, NodeId, NodeSpec, Protocol, SortedMap, StagePosition, Timeouts};
use netsplit_text::noun;
use serde::Serialize;

/// A node's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Chord {
    /// The node's current predecessor, and the time of the last `Notify` from it, in µs.
    pub predecessor: Option<(Peer, Micros)>,
    /// The number of consecutive stabilization requests that the successor has not answered.
    pub missed: u32,
    /// A possible closer successor that has yet to reply.
    pub candidate: Option<Peer>,
    /// The node whose successor list was copied most recently.
    pub heard_from: Option<NodeId>,
    /// Whether this node has ever timed out waiting for another node.
    pub has_suspected: bool,
    /// The zero-based index of the next finger to fix.
    pub next: u32,
    pub rounds: u32,
    pub lookups: SortedMap<u32, Lookup>,
    /// The number of lookups that this node has started.
    pub begun: u32,
    /// The key that a user last asked this node to look up. Cleared shortly after the lookup ends.
    pub wanted: Option<WantedKey>,
    /// Read only by the property checks.
    #[serde(skip)]
    pub interval: RecentInterval,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Stabilise,
    /// The current hop of the lookup with this number has timed out.
    Timeout(u32),
    /// Time for a random lookup.
    Workload,
    /// Time to retry joining, unless the join has succeeded.
    Join,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    LookUp(String),
    Join,
}

pub type Context<'a> = netsplit_sim::Context<'a, Chord>;

/// The time of the first node's first random lookup, in µs.
const FIRST: Micros = 30 * MS;

impl Protocol for Chord {
    type Kind = ();
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::patience, param::period]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let all = Peer::all(config);
        let mut members = all[..config.nodes as usize].to_vec();
        members.sort_by_key(|peer| peer.id);
        let spec = |peer: &Peer| NodeSpec {
            name: peer.name(),
            kind: (),
            role: noun!("node"),
            place: StagePosition::Ring,
            disk: Disk::of(*peer, &members, config.successors as usize),
        };
        all.iter().map(spec).collect()
    }

    fn start((): (), cx: &mut Context) -> Self {
        // Stagger the nodes' stabilization rounds.
        let first = cx.random(cx.config.period / 2, cx.config.period);
        cx.set_timer(Timer::Stabilise, first);
        if cx.me == NodeId(0) && cx.config.rate > 0 {
            cx.set_timer(Timer::Workload, FIRST);
        } else {
            set_wake_timer(cx.config.rate, Timer::Workload, cx);
        }
        let mut node = Chord::default();
        node.interval.note(cx.config.period, properties::WITHIN);
        if cx.disk.rejoins {
            node.join(cx);
        }
        node
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::FindSuccessor { number, id, unresponsive, upkeep } => {
                lookup::on_find_successor(from, number, upkeep, id, &unresponsive, cx);
            }
            Message::Closer { number, peer, found, .. } => self.on_closer(from, number, peer, found, cx),
            Message::NoRoute { number, .. } => self.on_no_route(from, number, cx),
            Message::AskNeighbours => stabilise::on_ask_neighbours(from, self, cx),
            Message::Neighbours { me, predecessor, successors } => {
                self.on_neighbours(me, predecessor, successors, cx);
            }
            Message::Notify(peer) => self.on_notify(peer, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Stabilise => self.stabilise(cx),
            Timer::Timeout(number) => self.on_timeout(number, cx),
            Timer::Join => self.join(cx),
            Timer::Workload => {
                if cx.disk.is_member() && is_due(cx.config.rate, self.begun == 0, cx) {
                    let key = format!("file{}", cx.random(1, 999));
                    self.look_up_key(key, cx);
                }
                set_wake_timer(cx.config.rate, Timer::Workload, cx);
            }
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match command {
            Command::LookUp(key) => self.look_up_key(key, cx),
            Command::Join => self.join(cx),
        }
    }

    /// A wiped node is left with one configured contact, and has to join like a new node.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.me = old.me;
        new.successors.clear();
        new.fingers.clear();
        new.known_nodes.truncate(1);
        new.lookups = old.lookups;
        new.rejoins = old.rejoins || old.is_member();
        new.asked_keys = old.asked_keys;
    }
}
