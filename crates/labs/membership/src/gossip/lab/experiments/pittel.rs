//! Measures how long a pushed update takes to reach every node (Pittel, *On Spreading a Rumor*).

use super::{MILLION, PERIOD, reached, run_until, world};
use crate::gossip::Config;
use crate::gossip::epidemic::pittel;
use crate::gossip::parameters::{Mode, Spread};
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial};
use netsplit_sim::Unit;
use netsplit_text::{msg, tn};

netsplit_sim::config! {
    /// An experiment in which an update is pushed until every node has it.
    pub struct Pittel {
        nodes: u64 = 1_000, 10..=10_000, Unit::Count, live, "Nodes",
            "Number of nodes. With push, reaching ten times as many nodes takes only about six more cycles.";
        mode: Mode = Mode::Push, live, "Push or pull",
            "With push, nodes send updates to their partners. With pull, they ask their partners for \
             updates. With push-pull, they do both.";
        fanout: u64 = 1, 1..=8, Unit::Count, live, "Fanout",
            "Number of partners that a node contacts in each cycle.";
    }
    pub mod trial;
}

impl Trial for Pittel {
    const ABOUT: About = About {
        id: "pittel",
        title: "Cycles to reach all nodes",
        about: "With push, each node that has the update passes it on to random partners in every cycle. \
            With one partner per cycle, it takes log₂ n + ln n + O(1) cycles to reach all n nodes. At first, \
            the number of nodes with the update nearly doubles in each cycle; reaching the last few takes \
            the rest of the time. The published value leaves out the O(1) term.",
        source: "Pittel, On Spreading a Rumor, 1987",
        measures: &[Measure {
            key: "cycles",
            label: msg!("Cycles to reach all nodes"),
            kind: Kind::Numbers(""),
        }],
        axis: trial::nodes.key,
        heading: None,
        points: &[10, 30, 100, 300, 1_000, 3_000],
        trials: 50,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let nodes = self.nodes;
        let mode = self.mode;
        let fanout = self.fanout;
        let config =
            Config { nodes, spread: Spread::AntiEntropy, mode, fanout, period: PERIOD, ..Config::default() };
        let mut world = world(config, seed);
        run_until(&mut world, |slots| slots.iter().all(|slot| slot.disk.held.is_some()));
        let last = reached(world.nodes()).into_iter().max().unwrap_or(0);
        vec![Sample::Counted(last * MILLION)]
    }

    fn published(&self, _measure: usize) -> Option<PublishedFigure> {
        ((self.mode, self.fanout) == (Mode::Push, 1))
            .then(|| PublishedFigure::Mean(libm::round(100.0 * pittel(self.nodes)) / 100.0))
    }

    fn label(&self) -> String {
        tn!(self.nodes, "{count} node", "{count} nodes", count = self.nodes)
    }
}
