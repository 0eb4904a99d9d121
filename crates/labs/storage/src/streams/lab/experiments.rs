//! Runs the example of *Streaming 102* in two arrival orders.

use crate::streams::input::WINDOWS;
use crate::streams::parameters::Order;
use crate::streams::{Config, SINK, Task};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, NetworkConfig, When, World};
use netsplit_text::{msg, t};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Sums>()];

netsplit_sim::config! {
    pub struct Sums {
        order: Order = Order::Original, live, "Arrival order",
            "The order in which the sources read the ten events. The event times are the same in every \
             order.";
    }
    pub mod trial;
}

impl Trial for Sums {
    const ABOUT: About = About {
        id: "window-sums",
        title: "Window sums in two arrival orders",
        about: "The same ten events arrive in different orders and with random delays. The early results differ, \
            but the final sums of the four windows are always 14, 22, 3 and 12.",
        source: "Akidau, Streaming 102, 2016, Figure 13",
        measures: &[
            Measure { key: "first", label: msg!("Sum from 12:00"), kind: Kind::Numbers("") },
            Measure { key: "second", label: msg!("Sum from 12:02"), kind: Kind::Numbers("") },
            Measure { key: "third", label: msg!("Sum from 12:04"), kind: Kind::Numbers("") },
            Measure { key: "fourth", label: msg!("Sum from 12:06"), kind: Kind::Numbers("") },
        ],
        axis: trial::order.key,
        heading: None,
        points: &[0, 1],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let network = NetworkConfig { delay_max: 100 * MS, ..NetworkConfig::default() };
        let mut world = World::<Task>::new(Config { order: self.order, ..Config::default() }, network, seed);
        world.run(When::after_all_events_at(2_000 * MS), None);
        let published = &world.nodes()[SINK.index()].disk.published;
        let last = |window| published.iter().rfind(|sum| sum.window == window).map_or(0, |sum| sum.value);
        (0..WINDOWS).map(|window| Sample::Counted(u64::from(last(window)) * 1_000_000)).collect()
    }

    fn published(&self, measure: usize) -> Option<PublishedFigure> {
        [14.0, 22.0, 3.0, 12.0].get(measure).copied().map(PublishedFigure::Mean)
    }

    fn label(&self) -> String {
        if self.order == Order::Original { t!("nearly in order") } else { t!("reversed") }.to_owned()
    }
}
