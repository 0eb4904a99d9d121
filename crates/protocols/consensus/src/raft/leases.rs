//! Leases (dissertation, §6.4.1): while a leader has one it answers reads at once, without the round of heartbeats that
//! `reads` waits for.
//!
//! Each round that a majority answers extends the lease. No other server can be elected before it expires,
//! because a server that has answered neither votes for another (see `election`) nor starts an election.

use super::reads::{LeaderReadState, ReadMode};
use super::server::{Role, Server};
use super::{Config, Context, story};
use netsplit_kit::kv::{Op, RequestId};
use netsplit_sim::{Micros, Value, narrate};

/// A bound of 100 %.
pub const HUNDRED_PERCENT: u64 = 10_000;

/// Whether reads are answered under leases.
pub fn uses_leases(config: &Config) -> bool {
    config.reads == ReadMode::Lease
}

/// How long a lease is: shorter than the shortest election timeout, because the others' clocks may run faster than this
/// leader's, at most by the clock drift bound.
pub fn lease_duration(config: &Config) -> Micros {
    lease_within(config.timeout_min, config)
}

fn lease_within(timeout: Micros, config: &Config) -> Micros {
    let bound = if config.lease_drift { HUNDRED_PERCENT + config.drift_bound } else { HUNDRED_PERCENT };
    timeout * HUNDRED_PERCENT / bound
}

impl LeaderReadState {
    /// No lease any more in this term.
    pub(super) fn give_up_lease(&mut self) {
        self.lease_over = true;
        self.lease_start = None;
    }

    /// Begins a round of heartbeats, and notes when: the lease starts there if a majority answers.
    pub(super) fn begin_heartbeat_round(&mut self, now: Micros, config: &Config) {
        self.round += 1;
        if !uses_leases(config) || self.lease_over {
            return;
        }
        let useless = |begun: Micros| now.saturating_sub(begun) > config.timeout_min;
        while self.begun.front().is_some_and(|(_, begun)| useless(*begun)) {
            self.begun.pop_front();
        }
        self.begun.push_back((self.round, now));
        self.shortest_timeout = Some(self.timeout(config));
    }

    fn timeout(&self, config: &Config) -> Micros {
        self.shortest_timeout.map_or(config.timeout_min, |timeout| timeout.min(config.timeout_min))
    }

    /// A majority has answered `round`: the lease starts anew, when that round began.
    pub(super) fn confirm_heartbeat_round(&mut self, round: u64) {
        self.answered = round;
        while let Some((_, begun)) = self.begun.pop_front_if(|(begun, _)| *begun <= round) {
            self.lease_start = Some(begun);
        }
    }

    /// When the lease ends, on this leader's clock.
    pub fn lease_end(&self, config: &Config) -> Option<Micros> {
        let start = self.lease_start.filter(|_| uses_leases(config))?;
        Some(start + lease_within(self.timeout(config), config))
    }
}

impl Server {
    /// The leader relies on its lease instead of a round of heartbeats.
    pub(super) fn try_answer_read_under_lease(
        &mut self,
        origin: RequestId,
        op: &Op,
        cx: &mut Context,
    ) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let end = leader.reads.lease_end(cx.config).filter(|end| cx.now < *end);
        let Some(end) = end.filter(|_| self.has_committed_in_its_term(cx)) else { return false };
        let left = end - cx.now;
        narrate!(cx, story::READS_UNDER_LEASE, op.to_string(), Value::Time(left));
        self.answer_read_from_state_machine(origin, op, cx);
        true
    }

    /// A server that must not vote for another during a lease must not start an election either.
    pub(super) fn must_wait_for_lease_expiry(&mut self, cx: &mut Context) -> bool {
        let promised = uses_leases(cx.config) && self.has_heard_from_leader_recently(cx);
        if promised {
            narrate!(cx, story::PROMISED);
            self.reset_election_timer(cx);
        }
        promised
    }
}

/// Whether a server that boots may have answered heartbeats on which a lease rests, and forgotten it. It then waits as
/// if it had just heard from that leader. Before the first term nobody led.
pub(super) fn may_have_granted_lease_before_restart(cx: &Context) -> bool {
    uses_leases(cx.config) && cx.disk.current_term > 0
}
