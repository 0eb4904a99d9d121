//! An experiment that measures how often a double spend succeeds.

use super::part;
use crate::proof_of_work::byzantine::{BYZANTINE_FAULTS, TWICE};
use crate::proof_of_work::odds::rosenfeld;
use crate::proof_of_work::{Config, DoubleSpend, Node, OrderStatus, SHOP};
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial, advance};
use netsplit_kit::script::byzantine;
use netsplit_sim::{NetworkConfig, NodeId, Unit, World};
use netsplit_text::msg;

netsplit_sim::config! {
    /// The experiment's parameters. Each trial has an attacker, a shop and the honest miners.
    pub struct DoubleSpending {
        share: u64 = 1_000, 100..=4_500, Unit::Percent, live, "Attacker's hash rate",
            "The attacker's share of the total hash rate.";
        confirmations: u64 = 1, 1..=10, Unit::Count, live, "Confirmations",
            "The shop delivers once the payment has this many confirmations. The block that holds the \
             payment counts as the first.";
    }
    pub mod trial;
}

const ATTACKER: NodeId = NodeId(1);

impl Trial for DoubleSpending {
    const ABOUT: About = About {
        id: "double-spending",
        title: "Odds of a double spend",
        about: "An attacker mines one secret block, pays the shop and tries to build a longer chain than the \
            honest miners. It gives up when it is 20 blocks behind. The table shows how often the attacker \
            gets the goods and keeps the coin, next to the probability that Rosenfeld's exact formula \
            gives.",
        source: "Rosenfeld, Analysis of Hashrate-Based Double Spending, 2014, section 4",
        measures: &[Measure { key: "undone", label: msg!("successful double spends"), kind: Kind::Shares }],
        axis: trial::confirmations.key,
        heading: None,
        points: &[1, 2, 3, 4, 5, 6],
        trials: 2_000,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let share = self.share;
        let confirmations = self.confirmations;
        let config = Config { miners: 2, share, confirmations, rate: 16, ..Config::default() };
        let network = NetworkConfig { delay_min: 0, delay_max: 0, ..NetworkConfig::default() };
        let mut world = World::<Node>::new(config, network, seed).without_monitors();
        world.apply_input(&byzantine(ATTACKER, &TWICE, BYZANTINE_FAULTS), None).expect("a miner can lie so");
        let mut has_paid = false;
        while advance(&mut world, u64::MAX, None).is_some() {
            let Some(Node::Miner(_, attacker)) = &world.nodes()[ATTACKER.index()].state else { break };
            let Some(Node::Shop(_, shop)) = &world.nodes()[SHOP.index()].state else { break };
            if shop.orders.iter().any(|(_, order)| order.stands == OrderStatus::Cheated) {
                return vec![Sample::Happened(true)];
            }
            // The attacker has abandoned this attempt and is starting a new one.
            let races = attacker.heist != DoubleSpend::Prepares;
            if has_paid && !races {
                break;
            }
            has_paid |= races;
        }
        vec![Sample::Happened(false)]
    }

    fn published(&self, _measure: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Share(rosenfeld(part(self.share), self.confirmations)))
    }

    fn label(&self) -> String {
        self.confirmations.to_string()
    }
}
