//! The contract between a protocol and the world (sans I/O): its rules.
//!
//! A protocol's type is one node's volatile state. It is handed an event and a [`Context`], changes itself, and
//! leaves effects in the context. It never reads a clock, a random source or the network by itself.
//!
//! What it promises is [`Properties`](super::Properties), what people see of it and can do with it [`ProtocolView`](super::ProtocolView).

use super::byzantine::ByzantineFault;
use super::history::{Operation, Outcome};
use super::ids::{Micros, NodeId};
use super::network::{DelayRule, LinkKind};
use super::param::Config;
use super::rng::{Probability, RandomStream};
use super::story::StoryLine;
use super::value::StagePosition;
use super::view::Message;
use serde::Serialize;

/// A member of the roster.
#[derive(Clone, Debug)]
pub struct NodeSpec<P: Protocol> {
    /// What people call it: `n1`.
    pub name: String,
    /// What kind of node sits here.
    pub kind: P::Kind,
    /// The kind in a word: `server`, `client`.
    pub role: &'static str,
    /// Where it stands.
    pub place: StagePosition,
    /// What is on its disk at first.
    pub disk: P::Disk,
}

/// A node as monitors and overviews see it.
#[derive(Clone, Debug, Serialize)]
pub struct NodeState<P: Protocol> {
    /// Volatile state; none = crashed.
    pub state: Option<P>,
    /// Persistent state.
    pub disk: P::Disk,
    /// Whether it runs.
    pub health: super::value::Health,
    /// How it lies: the place in [`Protocol::BYZANTINE_FAULTS`], from 1; 0 = it is honest.
    pub fault: u8,
}

impl<P: Protocol> NodeState<P> {
    /// How it lies, if it does.
    pub(super) fn byzantine_fault(&self) -> Option<&'static ByzantineFault> {
        P::BYZANTINE_FAULTS.get(usize::from(self.fault).checked_sub(1)?)
    }
}

/// A protocol's rules: who takes part, and what a node does with what happens to it.
pub trait Protocol: Clone + Serialize + std::fmt::Debug + 'static {
    /// Kinds of node: server, client, coordinator…
    type Kind: Copy + std::fmt::Debug;
    /// What nodes say to each other.
    type Message: Message + std::fmt::Debug;
    /// A node's timers, by name: setting one again replaces it.
    type Timer: Copy + PartialEq + Serialize + std::fmt::Debug;
    /// What people can tell a node to do.
    type Command: std::fmt::Debug;
    /// Parameters and bug switches.
    type Config: Config + std::fmt::Debug;
    /// What survives a crash.
    type Disk: Clone + Serialize + std::fmt::Debug;

    /// What kind of channel links nodes.
    const LINK_KIND: LinkKind = LinkKind::Datagram;
    /// The ways in which its nodes can lie, if it is about that.
    const BYZANTINE_FAULTS: &'static [ByzantineFault] = &[];

    /// Who takes part, in the order of their ids.
    fn roster(config: &Self::Config) -> Vec<NodeSpec<Self>>;
    /// Boot and restart alike: memory is new, `cx.disk` is what survived.
    fn start(kind: Self::Kind, cx: &mut Context<Self>) -> Self;
    /// A message has arrived.
    fn on_message(&mut self, from: NodeId, message: Self::Message, cx: &mut Context<Self>);
    /// A timer has fired; it is no longer set.
    fn on_timer(&mut self, timer: Self::Timer, cx: &mut Context<Self>);
    /// Somebody told this node to do something.
    fn on_command(&mut self, command: Self::Command, cx: &mut Context<Self>);
    /// A stream link to `peer` broke: what was in flight on it is lost.
    fn on_disconnect(&mut self, _peer: NodeId, _cx: &mut Context<Self>) {}

    /// Delay rules that override the network's settings. The first match applies, and rules added to the run
    /// come first.
    fn delay_rules(_config: &Self::Config) -> Vec<DelayRule> {
        Vec::new()
    }
    /// Whether an adversary that sees all nodes holds back a message that is about to arrive. It is asked again after the
    /// network's longest delay, but only a few times: every message arrives eventually.
    fn holds_back(
        _from: NodeId,
        _to: NodeId,
        _message: &Self::Message,
        _nodes: &[NodeState<Self>],
        _config: &Self::Config,
    ) -> bool {
        false
    }
    /// Whether a node is down when the run begins. That is no fault that is to heal before properties are judged.
    fn is_initially_down(_node: NodeId, _config: &Self::Config) -> bool {
        false
    }
    /// How a node's clock runs when the run begins: its offset (µs; no clock shows less than 0) and its drift (ppm).
    fn initial_clock_skew(_node: NodeId, _config: &Self::Config) -> (i64, i32) {
        (0, 0)
    }
    /// How a node lies when the run begins, if it does: one of [`Protocol::BYZANTINE_FAULTS`].
    fn initial_byzantine_fault(_node: NodeId, _config: &Self::Config) -> Option<&'static ByzantineFault> {
        None
    }
    /// Whether messages wait until they are delivered by hand; asked at the start and when a parameter changes.
    fn holds_messages(_config: &Self::Config) -> bool {
        false
    }
}

