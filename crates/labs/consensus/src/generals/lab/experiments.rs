//! An experiment that counts the messages that OM(m) sends for one order.

use crate::generals::{Config, General, Traitor};
use netsplit_kit::experiment::{
    self, About, Experiment, MESSAGES, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, Micros, NetworkConfig, Unit, World};
use netsplit_text::{msg, t};

/// The experiments, in display order.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<Messages>()];

netsplit_sim::config! {
    /// The experiment's parameters. Each trial uses the smallest number of generals that can tolerate
    /// `traitors` traitors, but never fewer than three.
    pub struct Messages {
        traitors: u64 = 1, 0..=2, Unit::Count, live, "Tolerated traitors (m)",
            "OM(m) needs 3m + 1 generals.";
    }
    pub mod trial;
}

/// A time after the end of the first day and before the start of the second.
const DAY: Micros = 500 * MS;

impl Trial for Messages {
    const ABOUT: About = About {
        id: "byzantine-messages",
        title: "Messages per order",
        about: "The number of messages that OM(m) takes with n = 3m + 1 generals. The commander sends n − 1, \
            and the lieutenants relay (n − 1)(n − 2). With m = 2, a third round adds (n − 1)(n − 2)(n − 3).",
        source: "Lamport, Shostak and Pease, The Byzantine Generals Problem, 1982, section 3",
        measures: MESSAGES,
        axis: trial::traitors.key,
        heading: Some(msg!("Generals")),
        points: &[1, 2],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config {
            generals: self.generals(),
            traitors: self.traitors,
            liar: Traitor::Nobody,
            ..Config::default()
        };
        let mut world = World::<General>::new(config, NetworkConfig::default(), seed).without_monitors();
        experiment::messages(&mut world, None, DAY)
    }

    fn published(&self, _measure: usize) -> Option<PublishedFigure> {
        let mut level = 1;
        let levels = (0..=self.traitors).map(|round| {
            level *= self.generals() - 1 - round;
            level
        });
        Some(PublishedFigure::Mean(levels.sum::<u64>() as f64))
    }

    fn label(&self) -> String {
        t!("{generals} generals", generals = self.generals())
    }
}

impl Messages {
    fn generals(&self) -> u64 {
        (3 * self.traitors + 1).max(3)
    }
}
