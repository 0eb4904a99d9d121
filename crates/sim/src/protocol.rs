//! The sans-I/O interface between a protocol and the simulator.
//!
//! A protocol's type holds one node's volatile state. Each handler receives an event and a [`Context`],
//! updates the state and queues effects in the context. A handler never accesses a clock, a random source or
//! the network directly.
//!
//! A protocol's guarantees are in [`Properties`](super::Properties), and its display and commands are in
//! [`ProtocolView`](super::ProtocolView).

use super::byzantine::ByzantineFault;
use super::display::pseudocode::ExecutedLine;
use super::display::story::StoryLine;
use super::display::value::{StagePosition, Value};
use super::display::view::Message;
use super::history::{Operation, Outcome};
use super::ids::{Micros, NodeId};
use super::network::{DelayRule, LinkKind};
use super::param::Config;
use super::rng::{Probability, RandomStream};
use serde::Serialize;

/// See [`Protocol::TIMEOUTS`].
pub type Timeouts = &'static [&'static [crate::setting::Ms]];

#[derive(Clone, Debug)]
pub struct NodeSpec<P: Protocol> {
    /// The display name, e.g. `n1`.
    pub name: String,
    pub kind: P::Kind,
    /// A one-word name for the node's kind, e.g. `server` or `client`.
    pub role: &'static str,
    pub place: StagePosition,
    /// The initial contents of the node's disk.
    pub disk: P::Disk,
}

impl<P: Protocol> NodeSpec<P> {
    /// Describes a node with the role `server`.
    pub fn server(name: impl Into<String>, kind: P::Kind, disk: P::Disk) -> Self {
        NodeSpec { name: name.into(), kind, role: "server", place: StagePosition::Ring, disk }
    }

    /// Returns `count` copies of this node, whose names end in 1, 2 and so on.
    pub fn numbered(self, count: u64) -> impl Iterator<Item = Self> {
        (0..count).map(move |index| NodeSpec {
            name: format!("{}{}", self.name, index + 1),
            disk: self.disk.clone(),
            ..self
        })
    }
}

impl<P: Protocol<Disk: Default>> NodeSpec<P> {
    /// Describes one of the peers, with an empty disk.
    pub fn peer(name: impl Into<String>, kind: P::Kind, role: &'static str) -> Self {
        NodeSpec { name: name.into(), kind, role, place: StagePosition::Ring, disk: P::Disk::default() }
    }

    /// Describes a node that isn't one of the peers, such as a client, with an empty disk.
    pub fn side(name: impl Into<String>, kind: P::Kind, role: &'static str) -> Self {
        NodeSpec { place: StagePosition::Side, ..NodeSpec::peer(name, kind, role) }
    }
}

/// The state of a node, as seen by monitors and overviews.
#[derive(Clone, Debug, Serialize)]
pub struct NodeState<P: Protocol> {
    /// The volatile state, or `None` while the node is crashed.
    pub state: Option<P>,
    /// Persistent state.
    pub disk: P::Disk,
    pub health: super::display::value::Health,
    /// The node's fault, as a 1-based index into [`Protocol::BYZANTINE_FAULTS`], or 0 if the node is honest.
    pub fault: u8,
}

impl<P: Protocol> NodeState<P> {
    pub(super) fn byzantine_fault(&self) -> Option<&'static ByzantineFault> {
        P::BYZANTINE_FAULTS.get(usize::from(self.fault).checked_sub(1)?)
    }
}

