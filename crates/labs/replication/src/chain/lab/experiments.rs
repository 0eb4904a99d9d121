//! The throughput of a chain and of a primary with backups, under the paper's load (§5.1).

use crate::chain::{self, ChainReplication};
use crate::primary_backup::parameters::Synchrony;
use crate::primary_backup::{self, PrimaryBackup};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, experiment,
};
use netsplit_kit::script::run_command;
use netsplit_sim::{MS, Micros, NetworkConfig, NodeId, RandomStream, Sim, Unit, When, World};
use netsplit_text::{msg, t};

/// The experiments, in display order.
pub static EXPERIMENTS: &[Experiment] = &[experiment::<Throughput>()];

netsplit_sim::config! {
    /// A workload that keeps the servers as busy as possible.
    pub struct Throughput {
        updates: u64 = 15, 0..=100, Unit::Count, live, "Updates per 100 requests",
            "How many of every 100 requests are updates, on average. The others are reads.";
        servers: u64 = 3, 2..=7, Unit::Count, live, "Servers",
            "Number of servers that store the data.";
    }
    pub mod trial;
}

// The paper's parameters.
const CLIENTS: u64 = 25;
const QUERY_TIME: Micros = 5 * MS;
const UPDATE_TIME: Micros = 50 * MS;
const APPLY_TIME: Micros = 20 * MS;

/// Replies are counted only after this time, once the queues have filled.
const WARM_UP: Micros = 2_000 * MS;
const SECONDS_MEASURED: u64 = 5;
const END: Micros = WARM_UP + SECONDS_MEASURED * 1_000 * MS;
/// More requests than a client can complete before `END`.
const REQUESTS_PER_CLIENT: u64 = 120;

impl Trial for Throughput {
    const ABOUT: About = About {
        id: "throughput",
        title: "Throughput: chain or primary-backup?",
        about: "Each of 25 clients sends one request after another. A read takes 5 ms of work. An update \
            takes 50 ms to compute on one server, and 20 ms to apply on each of the others. A primary has to \
            both answer the reads and compute the updates. In a chain, the tail answers the reads while the \
            head computes the updates, so a mix of the two is handled faster. If the requests are all reads \
            or all updates, one server is the bottleneck in both designs.",
        source: "van Renesse and Schneider, 2004, §5.1",
        measures: &[
            Measure {
                key: "chain",
                label: msg!("Chain replication"),
                kind: Kind::Numbers(msg!("requests/s")),
            },
            Measure {
                key: "primary",
                label: msg!("Primary-backup"),
                kind: Kind::Numbers(msg!("requests/s")),
            },
        ],
        axis: trial::updates.key,
        heading: None,
        points: &[0, 5, 10, 15, 25, 50, 100],
        trials: 20,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let network = || NetworkConfig { delay_min: MS, delay_max: MS, ..NetworkConfig::default() };
        let chain = chain::Config {
            servers: self.servers,
            clients: CLIENTS,
            rate: 0,
            client_timeout: END,
            query_time: QUERY_TIME,
            update_time: UPDATE_TIME,
            apply_time: APPLY_TIME,
            ..chain::Config::default()
        };
        let primary = primary_backup::Config {
            servers: self.servers,
            clients: CLIENTS,
            copies: Synchrony::AllBackups,
            rate: 0,
            client_timeout: END,
            query_time: QUERY_TIME,
            update_time: UPDATE_TIME,
            apply_time: APPLY_TIME,
            ..primary_backup::Config::default()
        };
        vec![
            self.measure(
                &mut World::<ChainReplication>::new(chain, network(), seed).without_monitors(),
                seed,
            ),
            self.measure(&mut World::<PrimaryBackup>::new(primary, network(), seed).without_monitors(), seed),
        ]
    }

    /// The paper gives its results only as curves.
    fn published(&self, _: usize) -> Option<PublishedFigure> {
        None
    }

    fn label(&self) -> String {
        t!("{share}% updates", share = self.updates)
    }
}

impl Throughput {
    /// Queues up requests at every client, and counts the replies per second.
    ///
    /// With `dyn Sim`, this lab's download would include the pictures and the status of primary-backup.
    fn measure(&self, world: &mut impl Sim, seed: u64) -> Sample {
        let mut rng = RandomStream::new(seed, NodeId(u16::MAX));
        world.run(When::after_all_events_at(0), None);
        for client in (self.servers..self.servers + CLIENTS).map(|id| NodeId(id as u16)) {
            let write = run_command(client, "write", &[("key", "x"), ("value", "1")]);
            let read = run_command(client, "read", &[("key", "x")]);
            for _ in 0..REQUESTS_PER_CLIENT {
                let request = if rng.random_in_range(1, 100) <= self.updates { &write } else { &read };
                world.apply_input(request, None).expect("clients can read and write");
            }
        }
        world.run(When::after_all_events_at(END), None);
        let replies = world.client_operations().iter().filter_map(|request| request.ended.as_ref());
        let count = replies.filter(|(at, _)| *at > WARM_UP).count() as u64;
        Sample::Counted(count * 1_000_000 / SECONDS_MEASURED)
    }
}
