//! Runs a single handler outside a world, for model checkers that explore every ordering of events.
//!
//! The clock always reads 0 and each call gets a fresh random stream, so the same state and event always give
//! the same result. The handler's effects are returned rather than applied.

use super::display::value::Health;
use super::ids::{Micros, NodeId};
use super::protocol::{Context, HandlerEffects, NodeState, Protocol};
use super::rng::RandomStream;

#[derive(Debug)]
pub enum NodeEvent<P: Protocol> {
    /// The node boots or restarts. Only its disk survives a restart.
    Start(P::Kind),
    Message(NodeId, P::Message),
    /// A timer fires and is no longer set.
    Timer(P::Timer),
    /// The user gives the node a command.
    Command(P::Command),
    /// The stream link to the given node has broken.
    Disconnect(NodeId),
}

/// The effects queued by a handler, in order.
#[derive(Debug)]
pub struct StepEffects<P: Protocol> {
    /// Messages, each with its receiver.
    pub sends: Vec<(NodeId, P::Message)>,
    /// Timer changes: a delay in µs, or `None` to cancel the timer.
    pub timers: Vec<(P::Timer, Option<Micros>)>,
}

/// Runs a node's handler for one event. A crashed node ignores every event except `Start`.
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
        timestamp: 0,
        delay_max: 0,
        config,
        sites: &[],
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
