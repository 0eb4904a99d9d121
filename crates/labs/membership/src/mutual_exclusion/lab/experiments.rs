//! Counts the messages that one entry into the critical section costs.

use super::inputs::print;
use crate::mutual_exclusion::{Algorithm, Config, Process, voting_set};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, advance, experiment,
};
use netsplit_sim::{MS, NetworkConfig, NodeId, Sim, Unit, When, World};
use netsplit_text::{msg, tn};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Cost>()];

netsplit_sim::config! {
    /// An experiment in which one process prints once, or all of them do.
    pub struct Cost {
        processes: u64 = 3, 2..=13, Unit::Count, live, "Processes",
            "Number of processes that share the printer.";
        algorithm: Algorithm = Algorithm::RicartAgrawala, live, "Algorithm",
            "Which algorithm the experiment measures.";
        contention: bool = false, live, "Contention",
            "All processes ask to print at the same time. With this setting off, only one process asks.";
    }
    pub mod trial;
}

impl Cost {
    fn config(&self) -> Config {
        Config { algorithm: self.algorithm, processes: self.processes, pause: 0, ..Config::default() }
    }
}

impl Trial for Cost {
    const ABOUT: About = About {
        id: "entry-cost",
        title: "Messages per entry",
        about: "This experiment counts the messages needed for one visit to the critical section. The \
            coordinator algorithm needs 3 messages, Lamport's algorithm needs 3(N − 1) and Ricart-Agrawala \
            needs 2(N − 1). Without contention, Maekawa's algorithm needs 3(K − 1) messages, where K is the \
            size of a voting set. A token ring needs just one message if every process is waiting.",
        source: "Lamport 1978; Ricart and Agrawala 1981; Maekawa 1985",
        measures: &[Measure {
            key: "messages",
            label: msg!("Messages per entry"),
            kind: Kind::Numbers(msg!("messages")),
        }],
        axis: trial::processes.key,
        heading: None,
        points: &[3, 7, 13],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let mut world =
            World::<Process>::new(self.config(), NetworkConfig::default(), seed).without_monitors();
        world.run(When::after_all_events_at(0), None);
        let before = world.message_count();
        let only = NodeId((seed % self.processes) as u16);
        let askers: Vec<NodeId> =
            self.config().all().iter().filter(|one| self.contention || *one == only).collect();
        for process in &askers {
            world.apply_input(&print(*process), None).expect("every process can print");
        }
        let is_busy =
            |world: &dyn Sim| askers.iter().any(|process| world.glyph(*process).role.id() != "idle");
        while is_busy(&world) && advance(&mut world, 60_000 * MS, None).is_some() {}
        vec![Sample::Counted((world.message_count() - before) * 1_000_000 / askers.len() as u64)]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        let messages = match (self.algorithm, self.contention) {
            (Algorithm::Coordinator, _) => 3,
            (Algorithm::TokenRing, true) => 1,
            (Algorithm::Lamport, _) => 3 * (self.processes - 1),
            (Algorithm::RicartAgrawala, _) => 2 * (self.processes - 1),
            (Algorithm::Maekawa, false) => 3 * (voting_set(NodeId(0), &self.config()).count() - 1),
            (Algorithm::TokenRing, false) | (Algorithm::Maekawa, true) => return None,
        };
        Some(PublishedFigure::Mean(messages as f64))
    }

    fn label(&self) -> String {
        tn!(self.processes, "{n} process", "{n} processes")
    }
}
