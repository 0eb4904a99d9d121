//! Measures the clock error caused by a reply that takes longer than its request.

use crate::clock_sync::{Config, Node};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, Micros, NetworkConfig, NodeId, Unit, When, World};
use netsplit_text::{msg, t};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Asymmetry>()];

netsplit_sim::config! {
    pub struct Asymmetry {
        back: u64 = 30_000, 10_000..=400_000, Unit::Ms, live, "Reply delay",
            "How long a reply takes. A request takes 10 ms.";
    }
    pub mod trial;
}

/// The request's delay, in µs.
const THERE: Micros = 10 * MS;

impl Trial for Asymmetry {
    const ABOUT: About = About {
        id: "asymmetry",
        title: "Asymmetric delays",
        about: "Cristian's algorithm and NTP assume that a request and its reply take equally long. If they \
            don't, the clock is off by half the difference.",
        source: "RFC 5905, §8; Cristian 1989, §3",
        measures: &[Measure { key: "off", label: msg!("Offset"), kind: Kind::Times }],
        axis: trial::back.key,
        heading: None,
        points: &[10_000, 30_000, 50_000, 110_000],
        trials: 3,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config { computers: 1, drift: 0, off: 0, back: self.back, ..Config::default() };
        let network = NetworkConfig { delay_min: THERE, delay_max: THERE, ..NetworkConfig::default() };
        let mut world = World::<Node>::new(config, network, seed);
        world.run(When::after_all_events_at(1_000 * MS), None);
        // The clock started out correct and doesn't drift, so the whole correction is error.
        let off = match world.nodes().get(NodeId(1).index()).and_then(|slot| slot.state.as_ref()) {
            Some(Node::Computer(computer)) => computer.last.as_ref().map(|last| last.offset.unsigned_abs()),
            _ => None,
        };
        vec![off.map_or(Sample::Never, Sample::After)]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Mean((self.back as f64 - THERE as f64) / 2e3))
    }

    fn label(&self) -> String {
        t!("{time} reply", time = netsplit_sim::FormattedMs(self.back))
    }
}
