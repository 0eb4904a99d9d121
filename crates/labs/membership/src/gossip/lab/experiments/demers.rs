//! Simulations of rumour mongering: Demers and others, Tables 1 to 3.

use super::{MILLION, PERIOD, reached, run_until, world};
use crate::gossip::parameters::{Feedback, Loss, Mode, Spread};
use crate::gossip::{Config, Gossip, Phase};
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial};
use netsplit_sim::{NodeState, Unit};
use netsplit_text::msg;

netsplit_sim::config! {
    /// An experiment in which a rumour spreads until it dies out.
    pub struct Demers {
        nodes: u64 = 1_000, 10..=10_000, Unit::Count, live, "Nodes",
            "Number of nodes.";
        mode: Mode = Mode::Push, live, "Push or pull",
            "With push, nodes send updates to their partners. With pull, they ask their partners for \
             updates. With push-pull, they do both.";
        feedback: Feedback = Feedback::Feedback, live, "Feedback or blind",
            "With feedback, a node can lose interest only when a partner replies that it has already heard \
             the rumour. A blind node gets no replies, so it can lose interest after any contact.";
        counter: Loss = Loss::Counter, live, "Counter or coin",
            "A contact is unnecessary if the partner already knew the rumour. With a counter, a node loses \
             interest after k such contacts in a row. With a coin, it has a 1 in k chance of losing interest \
             after each one.";
        k: u64 = 1, 1..=8, Unit::Count, live, "k",
            "How many unnecessary contacts a node makes before it loses interest in a rumour. A contact is \
             unnecessary if the partner already knows the rumour. If nodes toss a coin instead of counting, \
             this is the average number.";
    }
    pub mod trial;
}

fn count_in_phase(slots: &[NodeState<Gossip>], phase: Phase) -> u64 {
    let at = |slot: &&NodeState<Gossip>| slot.state.as_ref().is_some_and(|node| node.phase == phase);
    slots.iter().filter(at).count() as u64
}

impl Trial for Demers {
    const ABOUT: About = About {
        id: "demers",
        title: "Rumours: residue, traffic and delay",
        about: "One node makes an update, and the run ends when no infective nodes remain. The residue is \
            the share of nodes that are still susceptible at that point. The traffic is the number of times \
            the update was sent, divided by the number of nodes. The delay is the number of cycles the \
            update takes to reach a node: t_ave is the average, and t_last is the longest. The paper gives \
            values for 1,000 nodes in three variants: push with feedback and a counter (Table 1), blind push \
            with a coin (Table 2), and pull with feedback and a counter (Table 3). \
            The lab doesn't reproduce the paper's t_ave for push: it measures about 10 cycles where Table 1 \
            has 11 to 12.8. Here, the number of nodes with the update nearly doubles in each early cycle, \
            and ten doublings make about 1,000. We don't know why the paper's average is higher.",
        source: "Demers and others, 1987, Tables 1 to 3",
        measures: &[
            Measure { key: "residue", label: msg!("Residue s"), kind: Kind::Numbers("") },
            Measure { key: "traffic", label: msg!("Traffic m (updates per node)"), kind: Kind::Numbers("") },
            Measure { key: "t_ave", label: msg!("Average delay t_ave (cycles)"), kind: Kind::Numbers("") },
            Measure { key: "t_last", label: msg!("Longest delay t_last (cycles)"), kind: Kind::Numbers("") },
        ],
        axis: trial::k.key,
        heading: None,
        points: &[1, 2, 3, 4, 5],
        trials: 100,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let nodes = self.nodes;
        let mode = self.mode;
        let feedback = self.feedback;
        let counter = self.counter;
        let k = self.k;
        let config = Config {
            nodes,
            spread: Spread::RumourMongering,
            mode,
            feedback,
            counter,
            k,
            period: PERIOD,
            ..Config::default()
        };
        let mut world = world(config, seed);
        run_until(&mut world, |slots| count_in_phase(slots, Phase::Infective) == 0);
        let slots = world.nodes();
        let reached = reached(slots);
        let sent = slots.iter().filter_map(|slot| Some(u64::from(slot.state.as_ref()?.sent))).sum::<u64>();
        let average = reached.iter().sum::<u64>() * MILLION / (reached.len() as u64).max(1);
        let last = reached.iter().max().copied().unwrap_or(0) * MILLION;
        let residue = count_in_phase(slots, Phase::Susceptible) * MILLION / nodes;
        [residue, sent * MILLION / nodes, average, last].map(Sample::Counted).to_vec()
    }

    fn published(&self, measure: usize) -> Option<PublishedFigure> {
        let table = match (self.mode, self.feedback, self.counter) {
            (Mode::Push, Feedback::Feedback, Loss::Counter) => TABLE_1,
            (Mode::Push, Feedback::Blind, Loss::Coin) => TABLE_2,
            (Mode::Pull, Feedback::Feedback, Loss::Counter) => TABLE_3,
            _ => return None,
        };
        let row = table.get(self.k as usize - 1).filter(|_| self.nodes == 1_000)?;
        row.get(measure).copied().map(PublishedFigure::Mean)
    }

    fn label(&self) -> String {
        format!("k = {}", self.k)
    }
}

/// Table 1 (push, feedback, counter; 1,000 nodes): s, m, `t_ave` and `t_last` for k = 1, 2 and so on.
const TABLE_1: &[[f64; 4]] = &[
    [0.18, 1.7, 11.0, 16.8],
    [0.037, 3.3, 12.1, 16.9],
    [0.011, 4.5, 12.5, 17.4],
    [0.0036, 5.6, 12.7, 17.5],
    [0.0012, 6.7, 12.8, 17.7],
];
/// Table 2: push, blind, coin.
const TABLE_2: &[[f64; 4]] = &[
    [0.96, 0.04, 19.0, 38.0],
    [0.20, 1.6, 17.0, 33.0],
    [0.060, 2.8, 15.0, 32.0],
    [0.021, 3.9, 14.1, 32.0],
    [0.008, 4.9, 13.8, 32.0],
];
/// Table 3: pull, feedback, counter.
const TABLE_3: &[[f64; 4]] =
    &[[0.031, 2.7, 9.97, 17.6], [0.000_58, 4.5, 10.07, 15.4], [0.000_004, 6.1, 10.08, 14.0]];
