//! Kubernetes: controllers keep comparing the wanted state with the actual one, while the nodes serve the users.
//!
//! | in the sources | here |
//! |---|---|
//! | Burns et al. 2016, *Borg, Omega, and Kubernetes*: reconciliation loops | `control_plane` |
//! | Kubernetes' documentation, *Nodes*: heartbeats and the node controller | `control_plane`, `node_controller` |
//! | the same, *ReplicaSet*, *StatefulSets* and *Force Delete StatefulSet Pods* | `cluster` |
//! | the same, *Pod Lifecycle*: the kubelet starts, restarts and stops pods | `kubelet` |
//! | the same, *Service* and *EndpointSlices* | `traffic` |

mod cluster;
mod control_plane;
mod kubelet;
pub mod lab;
mod node_controller;
mod parameters;
mod properties;
mod story;
mod traffic;

pub use parameters::{Config, Workload, param};

use cluster::{Cluster, PodId};
use control_plane::ControlPlane;
use kubelet::Kubelet;
use netsplit_sim::{LinkKind, NodeId, NodeSpec, Protocol, Timeouts};
use netsplit_text::noun;
use serde::Serialize;
use traffic::{Service, Users};

const CONTROL_PLANE: NodeId = NodeId(0);
const SERVICE: NodeId = NodeId(1);
pub const USERS: NodeId = NodeId(2);

fn workers(config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    (1..=config.nodes as u16).map(|number| NodeId(USERS.0 + number))
}

/// A node's volatile state.
#[derive(Clone, Debug, Serialize)]
pub enum Kubernetes {
    ControlPlane(ControlPlane),
    Service(Service),
    Users(Users),
    Worker(Kubelet),
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    /// What the control plane keeps in etcd.
    cluster: Cluster,
    /// The pods to which the service forwards requests.
    endpoints: Endpoints,
    /// Whether a worker has booted before. At first, its pods are already running.
    has_booted: bool,
}

/// A pod, and the worker that it runs on.
type Endpoint = (PodId, NodeId);

/// The pods that were ready in one version of the cluster.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Endpoints {
    pods: Vec<Endpoint>,
    version: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    ControlPlane,
    Service,
    Users,
    Worker,
}

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Each pod on the worker with its readiness, and the version of the latest [`Message::Pods`].
    Heartbeat {
        pods: Vec<(PodId, bool)>,
        version: u64,
    },
    /// The pods that a worker should run. The control plane repeats this in reply to each heartbeat.
    Pods {
        pods: Vec<PodId>,
        version: u64,
        is_news: bool,
    },
    /// Goes to each worker's kube-proxy, and from there to the service.
    Endpoints {
        endpoints: Endpoints,
        is_news: bool,
    },
    Request {
        id: u32,
        pod: Option<PodId>,
    },
    /// Without a pod, the connection was refused.
    Response {
        id: u32,
        pod: Option<PodId>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Timer {
    Heartbeat,
    /// The worker has been silent for the grace period.
    Grace(NodeId),
    /// The node controller looks for a silent worker to taint.
    Taint,
    /// The worker's pods have tolerated its silence for long enough.
    Eviction(NodeId),
    /// The pod is ready.
    Startup(PodId),
    Workload,
    /// The oldest open request times out.
    Request,
}

#[derive(Clone, Copy, Debug)]
pub enum Command {
    Request,
    DeletePod,
    ForceDelete,
    Scale(i8),
    CrashContainer,
}

type Context<'a> = netsplit_sim::Context<'a, Kubernetes>;

impl Protocol for Kubernetes {
    type Kind = Kind;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Config = Config;
    type Disk = Disk;

    const LINK_KIND: LinkKind = LinkKind::Stream;
    const TIMEOUTS: Timeouts = &[&[param::heartbeat, param::toleration, param::grace]];

    fn roster(config: &Config) -> Vec<NodeSpec<Self>> {
        let cluster = Cluster::initial(config);
        let endpoints = cluster.endpoints();
        let mut control_plane = NodeSpec::side("control", Kind::ControlPlane, noun!("control-plane"));
        control_plane.disk = Disk { cluster, ..Disk::default() };
        let mut service = NodeSpec::side("service", Kind::Service, noun!("service"));
        service.disk = Disk { endpoints, ..Disk::default() };
        let users = NodeSpec::side("users", Kind::Users, noun!("user"));
        let workers = NodeSpec::peer("n", Kind::Worker, noun!("node")).numbered(config.nodes);
        [control_plane, service, users].into_iter().chain(workers).collect()
    }

    fn start(kind: Kind, cx: &mut Context) -> Self {
        match kind {
            Kind::ControlPlane => Kubernetes::ControlPlane(ControlPlane::start(cx)),
            Kind::Service => Kubernetes::Service(Service::default()),
            Kind::Users => Kubernetes::Users(Users::start(cx)),
            Kind::Worker => Kubernetes::Worker(Kubelet::start(cx)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        match (self, message) {
            (Kubernetes::ControlPlane(plane), Message::Heartbeat { pods, version }) => {
                plane.on_heartbeat(from, &pods, version, cx);
            }
            (Kubernetes::Worker(kubelet), Message::Pods { pods, version, .. }) => {
                kubelet.on_pods(&pods, version, cx);
            }
            (Kubernetes::Worker(kubelet), Message::Request { id, pod }) => kubelet.on_request(id, pod, cx),
            (Kubernetes::Worker(kubelet), Message::Endpoints { endpoints, .. }) => {
                kubelet.on_endpoints(endpoints, cx);
            }
            (Kubernetes::Service(_), Message::Endpoints { endpoints, .. }) => {
                traffic::on_endpoints(endpoints, cx);
            }
            (Kubernetes::Service(service), Message::Request { id, .. }) => service.forward(id, cx),
            (Kubernetes::Service(_), response @ Message::Response { .. }) => cx.send(USERS, response),
            (Kubernetes::Users(users), Message::Response { id, pod }) => users.on_response(id, pod, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (self, timer) {
            (Kubernetes::ControlPlane(plane), Timer::Grace(worker)) => plane.on_silence(worker, cx),
            (Kubernetes::ControlPlane(plane), Timer::Taint) => plane.nodes.taint_next(cx),
            (Kubernetes::ControlPlane(plane), Timer::Eviction(worker)) => plane.evict(worker, cx),
            (Kubernetes::Worker(kubelet), Timer::Heartbeat) => kubelet.send_heartbeat(cx),
            (Kubernetes::Worker(kubelet), Timer::Startup(pod)) => kubelet.on_started(pod, cx),
            (Kubernetes::Users(users), Timer::Workload) => users.on_workload(cx),
            (Kubernetes::Users(users), Timer::Request) => users.on_timeout(cx),
            _ => {}
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Context) {
        match (self, command) {
            (Kubernetes::Users(users), Command::Request) => users.request(cx),
            (Kubernetes::ControlPlane(plane), command) => plane.on_command(command, cx),
            (Kubernetes::Worker(kubelet), Command::CrashContainer) => kubelet.crash_container(cx),
            _ => {}
        }
    }

    /// An empty etcd knows neither the pods nor that any are wanted.
    fn finish_wipe(new: &mut Disk, old: Disk) {
        let Cluster { next_uid, version, .. } = old.cluster;
        new.cluster = Cluster { next_uid, version: version + 1, ..Cluster::default() };
        new.endpoints = Endpoints::default();
        new.has_booted = true;
    }
}
