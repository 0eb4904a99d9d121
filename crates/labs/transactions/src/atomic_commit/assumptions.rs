//! What the guarantees rest on. Two-phase commit needs only its logs, but three-phase commit also needs silence to
//! mean a crash (Bernstein et al. 1987, 7.5).

use super::properties::{NEEDS_PATIENCE, NEEDS_SYNCHRONY};
use super::{Config, param, story};
use netsplit_sim::{ALL_ROLES, Assumptions, Micros, sentence};

/// The drift of an ordinary quartz clock, in ppm. Timeouts that can't absorb it are too short.
const ORDINARY_DRIFT: u64 = 100;

/// `queued` is the longest time that a message has waited in an outbox behind other transactions' messages.
pub fn check(run: &mut Assumptions, config: &Config, queued: Micros) {
    run.assume_disks_survive(ALL_ROLES);
    let round_trip = config.round_trip(run.network.delay_max);
    // Sending takes part of each round trip. It's named as a cause if it takes the larger part.
    let slowest = if config.round_trip(0) > 2 * run.network.delay_max { "send_gap" } else { "delay_max" };
    if config.vote_timeout < round_trip + config.lock_timeout {
        run.give_up(NEEDS_PATIENCE, &[param::vote_timeout.key, param::lock_timeout.key, slowest]);
    }
    let (at_risk, decision) = if config.trusts_timeouts() {
        run.only_for(NEEDS_SYNCHRONY, |run| assume_synchrony(run, config));
        if config.ack_timeout < round_trip {
            run.give_up(NEEDS_SYNCHRONY, &[param::ack_timeout.key, slowest]);
        }
        (NEEDS_SYNCHRONY, config.slowest_decision(round_trip))
    } else if config.replicated || config.quorum {
        (NEEDS_PATIENCE, config.undisturbed_decision(round_trip))
    } else {
        return;
    };
    if config.decision_timeout < decision {
        let wait = if config.trusts_timeouts() { "vote_timeout" } else { "lock_timeout" };
        run.give_up(at_risk, &[param::decision_timeout.key, wait, slowest]);
    } else if config.is_overloaded(round_trip) {
        run.give_up(at_risk, &[param::rate.key, param::send_gap.key]);
    } else if config.decision_timeout < decision + 2 * queued {
        run.give_up(at_risk, &[param::send_gap.key, param::decision_timeout.key]);
    }
}

/// Delays and drift are within bounds as long as no timeout can expire on a running process.
fn assume_synchrony(run: &mut Assumptions, config: &Config) {
    if run.faults.was_partitioned {
        run.add_broken(sentence!(story::PARTITIONED));
    }
    run.assume_no_message_loss();
    run.assume_no_pauses(ALL_ROLES);

    let allowed = config.ack_timeout.min(config.decision_timeout.saturating_sub(config.slowest_decision(0)));
    // If even the usual delays are too long, the settings are to blame.
    let bound = (allowed.saturating_sub(config.round_trip(0)) / 2).max(run.network.delay_max);
    run.assume_delays_within(bound);

    let round_trip = config.round_trip(run.longest_delay.clamp(run.network.delay_max, bound));
    // One clock can be fast while another is slow.
    let margin = |timeout: Micros, needed| 1_000_000 * timeout.saturating_sub(needed) / (timeout + needed);
    let drift = margin(config.ack_timeout, round_trip)
        .min(margin(config.decision_timeout, config.slowest_decision(round_trip)));
    run.assume_drift_within(ALL_ROLES, drift.max(ORDINARY_DRIFT) as u32);
}
