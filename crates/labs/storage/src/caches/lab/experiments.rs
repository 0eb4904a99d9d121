//! Counts the database queries that simultaneous misses cause.

use super::inputs::read;
use crate::caches::{Config, Node, story};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, NetworkConfig, Trace, Unit, When, World};
use netsplit_text::{msg, tn};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Herd>()];

netsplit_sim::config! {
    /// An experiment in which all web servers read while the cache is empty.
    pub struct Herd {
        web_servers: u64 = 4, 2..=8, Unit::Count, live, "Web servers",
            "Number of web servers that read and write the price.";
        ration: bool = true, live, "Let one web server fill the cache",
            "After one web server gets a miss, the cache tells the others to wait. With this rule off, all \
             the web servers query the database at the same time.";
    }
    pub mod trial;
}

impl Trial for Herd {
    const ABOUT: About = About {
        id: "herd",
        title: "Queries after simultaneous misses",
        about: "All web servers get a cache miss at the same time. The cache gives out only one lease token \
            per key every 10 seconds, so the database gets one query. At Facebook, this limit cut the peak \
            load for such keys from 17,000 to 1,300 queries a second. Those figures depend on Facebook's \
            traffic, so this lab doesn't reproduce them.",
        source: "Nishtala et al. 2013, §3.2.1",
        measures: &[Measure { key: "queries", label: msg!("Database queries"), kind: Kind::Numbers("") }],
        axis: trial::web_servers.key,
        heading: None,
        points: &[2, 4, 8],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config =
            Config { web_servers: self.web_servers, ration: self.ration, pause: 0, ..Config::default() };
        let readers = config.all_web_servers();
        let mut world = World::<Node>::new(config, NetworkConfig::default(), seed).without_monitors();
        world.run(When::after_all_events_at(0), None);
        for reader in readers {
            world.apply_input(&read(reader), None).expect("every web server can read");
        }
        let mut trace = Trace::default();
        world.run(When::after_all_events_at(1_000 * MS), Some(&mut trace));
        let queries = trace.story.iter().filter(|told| told.line.id == story::SELECTS.0.id).count();
        vec![Sample::Counted(queries as u64 * 1_000_000)]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        self.ration.then_some(PublishedFigure::Mean(1.0))
    }

    fn label(&self) -> String {
        tn!(self.web_servers, "{n} web server", "{n} web servers")
    }
}