/// A protocol's logic: the nodes that take part, and how each node handles events.
///
/// The simulator compares states by their serialised bytes, for example to tell whether a handler has written to its
/// disk. A field with `#[serde(skip)]` is invisible to it, so skip only what is derived or merely displayed.
pub trait Protocol: Clone + Serialize + std::fmt::Debug + 'static {
    /// Kinds of node: server, client, coordinator…
    type Kind: Copy + std::fmt::Debug;
    type Message: Message;
    /// Identifies one of a node's timers. Setting a timer again replaces it.
    type Timer: Copy + PartialEq + Serialize + std::fmt::Debug;
    /// A command that the user can give to a node.
    type Command: std::fmt::Debug;
    /// Parameters and bug switches.
    type Config: Config + std::fmt::Debug;
    /// The state that survives a crash.
    type Disk: Clone + Serialize + std::fmt::Debug;

    const LINK_KIND: LinkKind = LinkKind::Datagram;
    const BYZANTINE_FAULTS: &'static [ByzantineFault] = &[];
    /// The settings that are short only so that people can watch a run, and that have to grow with the delays. Each
    /// list ends with a timeout. Before it come the times that must stay in proportion to it, such as its heartbeat.
    const TIMEOUTS: Timeouts = &[];

    /// Returns the participating nodes, in id order.
    fn roster(config: &Self::Config) -> Vec<NodeSpec<Self>>;
    /// Creates a node's volatile state at boot or on restart. Only `cx.disk` survives a restart.
    fn start(kind: Self::Kind, cx: &mut Context<Self>) -> Self;
    fn on_message(&mut self, from: NodeId, message: Self::Message, cx: &mut Context<Self>);
    /// Handles an expired timer. By this point, the timer is no longer set.
    fn on_timer(&mut self, timer: Self::Timer, cx: &mut Context<Self>);
    /// Handles a command from the user.
    fn on_command(&mut self, _command: Self::Command, _cx: &mut Context<Self>) {}
    /// Handles a broken stream link to `peer`. Any messages in flight on the link are lost.
    fn on_disconnect(&mut self, _peer: NodeId, _cx: &mut Context<Self>) {}

    /// Whether a handler that turns `before` into `after` has to wait for a stalled disk.
    fn is_write(before: &Self::Disk, after: &Self::Disk) -> bool {
        postcard::to_vec(before) != postcard::to_vec(after)
    }
    /// Corrects the disk that replaces a wiped one. `new` comes from the roster, so a protocol removes any data
    /// that nodes start with, and copies from `old` whatever isn't really stored on the node.
    fn finish_wipe(_new: &mut Self::Disk, _old: Self::Disk) {}

    /// Returns [`Protocol::LINK_KIND`], unless the protocol is defined at run time.
    fn link_kind(_config: &Self::Config) -> LinkKind {
        Self::LINK_KIND
    }
    /// Delay rules that override the network's settings. The first match wins, and rules added during the run
    /// take precedence.
    fn delay_rules(_config: &Self::Config) -> Vec<DelayRule> {
        Vec::new()
    }
    /// Whether an omniscient adversary holds back a message that is about to arrive. If so, this method is
    /// called again after the network's maximum delay. The method is called at most a few times per message,
    /// so every message arrives eventually.
    fn holds_back(
        _from: NodeId,
        _to: NodeId,
        _message: &Self::Message,
        _nodes: &[NodeState<Self>],
        _config: &Self::Config,
    ) -> bool {
        false
    }
    /// Whether a node is down when the run begins. Property checks don't treat this as a fault that has to
    /// heal first.
    fn is_initially_down(_node: NodeId, _config: &Self::Config) -> bool {
        false
    }
    /// Returns the initial offset (µs) and drift (ppm) of a node's clock. A clock never reads less than 0.
    fn initial_clock_skew(_node: NodeId, _config: &Self::Config) -> (i64, i32) {
        (0, 0)
    }
    /// Returns a node's initial fault, if any. The fault must be one of [`Protocol::BYZANTINE_FAULTS`].
    fn initial_byzantine_fault(_node: NodeId, _config: &Self::Config) -> Option<&'static ByzantineFault> {
        None
    }
    /// Whether messages are held until they are delivered by hand. Called at the start and whenever a
    /// parameter changes.
    fn holds_messages(_config: &Self::Config) -> bool {
        false
    }
}

/// A handler's interface to the simulator. Effects are applied in order after the handler returns.
#[derive(Debug)]
pub struct Context<'a, P: Protocol> {
    pub me: NodeId,
    /// The time on this node's own clock, in µs. The clock might be skewed.
    pub now: Micros,
    /// What to stamp a write with. It differs from `now` only while requests take no time, as when messages are
    /// delivered by hand. It then grows a little with each request, so that a later write gets a later timestamp.
    pub timestamp: Micros,
    /// The longest usual message delay, in µs. A node can't know it, so only the narration may depend on it.
    pub delay_max: Micros,
    pub config: &'a P::Config,
    /// The run's sites. [`Site::of`](crate::Site::of) finds the one that a node is in.
    pub sites: &'a [crate::Site],
    /// The persistent state, which survives a crash.
    pub disk: &'a mut P::Disk,
    pub fault: Option<&'static ByzantineFault>,
    pub(super) rng: &'a mut RandomStream,
    pub(super) out: &'a mut HandlerEffects<P>,
}

#[derive(Debug)]
pub(super) struct HandlerEffects<P: Protocol> {
    /// Outgoing messages. Each becomes `None` once the world has taken it.
    pub sends: Vec<Option<P::Message>>,
    pub timers: Vec<(P::Timer, Option<Micros>)>,
    pub outbox: UntypedEffects,
    /// The most recently parsed command.
    pub command: Option<P::Command>,
}

