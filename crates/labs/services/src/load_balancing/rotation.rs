//! Tracks which servers are in rotation. Health checks remove servers that answer too slowly, outlier
//! detection ejects servers that keep returning errors, and standby servers are started when the others are
//! overloaded.

use super::{BALANCER, Context, Message, Reply, Timer, story};
use netsplit_sim::{MS, Micros, NodeId, Value, narrate, ran};
use serde::Serialize;

/// The average number of open requests per worker at which a standby server is started.
const OVERLOADED: u32 = 4;

/// How long an ejected outlier stays out of rotation, regardless of its health checks, in µs.
const EJECTION_TIME: Micros = 2_000 * MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Status {
    /// The server is passing its health checks.
    Healthy,
    /// The server has failed a health check or has been ejected as an outlier.
    Unhealthy,
    Reserve,
    Starting,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Backend {
    pub status: Status,
    /// The number of open requests at this server.
    pub open: u32,
    /// The round number of the health check that the server has yet to answer, if any.
    pub asked: Option<u32>,
    /// The number of consecutive errors that the server has returned.
    pub errors: u32,
    /// When the server's ejection as an outlier ends, in µs.
    pub ejected_until: Micros,
}

#[derive(Clone, Debug, Serialize)]
pub struct Rotation {
    pub all: Vec<Backend>,
    pub used: Vec<NodeId>,
    /// The round-robin position: the index in `used` of the server whose turn came last.
    pub turn: u32,
    /// The number of health check rounds so far.
    pub round: u32,
}

impl Rotation {
    pub fn start(cx: &mut Context) -> Self {
        let backend = |status| Backend { status, open: 0, asked: None, errors: 0, ejected_until: 0 };
        let all = (0..cx.config.servers)
            .map(|_| backend(Status::Healthy))
            .chain((0..cx.config.reserve).map(|_| backend(Status::Reserve)))
            .collect();
        let mut rotation = Rotation { all, used: Vec::new(), turn: u32::MAX - 1, round: 0 };
        rotation.update_used(cx);
        rotation
    }

    fn index_of(server: NodeId) -> usize {
        usize::from(server.0 - BALANCER.0 - 1)
    }

    fn backend_mut(&mut self, server: NodeId) -> &mut Backend {
        &mut self.all[Self::index_of(server)]
    }

    pub fn open(&self, server: NodeId) -> u32 {
        self.all[Self::index_of(server)].open
    }

    /// Whether a server is healthy and has no open requests.
    pub fn is_idle(&self, server: NodeId) -> bool {
        matches!(self.all[Self::index_of(server)], Backend { status: Status::Healthy, open: 0, .. })
    }

    pub fn count_open(&mut self, server: NodeId, one_more: bool) {
        let open = &mut self.backend_mut(server).open;
        *open = if one_more { *open + 1 } else { open.saturating_sub(1) };
    }

    fn with_status(&self, status: &[Status]) -> Vec<NodeId> {
        let numbered = self.all.iter().zip(BALANCER.0 + 1..);
        numbered
            .filter(|(backend, _)| status.contains(&backend.status))
            .map(|(_, number)| NodeId(number))
            .collect()
    }

    /// Recomputes which servers receive requests. If most servers are unhealthy, the health check itself
    /// might be at fault, so every server stays in rotation.
    fn update_used(&mut self, cx: &mut Context) {
        let healthy = self.with_status(&[Status::Healthy]);
        let all = self.with_status(&[Status::Healthy, Status::Unhealthy]);
        ran!(cx, "rotation", healthy.len());
        let panics = 2 * healthy.len() < all.len() && cx.config.half;
        if panics && self.used.len() < all.len() {
            narrate!(cx, story::ALL_STAY, healthy.len(), all.len());
        }
        self.used = if panics {
            ran!(cx, "panic");
            all
        } else {
            healthy
        };
    }

    pub fn take_out(&mut self, server: NodeId, cx: &mut Context) {
        cx.cancel_timer(Timer::Overdue(server));
        let backend = self.backend_mut(server);
        backend.asked = None;
        if backend.status == Status::Healthy {
            backend.status = Status::Unhealthy;
            narrate!(cx, story::TAKES_OUT, server);
            self.update_used(cx);
        }
    }

    /// Takes an unreachable server out of rotation. If it was a standby server that was starting, it's marked
    /// unhealthy, so that the next standby server can start.
    pub fn on_unreachable(&mut self, server: NodeId, cx: &mut Context) {
        let backend = self.backend_mut(server);
        if backend.status == Status::Starting {
            backend.status = Status::Unhealthy;
            self.update_used(cx);
        }
        self.take_out(server, cx);
    }

    /// Performs outlier detection: counts a server's consecutive errors on real requests, and ejects it if
    /// there are too many.
    pub fn count_reply(&mut self, server: NodeId, reply: Reply, cx: &mut Context) {
        let backend = self.backend_mut(server);
        let counts = reply == Reply::Error && backend.status == Status::Healthy && cx.config.eject > 0;
        backend.errors = if counts { backend.errors + 1 } else { 0 };
        if counts && u64::from(backend.errors) >= cx.config.eject {
            ran!(cx, "eject", backend.errors, cx.config.eject);
            narrate!(cx, story::EJECTS, server, backend.errors, Value::Time(EJECTION_TIME));
            backend.status = Status::Unhealthy;
            backend.errors = 0;
            backend.ejected_until = cx.now + EJECTION_TIME;
            self.update_used(cx);
        }
    }

    /// Handles a server's reply to a health check or to `Start`. A reply to a check that has already timed
    /// out is ignored.
    pub fn on_healthy(&mut self, server: NodeId, round: Option<u32>, cx: &mut Context) {
        let backend = self.backend_mut(server);
        if round.is_some() && round != backend.asked {
            return;
        }
        ran!(cx, "alive", server);
        cx.cancel_timer(Timer::Overdue(server));
        backend.asked = None;
        if backend.status != Status::Healthy && cx.now >= backend.ejected_until {
            let started = backend.status == Status::Starting;
            backend.status = Status::Healthy;
            if started {
                narrate!(cx, story::HELPS, server);
            } else {
                narrate!(cx, story::TAKES_BACK, server);
            }
            self.update_used(cx);
        }
    }

    /// Sends a health check to every server that doesn't already have one outstanding.
    pub fn check(&mut self, cx: &mut Context) {
        self.round += 1;
        let round = self.round;
        for server in self.with_status(&[Status::Healthy, Status::Unhealthy]) {
            let backend = self.backend_mut(server);
            if backend.asked.is_none() {
                backend.asked = Some(round);
                ran!(cx, "check");
                cx.send(server, Message::Check(round));
                cx.set_timer(Timer::Overdue(server), cx.config.patience);
            }
        }
        self.start_reserve(cx);
    }

    /// Starts a standby server if the others are overloaded, unless another standby server is still starting.
    fn start_reserve(&mut self, cx: &mut Context) {
        let open: u32 = self.all.iter().map(|backend| backend.open).sum();
        let starting = !self.with_status(&[Status::Starting]).is_empty();
        if starting || open < OVERLOADED * cx.config.workers as u32 * self.used.len() as u32 {
            return;
        }
        if let Some(server) = self.with_status(&[Status::Reserve]).first().copied() {
            ran!(cx, "scale", open, server => story::CALLS_RESERVE, open, server);
            self.backend_mut(server).status = Status::Starting;
            cx.send(server, Message::Start);
        }
    }
}
