//! Counts the markers of one snapshot.

use super::inputs::{A, record};
use crate::snapshots::{Bank, Config};
use netsplit_kit::experiment::{
    About, Experiment, MESSAGES, PublishedFigure, Sample, Trial, experiment, messages,
};
use netsplit_sim::{MS, NetworkConfig, Unit, World};
use netsplit_text::tn;

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Markers>()];

netsplit_sim::config! {
    pub struct Markers {
        banks: u64 = 3, 2..=6, Unit::Count, live, "Banks", "Number of banks that take part in the snapshot.";
    }
    pub mod trial;
}

impl Trial for Markers {
    const ABOUT: About = About {
        id: "markers",
        title: "Markers per snapshot",
        about: "Exactly one marker travels along each channel. If each of N banks has a channel to every \
            other bank, a snapshot costs N(N − 1) markers.",
        source: "Chandy and Lamport 1985, §3.2",
        measures: MESSAGES,
        axis: trial::banks.key,
        heading: None,
        points: &[2, 3, 4, 5, 6],
        trials: 3,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config { banks: self.banks, rate: 0, every: 0, ..Config::default() };
        messages(&mut World::<Bank>::new(config, NetworkConfig::default(), seed), Some(&record(A)), 500 * MS)
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Mean((self.banks * (self.banks - 1)) as f64))
    }

    fn label(&self) -> String {
        tn!(self.banks, "{n} bank", "{n} banks")
    }
}
