//! Measures how much longer a job takes without backup tasks.

use crate::mapreduce::{Config, MASTER, MapReduce, TEXTS};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, NetworkConfig, Unit, When, World};
use netsplit_text::{msg, t};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<SlowMachine>()];

netsplit_sim::config! {
    pub struct SlowMachine {
        backup: bool = true, live, "Backup tasks",
            "The master gives unusually slow tasks to a second worker as well.";
        straggler: u64 = 6, 1..=50, Unit::Count, live, "Straggler's slowdown",
            "How many times longer the slow worker takes than the others.";
        pieces: u64 = 6, 1..=20, Unit::Count, live, "Map tasks per worker",
            "Number of splits (map tasks) for each worker. There is at most one split per word, and the \
             text has about 300 words.";
        workers: u64 = 10, 2..=30, Unit::Count, live, "Workers",
            "Number of machines that execute map and reduce tasks.";
    }
    pub mod trial;
}

/// The number of times the default text is repeated, so that there is enough work for all workers.
const REPEATED: usize = 12;

impl Trial for SlowMachine {
    const ABOUT: About = About {
        id: "backup",
        title: "The cost of a straggler",
        about: "One machine is slow, perhaps because of a bad disk, and holds up the whole job. With backup \
            tasks, a second worker executes the slow machine's task as well, and the first result counts.",
        source: "Dean and Ghemawat 2004, §5.4: sorting took 44% longer without backup tasks; §3.6",
        measures: &[Measure { key: "time", label: msg!("Job completion time"), kind: Kind::Times }],
        axis: trial::backup.key,
        heading: None,
        points: &[0, 1],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config {
            workers: self.workers,
            splits: self.pieces * self.workers,
            parts: self.workers,
            backup: self.backup,
            straggler: self.straggler,
            word: 20 * MS,
            ..Config::default()
        };
        let mut world = World::<MapReduce>::new(config, NetworkConfig::default(), seed).without_monitors();
        let text = [TEXTS[0]; REPEATED].join(" ");
        world.run(When::after_all_events_at(0), None);
        let count = netsplit_kit::script::run_command(MASTER, "count", &[("text", &text)]);
        world.apply_input(&count, None).expect("the master runs");
        world.run(When::after_all_events_at(120_000 * MS), None);
        let took = match &world.nodes()[MASTER.index()].state {
            Some(MapReduce::Master(master)) => master.job.took,
            _ => None,
        };
        vec![took.map_or(Sample::Never, Sample::After)]
    }

    /// The paper's times were measured on different hardware, so only their ratio is comparable.
    fn published(&self, _: usize) -> Option<PublishedFigure> {
        None
    }

    fn label(&self) -> String {
        if self.backup { t!("with backup tasks") } else { t!("without backup tasks") }.to_owned()
    }
}
