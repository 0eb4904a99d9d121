//! An experiment that counts the messages needed to choose one value when there is no contention.

use crate::paxos::{Config, Paxos};
use netsplit_kit::experiment::{
    self, About, Experiment, MESSAGES, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, Micros, NetworkConfig, Unit, World};
use netsplit_text::t;

/// The experiments, in display order.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<Messages>()];

netsplit_sim::config! {
    /// The experiment's parameters. There is always one proposer with one value.
    pub struct Messages {
        acceptors: u64 = 3, 1..=9, Unit::Count, live, "Acceptors",
            "Number of acceptors.";
        learners: u64 = 2, 1..=3, Unit::Count, live, "Learners",
            "Number of nodes that learn the chosen value.";
    }
    pub mod trial;
}

/// A time by which all messages have been sent.
const LONG: Micros = 1_000 * MS;

impl Trial for Messages {
    const ABOUT: About = About {
        id: "paxos-messages",
        title: "Messages per decision",
        about: "There is one proposer, and nothing fails. Each acceptor exchanges four messages with the \
            proposer (Prepare, Promise, Accept, Accepted) and sends one more to each learner, so the total \
            grows with the number of acceptors.",
        source: "Lamport, Paxos Made Simple, 2001, sections 2.2 and 2.3",
        measures: MESSAGES,
        axis: trial::acceptors.key,
        heading: None,
        points: &[3, 5, 7, 9],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config =
            Config { proposers: 1, acceptors: self.acceptors, learners: self.learners, ..Config::default() };
        let mut world = World::<Paxos>::new(config, NetworkConfig::default(), seed).without_monitors();
        experiment::messages(&mut world, None, LONG)
    }

    fn published(&self, _measure: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Mean((self.acceptors * (4 + self.learners)) as f64))
    }

    fn label(&self) -> String {
        t!("{acceptors} acceptors", acceptors = self.acceptors)
    }
}
