//! An experiment that measures how long a cluster has no leader after its leader crashes (the paper's §9.3
//! and Figure 16).

use super::{cluster, first_leader, range};
use crate::raft::{Config, Raft, param};
use netsplit_kit::experiment::{About, Kind, Measure, PublishedFigure, Sample, Trial};
use netsplit_kit::script::{cut, heal, kill, restart, run_command, set};
use netsplit_sim::{
    DelayDistribution, DelayRule, Input, MS, Micros, NodeId, NodeSet, RandomStream, Unit, When, World,
};
use netsplit_text::msg;

netsplit_sim::config! {
    /// The experiment's parameters. Each trial crashes the leader of a five-server cluster.
    pub struct LeaderCrashExperiment {
        timeout_min: u64 = 150_000, 2_000..=10_000_000, Unit::Ms, live, "Minimum election timeout",
            "The shortest time that a server waits to hear from a leader before it starts an election. The \
             heartbeat interval is half this time.";
        timeout_max: u64 = 300_000, 2_000..=10_000_000, Unit::Ms, live, "Maximum election timeout",
            "Each server chooses its election timeout at random between the minimum and this value.";
        delay_min: u64 = 2_000, 0..=100_000, Unit::Ms, live, "Minimum delay",
            "The shortest time that a message takes to arrive.";
        delay_max: u64 = 3_000, 0..=100_000, Unit::Ms, live, "Maximum delay",
            "The longest time that a message can take in one direction. The Raft paper's servers shared a \
             local network; its broadcast time of 15 ms also includes the reply and a disk write.";
    }
    conflict |trial| super::conflict(
        5, 5,
        &[("timeout", (trial.timeout_min, trial.timeout_max)), ("delay", (trial.delay_min, trial.delay_max))],
    );
    pub mod trial;
}

/// The leader.
const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const N4: NodeId = NodeId(3);
const N5: NodeId = NodeId(4);
/// Not a real node: its random stream decides when the leader crashes.
const CHANCE: NodeId = NodeId(u16::MAX);

/// Timeouts long enough that no server starts an election while the logs are being set up.
const PATIENT: (Micros, Micros) = (30_000 * MS, 60_000 * MS);
/// A time long enough for all messages in flight to arrive. The longest delay is 100 ms, and a vote takes a
/// round trip.
const SETTLED: Micros = 350 * MS;
/// A delay longer than any trial.
const NEVER: Micros = 3_600_000 * MS;
/// How long a trial waits for a new leader, as in the paper.
const PATIENCE: Micros = 10_000 * MS;

impl Trial for LeaderCrashExperiment {
    const ABOUT: About = About {
        id: "election-time-lan",
        title: "Time to replace a crashed leader",
        about: "The leader of a five-server cluster crashes at a random moment between two heartbeats. As in \
            the Raft paper's experiment, the logs differ in length, so only two of the other servers can win \
            the election. If all election timeouts are equal, one split vote tends to follow another. \
            The published figures come from real servers, whose disks aren't simulated here, so expect only \
            a rough match.",
        source: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014, §9.3 and Figure 16",
        measures: &[Measure { key: "time", label: msg!("Time without a leader"), kind: Kind::Times }],
        axis: trial::timeout_max.key,
        heading: Some(msg!("Election timeout")),
        points: &[150_000, 151_000, 155_000, 175_000, 200_000, 300_000],
        trials: 1_000,
    };

    fn run(&self, seed: u64) -> Vec<Sample> {
        let config = Config {
            servers: 5,
            timeout_min: PATIENT.0,
            timeout_max: PATIENT.1,
            heartbeat: self.timeout_min / 2,
            // A no-op would make the logs equal again.
            noop: false,
            ..Config::default()
        };
        let mut world = cluster(config, (self.delay_min, self.delay_max), seed);
        make_logs_uneven(&mut world);
        let crash = self.lead_and_crash(&mut world, seed);
        let elected = first_leader(&mut world, crash + PATIENCE);
        vec![elected.map_or(Sample::Never, |(at, _)| Sample::After(at - crash))]
    }

    fn published(&self, _measure: usize) -> Option<PublishedFigure> {
        if (self.timeout_min, self.delay_min, self.delay_max) != (150 * MS, 2 * MS, 3 * MS) {
            return None;
        }
        match self.timeout_max / MS {
            150 => Some(PublishedFigure::MedianOver(10_000.0)),
            155 => Some(PublishedFigure::Median(287.0)),
            _ => None,
        }
    }

    fn label(&self) -> String {
        range((self.timeout_min, self.timeout_max))
    }
}

impl LeaderCrashExperiment {
    /// Restarts n1, gets it re-elected so that its heartbeat resets all election timers at once, and applies
    /// the trial's timeouts. Then crashes n1 at a random instant before its next heartbeat, and returns the
    /// time of the crash.
    fn lead_and_crash(&self, world: &mut World<Raft>, seed: u64) -> Micros {
        let heartbeat = self.timeout_min / 2;
        act(world, &[kill(N1), restart(N1), run_command(N1, "timeout-now", &[])]);
        let spoke = first_leader(world, Micros::MAX).map_or(0, |(at, _)| at);
        act(
            world,
            &[
                set(param::timeout_min.micros(self.timeout_min)),
                set(param::timeout_max.micros(self.timeout_max)),
            ],
        );
        let crash = spoke + RandomStream::new(seed, CHANCE).random_in_range(0, heartbeat - 1);
        world.run(When::after_all_events_at(crash), None);
        act(world, &[kill(N1)]);
        crash
    }
}

/// Leaves n1 and n2 with three entries, n3 with two, n4 with one and n5 with none, so that n2 and n3 are the
/// only followers that can get three votes. The followers' replies never reach n1, so it doesn't repair their
/// logs.
fn make_logs_uneven(world: &mut World<Raft>) {
    let deaf = DelayRule {
        from: NodeSet::default(),
        to: NodeSet::from_iter([N1]),
        kind: Some("AppendEntriesReply".to_owned()),
        delay: DelayDistribution::Uniform { min: NEVER, max: NEVER },
    };
    act(world, &[Input::Rule(deaf), run_command(N1, "timeout-now", &[])]);
    settle(world);
    for (lagging, rest) in [(N5, &[N1, N2, N3, N4][..]), (N4, &[N1, N2, N3]), (N3, &[N1, N2])] {
        act(world, &[cut(&[&[lagging], rest]), run_command(N1, "write", &[("key", "x"), ("value", "1")])]);
        settle(world);
    }
    act(world, &[heal()]);
}

/// Runs until the messages in flight have arrived.
fn settle(world: &mut World<Raft>) {
    let at = world.when().at + SETTLED;
    world.run(When::after_all_events_at(at), None);
}

/// Applies `inputs` in order, all at the current time.
fn act(world: &mut World<Raft>, inputs: &[Input]) {
    for input in inputs {
        world.apply_input(input, None).expect("the inputs of a trial can be");
    }
}
