//! The cost of each consistency model: how long a client waits for a read and for a write.

use crate::consistency::parameters::Promise;
use crate::consistency::{Config, SharedMemory};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_kit::script::run_command;
use netsplit_sim::{MS, Micros, NetworkConfig, NodeId, Outcome, Sim, Unit, When, World};
use netsplit_text::msg;

/// The experiments, in display order.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<ResponseTimes>()];

netsplit_sim::config! {
    /// Measures response times for one client whose server isn't the sequencer.
    pub struct ResponseTimes {
        promise: Promise = Promise::Sequential, live, "Consistency",
            "The consistency model that the store guarantees.";
        latency: u64 = 10_000, 1_000..=100_000, Unit::Ms, live, "Latency",
            "How long each message takes.";
    }
    pub mod trial;
}

/// The times of the client's write and read, in µs.
const WRITE: Micros = 100 * MS;
const READ: Micros = 2_000 * MS;

impl Trial for ResponseTimes {
    const ABOUT: About = About {
        id: "response-times",
        title: "The price of consistency",
        about: "c2 writes at n2 and later reads there. The stronger the consistency model, the more often n2 \
            has to wait for n1, the sequencer.",
        source: "Attiya and Welch 1994, Table I: apart from the round trip to the server, an operation takes \
            either no time or as long as a broadcast",
        measures: &[
            Measure { key: "write", label: msg!("Time per write"), kind: Kind::Times },
            Measure { key: "read", label: msg!("Time per read"), kind: Kind::Times },
        ],
        axis: trial::promise.key,
        heading: None,
        points: &[0, 1, 2, 3],
        trials: 100,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config { promise: self.promise, rate: 0, client_timeout: READ, ..Config::default() };
        let network =
            NetworkConfig { delay_min: self.latency, delay_max: self.latency, ..NetworkConfig::default() };
        let mut world = World::<SharedMemory>::new(config, network, seed).without_monitors();
        let client = NodeId(4);
        let asks = [
            (WRITE, run_command(client, "write", &[("to", "n2"), ("key", "x"), ("value", "1")])),
            (READ, run_command(client, "read", &[("to", "n2"), ("key", "x")])),
        ];
        for (at, input) in asks {
            world.run(When::after_all_events_at(at), None);
            world.apply_input(&input, None).expect("an experiment does what can be done");
        }
        world.run(When::after_all_events_at(2 * READ), None);
        let took = |place: usize| {
            let operation = world.client_operations().get(place)?;
            let (at, outcome) = operation.ended.as_ref()?;
            matches!(outcome, Outcome::Ok(_)).then_some(at - operation.invoked)
        };
        [took(0), took(1)].map(|time| time.map_or(Sample::Never, Sample::After)).into()
    }

    /// The expected time is one round trip to the server, plus one to the sequencer if the operation needs a
    /// sequence number.
    fn published(&self, measure: usize) -> Option<PublishedFigure> {
        let in_turn =
            self.promise == Promise::Linearizable || (self.promise == Promise::Sequential && measure == 0);
        let hops = if in_turn { 4.0 } else { 2.0 };
        Some(PublishedFigure::Median(hops * self.latency as f64 / 1_000.0))
    }

    fn label(&self) -> String {
        self.promise.label().text().to_owned()
    }
}
