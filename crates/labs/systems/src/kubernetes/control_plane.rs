//! The control plane, which stores what the workers report and tells them what to run. No request passes through it.

use super::cluster::{self, PodId, REPLICAS_MAX};
use super::node_controller::NodeController;
use super::{Command, Context, Endpoint, Message, story, workers};
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct ControlPlane {
    pub nodes: NodeController,
    /// The pods that each worker was last told to run.
    pods: Vec<Vec<PodId>>,
    /// The endpoints that the workers were last sent.
    endpoints: Vec<Endpoint>,
}

impl ControlPlane {
    pub fn start(cx: &mut Context) -> Self {
        let nodes = NodeController::start(cx);
        let cluster = &cx.disk.cluster;
        let pods = workers(cx.config).map(|worker| cluster.pods_on(worker)).collect();
        ControlPlane { nodes, pods, endpoints: cluster.endpoints().pods }
    }

    /// Runs the controllers, and sends out what has changed. The `caller` gets everything, which stands for the watches
    /// that its kubelet and kube-proxy open again after a broken connection.
    fn reconcile(&mut self, caller: Option<NodeId>, cx: &mut Context) {
        cluster::reconcile(cx);
        let ready = cx.disk.cluster.endpoints().pods;
        let are_endpoints_new = ready != self.endpoints;
        if are_endpoints_new {
            ran!(cx, "publish", ready.len());
            cx.disk.cluster.version += 1;
            self.endpoints = ready;
        }
        for (worker, told) in workers(cx.config).zip(&mut self.pods) {
            let pods = cx.disk.cluster.pods_on(worker);
            let is_news = pods != *told;
            if is_news || caller == Some(worker) {
                told.clone_from(&pods);
                cx.send(worker, Message::Pods { pods, version: cx.disk.cluster.version, is_news });
            }
            if are_endpoints_new || caller == Some(worker) {
                let endpoints = cx.disk.cluster.endpoints();
                cx.send(worker, Message::Endpoints { endpoints, is_news: are_endpoints_new });
            }
        }
    }

    pub fn on_heartbeat(
        &mut self,
        worker: NodeId,
        running: &[(PodId, bool)],
        version: u64,
        cx: &mut Context,
    ) {
        ran!(cx, "on-heartbeat", worker);
        self.nodes.on_heartbeat(worker, cx);
        let pods = &mut cx.disk.cluster.pods;
        for pod in pods.iter_mut().filter(|pod| pod.worker == Some(worker)) {
            pod.is_ready = running.contains(&(pod.id, true));
        }
        // A kubelet stops a pod as soon as it knows of its deletion.
        let before = pods.len();
        pods.retain(|pod| {
            pod.worker != Some(worker) || pod.deleted_in.is_none_or(|deleted| version < deleted)
        });
        if pods.len() < before {
            ran!(cx, "forget");
        }
        self.reconcile(Some(worker), cx);
    }

    pub fn on_silence(&mut self, worker: NodeId, cx: &mut Context) {
        self.nodes.on_silence(worker, cx);
        self.reconcile(None, cx);
    }

    pub fn evict(&mut self, worker: NodeId, cx: &mut Context) {
        for id in cx.disk.cluster.pods_on(worker) {
            ran!(cx, "evict", id => story::EVICTS, id, worker);
            cx.disk.cluster.delete(id, cx.config);
            if id.ordinal.is_some() && cx.config.confirm {
                narrate!(cx, story::WAITS, id);
            }
        }
        self.reconcile(None, cx);
    }

    pub fn on_command(&mut self, command: Command, cx: &mut Context) {
        let cluster = &mut cx.disk.cluster;
        match command {
            Command::DeletePod => {
                let Some(oldest) = cluster.active().next().map(|pod| pod.id) else { return };
                cluster.delete(oldest, cx.config);
                narrate!(cx, story::DELETES, oldest);
            }
            Command::ForceDelete => {
                let terminating: Vec<_> =
                    cluster.pods.extract_if(.., |pod| pod.deleted_in.is_some()).collect();
                for pod in terminating {
                    narrate!(cx, story::FORCE_DELETES, pod.id);
                }
            }
            Command::Scale(step) => {
                // Only a wiped control plane wants no pod.
                let fewest = cluster.wanted.min(1);
                cluster.wanted = cluster.wanted.saturating_add_signed(step).clamp(fewest, REPLICAS_MAX);
                narrate!(cx, story::SCALES, u32::from(cx.disk.cluster.wanted));
            }
            Command::Request | Command::CrashContainer => {}
        }
        self.reconcile(None, cx);
    }
}
