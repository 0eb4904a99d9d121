//! Measures how long customers spend in the system if each compares d queues before joining one.

use crate::load_balancing::{Algorithm, Balancing, Config};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_sim::{MS, Micros, NetworkConfig, Sim, Unit, When, World};
use netsplit_text::{msg, tn};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Supermarket>()];

netsplit_sim::config! {
    pub struct Supermarket {
        choices: u64 = 2, 1..=10, Unit::Count, live, "Choices (d)",
            "How many random servers are compared for each request.";
        load: u64 = 9_000, 1_000..=9_900, Unit::Percent, live, "Load",
            "Requests, as a percentage of what the servers can handle together.";
        servers: u64 = 100, 1..=1_000, Unit::Count, live, "Servers",
            "Number of servers. The published figures assume a very large number.";
        time: u64 = 1_000, 10..=100_000, Unit::Count, live, "Duration",
            "Length of the measurement, in mean service times. Before that, the system warms up for just as \
             long.";
    }
    pub mod trial;
}

/// The mean service time, in µs.
const WORK: Micros = 100 * MS;

impl Trial for Supermarket {
    const ABOUT: About = About {
        id: "choices",
        title: "The power of two choices",
        about: "Customers arrive at random. Each looks at d random queues and joins the shortest: this is \
            the supermarket model. How long do they spend in the system, waiting and being served? Going \
            from one choice to two makes the biggest difference.",
        source: "Mitzenmacher 2001, §2 and table 1",
        measures: &[Measure {
            key: "time",
            label: msg!("Time in the system"),
            kind: Kind::Numbers(msg!("service times")),
        }],
        axis: trial::choices.key,
        heading: None,
        points: &[1, 2, 3],
        trials: 10,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config {
            choice: Algorithm::BestOfSome,
            choices: self.choices,
            load: self.load,
            servers: self.servers,
            clients: 1,
            work: WORK,
            // Nothing fails, so no health checks are needed.
            check: 1_000_000_000_000,
            ..Config::default()
        };
        let network = NetworkConfig { delay_min: 0, delay_max: 0, ..NetworkConfig::default() };
        let mut world = World::<Balancing>::new(config, network, seed).without_monitors();
        let from = self.time * WORK;
        let to = 2 * self.time * WORK;
        // Run past the end of the measurement, so that the last customers have time to leave.
        world.run(When::after_all_events_at(to + 100 * WORK), None);
        let history = world.client_operations();
        let counted = history.iter().filter(|operation| (from..to).contains(&operation.invoked));
        let mut sum = 0;
        let mut count = 0;
        for operation in counted {
            let ended = operation.ended.as_ref().map_or(to + 100 * WORK, |(at, _)| *at);
            sum += ended - operation.invoked;
            count += 1;
        }
        vec![Sample::Counted(sum * 1_000_000 / (count * WORK).max(1))]
    }

    /// Returns the expected time in the system, in the limit of many servers: Σ λ^((dⁱ − d) / (d − 1)) over i
    /// ≥ 1, or 1 / (1 − λ) for d = 1.
    fn published(&self, _: usize) -> Option<PublishedFigure> {
        let load = self.load as f64 / 10_000.0;
        let d = self.choices as f64;
        let term = |i: i32| libm::pow(load, (libm::pow(d, f64::from(i)) - d) / (d - 1.0));
        let mean = if self.choices == 1 { 1.0 / (1.0 - load) } else { (1..40).map(term).sum() };
        Some(PublishedFigure::Mean(libm::round(mean * 100.0) / 100.0))
    }

    fn label(&self) -> String {
        tn!(self.choices, "{n} choice", "{n} choices")
    }
}
