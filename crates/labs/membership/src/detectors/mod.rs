//! Failure detectors: a silent member might have crashed, or it might only be slow or unreachable.
//!
//! | in the papers | here |
//! |---|---|
//! | Chandra and Toueg 1996, *Unreliable Failure Detectors*: heartbeats and a timeout; completeness and accuracy | `heartbeats`, `properties` |
//! | Hayashibara et al. 2004, *The φ Accrual Failure Detector*: φ; a threshold for each application | `accrual`, `applications` |
//! | Das, Gupta and Motivala 2002, *SWIM*, §3: direct and indirect probes | `swim` |
//! | the same, §4.1 and §4.2: piggybacked updates; suspicion and refutation | `dissemination` |
//! | Dadgar, Phillips and Currey 2018, *Lifeguard*: a member that misses acks might be slow itself | `lifeguard` |
//!
//! Unlike in SWIM, a member that was declared dead is still pinged now and then, so that the two sides of a partition
//! find each other again.

pub mod accrual;
mod applications;
mod dissemination;
mod heartbeats;
pub mod lab;
mod lifeguard;
mod message;
pub mod parameters;
mod properties;
pub mod story;
mod suspicion_log;
mod swim;

pub use accrual::{Estimate, SamplingWindow};
pub use applications::Application;
pub use dissemination::{Update, UpdateBuffer};
pub use message::Message;
pub use parameters::{Config, Method, param};
pub use properties::Monitors;
pub use swim::{Probe, Prober};

use netsplit_sim::{Micros, NodeId, NodeSpec, Protocol, SortedMap, SortedSet, Timeouts, narrate};
use netsplit_text::noun;
use serde::Serialize;

/// One member's opinion of another.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Opinion {
    /// The member is believed to be running.
    #[default]
    Trusted,
    /// The member might have crashed.
    Suspected,
    /// SWIM: the member has been declared dead.
    Failed,
}

/// A member's record of another member. All times are in µs, by the local clock.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Peer {
    /// Whether the peer is trusted.
    pub opinion: Opinion,
    /// When the peer stopped being trusted, or `None` if it is trusted now.
    pub distrusted: Option<Micros>,
    /// When the peer's last sign of life arrived.
    pub heard: Micros,
    /// The highest heartbeat sequence number received from the peer.
    pub latest_heartbeat: u32,
    /// φ accrual: the most recent intervals between the peer's heartbeats.
    pub window: SamplingWindow,
    /// φ accrual: the estimated distribution of heartbeat intervals, as of the last heartbeat.
    pub estimate: Estimate,
    /// φ accrual: the applications whose thresholds the peer's φ has reached.
    pub avoided_by: SortedSet<Application>,
    /// SWIM: when the peer's suspicion timeout last started.
    pub suspected: Micros,
    /// SWIM: the peer's highest known incarnation number.
    pub incarnation: u32,
    /// Lifeguard: the members that independently suspect the peer.
    pub accusers: SortedSet<NodeId>,
}

impl Peer {
    fn set_opinion(&mut self, opinion: Opinion, now: Micros) {
        self.opinion = opinion;
        self.distrusted = (opinion != Opinion::Trusted).then_some(self.distrusted.unwrap_or(now));
    }
}

/// A member's volatile state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Member {
    /// All the other members.
    pub peers: SortedMap<NodeId, Peer>,
    /// SWIM: the current probe and the next targets.
    pub prober: Prober,
    /// SWIM: the updates waiting to be piggybacked.
    pub news: UpdateBuffer,
    /// Lifeguard: the local health score. The higher it is, the more likely it is that this member is itself
    /// slow.
    pub health: u32,
    /// The last peer that this member suspected based on its own evidence, and the time of that suspicion.
    pub accused: Option<(NodeId, Micros)>,
}

/// A member's persistent state.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Disk {
    /// SWIM: this member's incarnation number, which no other member can raise (§4.2).
    pub incarnation: u32,
    /// The sequence number of the last heartbeat sent.
    pub heartbeats: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    /// The next heartbeat or probe is due.
    Period,
    /// The given member's heartbeat is overdue.
    Silent(NodeId),
    /// SWIM: the ack is overdue.
    NoAnswer,
    /// SWIM: the given member's suspicion timeout has expired.
    Confirmed(NodeId),
    /// φ accrual: the given member's φ has reached the given application's threshold.
    Threshold(NodeId, Application),
}

pub type Context<'a> = netsplit_sim::Context<'a, Member>;

impl Protocol for Member {
    type Kind = ();
    type Message = Message;
    type Timer = Timer;
    type Command = ();
    type Config = Config;
    type Disk = Disk;

    const TIMEOUTS: Timeouts = &[&[param::patience, param::every, param::timeout], &[param::suspicion]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        NodeSpec::peer("n", (), noun!("member")).numbered(config.members).collect()
    }

    fn start((): (), cx: &mut Context) -> Self {
        let others = (0..cx.config.members as u16).map(NodeId).filter(|node| *node != cx.me);
        let peer = |node| (node, Peer { heard: cx.now, ..Peer::default() });
        let mut member = Member { peers: others.map(peer).collect(), ..Member::default() };
        match cx.config.method {
            Method::Swim => member.join(cx),
            Method::Timeout | Method::Accrual => member.start_heartbeats(cx),
        }
        member
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match message {
            Message::Heartbeat { nth } => self.on_heartbeat(from, nth, cx),
            message => self.on_swim(from, message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (timer, cx.config.method) {
            (Timer::Period, Method::Swim) => self.on_period(cx),
            (Timer::Period, _) => self.send_heartbeats(cx),
            (Timer::Silent(peer), _) => self.on_silence(peer, cx),
            (Timer::NoAnswer, _) => self.probe_indirectly(cx),
            (Timer::Confirmed(peer), _) => self.declare_dead(peer, cx),
            (Timer::Threshold(peer, application), _) => self.on_threshold(peer, application, cx),
        }
    }

    /// Answers an application's query, which is the only command.
    fn on_command(&mut self, (): (), cx: &mut Context) {
        let mut suspects = self.peers.iter().filter(|(_, peer)| peer.opinion != Opinion::Trusted);
        match (suspects.next(), suspects.count() as u64) {
            (None, _) => narrate!(cx, story::REPORTS_NONE),
            (Some((only, _)), 0) => narrate!(cx, story::REPORTS_ONE, *only),
            (_, more) => narrate!(cx, story::REPORTS_SEVERAL, more + 1),
        }
    }

    /// Heartbeat numbers keep rising, like Cassandra's generations, which come from the clock. Otherwise new
    /// heartbeats would count as duplicates. A SWIM member relearns its incarnation when it refutes a suspicion.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        new.heartbeats = old.heartbeats;
    }
}
