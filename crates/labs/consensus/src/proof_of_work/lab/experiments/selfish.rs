//! An experiment that measures the revenue from selfish mining.

use super::part;
use crate::proof_of_work::byzantine::{BYZANTINE_FAULTS, SELFISH};
use crate::proof_of_work::odds::selfish_revenue;
use crate::proof_of_work::{Config, Node};
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial, advance};
use netsplit_kit::script::byzantine;
use netsplit_sim::{
    DelayDistribution, DelayRule, Input, MS, Micros, NetworkConfig, NodeId, NodeSet, Unit, When, World,
};
use netsplit_text::{marked, msg, t};

netsplit_sim::config! {
    /// The experiment's parameters. Each trial has one selfish pool and many honest miners.
    pub struct Selfish {
        alpha: u64 = 3_000, 100..=4_900, Unit::Percent, live, "Pool's hash rate (α)",
            "The selfish pool's share of the total hash rate. The honest miners share the rest equally.";
        gamma: u64 = 0, 0..=10_000, Unit::Percent, live, "Miners backing the pool (γ)",
            "The share of honest miners that build on the pool's branch when it is exactly as long as the \
             honest miners' branch.";
    }
    pub mod trial;
}

const POOL: NodeId = NodeId(1);
/// The number of honest miners.
const OTHERS: u64 = 40;
const BLOCKS: u64 = 500;
const INTERVAL: Micros = 1_000 * MS;

impl Trial for Selfish {
    const ABOUT: About = About {
        id: "selfish-mining",
        title: "When does selfish mining pay?",
        about: "For 500 block intervals, a selfish pool competes with 40 honest miners. The table shows the \
            pool's share of the blocks in the longest chain, next to the share that Eyal and Sirer's formula \
            predicts. Selfish mining pays if this share is larger than the pool's share of the hash rate.",
        source: "Eyal and Sirer, Majority Is Not Enough: Bitcoin Mining Is Vulnerable, 2014, equation 8",
        measures: &[Measure {
            key: "revenue",
            label: msg!("the pool's relative revenue"),
            kind: Kind::Numbers(""),
        }],
        axis: trial::alpha.key,
        heading: None,
        points: &[1_000, 2_000, 2_500, 3_000, 3_333, 4_000, 4_500],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config {
            miners: OTHERS + 1,
            share: self.alpha,
            interval: INTERVAL,
            rate: 4,
            ..Config::default()
        };
        let network = NetworkConfig { delay_min: MS, delay_max: MS, ..NetworkConfig::default() };
        let mut world = World::<Node>::new(config, network, seed).without_monitors();
        let friends = (OTHERS * self.gamma + 5_000) / 10_000;
        let those =
            |first: u64, last: u64| (first..=last).map(|place| NodeId(place as u16)).collect::<NodeSet>();
        let rule = |from: NodeSet, to: NodeSet, delay: Micros| {
            Input::Rule(DelayRule {
                from,
                to,
                kind: None,
                delay: DelayDistribution::Uniform { min: delay, max: delay },
            })
        };
        let pool: NodeSet = std::iter::once(POOL).collect();
        let mut inputs =
            vec![byzantine(POOL, &SELFISH, BYZANTINE_FAULTS), rule(NodeSet::default(), pool.clone(), 0)];
        if friends > 0 {
            inputs.push(rule(pool.clone(), those(2, friends + 1), 0));
        }
        inputs.push(rule(pool, NodeSet::default(), 2 * MS));
        for input in inputs {
            world.apply_input(&input, None).expect("an experiment does what can be done");
        }
        world.run(When::after_all_events_at(BLOCKS * INTERVAL), None);
        // Keep running until all miners agree on the head again, so that the fate of every block is settled.
        while is_ahead(&world) && advance(&mut world, u64::MAX, None).is_some() {}
        let honest = &world.nodes().last().expect("there are honest miners").disk;
        let blocks = honest.chain.ancestors(honest.head).filter(|entry| entry.block.height > 0);
        let (own, all) =
            blocks.fold((0, 0), |(own, all), entry| (own + u64::from(entry.block.miner == POOL), all + 1));
        vec![Sample::Counted(own * 1_000_000 / all.max(1))]
    }

    fn published(&self, _measure: usize) -> Option<PublishedFigure> {
        let revenue = selfish_revenue(part(self.alpha), part(self.gamma));
        Some(PublishedFigure::Mean(libm::round(revenue * 1e4) / 1e4))
    }

    fn label(&self) -> String {
        t!("α = {alpha}%", alpha = marked(format!("{}", self.alpha as f64 / 100.0)))
    }
}

/// Returns whether the miners are working on different chains, as they are while the pool has a private
/// branch.
fn is_ahead(world: &World<Node>) -> bool {
    let heads = world.nodes().iter().skip(1).map(|slot| slot.disk.head);
    let mut heads = heads.collect::<Vec<_>>();
    heads.dedup();
    heads.len() > 1
}
