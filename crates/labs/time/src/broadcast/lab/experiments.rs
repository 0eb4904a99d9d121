//! Counts the messages that one broadcast costs.

use super::inputs::{ANN, say};
use crate::broadcast::{Config, Node, Order};
use netsplit_kit::experiment::{About, Experiment, MESSAGES, PublishedFigure, Sample, Trial, experiment};
use netsplit_sim::{MS, NetworkConfig, Trace, Unit, When, World};
use netsplit_text::tn;

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Relaying>(), experiment::<Priorities>()];

netsplit_sim::config! {
    pub struct Relaying {
        members: u64 = 3, 2..=5, Unit::Count, live, "Members", "Number of members in the group chat.";
    }
    pub mod relaying;
}

netsplit_sim::config! {
    pub struct Priorities {
        members: u64 = 3, 2..=5, Unit::Count, live, "Members", "Number of members in the group chat.";
    }
    pub mod priorities;
}

/// Counts the messages of one broadcast, apart from the links' acknowledgements.
fn cost(order: Order, members: u64, seed: u64) -> Vec<Sample> {
    let config = Config { order, members, rate: 0, relay: order != Order::Agreed, ..Config::default() };
    let mut world = World::<Node>::new(config, NetworkConfig::default(), seed);
    let mut trace = Trace::default();
    world.run(When::after_all_events_at(0), Some(&mut trace));
    world.apply_input(&say(ANN, "Lunch?"), Some(&mut trace)).expect("every group has a first member");
    world.run(When::after_all_events_at(1_000 * MS), Some(&mut trace));
    let count = trace.messages.iter().filter(|message| !message.style.routine).count();
    vec![Sample::Counted(count as u64 * 1_000_000)]
}

impl Trial for Relaying {
    const ABOUT: About = About {
        id: "eager-relaying",
        title: "The cost of eager relaying",
        about: "Each of the n members gets a copy of the message from each of the other n − 1 members. One \
            reliable broadcast therefore costs n(n − 1) messages.",
        source: "Kleppmann, Distributed Systems, lecture notes, University of Cambridge",
        measures: MESSAGES,
        axis: relaying::members.key,
        heading: None,
        points: &[2, 3, 4, 5],
        trials: 3,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        cost(Order::Unordered, self.members, seed)
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Mean((self.members * (self.members - 1)) as f64))
    }

    fn label(&self) -> String {
        tn!(self.members, "{n} member", "{n} members")
    }
}

impl Trial for Priorities {
    const ABOUT: About = About {
        id: "agreed-priorities",
        title: "The cost of agreed priorities",
        about: "The sender sends its message to the other n − 1 members, collects their proposals and \
            announces the agreed priority. Without relaying, that takes 3(n − 1) messages in total.",
        source: "Birman and Joseph 1987 (ABCAST)",
        measures: MESSAGES,
        axis: priorities::members.key,
        heading: None,
        points: &[2, 3, 4, 5],
        trials: 3,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        cost(Order::Agreed, self.members, seed)
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Mean((3 * (self.members - 1)) as f64))
    }

    fn label(&self) -> String {
        tn!(self.members, "{n} member", "{n} members")
    }
}
