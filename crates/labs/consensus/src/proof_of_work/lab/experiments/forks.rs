//! An experiment that measures how often two miners find competing blocks.

use super::part;
use crate::proof_of_work::odds::fork_rate;
use crate::proof_of_work::{Config, Node};
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial, advance};
use netsplit_sim::{MS, Micros, NetworkConfig, SortedSet, Unit, When, World};
use netsplit_text::{marked, msg};

netsplit_sim::config! {
    /// The experiment's parameters. Each trial has 100 miners and a fixed propagation delay.
    pub struct Forks {
        delay: u64 = 1_000, 0..=20_000, Unit::Percent, live, "Propagation delay",
            "How long a block takes to reach the other miners, as a percentage of the block interval. \
             Bitcoin in 2013: about 2%.";
    }
    pub mod trial;
}

const INTERVAL: Micros = 1_000 * MS;

impl Trial for Forks {
    const ABOUT: About = About {
        id: "fork-rate",
        title: "Slow propagation, more forks",
        about: "A hundred miners search for the first block. When one finds it, the others keep searching \
            until the block reaches them, so one of them might find a rival block. The table shows how often \
            the chain forks, next to the probability that a Poisson model predicts.",
        source: "Decker and Wattenhofer, Information Propagation in the Bitcoin Network, 2013, section 4",
        measures: &[Measure { key: "forks", label: msg!("runs with a fork"), kind: Kind::Shares }],
        axis: trial::delay.key,
        heading: None,
        points: &[100, 500, 1_000, 2_000, 5_000, 10_000],
        trials: 2_000,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config { miners: 100, interval: INTERVAL, rate: 4, ..Config::default() };
        let delay = self.delay * INTERVAL / 10_000;
        let network = NetworkConfig { delay_min: delay, delay_max: delay, ..NetworkConfig::default() };
        let mut world = World::<Node>::new(config, network, seed).without_monitors();
        while let Some(at) = advance(&mut world, u64::MAX, None) {
            if world.nodes().iter().any(|slot| slot.disk.height() > 0) {
                world.run(When::after_all_events_at(at + delay), None);
                break;
            }
        }
        let first =
            world.nodes().iter().filter_map(|slot| slot.disk.chain.block_at_height(slot.disk.head, 1));
        let rivals: SortedSet<_> = first.map(|block| block.hash).collect();
        vec![Sample::Happened(rivals.len() > 1)]
    }

    fn published(&self, _measure: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Share(fork_rate(part(self.delay))))
    }

    fn label(&self) -> String {
        marked(format!("{}", self.delay as f64 / 100.0)) + Unit::Percent.suffix()
    }
}
