//! Where a program's processes live.
//!
//! The simulator copies nodes freely, and a process is far too large for that. So a node holds only its
//! [`History`], and asks the runtime what a process with that history does next.

mod forward;
mod rewindable;

pub use forward::Forward;
pub use netsplit_wasi::Output;
pub use rewindable::Rewindable;

use netsplit_sim::{Health, Micros, NodeId};
use netsplit_wasi::{Environment, Executable, Fault, Process};
use serde::Serialize;
use std::rc::Rc;
use std::sync::Arc;
use twox_hash::XxHash64;

pub trait Runtime {
    /// Gives `input` to the process of `node`, which has had the inputs of `history`.
    ///
    /// # Errors
    /// Fails if the process can't start, or has ended.
    fn apply(&self, node: NodeId, history: History, input: &ProcessInput) -> Result<Output, Crash>;

    /// Returns `Some` if the processes run by themselves, rather than only during [`Runtime::apply`].
    fn real_time(&self) -> Option<&dyn RealTime> {
        None
    }
}

/// Keeps the simulator in step with processes that run in real time.
pub trait RealTime {
    /// Waits for output, but no longer than `until`. Returns the time, and the nodes that have output to collect.
    fn wait(&self, until: Micros) -> (Micros, Vec<NodeId>);

    /// How far simulated time has fallen behind real time, because the machine couldn't keep up.
    fn lag(&self) -> Micros;

    /// Kills, pauses or resumes a process.
    fn set_health(&self, node: NodeId, health: Health);
}

#[derive(Clone, Debug)]
pub enum ProcessInput {
    /// Starts a new process, with the files of the previous one.
    Spawn { seed: u64 },
    /// Lets the process run, with or without a new line to read.
    Step { now: Micros, line: Option<Rc<str>> },
}

/// A hash of all inputs that a node has had since its disk was empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct History(u64);

impl History {
    pub(crate) fn then(self, input: &ProcessInput) -> Self {
        let (number, text) = match input {
            ProcessInput::Spawn { seed } => (seed, "spawn"),
            ProcessInput::Step { now, line } => (now, line.as_deref().unwrap_or_default()),
        };
        History(XxHash64::oneshot(XxHash64::oneshot(self.0, &number.to_le_bytes()), text.as_bytes()))
    }
}

/// Why a process can't go on.
#[derive(Clone, Debug)]
pub struct Crash {
    pub message: String,
    /// What the process logged at the end.
    pub log: Vec<String>,
}

impl From<String> for Crash {
    fn from(message: String) -> Self {
        Crash { message, log: Vec::new() }
    }
}

impl From<Fault> for Crash {
    fn from(fault: Fault) -> Self {
        fault.to_string().into()
    }
}

/// A deterministic executable and its command-line arguments.
#[derive(Clone)]
pub struct Program {
    pub executable: Arc<dyn Executable>,
    pub arguments: Vec<String>,
}

/// A process, and the inputs that led to its state.
#[derive(Default)]
struct Instance {
    history: History,
    process: Option<Box<dyn Process>>,
}

impl Instance {
    fn apply(&mut self, program: &Program, input: &ProcessInput) -> Result<Output, Crash> {
        self.history = self.history.then(input);
        match (input, &mut self.process) {
            (ProcessInput::Spawn { seed }, process) => {
                let disk = process.take().map(|old| old.disk()).unwrap_or_default();
                let environment = Environment { seed: *seed, disk, arguments: program.arguments.clone() };
                *process = Some(program.executable.spawn(environment)?);
                Ok(Output::default())
            }
            (ProcessInput::Step { now, line }, Some(process)) => process
                .step(*now, line.as_deref())
                .map_err(|fault| Crash { log: process.final_log(), ..fault.into() }),
            (ProcessInput::Step { .. }, None) => Ok(Output::default()),
        }
    }

    fn fork(&self) -> Option<Self> {
        Some(Instance { history: self.history, process: Some(self.process.as_ref()?.fork()?) })
    }
}
