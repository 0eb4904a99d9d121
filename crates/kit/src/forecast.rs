//! Finds out what is going to happen by running a copy of the world, so that a status is right under any faults
//! and settings.

use netsplit_sim::{
    Input, LiveContext, Micros, NodeId, NodeSet, Outcome, ProtocolView, RunOutcome, Sim, When, World,
};

/// The most events in one forecast. The page makes forecasts between two frames.
const EVENTS_MAX: u64 = 20_000;
/// Most forecasts are settled early, so the outcome is checked this often.
const EVENTS_BETWEEN_CHECKS: u64 = 24;

/// Runs `future` for up to `horizon` µs, and returns whether `is_done` came true.
pub fn eventually<S: Sim + ?Sized>(
    future: &mut S,
    horizon: Micros,
    mut is_done: impl FnMut(&S) -> bool,
) -> bool {
    let at = future.when().at.saturating_add(horizon);
    let last_event = future.when().events + EVENTS_MAX;
    while !is_done(future) {
        let here = future.when();
        let next = When { at, events: here.events + EVENTS_BETWEEN_CHECKS };
        if here.at >= at || here.events >= last_event || future.run(next, None) == RunOutcome::Stuck {
            return false;
        }
    }
    true
}

/// Returns a copy of the world that has run for another `time` µs.
pub fn later<P: ProtocolView>(world: &LiveContext<P>, time: Micros) -> World<P> {
    let mut future = world.future();
    eventually(&mut future, time, |_| false);
    future
}

/// Gives each client its request, and returns the clients that complete a new operation within `horizon` µs.
///
/// Leave out the clients that can't possibly be served, because they make the forecast run to its end.
pub fn served_clients(future: &mut dyn Sim, requests: &[Input], horizon: Micros) -> NodeSet {
    let first = future.client_operations().len();
    let clients: Vec<NodeId> = requests.iter().filter_map(|request| Some(request.command()?.0)).collect();
    for request in requests {
        future.apply_input(request, None).expect("a lab accepts its own requests");
    }
    let is_served = |world: &dyn Sim, client: NodeId| {
        let mut new = world.client_operations().iter_from(first);
        new.any(|operation| {
            operation.client == client && matches!(operation.ended, Some((_, Outcome::Ok(_))))
        })
    };
    eventually(future, horizon, |world| clients.iter().all(|client| is_served(world, *client)));
    clients.into_iter().filter(|client| is_served(future, *client)).collect()
}
