//! An outside judge knows only what the clients asked and were told. It never looks at the servers' state or at
//! the lab's monitors.

use super::schedule::Run;
use netsplit_checkers::clients::judge_operations;
use netsplit_kit::lab::Participants;
use netsplit_sim::{Input, PropertyStatus};

/// How many configurations an offline checker can examine before it gives up.
pub const STEPS_MAX: u64 = 20_000;

/// Without a workload, no later write hides a loss from the final reads.
pub const IDLE: (&str, i64) = ("rate", 0);

/// How one lab is tried and judged.
pub struct Judge {
    /// The roles of the clients, which can crash and restart without leaving the fault model.
    pub clients: &'static [&'static str],
    /// Settings to try besides the search's clusters, such as other modes and weaker guarantees.
    pub variants: &'static [&'static [(&'static str, i64)]],
    /// Commands that store something at the start. Nothing overwrites it, so nothing can hide its loss.
    pub first_writes: fn(&Participants) -> Vec<Input>,
    /// Commands that show what has survived. They are given one after another, once the faults have ended.
    pub final_reads: fn(&Participants) -> Vec<Input>,
    /// Whether the judge needs the trace, because the history of operations doesn't have all that clients saw.
    pub reads_trace: bool,
    /// The story ids of assumptions that hold only with high probability, even within the fault model.
    pub bad_luck: &'static [&'static str],
    pub rule: Option<fn(&Run) -> Vec<Ruling>>,
}

impl Judge {
    /// For a lab without clients. Its violations still have to have causes.
    pub const NONE: Judge = Judge {
        clients: &[],
        variants: &[],
        first_writes: |_| Vec::new(),
        final_reads: |_| Vec::new(),
        reads_trace: false,
        bad_luck: &[],
        rule: None,
    };

    /// The starting point for a judge that reads the trace.
    pub const TRACED: Judge = Judge { reads_trace: true, ..Judge::NONE };
}

pub enum Ruling {
    /// One of these properties must be violated, for the given reason.
    Broken(&'static [&'static str], String),
    /// This property must not be violated.
    Kept(&'static str),
}

/// Judges a property that means linearizability, if the run's settings claim it.
pub fn linearizability(run: &Run, property: &'static [&'static str; 1]) -> Option<Ruling> {
    let model = run.lab.about.judged.filter(|_| run.claims(property[0]))?;
    let verdict = judge_operations(run.world.client_operations(), model, STEPS_MAX);
    match verdict.standing {
        PropertyStatus::Holds => Some(Ruling::Kept(property[0])),
        PropertyStatus::Violated => {
            let operation =
                verdict.unplaced.first().and_then(|it| run.world.client_operations().get(*it as usize));
            Some(Ruling::Broken(property, format!("no order explains {operation:?}")))
        }
        PropertyStatus::Pending | PropertyStatus::Unknown => None,
    }
}
