//! Counts the messages of one election, in the best and the worst case.

use super::inputs::{elect, suspect};
use crate::elections::{Algorithm, Config, Process, RingOrder};
use netsplit_kit::experiment::{About, Experiment, MESSAGES, PublishedFigure, Sample, Trial, experiment};
use netsplit_kit::script::kill;
use netsplit_sim::{MS, NetworkConfig, NodeId, Sim, Unit, When, World};
use netsplit_text::tn;

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Cost>()];

netsplit_sim::choices! {
    /// Which process starts the election.
    pub enum Starter {
        Best "best case",
        Worst "worst case",
    }
}

netsplit_sim::config! {
    /// An experiment in which a single process starts an election.
    pub struct Cost {
        processes: u64 = 5, 2..=16, Unit::Count, live, "Processes",
            "Number of processes. The process with the highest number should win.";
        algorithm: Algorithm = Algorithm::Ring, live, "Algorithm",
            "Which algorithm the experiment measures.";
        starter: Starter = Starter::Worst, live, "Starter",
            "In the best case, the eventual winner starts the election. In the worst case, the \
             lowest-numbered process starts it. On the ring, that process comes just after the winner.";
    }
    pub mod trial;
}

impl Trial for Cost {
    const ABOUT: About = About {
        id: "election-cost",
        title: "Messages per election",
        about: "This experiment counts the messages sent in one election, including the announcement. A ring \
            election needs between 2N and 3N − 1 messages. After the leader has crashed, the Bully algorithm \
            needs between N − 2 and N² − N − 1 messages.",
        source: "Coulouris et al., Distributed Systems, 5th edition, §15.3 (Bully's worst case: O(N²))",
        measures: MESSAGES,
        axis: trial::processes.key,
        heading: None,
        points: &[4, 8, 16],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let Cost { processes, algorithm, starter } = *self;
        let config = Config {
            algorithm,
            processes,
            order: RingOrder::Ascending,
            automatic: false,
            ..Config::default()
        };
        let highest = config.highest();
        let inputs = match (algorithm, starter) {
            (Algorithm::Bully, Starter::Best) => vec![kill(highest), suspect(NodeId(highest.0 - 1))],
            (Algorithm::Bully, Starter::Worst) => vec![kill(highest), elect(NodeId(0))],
            (Algorithm::Ring, Starter::Best) => vec![elect(highest)],
            (Algorithm::Ring, Starter::Worst) => vec![elect(NodeId(0))],
        };
        let mut world = World::<Process>::new(config, NetworkConfig::default(), seed).without_monitors();
        world.run(When::after_all_events_at(0), None);
        for input in &inputs {
            world.apply_input(input, None).expect("the process exists");
        }
        world.run(When::after_all_events_at(10_000 * MS), None);
        vec![Sample::Counted(world.message_count() * 1_000_000)]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        let n = self.processes;
        let messages = match (self.algorithm, self.starter) {
            (Algorithm::Bully, Starter::Best) => n - 2,
            // Textbooks say O(N²). Every process asks all higher ones, all but the crashed leader answer, and the
            // winner tells the rest.
            (Algorithm::Bully, Starter::Worst) => n * (n - 1) / 2 + (n - 1) * (n - 2) / 2 + (n - 2),
            (Algorithm::Ring, Starter::Best) => 2 * n,
            (Algorithm::Ring, Starter::Worst) => 3 * n - 1,
        };
        Some(PublishedFigure::Mean(messages as f64))
    }

    fn label(&self) -> String {
        tn!(self.processes, "{n} process", "{n} processes")
    }
}
