//! Says whether the pods serve the users, and whether anything would replace one that is lost.

use crate::kubernetes::cluster::PodId;
use crate::kubernetes::kubelet::STARTUP;
use crate::kubernetes::node_controller::is_eviction_suspended;
use crate::kubernetes::properties::running_pods;
use crate::kubernetes::{CONTROL_PLANE, Config, Endpoint, Kind, Kubernetes, SERVICE, USERS, workers};
use netsplit_kit::script::run_command;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Input, Live, LiveContext, MS, Micros, Need, Observation, Progress,
    Repair, Request, Resizing, Service, Split, Timing, Work,
};
use netsplit_text::t;

type World<'a> = LiveContext<'a, Kubernetes>;

/// The time between two requests if the users send none by themselves, in µs.
const PAUSE: Micros = 500 * MS;

/// The two parts of what the users need: that some requests succeed, and that all do.
const ANY_POD: u32 = 0;
const EVERY_POD: u32 = 1;

pub const LIVE: Live<Kubernetes> = Live {
    service: Some(Service {
        progress,
        are_parts_exclusive: true,
        condition,
        repairs,
        reliance,
        describe,
        ..Service::new(needs, request, timing)
    }),
    work: |world| world.is_up(USERS).then(|| Work { label: t!("Send a request").to_owned(), input: send() }),
    work_interval: |_| Some(PAUSE),
    ongoing_work: |world| Vec::from_iter((world.config.rate == 0 && world.is_up(USERS)).then(send)),
    splits: |world| {
        let last = workers(world.config).last().map(|worker| world.isolation_of(worker));
        last.into_iter().chain([Split::new(t!("Cut off the control plane"), [CONTROL_PLANE])]).collect()
    },
    resizing: |_| Some(Resizing::by_new_run("nodes")),
    ..Live::NONE
};

fn send() -> Input {
    run_command(USERS, "request", &[])
}

fn needs(world: &World) -> Vec<Need> {
    world.running(Kind::Users).flat_map(|user| [ANY_POD, EVERY_POD].map(|part| Need { user, part })).collect()
}

/// The service takes its endpoints in turn, so these requests try them all.
fn request(world: &World, _: Need) -> Request {
    let count = world.node(SERVICE).disk.endpoints.pods.len().max(1);
    Request { inputs: vec![send(); count], mark: count as u64 }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let burst = world.operations().iter_from(attempt.first_operation).take(attempt.mark as usize);
    let each: Vec<Progress> =
        burst.map(|it| Progress::of(it.ended.iter().map(|(_, outcome)| outcome))).collect();
    let decisive = if attempt.need.part == ANY_POD { Progress::Served } else { Progress::Failed };
    [decisive, Progress::Waiting]
        .into_iter()
        .find(|it| each.contains(it))
        .or(each.first().copied())
        .unwrap_or(Progress::Waiting)
}

fn timing(world: &World) -> Timing {
    Timing { hops: 4, work: 0, timeout: world.config.grace + world.config.toleration + STARTUP }
}

fn serves(world: &World, (pod, worker): Endpoint) -> bool {
    let is_ready =
        matches!(world.node(worker).state, Some(Kubernetes::Worker(it)) if it.pods.contains(&(pod, true)));
    is_ready && world.are_connected(SERVICE, worker)
}

fn has_dead_endpoint(world: &World) -> bool {
    world.node(SERVICE).disk.endpoints.pods.iter().any(|endpoint| !serves(world, *endpoint))
}

/// Whether new endpoints reach the service, which they do through a worker.
fn is_service_managed(world: &World) -> bool {
    workers(world.config)
        .any(|worker| world.are_connected(CONTROL_PLANE, worker) && world.are_connected(worker, SERVICE))
}

fn has_lost_workload(world: &World) -> bool {
    world.node(CONTROL_PLANE).disk.cluster.wanted == 0
}

