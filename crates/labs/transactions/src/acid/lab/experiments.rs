//! Determines which phenomena each isolation level allows. Two simulated clients run small random
//! transactions concurrently, and a phenomenon that never occurs counts as impossible.

use crate::acid::lab::table_4::PUBLISHED;
use crate::acid::{Acid, Config, DATABASE, Level, Occurrence, Phenomenon, PhenomenonDetector};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{CommandCall, Input, MS, Micros, NetworkConfig, NodeId, RandomStream, When, World};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Phenomena>()];

netsplit_sim::config! {
    pub struct Phenomena {
        isolation: Level = Level::Serializable, live, "Isolation",
            "The isolation level at which the two random transactions run.";
    }
    pub mod trial;
}

const fn can(key: &'static str, phenomenon: Phenomenon) -> Measure {
    Measure { key, label: phenomenon.title(), kind: Kind::Ways(phenomenon.variants().len() as u32) }
}

impl Trial for Phenomena {
    const ABOUT: About = About {
        id: "isolation-phenomena",
        title: "Phenomena at each isolation level",
        about: "Two clients run small random transactions at the same time, thousands of times at each \
            isolation level. A phenomenon that never occurs counts as “not possible”. “Sometimes possible” \
            means that the level prevents only some forms of the phenomenon. For example, cursor stability \
            prevents a lost update only if the row was read through a cursor. Compare the results with Table \
            4 of the paper.",
        source: "Berenson et al., A Critique of ANSI SQL Isolation Levels, 1995, Table 4",
        measures: &[
            can("dirty-write", Phenomenon::DirtyWrite),
            can("dirty-read", Phenomenon::DirtyRead),
            can("cursor-lost-update", Phenomenon::CursorLostUpdate),
            can("lost-update", Phenomenon::LostUpdate),
            can("fuzzy-read", Phenomenon::FuzzyRead),
            can("phantom", Phenomenon::Phantom),
            can("read-skew", Phenomenon::ReadSkew),
            can("write-skew", Phenomenon::WriteSkew),
        ],
        axis: trial::isolation.key,
        heading: None,
        points: &[0, 1, 2, 3, 4, 5],
        // A fifth of this number is enough to find nearly every phenomenon. With the full number, no
        // phenomenon was missed across 200 consecutive seeds.
        trials: 4_000,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let found = happens(self.isolation, seed);
        let occurrences = |phenomenon, variant| {
            found.iter().any(|found| (found.phenomenon, found.variant) == (phenomenon, variant))
        };
        let variants = |phenomenon: Phenomenon| {
            let variants = phenomenon.variants().iter().enumerate();
            variants.map(|(place, variant)| u32::from(occurrences(phenomenon, *variant)) << place).sum()
        };
        Phenomenon::ALL.map(|phenomenon| Sample::Ways(variants(phenomenon))).to_vec()
    }

    fn published(&self, measure: usize) -> Option<PublishedFigure> {
        Some(PublishedFigure::Can(PUBLISHED[self.isolation as usize][measure]))
    }

    fn label(&self) -> String {
        self.isolation.label().text().to_owned()
    }
}

/// The duration of a trial, in µs. Two short transactions finish much sooner, even if they block each other.
const LENGTH: Micros = 1_000 * MS;

/// The two clients, each paired with a row that no other client inserts.
const CLIENTS: [(NodeId, &str); 2] = [(NodeId(1), "carol"), (NodeId(2), "dave")];

/// Runs two random transactions concurrently, and returns the phenomena that occurred.
fn happens(level: Level, seed: u64) -> Vec<Occurrence> {
    let config = Config { isolation: level, rate: 0, ..Config::default() };
    let network = NetworkConfig { delay_min: MS, delay_max: 20 * MS, ..NetworkConfig::default() };
    let mut world = World::<Acid>::new(config, network, seed).without_monitors();
    let mut rng = RandomStream::new(seed, NodeId(u16::MAX));
    world.run(When::after_all_events_at(0), None);
    let by_cursor = rng.random_in_range(0, 1) == 1;
    for (client, own) in CLIENTS {
        for command in program(own, by_cursor, &mut rng) {
            let input = Input::Command { node: client, command };
            world.apply_input(&input, None).expect("the programs consist of this lab's commands");
        }
    }
    world.run(When::after_all_events_at(LENGTH), None);
    let mut detector = PhenomenonDetector::default();
    world.nodes()[DATABASE.index()].disk.history.iter().flat_map(|event| detector.on_event(*event)).collect()
}

/// Generates a random transaction of two to four statements and a commit. Each statement accesses alice or
/// bob, sums all rows, or writes the row `own`.
fn program(own: &str, by_cursor: bool, rng: &mut RandomStream) -> Vec<CommandCall> {
    let count = rng.random_in_range(2, 4);
    let mut program: Vec<CommandCall> = (0..count)
        .map(|_| {
            let row = ["alice", "bob"][rng.random_in_range(0, 1) as usize];
            let value = rng.random_in_range(0, 99).to_string();
            match rng.random_in_range(0, 7) {
                0..=2 if by_cursor => CommandCall::new("fetch", &[("row", row)]),
                0..=2 => CommandCall::new("read", &[("row", row)]),
                3..=5 => CommandCall::new("write", &[("row", row), ("value", &value)]),
                6 => CommandCall::new("write", &[("row", own), ("value", &value)]),
                _ => CommandCall::new("sum", &[]),
            }
        })
        .collect();
    program.push(CommandCall::new("commit", &[]));
    program
}
