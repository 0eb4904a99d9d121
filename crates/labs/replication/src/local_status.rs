//! The needs and the words that the stores of [`crate::local_clients`] have in common.

use crate::convergence::{
    converging, divergence_headline, diverging, left_behind, replicas, working_replicas,
};
use crate::local_clients::{Store, clients, home, key};
use crate::observed::{is_in_reach, no_requests};
use netsplit_kit::reach::{components, delivers, is_responsive};
use netsplit_kit::script::run_command;
use netsplit_kit::status_words::{lost_replies, names, outages};
use netsplit_sim::{
    Attempt, Description, Input, LiveContext, Need, NodeId, NodeSet, Observation, Outcome, Progress, Request,
    ServiceState, sentences,
};
use netsplit_text::t;

/// A client's write is acknowledged.
pub const WRITE: u32 = 0;
pub const READ: u32 = 1;
/// A client's write is acknowledged, and reaches every working replica.
pub const REPLICATION: u32 = 2;

/// A write is followed to the replicas under a new key that begins with this.
const TRACER: &str = "trace";

/// Has the client send one request, to the server of its own choice.
pub fn request<P: Store>(world: &LiveContext<P>, need: Need) -> Request {
    Request { inputs: vec![command(world, need, None)], mark: 1 }
}

/// Has the client send a request to every server in turn.
pub fn request_everywhere<P: Store>(world: &LiveContext<P>, need: Need) -> Request {
    let inputs: Vec<Input> = replicas(world).map(|server| command(world, need, Some(server))).collect();
    Request { mark: inputs.len() as u64, inputs }
}

fn command<P: Store>(world: &LiveContext<P>, need: Need, server: Option<NodeId>) -> Input {
    let tracer = format!("{TRACER}{}", world.commands_given + server.map_or(0, |it| u64::from(it.0)));
    let mut arguments = vec![("key", if need.part == REPLICATION { tracer.as_str() } else { key(world) })];
    arguments.extend((need.part != READ).then_some(("value", "0")));
    arguments.extend(server.map(|server| ("to", world.name(server))));
    run_command(need.user, kind_of(need), &arguments)
}

fn kind_of(need: Need) -> &'static str {
    if need.part == READ { "read" } else { "write" }
}

/// The attempt's mark says how many requests have to succeed.
pub fn progress<P: Store>(world: &LiveContext<P>, attempt: &Attempt) -> Progress {
    let need = attempt.need;
    let operations = world.operations().iter_from(attempt.first_operation);
    let mut successes = 0;
    for operation in operations.filter(|it| it.client == need.user && it.f == kind_of(need)) {
        match operation.ended {
            None => {}
            Some((_, Outcome::Ok(_))) => {
                successes += u64::from(need.part != REPLICATION || is_replicated(world, &operation.key));
            }
            Some(_) => return Progress::Failed,
        }
        if successes >= attempt.mark {
            return Progress::Served;
        }
    }
    Progress::Waiting
}

fn is_replicated<P: Store>(world: &LiveContext<P>, key: &str) -> bool {
    key.starts_with(TRACER) && working_replicas(world).iter().all(|it| P::has_key(world.node(it).disk, key))
}

/// Whether a server is out of action, and its client isn't running either. Killing a client that isn't served must
/// not look like a repair.
pub fn is_site_deserted<P: Store>(world: &LiveContext<P>) -> bool {
    let mut clients = world.ids().skip(replicas(world).count());
    clients.any(|client| !world.is_up(client) && !is_responsive(world, home(world, client)))
}

/// Returns the clients that can't read or can't write.
pub fn refused(observation: &Observation) -> NodeSet {
    observation.unmet.iter().filter(|need| need.part != REPLICATION).map(|need| need.user).collect()
}

/// Returns the headline of a store that doesn't serve all its running clients.
pub fn availability<P: Store>(world: &LiveContext<P>, observation: &Observation) -> String {
    let refused = refused(observation);
    let served: NodeSet = clients(world).filter(|client| !refused.contains(*client)).collect();
    if observation.met.is_empty() {
        t!("Unavailable.").to_owned()
    } else if served.is_empty() {
        t!("Partly available.").to_owned()
    } else {
        t!("Available only to {clients}.", clients = names(world, served.iter()))
    }
}

/// Names a client that stays with a server that is out of reach, although a different server `can_serve` it.
pub fn without_failover<P: Store>(
    world: &LiveContext<P>,
    refused: &NodeSet,
    can_serve: fn(&LiveContext<P>, NodeId) -> bool,
) -> Option<String> {
    let has_alternative =
        |client| replicas(world).any(|server| is_in_reach(world, client, server) && can_serve(world, server));
    let client =
        refused.iter().find(|it| !is_in_reach(world, *it, home(world, *it)) && has_alternative(*it))?;
    let server = home(world, client);
    let name = world.title(client);
    if !is_responsive(world, server) {
        return Some(sentences(&[&outages(world, [server]), &t!("{name} doesn't fail over.", name)]));
    }
    lost_replies(world, [client], [server]).or_else(|| {
        Some(t!(
            "{client} can't reach {server}, and doesn't fail over.",
            client = name,
            server = world.title(server)
        ))
    })
}

/// Describes replicas that stay apart. `consequence` says what a partition between them means.
pub fn divergence<P: Store>(
    world: &LiveContext<P>,
    observation: &Observation,
    consequence: &str,
) -> Option<Description> {
    let groups = components(working_replicas(world).iter().collect(), &|from, to| delivers(world, from, to));
    if let [first, others @ ..] = &groups[..]
        && !others.is_empty()
    {
        return Some(diverging(world, first[0], &NodeSet::from(others.concat()), consequence));
    }
    let is_one_way = !observation.unmet.is_empty() && !world.network.cuts.is_empty();
    left_behind(world, observation)
        .or_else(|| is_one_way.then(|| Description::new(divergence_headline(world), "")))
}

/// Describes a store in any state. `guarantee` is what it promises while it works, and `trouble` has the words for
/// a store that doesn't.
pub fn describe_store<P: Store>(
    world: &LiveContext<P>,
    observation: &Observation,
    guarantee: &str,
    trouble: fn(&LiveContext<P>, &Observation) -> Option<Description>,
) -> Description {
    let description = match observation.state {
        _ if clients(world).next().is_none() => Some(no_requests()),
        ServiceState::Working if world.network.cuts.is_empty() => {
            Some(Description::new(t!("Available."), guarantee))
        }
        ServiceState::Recovering => converging(world, observation),
        ServiceState::Partial | ServiceState::Blocked => trouble(world, observation),
        _ => None,
    };
    description.unwrap_or_default()
}
