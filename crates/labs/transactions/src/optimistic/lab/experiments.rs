//! Replays the paper's Figure 4, and measures what contention costs with and without locking.

use super::inputs::{FIRST, order};
use crate::optimistic::{BOB, Config, JOE, Node, ORACLE, Timestamp, client_id};
use netsplit_kit::experiment::{
    About, Experiment, Kind, Measure, PublishedFigure, Sample, Trial, advance, experiment,
};
use netsplit_sim::{Input, MS, Micros, NetworkConfig, Trace, Unit, When, World};
use netsplit_text::{msg, t, tn};

pub static EXPERIMENTS: &[Experiment] = &[experiment::<Contention>(), experiment::<Figure4>()];

/// Samples are in millionths.
const ONE: u64 = 1_000_000;

/// Gives the clients their commands at time 0, and runs until nothing is left to do. Returns the world, the
/// mean time that a transaction took in µs, and the number of messages.
fn run(config: &Config, commands: &[Input], seed: u64) -> (World<Node>, Micros, u64) {
    let mut trace = Trace::default();
    let mut world = World::<Node>::new(Config { rate: 0, ..*config }, NetworkConfig::default(), seed);
    world.run(When::after_all_events_at(0), Some(&mut trace));
    for command in commands {
        world.apply_input(command, Some(&mut trace)).expect("a client accepts every valid command");
    }
    let mut total = 0;
    let mut before = 0;
    let mut open = commands.len();
    while let Some(now) = advance(&mut world, 60_000 * MS, Some(&mut trace)) {
        total += (now - before) * open as u64;
        before = now;
        open = world.nodes().iter().filter_map(|node| node.state.as_ref()?.open).count();
    }
    (world, total / commands.len() as u64, trace.messages.len() as u64)
}

netsplit_sim::config! {
    pub struct Contention {
        clients: u64 = 4, 1..=6, Unit::Count, live, "Clients", "Number of clients that update the row at the same time.";
    }
    pub mod contention;
}

impl Trial for Contention {
    const ABOUT: About = About {
        id: "contention",
        title: "The cost of contention",
        about: "Several clients pay into one account at the same time, first using optimistic transactions \
            and then using locks. When it runs alone, an optimistic client saves a round trip. Under \
            contention, optimistic clients abort and send far more messages. In this lab, they still finish \
            a little sooner, because the shards are never overloaded.",
        source: "Kung and Robinson 1981",
        measures: &[
            Measure { key: "aborts", label: msg!("Aborts per commit, optimistic"), kind: Kind::Numbers("") },
            Measure {
                key: "locking-aborts",
                label: msg!("Aborts per commit, with locking"),
                kind: Kind::Numbers(""),
            },
            Measure {
                key: "messages",
                label: msg!("Messages per commit, optimistic"),
                kind: Kind::Numbers(""),
            },
            Measure {
                key: "locking-messages",
                label: msg!("Messages per commit, with locking"),
                kind: Kind::Numbers(""),
            },
            Measure { key: "latency", label: msg!("Latency, optimistic"), kind: Kind::Numbers("ms") },
            Measure {
                key: "locking-latency",
                label: msg!("Latency, with locking"),
                kind: Kind::Numbers("ms"),
            },
        ],
        axis: contention::clients.key,
        heading: None,
        points: &[1, 2, 3, 4, 5, 6],
        trials: 40,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let deposits: Vec<Input> =
            (0..self.clients as u16).map(|index| order(client_id(index), "deposit", BOB, 1)).collect();
        let [optimistic, locking] = [false, true].map(|pessimistic| {
            let (world, latency, messages) =
                run(&Config { clients: self.clients, pessimistic, ..Config::default() }, &deposits, seed);
            let aborts: u32 =
                world.nodes().iter().filter_map(|node| node.disk.finished).map(|txn| txn.aborts).sum();
            [u64::from(aborts) * ONE / self.clients, messages * ONE / self.clients, latency * ONE / MS]
        });
        optimistic.into_iter().zip(locking).flat_map(<[u64; 2]>::from).map(Sample::Counted).collect()
    }

    fn published(&self, _: usize) -> Option<PublishedFigure> {
        None
    }

    fn label(&self) -> String {
        tn!(self.clients, "{n} client", "{n} clients")
    }
}

netsplit_sim::config! {
    pub struct Figure4 {
        amount: u64 = 7, 1..=10, Unit::Count, live, "Amount in euros", "How much Bob pays Joe.";
    }
    pub mod figure4;
}

impl Trial for Figure4 {
    const ABOUT: About = About {
        id: "figure-4",
        title: "The table after a transfer",
        about: "Bob has €10 and Joe has €2. In the paper's example, Bob pays Joe €7, so Bob ends up with €3 \
            and Joe with €9. The new data has timestamp 7, and the write records have timestamp 8.",
        source: "Peng and Dabek 2010, Figure 4",
        measures: &[
            Measure { key: "bob", label: msg!("Bob's balance"), kind: Kind::Numbers("") },
            Measure { key: "joe", label: msg!("Joe's balance"), kind: Kind::Numbers("") },
            Measure { key: "data", label: msg!("Timestamp of the data"), kind: Kind::Numbers("") },
            Measure { key: "write", label: msg!("Timestamp of the write record"), kind: Kind::Numbers("") },
        ],
        axis: figure4::amount.key,
        heading: None,
        points: &[1, 4, 7, 10],
        trials: 3,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let (world, ..) = run(&Config::default(), &[order(FIRST, "transfer", BOB, self.amount)], seed);
        let [bob, joe] = [BOB, JOE].map(|row| &world.nodes()[row.index()].disk.row);
        let latest: Timestamp = world.nodes()[ORACLE.index()].disk.issued;
        let balances = [bob, joe].map(|row| row.version_at(latest).map_or(0, |version| version.euros as u64));
        let timestamps = joe.writes.last().map_or([0; 2], |record| [record.start, record.commit]);
        balances.into_iter().chain(timestamps).map(|number| Sample::Counted(number * ONE)).collect()
    }

    fn published(&self, measure: usize) -> Option<PublishedFigure> {
        [3.0, 9.0, 7.0, 8.0].get(measure).filter(|_| self.amount == 7).copied().map(PublishedFigure::Mean)
    }

    fn label(&self) -> String {
        t!("€{amount}", amount = self.amount)
    }
}
