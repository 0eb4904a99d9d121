//! The parameters, and the rules that can be switched off.

use netsplit_sim::{FormattedMs, Unit};
use netsplit_text::t;

netsplit_sim::choices! {
    /// How members detect that another member has failed.
    pub enum Method {
        /// Heartbeats and a fixed timeout.
        Timeout "heartbeats" => "fixed timeout",
        /// Heartbeats and a timeout that adapts to past arrival times.
        Accrual "heartbeats and φ" => "φ accrual",
        /// One ping per period.
        Swim "SWIM",
    }
}

netsplit_sim::config! {
    pub struct Config {
        method: Method = Method::Timeout, restart, "Detection method",
            "How members detect crashes. They can wait for heartbeats, either with a fixed timeout or with \
             one that adapts to the network (φ accrual). Or each member can ping one other member per period \
             (SWIM).";
        members: u64 = 5, 2..=100, Unit::Count, restart, "Members",
            "Number of members.";
        every: u64 = 500_000, 20_000..=10_000_000, Unit::Ms, live, "Period",
            "Time between heartbeats, or between pings in SWIM.";
        timeout: u64 = 1_200_000, 20_000..=60_000_000, Unit::Ms, live, "Timeout",
            "How long a member waits for another member's heartbeat before suspecting it. φ accrual and \
             SWIM don't use this setting.";
        threshold: u64 = 8, 1..=12, Unit::Count, live, "φ threshold",
            "A member is suspected when the suspicion level, φ, for that member reaches this value. A higher \
             threshold means fewer false suspicions, but slower detection.";
        patience: u64 = 60_000, 10_000..=5_000_000, Unit::Ms, live, "Ack timeout",
            "SWIM: how long a member waits for an ack before it asks others to ping the target.";
        helpers: u64 = 2, 0..=10, Unit::Count, live, "Indirect probes",
            "SWIM: how many other members are asked to ping the target (k).";
        suspicion: u64 = 1_500_000, 10_000..=60_000_000, Unit::Ms, live, "Suspicion timeout",
            "SWIM: how long a suspected member has to refute the suspicion before it is declared dead.";
        lifeguard: bool = false, live, "Lifeguard",
            "A member that isn't getting acks in time might be slow itself, so it waits longer before it \
             suspects others. With this off, a slow member can wrongly suspect healthy ones. This applies \
             only to SWIM.";
        trust: bool = true, rule, "Trust again after a heartbeat",
            "A suspected member is trusted again when its heartbeat arrives. With this rule off, it stays \
             suspected for ever. SWIM has no heartbeats and uses refutation instead.";
        refute: bool = true, rule, "Refutation",
            "In SWIM, a suspected member can refute the suspicion by announcing that it's alive. With this \
             rule off, it's soon declared dead, even if it's running.";
        turns: bool = true, rule, "Round-robin probing",
            "In SWIM, each member shuffles the list of the others and pings them in turn. With this rule \
             off, each target is chosen at random, and a crash can go unnoticed for a long time.";
        balancer_threshold: u64 = 2, 1..=12, Unit::Count, live, "Load balancer's φ threshold",
            "The load balancer avoids a member when φ for that member reaches this value. Avoiding a healthy \
             member by mistake costs little, so this threshold can be low.";
        scheduler_threshold: u64 = 5, 1..=12, Unit::Count, live, "Scheduler's φ threshold",
            "The job scheduler gives up on a member when φ for that member reaches this value. If the member \
             is in fact still running, its jobs are run twice, so this threshold should be fairly high.";
    }
    pub mod param;
}

impl Config {
    /// Returns warnings about these settings for a network whose longest delay is `slowest` µs.
    pub fn warnings(&self, slowest: u64) -> Vec<String> {
        let least = self.every + slowest;
        let too_short = (self.method == Method::Timeout && self.timeout <= least).then(|| {
            t!(
                "Heartbeats can arrive up to {least} apart, but the timeout is only {timeout}. Running \
                 members might be suspected.",
                least = FormattedMs(least),
                timeout = FormattedMs(self.timeout),
            )
        });
        too_short.into_iter().collect()
    }
}
