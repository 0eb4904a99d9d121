//! One handler call outside a world: for model checkers, which go through every order of events instead of one.
//!
//! There is no time and no chance here: the clock stands at 0, and the node draws the first numbers of a fresh stream in
//! every call, so that the same node does the same in the same event. What the handler leaves is handed back; nothing
//! is carried out.

use super::ids::{Micros, NodeId};
use super::protocol::{Context, HandlerEffects, NodeState, Protocol};
use super::rng::RandomStream;
use super::value::Health;

/// What happens to a node.
#[derive(Debug)]
pub enum NodeEvent<P: Protocol> {
    /// It boots or restarts: memory is new, the disk is what survived.
    Start(P::Kind),
    /// A message arrives.
    Message(NodeId, P::Message),
    /// A timer fires; it is no longer set.
    Timer(P::Timer),
    /// Somebody tells it to do something.
    Command(P::Command),
    /// The stream link to this node broke.
    Disconnect(NodeId),
}

/// What a handler left to be done, in its order.
#[derive(Debug)]
pub struct StepEffects<P: Protocol> {
    /// Messages, each with its receiver.
    pub sends: Vec<(NodeId, P::Message)>,
    /// Timers set to fire after so many µs, or stopped.
    pub timers: Vec<(P::Timer, Option<Micros>)>,
}

/// Lets a node handle one event. A crashed node handles nothing but its start.
pub fn run_one_handler<P: Protocol>(
    me: NodeId,
    slot: &mut NodeState<P>,
    config: &P::Config,
    event: NodeEvent<P>,
) -> StepEffects<P> {
    let mut effects = HandlerEffects::default();
    let mut cx = Context {
        me,
        now: 0,
        config,
        fault: slot.byzantine_fault(),
        disk: &mut slot.disk,
        rng: &mut RandomStream::new(0, me),
        out: &mut effects,
    };
    match (event, &mut slot.state) {
        (NodeEvent::Start(kind), state) => {
            *state = Some(P::start(kind, &mut cx));
            slot.health = Health::Up;
        }
        (NodeEvent::Message(from, message), Some(node)) => node.on_message(from, message, &mut cx),
        (NodeEvent::Timer(timer), Some(node)) => node.on_timer(timer, &mut cx),
        (NodeEvent::Command(command), Some(node)) => node.on_command(command, &mut cx),
        (NodeEvent::Disconnect(peer), Some(node)) => node.on_disconnect(peer, &mut cx),
        (_, None) => {}
    }
    let sends = effects.outbox.receivers.into_iter().zip(effects.sends.into_iter().flatten()).collect();
    StepEffects { sends, timers: effects.timers }
}