fn repairs(world: &World) -> Vec<Repair> {
    let inputs = vec![run_command(CONTROL_PLANE, "scale-up", &[])];
    Vec::from_iter(
        has_lost_workload(world).then(|| Repair { text: t!("Ask for a pod again.").to_owned(), inputs }),
    )
}

/// No request shows that a pod is missing, or that the control plane is about to give up on one.
fn condition(world: &World) -> Condition {
    let endpoints = &world.node(SERVICE).disk.endpoints.pods;
    let is_short = endpoints.len() < world.node(CONTROL_PLANE).disk.cluster.wanted.into();
    let is_silent = |(_, worker): &Endpoint| !world.are_connected(*worker, CONTROL_PLANE);
    let will_shrink = is_service_managed(world) && endpoints.iter().any(is_silent);
    if is_short || will_shrink || has_dead_endpoint(world) { Condition::Impaired } else { Condition::Normal }
}

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    match kind {
        Kind::ControlPlane => Some(t!("Nothing replaces a lost pod.")),
        Kind::Service => Some(t!("Every request goes through it.")),
        Kind::Users | Kind::Worker => None,
    }
}

/// Returns a `StatefulSet`'s pod that can't be replaced, because its worker can't confirm that it has stopped.
fn stuck_pod(world: &World) -> Option<PodId> {
    let mut pods = world.node(CONTROL_PLANE).disk.cluster.pods.iter().filter(|pod| pod.id.ordinal.is_some());
    let stuck =
        pods.find(|pod| pod.worker.is_some_and(|worker| !world.are_connected(worker, CONTROL_PLANE)))?;
    (world.is_up(CONTROL_PLANE) && world.config.confirm).then_some(stuck.id)
}

/// Returns a pod that has been evicted, but whose kubelet hasn't heard of that.
fn stray_pod(world: &World) -> Option<PodId> {
    let cluster = &world.node(CONTROL_PLANE).disk.cluster;
    let mut silent = running_pods(world.nodes).filter(|(worker, _)| cluster.not_ready.contains(worker));
    silent.find(|(worker, pod)| !cluster.pods_on(*worker).contains(pod)).map(|(_, pod)| pod)
}

fn describe(world: &World, observation: &Observation) -> Description {
    let is_managed = is_service_managed(world);
    let is_suspended = is_eviction_suspended(&world.node(CONTROL_PLANE).disk.cluster, world.config);
    let headline =
        if has_dead_endpoint(world) { t!("Some requests fail.") } else { t!("Too few pods serve.") };
    match (observation.state, stuck_pod(world), stray_pod(world)) {
        (Blocked, ..) if has_lost_workload(world) && world.is_up(CONTROL_PLANE) => {
            Description::new(t!("Requests fail."), t!("The wiped control plane wants no pods."))
        }
        (Blocked, ..) if !observation.unmet.is_empty() => Description::new(t!("Requests fail."), ""),
        (Partial, ..) if observation.is_network_to_blame() => Description::default(),
        (Partial, ..) if is_managed && is_suspended => {
            Description::new(headline, t!("With most nodes NotReady, Kubernetes stops evicting."))
        }
        (Partial, Some(pod), _) if is_managed => Description::new(
            headline,
            t!("The StatefulSet can't replace {pod}, which might still be running.", pod),
        ),
        (Partial, ..) if !is_managed => Description::new(
            headline,
            t!("The control plane is missing. The service keeps its old endpoints."),
        ),
        (Partial, ..) => Description::new(headline, ""),
        (Recovering, ..) => {
            Description::new(t!("Recovering."), t!("The control plane will restore the wanted pods."))
        }
        (Working, ..) if !workers(world.config).any(|worker| world.are_connected(worker, CONTROL_PLANE)) => {
            Description::new(
                t!("The pods keep serving."),
                t!("Without the control plane, a lost pod won't be replaced."),
            )
        }
        (Working, _, Some(pod)) => Description::new(
            t!("The pods are serving."),
            t!("The pod {pod} has been deleted, but it still runs on its node.", pod),
        ),
        (Working, ..) => Description::new(t!("The pods are serving."), ""),
        _ => Description::default(),
    }
}
