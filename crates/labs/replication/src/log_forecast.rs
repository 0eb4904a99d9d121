//! Finds out which clients a replicated service will serve, once it has reacted to the faults that are in place.

use netsplit_kit::forecast::eventually;
use netsplit_kit::remedy::after;
use netsplit_kit::script::set;
use netsplit_sim::{Input, LiveContext, Micros, NodeId, NodeSet, Outcome, ProtocolView, Setting, Sim, World};

/// Returns a copy of the world in which `quiet` has stopped the random workload, and any faults have lasted for
/// another `reaction_time` µs.
pub fn settled<P: ProtocolView>(world: &LiveContext<P>, quiet: Setting, reaction_time: Micros) -> World<P> {
    let mut future = after(world, &[set(quiet)]);
    if !world.network.cuts.is_empty() || world.ids().any(|node| !world.inputs_that_revive(node).is_empty()) {
        eventually::<dyn Sim>(&mut future, reaction_time, |_| false);
    }
    future
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Access {
    Read,
    Write,
}

/// Sends `requests`, and returns the clients that complete a new operation of that kind within `horizon` µs. The
/// kind matters because a client's queue can hold both.
pub fn completing(future: &mut dyn Sim, access: Access, requests: &[Input], horizon: Micros) -> NodeSet {
    let first = future.client_operations().len();
    for request in requests {
        future.apply_input(request, None).expect("a lab accepts its own requests");
    }
    let clients = || requests.iter().filter_map(|request| Some(request.command()?.0));
    let is_served = |world: &dyn Sim, client: NodeId| {
        world.client_operations().iter_from(first).any(|operation| {
            operation.client == client
                && operation.value.is_some() == (access == Access::Write)
                && matches!(operation.ended, Some((_, Outcome::Ok(_))))
        })
    };
    eventually(future, horizon, |world| clients().all(|client| is_served(world, client)));
    clients().filter(|client| is_served(future, *client)).collect()
}
