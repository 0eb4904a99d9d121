//! Measures how many attempts and how much time it takes for all contending clients to update the row.

use crate::retries::{Backoff, Config, Retries, Row};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, advance, experiment,
};
use netsplit_sim::{MS, Micros, NetworkConfig, Unit, World};
use netsplit_text::msg;

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Jitter>()];

netsplit_sim::config! {
    pub struct Jitter {
        wait: Backoff = Backoff::FullJitter, live, "Backoff strategy",
            "The experiment compares all of these methods.";
        clients: u64 = 100, 2..=200, Unit::Count, live, "Clients",
            "Number of clients that want to update the row.";
        base: u64 = 5_000, 0..=10_000_000, Unit::Ms, live, "Base delay",
            "After n failures, exponential backoff waits 2ⁿ times this long.";
        cap: u64 = 2_000_000, 1_000..=60_000_000, Unit::Ms, live, "Maximum delay",
            "Longest possible backoff.";
    }
    pub mod trial;
}

/// The range of message delays, in µs: a mean of 10 ms and a standard deviation of 2 ms, as in the source.
/// The source's delays are normally distributed, whereas these are uniform.
const DELAY: (Micros, Micros) = (6_536, 13_464);
/// A time limit that no run should reach.
const LIMIT: Micros = 600_000 * MS;

impl Trial for Jitter {
    const ABOUT: About = About {
        id: "jitter",
        title: "Backoff and jitter under contention",
        about: "Every client wants to update the same row once, using compare-and-set. Of the clients that \
            have read the same version, only one succeeds; the others back off and try again. How many \
            attempts do they need in total, and how long does it take until all have succeeded?",
        source: "Brooker 2015",
        measures: &[
            Measure {
                key: "calls",
                label: msg!("Total write attempts"),
                kind: Kind::Numbers(msg!("attempts")),
            },
            Measure { key: "time", label: msg!("Completion time"), kind: Kind::Times },
        ],
        axis: trial::wait.key,
        heading: None,
        points: &[0, 1, 2, 3, 4],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let Jitter { wait, clients, base, cap } = *self;
        let config = Config { contend: true, wait, clients, base, cap, ..Config::default() };
        let network = NetworkConfig { delay_min: DELAY.0, delay_max: DELAY.1, ..NetworkConfig::default() };
        let mut world = World::<Retries>::new(config, network, seed).without_monitors();
        let row = |world: &World<Retries>| match &world.nodes()[0].state {
            Some(Retries::Row(row)) => row.clone(),
            // The row has not booted yet.
            _ => Row::default(),
        };
        let mut done = None;
        while u64::from(row(&world).version) < clients {
            let Some(now) = advance(&mut world, LIMIT, None) else { break };
            done = Some(now);
        }
        let all = u64::from(row(&world).version) == clients;
        let time = done.filter(|_| all).map_or(Sample::Never, Sample::After);
        vec![Sample::Counted(u64::from(row(&world).writes) * 1_000_000), time]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        None
    }

    fn label(&self) -> String {
        self.wait.label().text().to_owned()
    }
}
