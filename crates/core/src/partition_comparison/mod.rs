//! One split, many ways to bear it: the same two clients write the same in every lab of copies while the network is cut
//! between them. Who gets an answer, after how long, and what of it is left once the network is whole again?
//!
//! What can be had at once is Gilbert and Lynch's theorem (*Perspectives on the CAP Theorem*, 2012): answers on both sides, or
//! answers as if there were one copy.

mod script;

use crate::labs::{self, Settings};
use crate::scenario::{Scenario, route};
use netsplit_checkers::clients::judge_operations;
use netsplit_kit::model::Model;
use netsplit_sim::{MS, Micros, Operation, Outcome, PropertyStatus, SharedVec, TimedInput, When};
use netsplit_text::{msg, shown, t};
use script::{BEFORE, Clients, HEALED, SPLIT, Script};
use serde::Serialize;

/// A lab, and in which of its ways it bears the split.
#[derive(Debug, PartialEq, Eq)]
pub struct Strategy {
    /// The lab's id.
    pub lab: &'static str,
    /// The way, in a few words.
    pub name: &'static str,
    /// The settings that make it so.
    settings: &'static [(&'static str, i64)],
    clients: Clients,
}

const fn way(lab: &'static str, name: &'static str, settings: &'static [(&'static str, i64)]) -> Strategy {
    Strategy { lab, name, settings, clients: Clients::KeyValue }
}

/// Every way, those first that promise most. Three servers and two clients each.
pub const STRATEGIES: [Strategy; 11] = [
    way("partitions", msg!("Wait for all servers"), &[("strategy", 0)]),
    way("primary-backup", msg!("Wait for one backup"), &[]),
    Strategy {
        clients: Clients::Log,
        ..way("isr", msg!("Wait for in-sync replicas"), &[("consumers", 2), ("min_insync_replicas", 2)])
    },
    way("chain", msg!("From head to tail"), &[]),
    way("raft", msg!("Leader and majority"), &[("servers", 3), ("clients", 2)]),
    way("partitions", msg!("Wait for a majority"), &[("strategy", 1)]),
    way("quorum", msg!("Overlapping quorums"), &[("nodes", 3)]),
    way("quorum", msg!("Any one replica"), &[("nodes", 3), ("r", 1), ("w", 1)]),
    way("multi-leader", msg!("Last write wins"), &[("conflicts", 0)]),
    way("multi-leader", msg!("Keep both as siblings"), &[("conflicts", 1)]),
    way("multi-leader", msg!("Merge both values"), &[("conflicts", 2)]),
];

/// What is tried before the judge gives up: a history has at most ten operations.
const LIMIT: u64 = 100_000;

/// What became of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Answer {
    /// It was done after so long, µs.
    Done(Micros),
    /// It was done after so long, µs, once the split had ended.
    DoneAfterwards(Micros),
    /// It was refused after so long, µs.
    Refused(Micros),
    /// Its client does not know.
    Never,
}

impl Answer {
    /// What its client would say.
    pub fn words(self) -> String {
        match self {
            Answer::Done(time) => t!("done in {time}", time = short(time)),
            Answer::DoneAfterwards(time) => t!("done in {time}, after healing", time = short(time)),
            Answer::Refused(time) => t!("refused after {time}", time = short(time)),
            Answer::Never => t!("no reply").to_owned(),
        }
    }
}

/// A time to be compared at a glance: `56 ms`, `3.1 s`; the unit stays with its number.
fn short(time: Micros) -> String {
    match time / MS {
        ms @ 0..1_000 => format!("{ms}\u{a0}ms"),
        ms => format!("{}\u{a0}s", shown(ms as f64 / 1_000.0, 1)),
    }
}

/// What became of the two writes in the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum WritesOutcome {
    /// Both were answered during the split, and one of them is gone: nobody who wrote later had seen it.
    Lost(&'static str),
    /// Both were answered during the split, and both are kept: somebody has to choose.
    Versions,
    /// Both were answered during the split, and were put together.
    Merged,
    /// Everything that was answered is there, or was replaced by what was written later.
    InOrder,
}

impl PartitionResult {
    /// What is there afterwards, and what became of both writes where that is odd.
    pub fn afterwards(&self) -> String {
        match self.left {
            WritesOutcome::InOrder => self.value.clone(),
            left => format!("{}: {}", self.value, left.words()),
        }
    }
}

impl WritesOutcome {
    /// What a bystander would say; nothing, if nothing is odd.
    fn words(self) -> String {
        match self {
            WritesOutcome::Lost(value) => t!("{value} is lost", value),
            WritesOutcome::Versions => t!("kept as siblings").to_owned(),
            WritesOutcome::Merged => t!("both merged").to_owned(),
            WritesOutcome::InOrder => String::new(),
        }
    }
}

/// How a split was borne.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionResult {
    /// A write before the split.
    pub calm: Answer,
    /// [`ONE`], written where one server is alone.
    pub alone: Answer,
    /// [`TWO`], written at the same time on the side of the others.
    pub others: Answer,
    /// What is stored when the network is whole again.
    pub value: String,
    /// What became of both.
    pub left: WritesOutcome,
    /// The address of a run whose answers aren't linearizable, if one was found: this run, or one with another partition.
    pub counterexample: Option<String>,
}

/// What is written where one server is alone.
pub const ONE: &str = "tea";
/// What is written where the others are.
pub const TWO: &str = "coffee";

impl Strategy {
    /// Its run with a seed, shown as the split begins; none if its lab is not loaded.
    pub fn scenario(&self, seed: u64) -> Option<Scenario> {
        self.scripted(&Script::shown(), seed)
    }

    /// How it bears the split; none if its lab is not loaded.
    pub fn run(&self, seed: u64) -> Option<PartitionResult> {
        let shown = self.play(&Script::shown(), seed)?;
        let result = borne(&shown.1);
        // One run refutes linearizability for good, so the probes don't change with the seed.
        let probes = Script::probes().filter_map(|script| self.play(&script, route::DEFAULT_SEED));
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
        let own = self.settings.iter().map(|(key, value)| ((*key).to_owned(), *value));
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

    /// A run, and what its clients were told.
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
    let (alone, others, value) = (written(ONE), written(TWO), last.next_back().unwrap_or_default());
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
