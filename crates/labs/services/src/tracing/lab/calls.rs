//! Follows an order down the call tree, to see whether it succeeds and which spans it leaves.

use super::live::World;
use crate::tracing::customer::GIVES_UP;
use crate::tracing::{BANK, COLLECTOR, CUSTOMER, WEB, service_spec};
use netsplit_kit::reach::{can_talk, delivers};
use netsplit_sim::{Micros, NodeId};

pub fn callees(node: NodeId) -> impl Iterator<Item = NodeId> {
    service_spec(node).into_iter().flat_map(|spec| spec.calls).map(|place| NodeId(WEB.0 + place))
}

/// Returns the services that an order reaches and that can report their spans.
pub fn reporters(world: &World) -> Vec<NodeId> {
    let mut reporters = Vec::new();
    let mut calls = vec![(CUSTOMER, WEB)];
    while let Some((caller, service)) = calls.pop() {
        if delivers(world, caller, service) {
            reporters.extend(delivers(world, service, COLLECTOR).then_some(service));
            calls.extend(callees(service).map(|callee| (service, callee)));
        }
    }
    reporters
}

pub fn can_succeed(world: &World) -> bool {
    let config = world.config;
    let work = if config.vary { 0 } else { config.work };
    let bank = if config.slow == 1 { config.delay } else { work };
    Timing { message: world.network.config.delay_min, work, bank }.call(world, CUSTOMER, WEB).is_some()
}

pub fn can_time_out(world: &World) -> bool {
    let config = world.config;
    // Random work has no upper bound, but a chain of services rarely takes twice its mean.
    let work = if config.vary { 2 * config.work } else { config.work };
    let bank = if config.slow > 0 { config.delay.max(work) } else { work };
    Timing { message: world.network.config.delay_max, work, bank }.call(world, CUSTOMER, WEB).is_none()
}

/// How long each step of an order takes, in µs.
struct Timing {
    message: Micros,
    work: Micros,
    bank: Micros,
}

impl Timing {
    /// Returns how long a call takes, or `None` if it fails.
    fn call(&self, world: &World, caller: NodeId, service: NodeId) -> Option<Micros> {
        let config = world.config;
        let calls = callees(service).count();
        let awaited = match (config.wait, config.at_once) {
            (true, _) => calls,
            (false, false) => calls.saturating_sub(1),
            (false, true) => 0,
        };
        let mut wait = 0;
        for callee in callees(service).take(awaited) {
            let time = self.call(world, service, callee)?;
            wait = if config.at_once { time.max(wait) } else { time + wait };
        }
        let time = 2 * self.message + wait + if service == BANK { self.bank } else { self.work };
        let timeout = if caller == CUSTOMER { GIVES_UP } else { config.patience };
        (can_talk(world, caller, service) && time < timeout).then_some(time)
    }
}
