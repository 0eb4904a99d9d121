//! An experiment that measures how long a leaderless cluster takes to elect a leader, using the
//! dissertation's wide-area network.

use super::{CHAPTER_9, cluster, conflict, first_leader, range};
use crate::raft::Config;
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial};
use netsplit_sim::{Input, MS, Micros, NodeId, Unit};
use netsplit_text::msg;

netsplit_sim::config! {
    /// The experiment's parameters. All servers start their election timers at time 0.
    pub struct ElectionTimeExperiment {
        servers: u64 = 5, 1..=31, Unit::Count, live, "Servers",
            "Number of servers in the cluster, including those that are down.";
        up: u64 = 5, 1..=31, Unit::Count, live, "Servers up",
            "Number of running servers. Without a majority, no leader is elected.";
        timeout_min: u64 = 300_000, 1_000..=10_000_000, Unit::Ms, live, "Minimum election timeout",
            "A server waits at least this long before it starts an election.";
        timeout_max: u64 = 600_000, 1_000..=10_000_000, Unit::Ms, live, "Maximum election timeout",
            "Each server chooses its election timeout at random between the minimum and this value.";
        delay_min: u64 = 30_000, 0..=10_000_000, Unit::Ms, live, "Minimum delay",
            "The shortest time that a message takes to arrive.";
        delay_max: u64 = 40_000, 0..=10_000_000, Unit::Ms, live, "Maximum delay",
            "The longest time that a message can take.";
    }
    conflict |trial| conflict(
        trial.servers, trial.up,
        &[("timeout", (trial.timeout_min, trial.timeout_max)), ("delay", (trial.delay_min, trial.delay_max))],
    );
    pub mod trial;
}

/// A trial that has no leader by this time counts as having failed to elect one.
const PATIENCE: Micros = 60_000 * MS;

impl Trial for ElectionTimeExperiment {
    const ABOUT: About = About {
        id: "election-time",
        title: "How long an election takes",
        about: "The servers of a wide-area cluster start without a leader. If their election timeouts are \
            close together, the vote is often split, and another election has to follow. If the timeouts are \
            far apart, the first candidate appears later.",
        source: CHAPTER_9,
        measures: &[Measure {
            key: "time",
            label: msg!("Time until a leader is elected"),
            kind: Kind::Times,
        }],
        axis: trial::timeout_max.key,
        heading: Some(msg!("Election timeout")),
        points: &[320_000, 400_000, 600_000, 900_000],
        trials: 1_000,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config {
            servers: self.servers,
            timeout_min: self.timeout_min,
            timeout_max: self.timeout_max,
            ..Config::default()
        };
        let mut world = cluster(config, (self.delay_min, self.delay_max), seed);
        crash_all_but_first_n(self.up, self.servers, &mut world);
        vec![first_leader(&mut world, PATIENCE).map_or(Sample::Never, |(at, _)| Sample::After(at))]
    }

    fn published(&self, _measure: usize) -> Option<PublishedFigure> {
        let network = (self.delay_min, self.delay_max) == (30 * MS, 40 * MS);
        let timeouts = (self.timeout_min, self.timeout_max) == (300 * MS, 600 * MS);
        (network && timeouts && (self.servers, self.up) == (5, 5)).then_some(PublishedFigure::Mean(429.9))
    }

    fn label(&self) -> String {
        range((self.timeout_min, self.timeout_max))
    }
}

/// Crashes all but the first `up` servers before they have done anything.
pub fn crash_all_but_first_n(up: u64, servers: u64, world: &mut netsplit_sim::World<crate::raft::Raft>) {
    for server in up..servers {
        world.apply_input(&Input::Crash(NodeId(server as u16)), None).expect("a server can crash");
    }
}
