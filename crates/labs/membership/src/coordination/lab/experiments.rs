//! Counts the clients that one release wakes.

use super::inputs::lock;
use crate::coordination::{Config, Node, Recipe, story};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, NetworkConfig, Trace, Unit, When, World};
use netsplit_text::{msg, tn};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<WakeUps>()];

/// How long each client holds the lock, in ms. That leaves the others time to set their watches.
const WORK_MS: u64 = 500;

netsplit_sim::config! {
    /// An experiment in which all clients ask for the lock, and the first holder releases it.
    pub struct WakeUps {
        clients: u64 = 4, 2..=6, Unit::Count, live, "Clients",
            "Number of clients, each with its own session.";
        simple: bool = false, live, "Simple lock",
            "All clients compete for one znode. With this setting off, they form a queue using sequential \
             znodes.";
    }
    pub mod trial;
}

impl Trial for WakeUps {
    const ABOUT: About = About {
        id: "wake-ups",
        title: "Clients woken by one release",
        about: "N clients ask for the lock, and the first holder releases it. With sequential znodes, the \
            release wakes exactly one client. With a single znode (the simple lock), the release wakes all N \
            − 1 waiting clients.",
        source: "Hunt et al. 2010, §2.4",
        measures: &[Measure { key: "woken", label: msg!("Clients woken"), kind: Kind::Numbers("") }],
        axis: trial::clients.key,
        heading: None,
        points: &[2, 4, 6],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let recipe = if self.simple { Recipe::SimpleLock } else { Recipe::QueuedLock };
        let config = Config { recipe, clients: self.clients, pause: 0, ..Config::default() };
        let clients = config.all_clients();
        let mut world = World::<Node>::new(config, NetworkConfig::default(), seed).without_monitors();
        world.run(When::after_all_events_at(0), None);
        for client in clients {
            world.apply_input(&lock(client, WORK_MS), None).expect("every client can ask for the lock");
        }
        let mut trace = Trace::default();
        // By this time, the first holder has released the lock, but the second hasn't.
        world.run(When::after_all_events_at(2 * WORK_MS * MS), Some(&mut trace));
        let woken = trace.story.iter().filter(|told| told.line.id == story::WAKES.0.id).count();
        vec![Sample::Counted(woken as u64 * 1_000_000)]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Mean(if self.simple { (self.clients - 1) as f64 } else { 1.0 }))
    }

    fn label(&self) -> String {
        tn!(self.clients, "{n} client", "{n} clients")
    }
}
