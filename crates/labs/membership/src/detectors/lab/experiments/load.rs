//! Measures how many messages each member sends to monitor the others.

use crate::detectors::parameters::Method;
use crate::detectors::{Config, Member};
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial};
use netsplit_sim::{MS, Micros, NetworkConfig, Sim, Unit, When, World};
use netsplit_text::{msg, tn};

netsplit_sim::config! {
    /// An experiment that runs a group without any faults.
    pub struct Load {
        members: u64 = 30, 2..=100, Unit::Count, live, "Members",
            "Number of members that monitor each other.";
        swim: bool = true, live, "SWIM",
            "Members use SWIM's pings. With this off, each member sends heartbeats to all the others.";
    }
    pub mod trial;
}

const PERIOD: Micros = 1_000 * MS;
const PERIODS: u64 = 10;

impl Trial for Load {
    const ABOUT: About = About {
        id: "load",
        title: "Message load per member",
        about: "This experiment counts the messages that each member sends per period. With heartbeats, the \
            number grows with the size of the group. With SWIM, it stays at about two: a ping and an ack.",
        source: "Das, Gupta and Motivala 2002, §3.1",
        measures: &[Measure {
            key: "messages",
            label: msg!("Messages per member and period"),
            kind: Kind::Numbers(msg!("messages")),
        }],
        axis: trial::members.key,
        heading: None,
        points: &[5, 20, 100],
        trials: 3,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let method = if self.swim { Method::Swim } else { Method::Timeout };
        let config =
            Config { method, members: self.members, every: PERIOD, timeout: 5 * PERIOD, ..Config::default() };
        let mut world = World::<Member>::new(config, NetworkConfig::default(), seed).without_monitors();
        let begin = PERIOD / 8;
        world.run(When::after_all_events_at(begin), None);
        let before = world.message_count();
        world.run(When::after_all_events_at(begin + PERIODS * PERIOD), None);
        vec![Sample::Counted((world.message_count() - before) * 1_000_000 / (PERIODS * self.members))]
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Mean(if self.swim { 2.0 } else { self.members as f64 - 1.0 }))
    }

    fn label(&self) -> String {
        tn!(self.members, "{n} member", "{n} members")
    }
}
