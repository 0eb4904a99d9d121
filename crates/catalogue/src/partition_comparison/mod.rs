//! Compares how the replication labs handle the same network partition. In each lab, two clients on opposite
//! sides make the same writes. The results show which client gets a reply, how long it waits, and which
//! values survive once the network heals.
//!
//! Gilbert and Lynch's theorem (*Perspectives on the CAP Theorem*, 2012) sets the limit: a system can stay
//! available on both sides or behave like a single copy, but not both.

mod script;

use crate::{labs, route};
use netsplit_checkers::clients::judge_operations;
use netsplit_consensus::raft;
use netsplit_engine::lab::Settings;
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_kit::conflicts::Conflicts;
use netsplit_kit::model::Model;
use netsplit_replication::{isr, multi_leader, partitions, quorum};
use netsplit_sim::{MS, Micros, Operation, Outcome, PropertyStatus, Setting, SharedVec, TimedInput, When};
use netsplit_text::{msg, shown, t};
pub use script::BEFORE;
use script::{Clients, HEALED, SPLIT, Script};
use serde::Serialize;

/// A way of handling a partition: a lab and the settings to run it with.
#[derive(Debug, PartialEq, Eq)]
pub struct Strategy {
    pub lab: &'static str,
    pub name: &'static str,
    /// The lab settings that select this strategy.
    settings: &'static [Setting],
    clients: Clients,
}

const fn way(lab: &'static str, name: &'static str, settings: &'static [Setting]) -> Strategy {
    Strategy { lab, name, settings, clients: Clients::KeyValue }
}

/// All strategies, strongest guarantees first. Each has three servers and two clients.
pub const STRATEGIES: [Strategy; 11] = [
    way(
        "partitions",
        msg!("Wait for all servers"),
        &[partitions::param::strategy.is(partitions::Strategy::WaitForAll)],
    ),
    way("primary-backup", msg!("Wait for one backup"), &[]),
    Strategy {
        clients: Clients::Log,
        ..way(
            "isr",
            msg!("Wait for in-sync replicas"),
            &[isr::param::consumers.is(2), isr::param::min_insync_replicas.is(2)],
        )
    },
    way("chain", msg!("From head to tail"), &[]),
    way("raft", msg!("Leader and majority"), &[raft::param::servers.is(3), raft::param::clients.is(2)]),
    way(
        "partitions",
        msg!("Wait for a majority"),
        &[partitions::param::strategy.is(partitions::Strategy::AskMajority)],
    ),
    way("quorum", msg!("Overlapping quorums"), &[quorum::param::nodes.is(3)]),
    way(
        "quorum",
        msg!("Any one replica"),
        &[quorum::param::nodes.is(3), quorum::param::r.is(1), quorum::param::w.is(1)],
    ),
    way("multi-leader", msg!("Last write wins"), &[multi_leader::param::conflicts.is(Conflicts::LastWins)]),
    way(
        "multi-leader",
        msg!("Keep both as siblings"),
        &[multi_leader::param::conflicts.is(Conflicts::KeepBoth)],
    ),
    way("multi-leader", msg!("Merge both values"), &[multi_leader::param::conflicts.is(Conflicts::Merge)]),
];

/// The search budget of the linearizability checker. A history here has at most ten operations.
const LIMIT: u64 = 100_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Answer {
    /// The write was acknowledged after this many µs.
    Done(Micros),
    /// The write was acknowledged after this many µs, but only once the partition had healed.
    DoneAfterwards(Micros),
    /// The write was refused after this many µs.
    Refused(Micros),
    /// The client never learned the outcome.
    Never,
}

impl Answer {
    /// Describes the outcome in a few words.
    pub fn words(self) -> String {
        match self {
            Answer::Done(time) => t!("done in {time}", time = short(time)),
            Answer::DoneAfterwards(time) => t!("done in {time}, after healing", time = short(time)),
            Answer::Refused(time) => t!("refused after {time}", time = short(time)),
            Answer::Never => t!("no reply").to_owned(),
        }
    }
}

/// Formats a duration compactly, as in `56 ms` or `3.1 s`, with a non-breaking space before the unit.
fn short(time: Micros) -> String {
    match time / MS {
        ms @ 0..1_000 => format!("{ms}\u{a0}ms"),
        ms => format!("{}\u{a0}s", shown(ms as f64 / 1_000.0, 1)),
    }
}

/// The final outcome of the two concurrent writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum WritesOutcome {
    /// Both writes were acknowledged during the partition, but this value was overwritten by a writer that
    /// had never seen it.
    Lost(&'static str),
    /// Both writes were acknowledged during the partition and are kept as siblings, so a client has to choose
    /// between them.
    Versions,
    /// Both writes were acknowledged during the partition, and their values were merged.
    Merged,
    /// Every acknowledged write is either still stored or was overwritten by a later write.
    InOrder,
}

impl PartitionResult {
    /// Describes the final value, adding a note if the two writes conflicted.
    pub fn afterwards(&self) -> String {
        match self.left {
            WritesOutcome::InOrder => self.value.clone(),
            left => format!("{}: {}", self.value, left.words()),
        }
    }
}