/// What a handler knows and may do. Effects take place when the handler returns, in the order in which it left
/// them.
#[derive(Debug)]
pub struct Context<'a, P: Protocol> {
    /// This node.
    pub me: NodeId,
    /// This node's own clock, which may be off, µs.
    pub now: Micros,
    /// The parameters.
    pub config: &'a P::Config,
    /// Persistent state: what is written here survives a crash.
    pub disk: &'a mut P::Disk,
    /// How this node lies, if it does.
    pub fault: Option<&'static ByzantineFault>,
    pub(super) rng: &'a mut RandomStream,
    pub(super) out: &'a mut HandlerEffects<P>,
}

/// What a handler left to be done.
#[derive(Debug)]
pub(super) struct HandlerEffects<P: Protocol> {
    /// Messages, until the world takes them.
    pub sends: Vec<Option<P::Message>>,
    pub timers: Vec<(P::Timer, Option<Micros>)>,
    pub outbox: UntypedEffects,
    /// The command that was read last.
    pub command: Option<P::Command>,
}

/// The part of it that knows no protocol.
#[derive(Debug, Default)]
pub(super) struct UntypedEffects {
    /// Who the messages are for.
    pub receivers: Vec<NodeId>,
    /// Timers by their place in the node's table.
    pub timers: Vec<(u16, Option<Micros>)>,
    pub lines: Vec<StoryLine>,
    pub invoked: Vec<Operation>,
    pub answered: Vec<(u32, Outcome)>,
    /// The operations that ended in this event.
    pub ended: Vec<u32>,
    /// The id of the next operation.
    pub next_operation: u32,
    /// Whether anybody reads the story.
    pub listening: bool,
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
    /// Sends a message.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.out.outbox.receivers.push(to);
        self.out.sends.push(Some(message));
    }

    /// Sets a timer to fire after so many µs of this node's clock; setting it again replaces it.
    pub fn set_timer(&mut self, timer: P::Timer, after: Micros) {
        self.out.timers.push((timer, Some(after)));
    }

    /// Stops a timer; nothing happens when it is not set.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.out.timers.push((timer, None));
    }

    /// A random whole number in `low..=high`, from this node's own stream.
    pub fn random(&mut self, low: u64, high: u64) -> u64 {
        self.rng.random_in_range(low, high)
    }

    /// A uniformly random element, or `None` if the slice is empty.
    pub fn random_choice<'t, T>(&mut self, these: &'t [T]) -> Option<&'t T> {
        let last = these.len().checked_sub(1)?;
        these.get(self.random(0, last as u64) as usize)
    }

    /// A uniformly random node among the first `count`, other than `but` unless that is the only one.
    pub fn random_node(&mut self, count: u64, but: Option<NodeId>) -> NodeId {
        let Some(but) = but.map(|but| u64::from(but.0)).filter(|but| count > 1 && *but < count) else {
            return NodeId(self.random(0, count - 1) as u16);
        };
        let drawn = self.random(0, count - 2);
        NodeId((drawn + u64::from(drawn >= but)) as u16)
    }

    /// Whether this node lies, and in this way.
    pub fn has_byzantine_fault(&self, lie: &ByzantineFault) -> bool {
        self.fault.is_some_and(|mine| mine.id == lie.id)
    }

    /// True with the given chance.
    pub fn random_bool(&mut self, chance: Probability) -> bool {
        self.rng.random_bool(chance)
    }

    /// Whether anybody reads the story: `narrate!` asks before it puts a sentence together.
    pub fn is_story_recorded(&self) -> bool {
        self.out.outbox.listening
    }

    /// Adds a sentence to the story; see `narrate!`.
    pub fn narrate(&mut self, line: StoryLine) {
        self.out.outbox.lines.push(line);
    }

    /// A client operation begins; returns its number for [`Context::end_operation`].
    pub fn begin_operation(&mut self, f: &'static str, key: &str, value: Option<&str>) -> u32 {
        let (key, value) = (key.to_owned(), value.map(str::to_owned));
        let client = self.me;
        self.out.outbox.invoked.push(Operation {
            client,
            f,
            key,
            value,
            invoked: 0,
            ended: None,
            events: (0, 0),
        });
        self.out.outbox.next_operation += 1;
        self.out.outbox.next_operation - 1
    }

    /// A client operation ends.
    pub fn end_operation(&mut self, operation: u32, outcome: Outcome) {
        self.out.outbox.answered.push((operation, outcome));
    }
}
