//! Warnings about questionable settings.

use crate::isr::{Acks, Config};
use netsplit_sim::prelude::*;

/// Warns of settings that shrink the ISR needlessly, make writes fail or lose records.
pub fn warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
    let mut warnings = Vec::new();
    if config.min_insync_replicas > config.brokers {
        warnings.push(t!(
            "min.insync.replicas ({least}) is greater than the number of brokers ({brokers}). Since \
             version 3.7, Kafka uses the smaller number, so a record can be acknowledged with fewer copies \
             than you asked for.",
            least = config.min_insync_replicas,
            brokers = config.brokers,
        ));
    }
    let round_trip = 2 * network.delay_max;
    if config.lag_time_max < config.fetch_wait_max + round_trip {
        warnings.push(t!(
            "The gap between an idle follower's fetch requests can be {wait} plus {round_trip}, but \
             replica.lag.time.max.ms is only {lag}. Followers can drop out of the ISR even though they're \
             keeping up.",
            wait = FormattedMs(config.fetch_wait_max),
            round_trip = FormattedMs(round_trip),
            lag = FormattedMs(config.lag_time_max),
        ));
    }
    if config.session_timeout < config.heartbeat + network.delay_max {
        warnings.push(t!(
            "Heartbeats come every {heartbeat}, and each takes time to arrive. With a session timeout of \
             {session}, healthy brokers can be declared dead.",
            heartbeat = FormattedMs(config.heartbeat),
            session = FormattedMs(config.session_timeout),
        ));
    }
    if config.request_timeout < config.fetch_wait_max + round_trip {
        warnings.push(t!(
            "A leader can hold a fetch request for {wait}, and the round trip takes up to {round_trip}. With \
             request.timeout.ms at {timeout}, requests can time out although the leader is working \
             normally.",
            wait = FormattedMs(config.fetch_wait_max),
            round_trip = FormattedMs(round_trip),
            timeout = FormattedMs(config.request_timeout),
        ));
    }
    if config.acks != Acks::All {
        let lose =
            t!("With acks=0 or acks=1, a record counts as stored before any follower has it. If the leader \
             crashes, the record can be lost. With acks=all, the producer waits until every in-sync replica \
             has it.");
        warnings.push(lose.to_owned());
    }
    warnings
}
