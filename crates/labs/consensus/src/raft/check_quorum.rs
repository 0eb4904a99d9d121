//! `CheckQuorum`, as etcd calls it (dissertation, §6.2): a leader that no longer hears from a majority steps
//! down.
//!
//! Such a leader can't commit anything, but its heartbeats still keep some followers from electing a new
//! leader. With pre-vote or leases, a single such follower can be enough to block every election.

use super::election::is_leader_stickiness_on;
use super::parameters::CheckQuorum;
use super::server::{LeaderState, Role, Server};
use super::{Config, Context, story};
use netsplit_sim::{Value, narrate, ran};

fn checks_quorum(config: &Config) -> bool {
    match config.check_quorum {
        CheckQuorum::Auto => config.prevote || is_leader_stickiness_on(config),
        CheckQuorum::On => true,
        CheckQuorum::Off => false,
    }
}

impl LeaderState {
    /// Returns whether the maximum election timeout has passed without replies from a majority.
    fn has_lost_quorum(&self, cx: &Context) -> bool {
        let answered = self.majority_value(cx.now, cx, |peer| peer.answered);
        cx.now.saturating_sub(answered) > cx.config.timeout_max
    }
}

impl Server {
    /// Steps down if this leader has lost contact with a majority. The term stays the same, because only an
    /// election starts a new one.
    pub(super) fn check_quorum(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        if checks_quorum(cx.config) && leader.has_lost_quorum(cx) {
            let term = cx.disk.current_term;
            ran!(cx, "check-quorum" => story::LOST_QUORUM, Value::Time(cx.config.timeout_max), term);
            self.step_down(cx);
            self.reset_election_timer(cx);
        }
    }

    /// Narrates that this leader has lost contact with a majority. When `CheckQuorum` is off, losing contact
    /// has no other effect.
    pub(super) fn notice_whether_cut_off(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let cut_off = leader.has_lost_quorum(cx);
        if cut_off && !leader.cut_off {
            narrate!(cx, story::CUT_OFF, Value::Time(cx.config.timeout_max));
        }
        leader.cut_off = cut_off;
    }
}
