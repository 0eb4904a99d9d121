//! The node controller, which decides when a silent worker loses its pods. It can't tell a crash from a partition.

use super::cluster::Cluster;
use super::{Config, Context, Timer, story, workers};
use netsplit_sim::{Micros, NodeId, narrate, ran};
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct NodeController {
    is_taint_timer_set: bool,
}

/// Returns the time between two checks of the workers, in µs. The real ones are 5 s apart, and the grace period is 50 s.
fn check_period(config: &Config) -> Micros {
    config.grace / 10
}

fn are_all_silent(cluster: &Cluster, config: &Config) -> bool {
    cluster.not_ready.len() as u64 == config.nodes
}

/// If most workers are silent, the control plane is probably at fault, or the others couldn't take on their pods.
pub fn is_eviction_suspended(cluster: &Cluster, config: &Config) -> bool {
    let silent = cluster.not_ready.len() as u64;
    are_all_silent(cluster, config) || silent >= 3 && 100 * silent >= 55 * config.nodes
}

impl NodeController {
    /// Its timers don't survive a restart, so every wait begins again.
    pub fn start(cx: &mut Context) -> Self {
        for worker in workers(cx.config) {
            if cx.disk.cluster.tainted.contains(&worker) {
                cx.set_timer(Timer::Eviction(worker), cx.config.toleration);
            } else if !cx.disk.cluster.not_ready.contains(&worker) {
                cx.set_timer(Timer::Grace(worker), cx.config.grace);
            }
        }
        let mut controller = NodeController::default();
        controller.taint_after(check_period(cx.config), cx);
        controller
    }

    pub fn on_heartbeat(&mut self, worker: NodeId, cx: &mut Context) {
        cx.set_timer(Timer::Grace(worker), cx.config.grace);
        if cx.disk.cluster.not_ready.contains(&worker) {
            narrate!(cx, story::READY_AGAIN, worker);
            cx.cancel_timer(Timer::Eviction(worker));
            cx.disk.cluster.not_ready.retain(|other| *other != worker);
            cx.disk.cluster.tainted.retain(|other| *other != worker);
            self.taint_after(check_period(cx.config), cx);
        }
    }

    pub fn on_silence(&mut self, worker: NodeId, cx: &mut Context) {
        ran!(cx, "not-ready", worker => story::NOT_READY, worker);
        cx.disk.cluster.not_ready.push(worker);
        for pod in cx.disk.cluster.pods.iter_mut().filter(|pod| pod.worker == Some(worker)) {
            pod.is_ready = false;
        }
        if are_all_silent(&cx.disk.cluster, cx.config) {
            for tainted in std::mem::take(&mut cx.disk.cluster.tainted) {
                cx.cancel_timer(Timer::Eviction(tainted));
            }
        }
        self.taint_after(check_period(cx.config), cx);
    }

    fn taint_after(&mut self, wait: Micros, cx: &mut Context) {
        if !self.is_taint_timer_set && !cx.disk.cluster.not_ready.is_empty() {
            self.is_taint_timer_set = true;
            cx.set_timer(Timer::Taint, wait);
        }
    }

    /// Begins the wait before eviction, for at most one worker in two checks.
    pub fn taint_next(&mut self, cx: &mut Context) {
        self.is_taint_timer_set = false;
        let cluster = &cx.disk.cluster;
        let Some(&worker) = cluster.not_ready.iter().find(|worker| !cluster.tainted.contains(worker)) else {
            return;
        };
        if is_eviction_suspended(cluster, cx.config) {
            let sentence =
                if are_all_silent(cluster, cx.config) { &story::SPARES } else { &story::SPARES_MOST };
            return ran!(cx, "spare" => sentence);
        }
        ran!(cx, "taint", worker);
        cx.disk.cluster.tainted.push(worker);
        // The worker has already been NotReady for one check.
        cx.set_timer(Timer::Eviction(worker), cx.config.toleration.saturating_sub(check_period(cx.config)));
        self.taint_after(2 * check_period(cx.config), cx);
    }
}