/// The protocol-independent part of a handler's effects.
#[derive(Debug, Default)]
pub(super) struct UntypedEffects {
    /// The receiver of each outgoing message.
    pub receivers: Vec<NodeId>,
    /// Timer changes, keyed by index in the node's timer table.
    pub timers: Vec<(u16, Option<Micros>)>,
    pub lines: Vec<StoryLine>,
    pub invoked: Vec<Operation>,
    pub answered: Vec<(u32, Outcome)>,
    /// The operations that ended in this event.
    pub ended: Vec<u32>,
    pub next_operation: u32,
    /// Whether the handler has ended its node's process.
    pub has_exited: bool,
    /// Whether the story is being recorded.
    pub listening: bool,
    /// The lines of pseudocode that the handler has run, if they are being recorded.
    pub executed: Option<Vec<ExecutedLine>>,
}

impl<P: Protocol> Default for HandlerEffects<P> {
    fn default() -> Self {
        HandlerEffects {
            sends: Vec::new(),
            timers: Vec::new(),
            outbox: UntypedEffects::default(),
            command: None,
        }
    }
}

impl<P: Protocol> Context<'_, P> {
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.out.outbox.receivers.push(to);
        self.out.sends.push(Some(message));
    }

    /// Sets a timer to fire in `after` µs on this node's clock, replacing any previous deadline.
    pub fn set_timer(&mut self, timer: P::Timer, after: Micros) {
        self.out.timers.push((timer, Some(after)));
    }

    /// Cancels a timer. Does nothing if the timer is not set.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.out.timers.push((timer, None));
    }

    /// Ends this node's process once the handler has returned. The node then counts as crashed.
    pub fn exit(&mut self) {
        self.out.outbox.has_exited = true;
    }

    /// Returns a random integer in `low..=high` from this node's own random stream.
    pub fn random(&mut self, low: u64, high: u64) -> u64 {
        self.rng.random_in_range(low, high)
    }

    /// A uniformly random element, or `None` if the slice is empty.
    pub fn random_choice<'t, T>(&mut self, these: &'t [T]) -> Option<&'t T> {
        let last = these.len().checked_sub(1)?;
        these.get(self.random(0, last as u64) as usize)
    }

    /// Picks one of the first `count` nodes uniformly at random. The node given as `but` is excluded unless
    /// it is the only one.
    pub fn random_node(&mut self, count: u64, but: Option<NodeId>) -> NodeId {
        let Some(but) = but.map(|but| u64::from(but.0)).filter(|but| count > 1 && *but < count) else {
            return NodeId(self.random(0, count - 1) as u16);
        };
        let drawn = self.random(0, count - 2);
        NodeId((drawn + u64::from(drawn >= but)) as u16)
    }

    pub fn has_byzantine_fault(&self, fault: &ByzantineFault) -> bool {
        self.fault.is_some_and(|mine| mine.id == fault.id)
    }

    pub fn random_bool(&mut self, chance: Probability) -> bool {
        self.rng.random_bool(chance)
    }

    /// Whether the story is being recorded. `narrate!` checks this before building a sentence.
    pub fn is_story_recorded(&self) -> bool {
        self.out.outbox.listening
    }

    /// Adds a sentence to the story; see `narrate!`.
    pub fn narrate(&mut self, line: StoryLine) {
        self.out.outbox.lines.push(line);
    }

    /// Whether lines of pseudocode are being recorded. `ran!` checks this before it evaluates their values.
    pub fn is_pseudocode_recorded(&self) -> bool {
        self.out.outbox.executed.is_some()
    }

    /// Records a line of pseudocode; see `ran!`.
    pub fn report_line(&mut self, id: &'static str, values: Vec<Value>) {
        if let Some(lines) = &mut self.out.outbox.executed {
            lines.push(ExecutedLine { id, values });
        }
    }

    /// Records the start of a client operation and returns its number, to be passed to
    /// [`Context::end_operation`].
    pub fn begin_operation(&mut self, f: &'static str, key: &str, value: Option<&str>) -> u32 {
        let key = key.to_owned();
        let value = value.map(str::to_owned);
        let client = self.me;
        self.out.outbox.invoked.push(Operation {
            client,
            f,
            key,
            value,
            expected: None,
            invoked: 0,
            ended: None,
            events: (0, 0),
        });
        self.out.outbox.next_operation += 1;
        self.out.outbox.next_operation - 1
    }

    /// Like [`Context::begin_operation`], for an operation that writes `value` only if `key` holds `expected`.
    pub fn begin_compare_and_set(&mut self, key: &str, expected: Option<String>, value: Option<&str>) -> u32 {
        let number = self.begin_operation(Operation::CAS, key, value);
        if let Some(operation) = self.out.outbox.invoked.last_mut() {
            operation.expected = expected;
        }
        number
    }

    /// Records the outcome of a client operation.
    pub fn end_operation(&mut self, operation: u32, outcome: Outcome) {
        self.out.outbox.answered.push((operation, outcome));
    }
}
