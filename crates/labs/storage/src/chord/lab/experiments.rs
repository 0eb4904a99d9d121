use crate::chord::{Chord, Config};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_kit::script::run_command;
use netsplit_sim::{MS, NetworkConfig, NodeId, Sim, Unit, When, World};
use netsplit_text::{msg, tn};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Steps>()];

netsplit_sim::config! {
    pub struct Steps {
        nodes: u64 = 64, 2..=4_096, Unit::Count, live, "Nodes",
            "Number of nodes on the ring, all with correct finger tables.";
    }
    pub mod trial;
}

impl Trial for Steps {
    const ABOUT: About = About {
        id: "steps",
        title: "Path length of a lookup",
        about: "On a ring of N nodes, looking up a key takes about ½ log₂ N hops on average. So a ring with \
            four times as many nodes needs only one more hop.",
        source: "Stoica et al. 2001, §6.3",
        measures: &[Measure {
            key: "steps",
            label: msg!("Hops per lookup"),
            kind: Kind::Numbers(msg!("hops")),
        }],
        axis: trial::nodes.key,
        heading: None,
        points: &[16, 64, 256, 1_024],
        trials: 200,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        // The ring starts out correct and never changes, so the only messages are the lookup's.
        let config = Config {
            nodes: self.nodes,
            successors: 1,
            rate: 0,
            period: 1_000_000_000_000,
            ..Config::default()
        };
        let mut world = World::<Chord>::new(config, NetworkConfig::default(), seed).without_monitors();
        world.run(When::after_all_events_at(MS), None);
        let asker = NodeId((seed % self.nodes) as u16);
        let key = format!("{seed}");
        world
            .apply_input(
                &run_command(asker, "look-up", &[("key", &key[key.len().saturating_sub(12)..])]),
                None,
            )
            .expect("every node can look something up");
        world.run(When::after_all_events_at(2_000 * MS), None);
        // Each hop takes one request and one reply.
        vec![Sample::Counted(world.message_count() / 2 * 1_000_000)]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Mean(libm::log2(self.nodes as f64) / 2.0))
    }

    fn label(&self) -> String {
        tn!(self.nodes, "{n} node", "{n} nodes")
    }
}
