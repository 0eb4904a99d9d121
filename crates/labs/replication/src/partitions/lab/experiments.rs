//! Runs the same partition under every strategy, and measures availability, lost writes and latency.

use crate::partitions::parameters::Strategy;
use crate::partitions::{Config, Register};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_kit::script::{cut, heal, run_command};
use netsplit_sim::{Input, MS, Micros, NetworkConfig, NodeId, Outcome, Sim, Unit, When, World};
use netsplit_text::msg;

/// The experiments, in display order.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<SameSplit>()];

netsplit_sim::config! {
    /// The settings of an experiment with one client on each side of a partition.
    pub struct SameSplit {
        strategy: Strategy = Strategy::AskMajority, live, "Strategy",
            "Whether servers coordinate before they reply and, if they don't, how they resolve conflicts.";
        latency: u64 = 10_000, 0..=100_000, Unit::Ms, live, "Latency",
            "Minimum time that a message takes. The maximum is twice as long.";
    }
    pub mod trial;
}

/// The times, in µs, at which the partition begins and heals, and by which the replicas have converged.
const SPLIT: Micros = 2_000 * MS;
const HEALED: Micros = 4_000 * MS;
const SETTLED: Micros = 8_000 * MS;

impl Trial for SameSplit {
    const ABOUT: About = About {
        id: "same-split",
        title: "One partition, five strategies",
        about: "A network partition separates c1 and one server from c2 and the other two servers, and both \
            clients write. Which writes succeed, and is an acknowledged write missing once the partition \
            has healed? The response time is measured before the partition begins.",
        source: "Gilbert and Lynch 2002; Abadi 2012 (PACELC)",
        measures: &[
            Measure { key: "minority", label: msg!("Available on the minority side"), kind: Kind::Shares },
            Measure { key: "majority", label: msg!("Available on the majority side"), kind: Kind::Shares },
            Measure { key: "lost", label: msg!("Acknowledged write lost"), kind: Kind::Shares },
            Measure { key: "wait", label: msg!("Response time without a partition"), kind: Kind::Times },
        ],
        axis: trial::strategy.key,
        heading: None,
        points: &[0, 1, 2, 3, 4],
        trials: 1_000,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        // Timeouts grow with the latency, so that only the partition makes requests fail.
        let patience = Config::default().patience.max(10 * self.latency);
        let client_timeout = patience + 5 * self.latency + 100 * MS;
        let config =
            Config { strategy: self.strategy, rate: 0, patience, client_timeout, ..Config::default() };
        let network = NetworkConfig {
            delay_min: self.latency,
            delay_max: 2 * self.latency,
            ..NetworkConfig::default()
        };
        let mut world = World::<Register>::new(config, network, seed).without_monitors();
        let c1 = NodeId(3);
        let c2 = NodeId(4);
        let sides = [&[NodeId(0), c1][..], &[NodeId(1), NodeId(2), c2][..]];
        let script = [
            (100 * MS, write(c1, "before")),
            (SPLIT, cut(&sides)),
            (SPLIT + 100 * MS, write(c1, "one")),
            (SPLIT + 100 * MS, write(c2, "two")),
            (HEALED, heal()),
            (SETTLED, run_command(c1, "read", &[("to", "n1"), ("key", "x")])),
        ];
        for (at, input) in script {
            world.run(When::after_all_events_at(at), None);
            world.apply_input(&input, None).expect("an experiment does what can be done");
        }
        world.run(When::after_all_events_at(SETTLED + 1_000 * MS), None);
        let history = world.client_operations();
        let done = |place: usize| {
            let (at, outcome) = history.get(place)?.ended.as_ref()?;
            matches!(outcome, Outcome::Ok(_)).then_some(*at)
        };
        let found = match history.get(3).and_then(|read| read.ended.as_ref()) {
            Some((_, Outcome::Ok(Some(found)))) => found.clone(),
            _ => String::new(),
        };
        let lost = |place: usize, value: &str| done(place).is_some() && !found.contains(value);
        let first = history.get(0).map_or(0, |first| first.invoked);
        vec![
            Sample::Happened(done(1).is_some()),
            Sample::Happened(done(2).is_some()),
            Sample::Happened(lost(1, "one") || lost(2, "two")),
            done(0).map_or(Sample::Never, |at| Sample::After(at - first)),
        ]
    }

    /// Gilbert and Lynch 2002, theorem 1: a linearizable store can't be available on both sides.
    fn published(&self, measure: usize) -> Option<PublishedFigure> {
        let asks = matches!(self.strategy, Strategy::WaitForAll | Strategy::AskMajority);
        match measure {
            0 => Some(PublishedFigure::Share(if asks { 0.0 } else { 1.0 })),
            1 => Some(PublishedFigure::Share(if self.strategy == Strategy::WaitForAll { 0.0 } else { 1.0 })),
            _ => None,
        }
    }

    fn label(&self) -> String {
        self.strategy.label().text().to_owned()
    }
}

fn write(client: NodeId, value: &str) -> Input {
    let to = format!("n{}", client.0 - 2);
    run_command(client, "write", &[("to", &to), ("key", "x"), ("value", value)])
}
