//! Tries a few requests from the lab's fault model, each on its own copy of the world.
//!
//! A request can fail for reasons of its own, such as a missing key. A failure therefore counts only if the same
//! request succeeds once the faults have been repaired.

use crate::lab::Lab;
use netsplit_kit::forecast::eventually;
use netsplit_kit::lab::Participants;
use netsplit_sim::{Health, Input, Micros, NodeId, NodeSet, Operation, Outcome, RandomStream, Sim};

/// A world with more nodes, or more messages in flight, is too slow to copy and run between two frames.
const NODES_MAX: usize = 20;
const FLIGHTS_MAX: usize = 500;
/// How many commands are drawn from the fault model, and how many of them are tried.
const DRAWS: usize = 24;
const REQUESTS_MAX: usize = 6;
/// The most events for which one request is followed.
const EVENTS_MAX: u64 = 1_200;
/// Response times vary by up to this many message delays for no particular reason.
const JITTER_DELAYS: u64 = 6;

#[derive(Default)]
pub struct Trial {
    /// The clients with a request that succeeded.
    pub served: NodeSet,
    /// The clients with a request that succeeded only after the repairs.
    pub failed: NodeSet,
    /// Whether even the quickest request took much longer than it would a little later.
    pub is_delayed: bool,
}

enum Attempt {
    /// Holds the response time, in µs.
    Served(Micros),
    Failed,
    /// The events ran out before the request had waited for long.
    Undecided,
}

fn can_try(lab: &Lab, world: &dyn Sim) -> bool {
    lab.program().is_none() && world.node_names().len() <= NODES_MAX && world.flight_count() <= FLIGHTS_MAX
}

impl Trial {
    /// Whether a world without faults isn't ready for requests yet. Usually, one quick reply settles that.
    pub fn finds_delay(lab: &Lab, world: &dyn Sim) -> bool {
        let jitter = JITTER_DELAYS * world.network_config().delay_max;
        let requests = if can_try(lab, world) { requests(lab, world) } else { Vec::new() };
        let serves_within = |world: &dyn Sim, time: Micros| {
            requests.iter().any(|request| matches!(request.attempt(world, time), Attempt::Served(_)))
        };
        if requests.is_empty() || serves_within(world, jitter) {
            return false;
        }
        let (mut later, last_event) = (world.future(), world.when().events + EVENTS_MAX);
        eventually(&mut *later, lab.about.fault_model.length, |later| later.when().events > last_event);
        // The stricter limit keeps the status from flickering where requests usually take about this long.
        serves_within(&*later, jitter * 2 / 3)
    }

    /// Returns `None` if the lab has no requests, or if they show nothing.
    pub fn run(lab: &Lab, world: &dyn Sim, repairs: &[Input]) -> Option<Self> {
        if !can_try(lab, world) {
            return None;
        }
        let (horizon, mut repaired) = (lab.about.fault_model.length, world.future());
        repairs.iter().try_for_each(|repair| repaired.apply_input(repair, None)).ok()?;
        let (mut trial, mut times) = (Trial::default(), Vec::new());
        for request in requests(lab, world) {
            match request.attempt(world, horizon) {
                Attempt::Served(took) => {
                    trial.served.insert(request.client);
                    times.push((took, request));
                }
                Attempt::Failed if matches!(request.attempt(&*repaired, horizon), Attempt::Served(_)) => {
                    trial.failed.insert(request.client);
                }
                Attempt::Failed => {}
                Attempt::Undecided => return None,
            }
        }
        let jitter = JITTER_DELAYS * world.network_config().delay_max;
        let quickest = times.into_iter().min_by_key(|(took, _)| *took).filter(|(took, _)| *took > jitter);
        trial.is_delayed = quickest.is_some_and(|(took, request)| {
            let mut later = world.future();
            eventually(&mut *later, took, |_| false);
            matches!(request.attempt(&*later, horizon), Attempt::Served(then) if took > 2 * then + jitter)
        });
        (!trial.served.is_empty() || !trial.failed.is_empty()).then_some(trial)
    }
}

struct Request {
    client: NodeId,
    input: Input,
}

/// Returns the requests to try. They are the same at every instant, so that the status doesn't flicker.
fn requests(lab: &Lab, world: &dyn Sim) -> Vec<Request> {
    let (participants, frame, mut random) =
        (Participants::of(world), world.frame(), RandomStream::new(1, NodeId(0)));
    let (mut kinds, mut firsts, mut repeats) = (Vec::new(), Vec::new(), Vec::new());
    for input in (0..DRAWS).filter_map(|_| (lab.about.fault_model.command)(&participants, &mut random)) {
        let Some((client, command)) = input.command() else { continue };
        let kind = (client, command.name.clone());
        let list = if kinds.contains(&kind) { &mut repeats } else { &mut firsts };
        list.push(Request { client, input });
        kinds.push(kind);
    }
    let is_up = |node: NodeId| frame.nodes.get(node.index()).is_some_and(|node| node.health == Health::Up);
    let all = firsts.into_iter().chain(repeats);
    all.filter(|request| is_up(request.client) && request.is_operation(world)).take(REQUESTS_MAX).collect()
}

impl Request {
    /// Whether the command begins a client operation, or has to queue behind one.
    fn is_operation(&self, world: &dyn Sim) -> bool {
        let mut copy = world.fork();
        let latest = Operation::latest_of(world.client_operations(), self.client);
        copy.apply_input(&self.input, None).is_ok()
            && (copy.client_operations().len() > world.client_operations().len()
                || latest.is_some_and(|operation| operation.ended.is_none()))
    }

    fn attempt(&self, world: &dyn Sim, horizon: Micros) -> Attempt {
        let (mut future, start, first) = (world.future(), world.when(), world.client_operations().len());
        if future.apply_input(&self.input, None).is_err() {
            return Attempt::Undecided;
        }
        let end = |world: &dyn Sim| {
            let mut new = world.client_operations().iter_from(first);
            new.find(|operation| operation.client == self.client)?.ended.clone()
        };
        eventually(&mut *future, horizon, |world| {
            end(world).is_some() || world.when().events > start.events + EVENTS_MAX
        });
        match end(&*future) {
            Some((at, Outcome::Ok(_))) => Attempt::Served(at - start.at),
            None if future.when().at < start.at + horizon / 3 => Attempt::Undecided,
            _ => Attempt::Failed,
        }
    }
}
