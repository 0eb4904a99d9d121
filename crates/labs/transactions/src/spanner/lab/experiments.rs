//! Measures the sawtooth of ε, and the commit wait that it causes.

use super::inputs::{A, ALICE, deposit};
use crate::spanner::{Config, Node};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, advance, experiment,
};
use netsplit_sim::{MS, NetworkConfig, Unit, When, World};
use netsplit_text::{msg, t};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Sawtooth>()];

netsplit_sim::config! {
    pub struct Sawtooth {
        seconds: u64 = 15, 0..=120, Unit::Count, live, "Seconds after a poll",
            "The time from the first poll until the transaction commits. The machines poll the time master \
             every 30 seconds.";
    }
    pub mod trial;
}

impl Trial for Sawtooth {
    const ABOUT: About = About {
        id: "sawtooth",
        title: "Uncertainty and commit wait between polls",
        about: "Right after a poll of the time master, the uncertainty ε is 1 ms. To allow for drift, ε then \
            grows by 200 µs per second. With a poll every 30 seconds, ε follows a sawtooth from 1 ms to 7 \
            ms. Commit wait lasts twice as long as ε.",
        source: "Corbett et al. 2012, §3 and §4.2.1",
        measures: &[
            Measure { key: "epsilon", label: msg!("Uncertainty ε"), kind: Kind::Numbers("ms") },
            Measure { key: "wait", label: msg!("Commit wait"), kind: Kind::Numbers("ms") },
        ],
        axis: trial::seconds.key,
        heading: None,
        points: &[0, 15, 29, 30, 45, 59, 60],
        trials: 3,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config { rate: 0, ..Config::default() };
        // The margin lets the poll finish, even on a slow clock.
        let start = config.poll / 2 + self.seconds * 1_000 * MS + 5 * MS;
        let network = NetworkConfig { delay_min: MS / 2, delay_max: MS, ..NetworkConfig::default() };
        let mut world = World::<Node>::new(config, network, seed);
        world.run(When::after_all_events_at(start), None);
        world.apply_input(&deposit(ALICE, A), None).expect("a client can always be told to deposit");
        let mut began = None;
        while let Some(now) = advance(&mut world, start + 1_000 * MS, None) {
            let Some(wait) = world.nodes()[A.index()].disk.shard.wait else { continue };
            let waited = now - *began.get_or_insert(now);
            if wait.is_over {
                let micros = [wait.first.epsilon().unsigned_abs(), waited];
                return micros.map(|micros| Sample::Counted(micros * 1_000)).to_vec();
            }
        }
        vec![Sample::Never; 2]
    }

    /// The paper gives the two ends of the sawtooth, its mean, and the rate that joins them.
    fn published(&self, measure: usize) -> Option<PublishedFigure> {
        let epsilon = (10 + 2 * (self.seconds % 30)) as f64 / 10.0;
        Some(PublishedFigure::Mean(if measure == 0 { epsilon } else { 2.0 * epsilon }))
    }

    fn label(&self) -> String {
        t!("{seconds} s", seconds = self.seconds)
    }
}
