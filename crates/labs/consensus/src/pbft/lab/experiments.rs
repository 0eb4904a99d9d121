//! An experiment that counts the messages for one request when no replica is faulty, as in Figure 1.

use crate::pbft::{Config, Pbft};
use netsplit_kit::experiment::{
    self, About, Experiment, MESSAGES, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{CommandCall, Input, MS, Micros, NetworkConfig, NodeId, Unit, World};
use netsplit_text::{msg, t};

/// The experiments, in display order.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<Messages>()];

netsplit_sim::config! {
    /// The experiment's parameters. Each trial sends one request to 3f + 1 honest replicas.
    pub struct Messages {
        f: u64 = 1, 1..=3, Unit::Count, live, "Tolerated faults (f)",
            "PBFT needs 3f + 1 replicas.";
    }
    pub mod trial;
}

/// A time by which all messages have been sent.
const LONG: Micros = 1_000 * MS;

impl Trial for Messages {
    const ABOUT: About = About {
        id: "messages",
        title: "Messages per request",
        about: "The number of messages that one write takes when no replica is faulty. With n replicas, that \
            means 1 REQUEST, n − 1 PRE-PREPAREs, (n − 1)² PREPAREs, n(n − 1) COMMITs and n replies, so the \
            total grows with the square of n.",
        source: "Castro and Liskov, Practical Byzantine Fault Tolerance, 1999, Figure 1 and section 4.2",
        measures: MESSAGES,
        axis: trial::f.key,
        heading: Some(msg!("Replicas")),
        points: &[1, 2, 3],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config { f: self.f, rate: 0, clients: 1, ..Config::default() };
        let client = NodeId(config.replicas() as u16);
        let mut world = World::<Pbft>::new(config, NetworkConfig::default(), seed).without_monitors();
        let command = CommandCall::new("write", &[("to", "r0"), ("key", "x"), ("value", "1")]);
        experiment::messages(&mut world, Some(&Input::Command { node: client, command }), LONG)
    }

    fn published(&self, _measure: usize) -> Option<PublishedFigure> {
        let n = self.replicas() as f64;
        Some(PublishedFigure::Mean(2.0 * n * n - n + 1.0))
    }

    fn label(&self) -> String {
        t!("{replicas} replicas", replicas = self.replicas())
    }
}

impl Messages {
    fn replicas(&self) -> u64 {
        3 * self.f + 1
    }
}
