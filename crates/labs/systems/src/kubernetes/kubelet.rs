//! A worker node. Its kubelet keeps the node's pods running until the control plane says otherwise.

use super::cluster::{Cluster, PodId};
use super::{CONTROL_PLANE, Context, Endpoints, Message, SERVICE, Timer, story};
use netsplit_sim::{MS, Micros, Value, ran};
use serde::Serialize;

/// How long a pod needs to start, in µs.
pub const STARTUP: Micros = 300 * MS;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Kubelet {
    /// The pods on this worker, each with its readiness.
    pub pods: Vec<(PodId, bool)>,
    /// The version of the cluster that the kubelet last heard of.
    version: u64,
    /// What the worker's kube-proxy last heard.
    endpoints: Endpoints,
}

impl Kubelet {
    /// After a reboot, the worker runs nothing until it has heard from the control plane.
    pub fn start(cx: &mut Context) -> Self {
        let mut kubelet = Kubelet::default();
        if !std::mem::replace(&mut cx.disk.has_booted, true) {
            let cluster = Cluster::initial(cx.config);
            kubelet.pods = cluster.pods_on(cx.me).into_iter().map(|id| (id, true)).collect();
            kubelet.endpoints = cluster.endpoints();
        }
        kubelet.send_heartbeat(cx);
        kubelet
    }

    pub fn send_heartbeat(&self, cx: &mut Context) {
        ran!(cx, "heartbeat", Value::list(self.pods.iter().map(|(id, _)| *id)));
        cx.send(CONTROL_PLANE, Message::Heartbeat { pods: self.pods.clone(), version: self.version });
        cx.send(SERVICE, Message::Endpoints { endpoints: self.endpoints.clone(), is_news: false });
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
    }

    /// The forwarding rules are on the workers, so the service changes only if a worker hears from the control plane.
    pub fn on_endpoints(&mut self, endpoints: Endpoints, cx: &mut Context) {
        if endpoints.version > self.endpoints.version {
            ran!(cx, "proxy");
            self.endpoints = endpoints.clone();
            cx.send(SERVICE, Message::Endpoints { endpoints, is_news: false });
        }
    }

    pub fn on_pods(&mut self, wanted: &[PodId], version: u64, cx: &mut Context) {
        self.version = version;
        let unwanted: Vec<_> = self.pods.extract_if(.., |(id, _)| !wanted.contains(id)).collect();
        for (id, _) in &unwanted {
            ran!(cx, "stop", *id => story::STOPS, *id);
            cx.cancel_timer(Timer::Startup(*id));
        }
        for id in wanted {
            if self.pods.iter().all(|(running, _)| running != id) {
                ran!(cx, "start", *id);
                self.launch(*id, cx);
            }
        }
        if !unwanted.is_empty() {
            self.send_heartbeat(cx);
        }
    }

    fn launch(&mut self, id: PodId, cx: &mut Context) {
        cx.set_timer(Timer::Startup(id), STARTUP);
        self.pods.push((id, false));
    }

    pub fn on_started(&mut self, id: PodId, cx: &mut Context) {
        let Some((_, is_ready)) = self.pods.iter_mut().find(|(pod, _)| *pod == id) else { return };
        *is_ready = true;
        ran!(cx, "ready", id => story::READY, id);
        self.send_heartbeat(cx);
    }

    /// Restarting a container is the one repair that doesn't need the control plane.
    pub fn crash_container(&mut self, cx: &mut Context) {
        let Some(place) = self.pods.iter().position(|(_, is_ready)| *is_ready) else { return };
        let (id, _) = self.pods.remove(place);
        ran!(cx, "restart", id => story::RESTARTS, id);
        self.launch(id, cx);
        self.send_heartbeat(cx);
    }

    pub fn on_request(&self, id: u32, pod: Option<PodId>, cx: &mut Context) {
        cx.send(SERVICE, Message::Response { id, pod: pod.filter(|pod| self.pods.contains(&(*pod, true))) });
    }
}
