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
        /// The number of times the worker has started. A worker loses its intermediate files when it
        /// restarts.
        starts: u32,
        /// The worker's current job, phase and task, if any.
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
        /// The worker's start count when it wrote the files. The files are lost if the worker has restarted
        /// since then.
        starts: u32,
    },
    Reduce {
        job: u32,
        task: u32,
        /// The worker that holds each split's intermediate files, or `None` for a split that isn't mapped
        /// yet.
        files: Vec<Option<NodeId>>,
    },
    /// A reducer asks the master for the current locations of the intermediate files.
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
