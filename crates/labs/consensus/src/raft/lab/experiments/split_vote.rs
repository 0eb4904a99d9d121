//! An experiment that measures the rate of split votes and compares it with the dissertation's formula.

use super::election::crash_all_but_first_n;
use super::{CHAPTER_9, cluster, conflict, first_leader};
use crate::raft::Config;
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial};
use netsplit_sim::{Micros, Unit};
use netsplit_text::{marked, msg};

netsplit_sim::config! {
    /// The experiment's parameters. Each trial is a cluster's first election, with a latency given as a
    /// fraction of the timeout range.
    pub struct SplitVoteExperiment {
        servers: u64 = 5, 1..=31, Unit::Count, live, "Servers",
            "Number of servers in the cluster, including those that are down.";
        up: u64 = 4, 1..=31, Unit::Count, live, "Servers up",
            "Number of running servers. Without a majority, no leader is elected.";
        timeout_min: u64 = 150_000, 1_000..=10_000_000, Unit::Ms, live, "Minimum election timeout",
            "A server waits at least this long before it starts an election.";
        timeout_max: u64 = 300_000, 1_000..=10_000_000, Unit::Ms, live, "Maximum election timeout",
            "The longest timeout.";
        latency: u64 = 1_000, 0..=10_000, Unit::Percent, live, "Latency",
            "How long a message takes, as a percentage of the difference between the minimum and the maximum \
             election timeout.";
    }
    conflict |trial| conflict(
        trial.servers, trial.up, &[("timeout", (trial.timeout_min, trial.timeout_max))],
    );
    pub mod trial;
}

/// A trial counts as a split vote if it still has no leader after this many times the maximum timeout.
const PATIENCE: u64 = 20;

impl Trial for SplitVoteExperiment {
    const ABOUT: About = About {
        id: "split-vote",
        title: "How often the vote is split",
        about: "The vote is split when several servers time out before the first candidate's request reaches \
            them, and none of them gets a majority. The longer messages take, compared with the range of \
            election timeouts, the more often this happens. The published figures come from the formula in \
            Ongaro's dissertation.",
        source: CHAPTER_9,
        measures: &[Measure { key: "split", label: msg!("Elections with a split vote"), kind: Kind::Shares }],
        axis: trial::latency.key,
        heading: None,
        points: &[250, 500, 1_000, 1_500, 2_000, 3_000, 4_000, 5_000],
        trials: 2_000,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config {
            servers: self.servers,
            timeout_min: self.timeout_min,
            timeout_max: self.timeout_max,
            ..Config::default()
        };
        let delay = self.delay();
        let mut world = cluster(config, (delay, delay), seed);
        crash_all_but_first_n(self.up, self.servers, &mut world);
        let leader = first_leader(&mut world, PATIENCE * self.timeout_max);
        vec![Sample::Happened(leader.is_none_or(|(_, term)| term > 1))]
    }

    fn published(&self, _measure: usize) -> Option<PublishedFigure> {
        let latency = self.latency as f64 / 10_000.0;
        Some(PublishedFigure::Share(chance_of_split(self.servers as u32, self.up as u32, latency)))
    }

    fn label(&self) -> String {
        marked(netsplit_sim::format_decimal(self.latency as i64, 2)) + Unit::Percent.suffix()
    }
}

impl SplitVoteExperiment {
    /// Returns the one-way message delay, in µs.
    fn delay(&self) -> Micros {
        (self.timeout_max - self.timeout_min) * self.latency / 10_000
    }
}

/// Returns the probability of a split vote when `up` of `n` servers are running and the latency is a fraction
/// `l` of the timeout range. It is the sum over k from c − 1 to `up` of C(up, k) l^k (1 − l)^(up − k), where
/// c = up − ⌊n/2⌋ + 1.
pub fn chance_of_split(n: u32, up: u32, l: f64) -> f64 {
    let power = |base: f64, exponent: u32| (0..exponent).fold(1.0, |product, _| product * base);
    let choose = |k: u32| (0..k).fold(1.0, |product, i| product * f64::from(up - i) / f64::from(i + 1));
    let c = up - n / 2 + 1;
    (c - 1..=up).map(|k| choose(k) * power(l, k) * power(1.0 - l, up - k)).sum()
}
