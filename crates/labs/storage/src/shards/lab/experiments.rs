//! Counts the shards that travel when a group joins.

use super::inputs::join;
use crate::shards::{Config, Node};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, NetworkConfig, NodeId, Trace, Unit, When, World};
use netsplit_text::{msg, tn};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Moves>()];

netsplit_sim::config! {
    pub struct Moves {
        groups: u64 = 3, 2..=6, Unit::Count, live, "Replica groups", "Number of groups after the new group has joined.";
        shards: u64 = 10, 2..=16, Unit::Count, live, "Shards", "Number of shards to divide among the groups.";
    }
    pub mod trial;
}

impl Trial for Moves {
    const ABOUT: About = About {
        id: "shard-moves",
        title: "Shards that move when a group joins",
        about: "When S shards are spread evenly over N groups, the new group gets S / N shards, rounded \
            down. No other shard has to move. For example, with ten shards, adding a third group means \
            moving three shards.",
        source: "MIT 6.5840 asks for the fewest moves; the numbers are calculated, not published",
        measures: &[Measure {
            key: "moves",
            label: msg!("Shards moved"),
            kind: Kind::Numbers(msg!("shards")),
        }],
        axis: trial::groups.key,
        heading: None,
        points: &[2, 3, 4, 5, 6],
        trials: 3,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config { groups: self.groups, shards: self.shards, rate: 0, ..Config::default() };
        let mut world = World::<Node>::new(config, NetworkConfig::default(), seed);
        let mut trace = Trace::default();
        world.run(When::after_all_events_at(0), Some(&mut trace));
        world
            .apply_input(&join(NodeId(self.groups as u16)), Some(&mut trace))
            .expect("the last group exists");
        world.run(When::after_all_events_at(1_000 * MS), Some(&mut trace));
        let installed = trace.story.iter().filter(|told| told.line.has_id_or_milestone("shard installed"));
        vec![Sample::Counted(installed.count() as u64 * 1_000_000)]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Mean((self.shards / self.groups) as f64))
    }

    fn label(&self) -> String {
        tn!(self.groups, "{n} replica group", "{n} replica groups")
    }
}