impl WritesOutcome {
    /// Describes how the conflict was resolved. Returns an empty string if there was no conflict.
    fn words(self) -> String {
        match self {
            WritesOutcome::Lost(value) => t!("{value} is lost", value),
            WritesOutcome::Versions => t!("kept as siblings").to_owned(),
            WritesOutcome::Merged => t!("both merged").to_owned(),
            WritesOutcome::InOrder => String::new(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionResult {
    /// The outcome of the write made before the partition.
    pub calm: Answer,
    /// The outcome of writing [`ONE`] to the isolated server.
    pub alone: Answer,
    /// The outcome of writing [`TWO`] on the majority side at the same time.
    pub others: Answer,
    /// The value stored after the network has healed.
    pub value: String,
    /// The final outcome of the two concurrent writes.
    pub left: WritesOutcome,
    /// The URL of a run that isn't linearizable, if one was found. It may point to this run or to a run with
    /// a different partition.
    pub counterexample: Option<String>,
}

/// The value written to the isolated server.
pub const ONE: &str = "tea";
/// The value written on the majority side.
pub const TWO: &str = "coffee";

impl Strategy {
    /// Returns the strategy's scenario, positioned at the start of the partition, or `None` if the lab isn't
    /// loaded.
    pub fn scenario(&self, seed: u64) -> Option<Scenario> {
        self.scripted(&Script::shown(), seed)
    }

    /// Runs the strategy through the partition. Returns `None` if the lab isn't loaded.
    pub fn run(&self, seed: u64) -> Option<PartitionResult> {
        let shown = self.play(&Script::shown(), seed)?;
        let result = borne(&shown.1);
        // A single counterexample is enough to refute linearizability, so the probes always use the default
        // seed.
        let probes = Script::probes().filter_map(|script| self.play(&script, preset::DEFAULT_SEED));
        let violated = std::iter::once(shown).chain(probes).find(|(_, history)| {
            judge_operations(history, Model::KeyValue, LIMIT).standing == PropertyStatus::Violated
        });
        Some(PartitionResult {
            counterexample: violated.map(|(scenario, _)| route::address(&scenario)),
            ..result
        })
    }

    fn scripted(&self, script: &Script, seed: u64) -> Option<Scenario> {
        let quiet = ("rate".to_owned(), 0);
        let own = self.settings.iter().map(Setting::to_pair);
        let settings: Settings = std::iter::once(quiet).chain(own).collect();
        let nodes = labs::find(self.lab)?.build(&settings, seed).ok()?.node_names().len();
        let inputs = script.inputs(self.clients, nodes as u16);
        Some(Scenario {
            lab: self.lab.to_owned(),
            settings,
            seed,
            inputs: inputs
                .map(|(at, input)| TimedInput { when: When::after_all_events_at(at), input })
                .collect(),
            shown: When::after_all_events_at(SPLIT),
            ..Scenario::default()
        })
    }

    /// Plays a script and returns its scenario along with the history of client operations.
    fn play(&self, script: &Script, seed: u64) -> Option<(Scenario, SharedVec<Operation>)> {
        let scenario = self.scripted(script, seed)?;
        let mut world = labs::find(self.lab)?.build(&scenario.settings, seed).ok()?;
        let history = self.clients.play(&scenario, script.over, &mut *world);
        Some((scenario, history))
    }
}

fn borne(history: &SharedVec<Operation>) -> PartitionResult {
    let all = || (0..history.len()).filter_map(|place| history.get(place));
    let written = |value| all().find(|op| op.value.as_deref() == Some(value)).map_or(Answer::Never, answer);
    let mut last = all().filter_map(|op| match &op.ended {
        Some((_, Outcome::Ok(Some(found)))) => Some(found.clone()),
        _ => None,
    });
    let alone = written(ONE);
    let others = written(TWO);
    let value = last.next_back().unwrap_or_default();
    let both = matches!((alone, others), (Answer::Done(_), Answer::Done(_)));
    let missing = [ONE, TWO].into_iter().find(|written| !value.contains(written));
    let left = match (both, missing) {
        (true, Some(missing)) => WritesOutcome::Lost(missing),
        (true, None) if value.contains(" | ") => WritesOutcome::Versions,
        (true, None) => WritesOutcome::Merged,
        (false, _) => WritesOutcome::InOrder,
    };
    PartitionResult { calm: written(BEFORE), alone, others, value, left, counterexample: None }
}

fn answer(op: &Operation) -> Answer {
    match &op.ended {
        Some((at, Outcome::Ok(_))) if op.invoked < HEALED && *at >= HEALED => {
            Answer::DoneAfterwards(at - op.invoked)
        }
        Some((at, Outcome::Ok(_))) => Answer::Done(at - op.invoked),
        Some((at, Outcome::Fail(_))) => Answer::Refused(at - op.invoked),
        Some((_, Outcome::Unknown)) | None => Answer::Never,
    }
}
