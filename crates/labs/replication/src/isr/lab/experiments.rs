//! The cost of `acks`: how long a producer waits, measured in message delays.

use crate::isr::{Acks, Config, Isr};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, advance, experiment,
};
use netsplit_kit::script::run_command;
use netsplit_sim::{MS, Micros, NetworkConfig, NodeId, RandomStream, Unit, When, World};
use netsplit_text::{msg, t};

/// The experiments, in display order.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<AcksLatency>()];

netsplit_sim::config! {
    /// A producer that writes one record.
    pub struct AcksLatency {
        acks: Acks = Acks::All, live, "acks",
            "Which replicas must have the record before its producer treats it as stored.";
        brokers: u64 = 3, 1..=5, Unit::Count, live, "Brokers",
            "Number of brokers that store the log.";
        delay: u64 = 10_000, 1_000..=100_000, Unit::Ms, live, "Message delay",
            "How long each message takes, one way.";
    }
    pub mod trial;
}

/// The time by which all nodes know the leader and the followers are waiting for records.
const SETTLED: Micros = 2_000 * MS;
/// An unused node id, whose random stream determines when the record is sent.
const TIMING: NodeId = NodeId(u16::MAX);

impl Trial for AcksLatency {
    const ABOUT: About = About {
        id: "acks-latency",
        title: "The cost of acks",
        about: "With acks=0, a producer doesn't wait at all. With acks=1, its record travels to the leader, \
            and the acknowledgement comes back. With acks=all, the leader also waits for its followers: they \
            fetch the record, and their next fetch requests confirm that they have stored it. That takes \
            another round trip.",
        source: "KIP-101, 2016, Motivation; Kafka's documentation, \
            Configuration, acks",
        measures: &[Measure {
            key: "delays",
            label: msg!("Latency for the producer"),
            kind: Kind::Numbers(msg!("message delays")),
        }],
        axis: trial::acks.key,
        heading: None,
        points: &[0, 1, 2],
        trials: 100,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let patience = 100 * self.delay.max(MS);
        let config = Config {
            acks: self.acks,
            brokers: self.brokers,
            producers: 1,
            rate: 0,
            // No broker times out, however long a message takes.
            lag_time_max: 16 * patience,
            session_timeout: 4 * patience,
            request_timeout: 4 * patience,
            // The followers are nearly always waiting for the next record.
            fetch_wait_max: 4 * patience,
            ..Config::default()
        };
        let network =
            NetworkConfig { delay_min: self.delay, delay_max: self.delay, ..NetworkConfig::default() };
        let mut world = World::<Isr>::new(config, network, seed).without_monitors();
        let at = SETTLED + RandomStream::new(seed, TIMING).random_in_range(0, 1_000 * MS);
        world.run(When::after_all_events_at(at), None);
        let producer = NodeId(self.brokers as u16);
        world
            .apply_input(&run_command(producer, "produce", &[("value", "a")]), None)
            .expect("a producer can write");
        let waited = Self::acknowledged(&mut world, at + patience).map(|end| end - at);
        vec![waited.map_or(Sample::Never, |waited| Sample::Counted(waited * 1_000_000 / self.delay))]
    }

    /// The expected latency is one round trip to the leader, plus another if the leader has to wait for
    /// followers.
    fn published(&self, _: usize) -> Option<PublishedFigure> {
        let delays = match self.acks {
            Acks::Zero => 0.0,
            Acks::All if self.brokers > 1 => 4.0,
            _ => 2.0,
        };
        Some(PublishedFigure::Mean(delays))
    }

    fn label(&self) -> String {
        match self.acks {
            Acks::All => t!("acks=all").to_owned(),
            acks => format!("acks={}", acks.label().id()),
        }
    }
}

impl AcksLatency {
    /// Runs until the producer considers its record stored, and returns that time.
    fn acknowledged(world: &mut World<Isr>, limit: Micros) -> Option<Micros> {
        loop {
            let done =
                netsplit_sim::Sim::client_operations(world).last().and_then(|asked| asked.ended.as_ref());
            if let Some((at, _)) = done {
                return Some(*at);
            }
            advance(world, limit, None)?;
        }
    }
}
