//! Measures how many periods pass before any member detects a crash.

use crate::detectors::parameters::Method;
use crate::detectors::{Config, Member};
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial};
use netsplit_sim::{Input, MS, Micros, NetworkConfig, NodeId, Unit, When, World};
use netsplit_text::{msg, tn};

netsplit_sim::config! {
    /// An experiment that runs SWIM with randomly chosen probe targets.
    pub struct Detection {
        members: u64 = 30, 3..=100, Unit::Count, live, "Members",
            "Number of members that monitor each other.";
    }
    pub mod trial;
}

/// The length of a protocol period, in µs.
const PERIOD: Micros = 1_000 * MS;
/// A trial gives up after this many periods.
const PERIODS: u64 = 40;

impl Trial for Detection {
    const ABOUT: About = About {
        id: "detection",
        title: "Time to first detection",
        about: "A member crashes. In every period, each of the others pings one member, chosen at random. \
            How many periods pass until one of them suspects the crashed member? The average hardly depends \
            on the size of the group.",
        source: "Das, Gupta and Motivala 2002, §3.1: e / (e − 1) periods in large groups",
        measures: &[Measure {
            key: "periods",
            label: msg!("Periods until detection"),
            kind: Kind::Numbers(msg!("periods")),
        }],
        axis: trial::members.key,
        heading: None,
        points: &[5, 30, 100],
        trials: 400,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config {
            method: Method::Swim,
            members: self.members,
            every: PERIOD,
            turns: false,
            ..Config::default()
        };
        let mut world = World::<Member>::new(config, NetworkConfig::default(), seed).without_monitors();
        // Probes start a quarter of the way into each period, so the crash comes just before a probe.
        let crash = 3 * PERIOD + PERIOD / 4 - 1;
        world.run(When::after_all_events_at(crash), None);
        let victim = NodeId(0);
        world.apply_input(&Input::Crash(victim), None).expect("the member exists");
        for period in 1..=PERIODS {
            world.run(When::after_all_events_at(crash + period * PERIOD + 1), None);
            let suspects = |member: &Member| member.accused.is_some_and(|(accused, _)| accused == victim);
            if world.nodes().iter().filter_map(|slot| slot.state.as_ref()).any(suspects) {
                return vec![Sample::Counted(period * 1_000_000)];
            }
        }
        vec![Sample::Never]
    }

    /// In each period, the crashed member is pinged with probability 1 − (1 − 1/(n − 1))^(n − 1), which tends
    /// to 1 − 1/e.
    fn published(&self, _: usize) -> Option<PublishedFigure> {
        let others = self.members as f64 - 1.0;
        let asked = 1.0 - libm::pow(1.0 - 1.0 / others, others);
        Some(PublishedFigure::Mean(libm::round(100.0 / asked) / 100.0))
    }

    fn label(&self) -> String {
        tn!(self.members, "{n} member", "{n} members")
    }
}
