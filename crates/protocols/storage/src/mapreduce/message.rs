use super::word_count::Counts;
use netsplit_sim::NodeId;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Phase {
    Map,
    Reduce,
}

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    /// Asks whether the worker is alive.
    Ping,
    Alive {
        /// How often it has started: after a crash its intermediate files are gone.
        starts: u32,
        /// Its current job and task, if it has one.
        at: Option<(u32, Phase, u32)>,
    },
    Map {
        job: u32,
        task: u32,
        split: Vec<String>,
    },
    Mapped {
        job: u32,
        task: u32,
        /// How often the worker had started: after another start the files are gone.
        starts: u32,
    },
    Reduce {
        job: u32,
        task: u32,
        /// The worker that has the intermediate files of each split, if any has.
        files: Vec<Option<NodeId>>,
    },
    /// A reducer lacks some of its files, and asks where they are now.
    Files {
        job: u32,
        task: u32,
    },
    Fetch {
        job: u32,
        split: u32,
        part: u32,
    },
    File {
        job: u32,
        split: u32,
        part: u32,
        counts: Counts,
    },
    Reduced {
        job: u32,
        task: u32,
        counts: Counts,
    },
    /// The job is complete, so its remaining tasks are no longer needed.
    Cancel {
        job: u32,
    },
}
